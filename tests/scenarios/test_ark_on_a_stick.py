"""An ark of the demo, far from its site…"""

from __future__ import annotations

import shutil
from pathlib import Path
from typing import Any

import bagit
import pytest

from tequio.ark import names
from tequio.ark.tests.worlds import find_flaws, find_words, follow_readme
from tequio.config.ops import neighbour
from tequio.tlog.policy import Policy
from tequio.tlog.witness import Witness
from tests import browser, golang
from tests.cli.installation import Installation
from tests.demo import copy_demo
from tests.programs import build_once
from tests.waiting import HANG

pytestmark = [pytest.mark.soak, pytest.mark.one_database]


@pytest.fixture(scope="module")
def ark(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Write it once in a run: all copies of the demo ask their witness at one port."""

    def write(stick: Path) -> None:
        demo = copy_demo(tmp_path_factory)
        given = {"TEQUIO_DEMO": "1", "TEQUIO_BASE_URL": f"http://127.0.0.1:{demo.port}"}
        with neighbour._serve_witness(Witness(demo.home / "testigo"), "127.0.0.1", neighbour.witness_port(demo.port)):
            writing = Installation(demo.home).start("ark", "write", "ejemplo", str(stick / "arca.zip"), **given)
            said = writing.communicate()
        assert writing.returncode == 0, said
        shutil.rmtree(demo.home)
        shutil.unpack_archive(stick / "arca.zip", stick / "memoria de año")

    return next(build_once(tmp_path_factory, "stick", write).glob("*/arca-ejemplo-*"))


def test_is_read_and_searched_without_a_network(ark: Path, chromium: Any) -> None:
    asked: list[str] = []
    complaints: list[Any] = []
    with chromium.new_context(offline=True) as context:
        context.set_default_timeout(HANG * 1000)
        context.add_init_script(browser.EYES)
        page = context.new_page()
        page.on("request", lambda request: asked.append(request.url))
        for event in ("requestfailed", "pageerror", "console"):
            page.on(event, lambda what: complaints.append(str(what)))
        page.goto((ark / names.FRONT).as_uri())
        page.fill("#q", "la TESORERIA de villa ejemplo")
        page.press("#q", "Enter")
        page.locator("#hits a").first.click()
        page.wait_for_url("**/data/p/**")
        page.evaluate("document.fonts.ready")

        assert "Tesorería de Villa Ejemplo" in page.inner_text("h1")
        assert "Copia completa del sitio de Villa Ejemplo" in page.inner_text("#ark-banner")
        assert page.evaluate("[...document.fonts].some(font => font.status == 'loaded')")
        sought = {"comision quien es responsable hoy": "Dejó de existir", "micrositio nunca existio": "Caminatas"}
        for words, says in sought.items():
            page.goto(f"{ark.as_uri()}/{names.SEARCH}?q={words}")
            page.locator("#hits a").first.click()
            page.wait_for_url(lambda url: names.SEARCH not in url)
            page.evaluate("document.fonts.ready")
            assert says.lower() in page.inner_text("body").lower()
        for path in sorted(ark.glob("data/p/*/*.html"))[::40]:
            page.goto(path.as_uri())
            page.evaluate("document.fonts.ready")
        assert complaints == []
        assert [one for one in asked if not one.startswith(ark.as_uri())] == []
        for name in (names.FRONT, f"{names.SEARCH}?q=actas", names.INDEX, names.name_page("/ejemplo/")):
            page.goto(f"{ark.as_uri()}/{name}")
            assert (browser.axe(page), browser.overflow(page)) == ([], 0), name


def test_has_no_broken_link_and_names_no_account(ark: Path) -> None:
    assert list(find_flaws(ark)) == []
    assert find_words(ark, ["coordinacion@ejemplo.example", "obras@ejemplo.example", "pbkdf2_", "Villa"]) == {"Villa"}


def test_holds_for_verifiers_that_others_wrote(ark: Path) -> None:
    golang.require()
    policy = Policy.parse((ark / names.POLICY).read_text())
    (witness,) = policy.witnesses.values()

    assert bagit.Bag(str(ark)).validate()
    assert follow_readme(ark) == ["1", "1", "1"]
    assert golang.verify_log(ark / names.LOG, str(policy.keys[0]), [ark / names.PROOF], [str(witness.key)])["proofs"]


def test_has_a_changed_byte_named(ark: Path, tmp_path: Path) -> None:
    copy, nowhere = shutil.copytree(ark, tmp_path / "copy"), Installation(tmp_path / "nowhere")
    assert "saw this history" in nowhere.run("ark", "verify", str(copy))
    paper = next(copy.glob("data/a/*/*.pdf"))

    paper.write_bytes(b"!" + paper.read_bytes()[1:])

    assert f"{paper.relative_to(copy)} was changed" in nowhere.run("ark", "verify", str(copy), code=1)
    with pytest.raises(bagit.BagValidationError, match=paper.name):
        bagit.Bag(str(copy)).validate()
