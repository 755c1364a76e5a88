"""The README's own lines give a working site, in an environment that borrows nothing from the tests'."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from pathlib import Path
from urllib.request import ProxyHandler, build_opener

import pytest

from tests.chance import IS_SOAK
from tests.cli.blocks import NAMES, name_blocks, read_blocks, strip_comments
from tests.cli.installation import OURS, POSTGRES, ROOT
from tests.cli.shell import list_init_answers, run_lines
from tests.cli.wheel import commit_tree, read_pins
from tests.house.sources import nobody
from tests.house.test_hygiene import texts
from tests.ports import free_port
from tests.waiting import until

pytestmark = [pytest.mark.slow, pytest.mark.one_database]
ACTIVATE = ". venv/bin/activate"
TWINS = {
    "README.md": "LEEME.md",
    "docs/operating.md": "docs/operacion.md",
    "docs/upgrading.md": "docs/actualizar.md",
    "docs/scaling.md": "docs/crecer.md",
}


@pytest.fixture
def environment() -> dict[str, str]:
    """A shell that has our Python, and neither our packages nor our settings."""
    kept = {name: value for name, value in os.environ.items() if not name.startswith((*OURS, "PYTHON", "VIRTUAL_ENV"))}
    if not IS_SOAK:
        kept["PIP_COMPILE"] = "0"  # a minute, mostly for modules that nothing imports
    return kept | {"PATH": f"{sys.base_prefix}/bin:{os.defpath}", "LC_ALL": "C.UTF-8"}


def check_site(folder: Path, environment: dict[str, str]) -> None:
    """Found, serve, read and examine a site by the README. Only the port is ours."""
    init, serve, doctor = name_blocks("README.md")["start"].splitlines()
    said = run_lines(f"{ACTIVATE}\n{init}", environment, folder=folder, answers=list_init_answers())
    assert "AGE-SECRET-KEY-" in said
    port, log = free_port(), folder / "serve.log"

    def read(path: str) -> str:
        with build_opener(ProxyHandler({})).open(f"http://127.0.0.1:{port}{path}") as answer:
            return answer.read().decode()

    log.touch()
    command = ["bash", "-c", f"{ACTIVATE} && exec {serve} --port {port} > {log.name} 2>&1"]
    with subprocess.Popen(command, cwd=folder, env=environment) as server:
        try:
            until(lambda: server.poll() is not None or "Serving at" in log.read_text())
            assert server.poll() is None, log.read_text()
            page = read("/nl/")
            assert "Valle Claro" in page
            assert "Entrar" in page
            assert "font-family" in "".join(map(read, re.findall(r'href="(/[^"]+\.css)"', page)))
            assert 'type="password"' in read("/cuenta/login/")
            examined = run_lines(f"{ACTIVATE}\n{doctor}", environment, folder=folder, codes=[1])
        finally:
            server.terminate()
    assert re.search(rf"fine +address +http://127.0.0.1:{port}\n", examined), examined
    assert "Traceback" not in examined + log.read_text()


def test_the_wheel_needs_only_what_it_declares(program: Path, tmp_path: Path, environment: dict[str, str]) -> None:
    (tmp_path / "venv").symlink_to(program.parents[1])

    installed = {path.name for path in tmp_path.glob("venv/lib/*/site-packages/*")}
    assert installed & {"tequio", "pytest", "babel", "psycopg", "obstore"} == (
        {"tequio", "psycopg"} if POSTGRES else {"tequio"}
    )
    check_site(tmp_path, environment)


def test_a_clone_installs_with_exactly_the_tested_versions(tmp_path: Path, environment: dict[str, str]) -> None:
    clone = commit_tree(tmp_path / "clone")

    run_lines(name_blocks("README.md")["install"], environment, folder=clone)

    frozen = run_lines(f"{ACTIVATE}\npip freeze --exclude tequio", environment, folder=clone)
    base, dev = (read_pins((ROOT / "requirements" / name).read_text()) for name in ("base.txt", "dev.txt"))
    assert read_pins(frozen) == base
    assert base < dev
    assert read_pins((ROOT / "requirements" / "build.txt").read_text()) < dev
    check_site(clone, environment)


@pytest.mark.soak  # what the registry has today decides it
@pytest.mark.parametrize("source", ["./clone", '"git+file://$PWD/clone"'], ids=["path", "git"])
def test_it_also_installs_without_pins(source: str, tmp_path: Path, environment: dict[str, str]) -> None:
    commit_tree(tmp_path / "clone")

    run_lines(f"python3 -m venv venv\n{ACTIVATE}\npip install {source}", environment, folder=tmp_path)

    check_site(tmp_path, environment)


@pytest.mark.parametrize("page", NAMES)
def test_every_block_of_the_operators_pages_is_accounted_for(page: str) -> None:
    assert len(read_blocks(page)) == len(NAMES[page]), "name it in blocks.py, and run it in test_operator_pages.py"


@pytest.mark.parametrize(("english", "spanish"), TWINS.items())
def test_the_spanish_pages_have_the_same_commands(english: str, spanish: str) -> None:
    translated = [one.replace("REPOSITORIO", "REPOSITORY").replace("RESPALDO", "COPY") for one in read_blocks(spanish)]

    assert list(map(strip_comments, translated)) == list(map(strip_comments, read_blocks(english)))


@pytest.mark.parametrize("name", ["upgrade", "downgrade"])
def test_a_pasted_change_of_version_ends_at_its_first_failure(name: str) -> None:
    *lines, _last = name_blocks("docs/upgrading.md")[name].splitlines()

    assert all(line.endswith(" &&") for line in lines)


def test_no_text_says_to_install_our_name_from_a_registry() -> None:
    by_name = re.compile(r"""tequio\[[a-z]|pipx? install ['"]?tequio\b""")

    nobody(str(path.relative_to(ROOT)) for path, text in texts() if by_name.search(text))
