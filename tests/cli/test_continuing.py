"""An heir of the demo's ark, with real commands…"""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tequio.replay.manners import Pace
from tequio.replay.survey import Errand, survey_site
from tequio.tlog.policy import Policy
from tests import golang
from tests.cli.installation import Installation, installation
from tests.cli.test_serve import serving
from tests.demo import copy_demo

pytestmark = pytest.mark.soak
HEIR = ("--institution", "Universidad del Norte", "--sector", "academia", "--email", "coordina@uni.example")

WORK = """
from tequio.contributions.tests import worlds as talk
from tequio.kit.clock import now
from tequio.people.models import Tenure
from tequio.people.queries import Officer
from tequio.tracking.models import StatusChange
from tequio.tracking.tests import worlds
from types import SimpleNamespace
held, last = Tenure.objects.get(), StatusChange.objects.filter(cause="report", office__role="liaison").latest("pk")
new = SimpleNamespace(coordination=Officer(held.user, held.office), jurisdiction=last.jurisdiction)
liaison = worlds.also(new, "liaison", last.office.institution.successor or last.office.institution, now())
worlds.report(last.milestone, "in-progress", liaison, now(), "Seguimos.")
worlds.accept(worlds.hand_in(last.milestone, liaison, now(), upload=worlds.text_file()), new.coordination, now())
talk.answer(talk.ask(new, last.milestone, now())[0], liaison, now())
print(last.milestone.commitment.get_absolute_url())
"""


# Of each kind of page the first and the last, and one in twenty of all.
ASK = """
import csv
from tequio.ark.exports.bounds import name_view
from tequio.web.stranger import Stranger
stranger, listed = Stranger(), [row["address"] for row in csv.DictReader(open(%r)) if name_view(row["address"])]
ends = [one for order in (listed, listed[::-1]) for one in {name_view(one): one for one in order}.values()]
for address in sorted({*ends, *listed[::20]}):
    with stranger.ask(address) as answer:
        if answer.status_code >= 400:
            print(answer.status_code, address)
"""


@pytest.fixture
def ark(tmp_path: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    demo = Installation(copy_demo(tmp_path_factory).home)
    demo.run("ark", "write", "ejemplo", str(tmp_path / "arca"), TEQUIO_DEMO="1")
    return tmp_path / "arca"


def test_goes_on_in_one_history_at_the_same_paths(ark: Path, tmp_path: Path) -> None:
    golang.require()
    (old_key,) = map(str, Policy.parse((ark / "sello/policy.txt").read_text()).keys)
    with installation(tmp_path, "heir") as heir:
        changed = ark / "data/herencia/plans.milestone.ndjson"
        honest = changed.read_bytes()
        changed.write_bytes(honest.replace(b"2", b"3", 1))
        assert changed.name in heir.run("ark", "continue", str(ark), *HEIR, code=1)
        assert not heir.home.exists()
        changed.write_bytes(honest)

        assert heir.answer("ark", "continue", str(ark), *HEIR, "--key", old_key)["password"]
        assert "already" in heir.run("ark", "continue", str(ark), *HEIR, code=1)
        page = heir.tell(WORK).strip()
        heir.run("record", "sequence", "--once")
        heir.run("record", "check")
        new_key = str(Policy.parse((heir.home / "log/2/policy.txt").read_text()).keys[-1])
        assert golang.verify_log(heir.home / "log", old_key, [ark / "sello/hecho.tlog-proof"])["size"] > 500
        assert golang.verify_log(heir.home / "log/2", new_key)["origin"] == "log.example/bitacora/2"
        with serving(heir) as (_server, url):
            for asked in (("verify", url + page), ("monitor", url, "--state", str(tmp_path / "monitor"))):
                assert "log-continued" in {one["code"] for one in heir.answer("record", *asked)["findings"]}
            seen = survey_site(Errand(url, str(tmp_path / "observer"), is_private=True), Pace(pause=0))
            assert (seen.findings, {one.get("is_proven") for one in seen.copy["commitments"]}) == ([], {None})
            assert ("late", True) in {(one["fate"], bool(one["areas"])) for one in seen.copy["commitments"]}
        assert "return 301" in heir.run("ark", "redirects", "nginx", TEQUIO_BASE_URL="http://uni.example")

        heir.run("backup", str(tmp_path / "respaldo.zip"))
        assert json.loads((heir.home / "backup.json").read_text())["missing"] == 0
        assert heir.tell(ASK % str(ark / "data/direcciones.csv")) == ""
