"""`tequio demo`: a whole installation of its own, told once."""

from __future__ import annotations

import base64
import json
from pathlib import Path

import pytest
import requests

from tests import golang, programs
from tests.cli.installation import Installation
from tests.cli.test_backup import contents
from tests.demo import Told, copy_demo
from tests.ports import free_port
from tests.released.conftest import ask

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("the_database"), pytest.mark.one_database]

ENTER = """
from tequio.people.models import User
import json, sys
logins = dict(line.split()[-2:] for line in '''{said}'''.splitlines() if "@" in line)
print(len(logins), all(User.objects.get(email=email).check_password(word) for email, word in logins.items()))
"""

HINTED = """
from tequio.files import queries
from tequio.files.models import File
from tequio.files.screening.hints import find_hints
import json
files = {file.public_copy_id: file for file in File.objects.filter(screening__scans__0__isnull=False)}.values()
read = [(f.title, find_hints(queries.read_unboxed(f), dict.fromkeys(f.screening.scans, True), "%s")) for f in files]
print(json.dumps([len(read), [title for title, one in read if one.is_grave or not one.is_whole]]))
"""

WAITING = """
from tequio.record.models import Delivery, Entry
from tequio.portal import index
print(index.is_lacking(), Delivery.objects.filter(reaction__endswith="refresh_index").count(), Entry.objects.count())
"""

RETOLD = """
import json
from tequio.gatherings.models import Lesson
from tequio.people.models import Jurisdiction, Organisation
from tequio.plans.models import Commitment
from tequio.tracking.models import ObservationWindow
axes = Commitment.objects.filter(template__code="thematic-axis", state="published")
window = ObservationWindow.objects.get(format__plan__jurisdiction__slug="gto")
print(json.dumps({
    "axes": axes.count(),
    "authors": axes.values("author").distinct().count(),
    "zone": Jurisdiction.objects.get(slug="gto").time_zone,
    "followed": min(one.milestones.count() - one.goals.count() for one in axes),
    "approved": axes.exclude(approval="").count(),
    "deadline": [str(window.closes_on), window.length, window.unit],
    "lessons": [Lesson.objects.filter(kind=kind).count() for kind in ("achievement", "challenge", "learning")],
    "published": Organisation.objects.filter(state="published", jurisdiction__slug="nl").count(),
}))
"""

DRAFTED = """
import json
from tequio.contributions.models import Point
from tequio.drafting.exercises.models import Solution
from tequio.drafting.models import Document
from tequio.plans.models import Commitment
guide = Document.objects.get(kind="guide")
def rulings(thing):
    said = Point.objects.filter(contribution__thread__thing=thing.urn, contribution__thread__purpose="review")
    return sorted(said.values_list("ruling", flat=True))
print(json.dumps({
    "commitment": rulings(Commitment.objects.get(title__contains="corte de agua")),
    "drafts": [one.is_final for one in guide.drafts.all()],
    "groups": guide.focus_groups.count(),
    "rulings": sorted(set(rulings(guide))),
    "institutions": Solution.objects.values("institution").distinct().count(),
    "phases": sorted(set(Document.objects.values_list("phase", flat=True))),
}))
"""

CATALOGUED = """
import json
from tequio.catalogue.models import Dataset
from tequio.catalogue.queries.copies import ask_version
from tequio.catalogue.route.queries.routes import find_route
from tequio.kit import clock
from tequio.tables.query.question import parse
def ask(title, **question):
    rows = ask_version(Dataset.objects.get(title__startswith=title).current, parse(question)).rows
    return [[str(cell) for cell in row] for row in rows]
def total(column):
    return [{"measure": "sum", "column": column}]
drafts = Dataset.objects.filter(state="draft").order_by("pk")
year = [{"column": "fecha_recepcion", "is": "between", "value": ["2023-01-01", "2023-12-31"]}]
requests = Dataset.objects.get(title__startswith="Solicitudes").current
print(json.dumps({
    "copies": sorted(ask("Ejemplares", group=["momento"], measures=total("ejemplares"))),
    "pledges": ask("Prácticas", measures=["count", *total("practicas")]),
    "index": sorted(ask("Métrica", columns=["indice", "universo"])),
    "topics": ask("Solicitudes", filters=year, group=["tema"], sort=[{"column": "count", "descending": True}], size=3),
    "requests": [requests.rows, sorted({one["severity"] for one in requests.quality["findings"]})],
    "steps": [find_route(one, clock.now().date()).position for one in drafts],
    "by_month": len(ask("Sentencias", group=["mes"])),
    "by_year": ask("Becas", group=["anio"], sort=["anio"])[-1][0],
    "invented": Dataset.objects.filter(title__contains="(muestra", state="published").count(),
}))
"""


@pytest.fixture(scope="module")
def copy(tmp_path_factory: pytest.TempPathFactory) -> Told:
    return copy_demo(tmp_path_factory)


@pytest.fixture
def told(copy: Told) -> tuple[Installation, str]:
    """The demo, with what it said."""
    return Installation(copy.home), copy.said


def test_every_login_that_it_prints_works(told: tuple[Installation, str]) -> None:
    demo, said = told

    count, works = demo.tell(ENTER.format(said=said)).split()

    assert int(count) >= 24
    assert works == "True"


def test_it_leaves_the_worker_no_index_to_make_again(told: tuple[Installation, str]) -> None:
    lacks_index, waiting, in_the_record = told[0].tell(WAITING).split()

    assert lacks_index == "False"
    assert int(waiting) < int(in_the_record) / 10, "only of the invented datasets and the witness, which come later"


def test_none_of_its_pictures_and_scans_is_taken_for_personal_data(told: tuple[Installation, str]) -> None:
    programs.need("tesseract-ocr-spa")

    count, withheld = json.loads(told[0].tell(HINTED % programs.need("tesseract-ocr")))

    assert (count >= 8, withheld) == (True, [])


def test_it_retells_the_real_plans(told: tuple[Installation, str]) -> None:
    tells = json.loads(told[0].tell(RETOLD))

    assert (tells["axes"], tells["authors"], tells["zone"]) == (5, 5, "America/Mexico_City")
    assert (tells["followed"], tells["approved"]) == (0, 5), "each goal is followed, each axis names its session"
    assert tells["deadline"] == ["2020-01-31", 2, "weeks"], "the day counts as it was expressed"
    assert (tells["lessons"], tells["published"]) == ([4, 4, 4], 3)


def test_it_says_where_to_start(copy: Told) -> None:
    (line,) = (one for one in copy.said.splitlines() if "/ejemplo/" in one)

    assert f"http://127.0.0.1:{copy.port}/ejemplo/" in line
    assert f"http://127.0.0.1:{copy.port}/inicio/recorrido/" in line


def test_its_drafts_were_commented_and_every_voice_was_answered(told: tuple[Installation, str]) -> None:
    assert json.loads(told[0].tell(DRAFTED)) == {
        "commitment": ["partly", "viable"],
        "drafts": [False, False, True],
        "groups": 2,
        "rulings": ["covered", "not-viable", "out-of-scope", "partly", "viable"],
        "institutions": 2,
        "phases": ["final", "review"],
    }


def test_its_datasets_hold_the_figures_of_the_documents(told: tuple[Installation, str]) -> None:
    tells = json.loads(told[0].tell(CATALOGUED))

    assert tells["copies"] == [["Después", "300"], ["En la presentación", "148"]]
    assert tells["pledges"] == [["7", "13"]]
    assert tells["index"] == [["0.39", "908"], ["0.52", "1200"]]
    assert [topic for topic, _count in tells["topics"]] == ["Transporte público", "Calidad del aire", "Agua y drenaje"]
    assert tells["requests"][0] == 100_000
    assert "error" in tells["requests"][1]
    assert tells["steps"][:6] == ["described", "sex", "file", "screened", "cleaned", "dictionary"]
    assert len(set(tells["steps"])) == len(tells["steps"]) == 8, "also at the place's own step, and ready"
    assert (tells["by_month"], tells["by_year"]) == (11, "2020")
    assert tells["invented"] == 12


def test_a_second_run_changes_nothing_and_prints_the_same_logins(
    told: tuple[Installation, str], copy: Told, tmp_path: Path
) -> None:
    demo, said = told
    demo.run("backup", str(tmp_path / "before.tar"))

    again = demo.run(*copy.command())

    demo.run("backup", str(tmp_path / "after.tar"))
    assert [line for line in again.splitlines() if "@" in line] == [line for line in said.splitlines() if "@" in line]
    assert contents(tmp_path / "before.tar") == contents(tmp_path / "after.tar")


def test_others_verify_its_log_and_its_witness(told: tuple[Installation, str]) -> None:
    """Go's own libraries read the demo's log: checkpoint, tiles, inclusion, consistency, cosignature."""
    demo, _said = told
    golang.require()

    state = demo.answer("record", "state")
    said = golang.verify_log(demo.home / "log", state["keys"][0], witnesses=[one["key"] for one in state["witnesses"]])

    assert said["size"] == state["size"] > 200
    assert base64.b64decode(said["root"]).hex() == state["root"]
    assert len(state["witnesses"]) == 1
    assert demo.answer("record", "check") == []


def test_progress_is_told_a_line_per_stage(told: tuple[Installation, str]) -> None:
    lines = told[1].splitlines()

    assert "\x1b" not in told[1]
    assert sum(line.endswith("…") for line in lines) < 10


@pytest.mark.soak
def test_a_killed_build_is_finished_by_the_next_run_which_then_serves_it(tmp_path: Path) -> None:
    site, port = Installation(tmp_path / "home"), free_port()
    words, url = ("demo", "--home", str(site.home), "--port", str(port)), f"http://127.0.0.1:{port}"
    with site.start(*words) as killed:
        try:
            assert "México…\n" in (killed.stderr or ())
        finally:
            killed.kill()
            killed.communicate()  # until its children have ended too

    with site.start(*words) as again:
        try:
            assert any(f"Serving at {url}" in line for line in again.stdout or ())
            page = requests.get(f"{url}/nl/")
        finally:
            again.terminate()
            again.communicate()

    assert (page.status_code, "demo-progress" in page.text, again.returncode) == (200, False, 0)
    assert json.loads(site.tell(CATALOGUED))["by_month"] == 11
    assert site.answer("record", "check") == []


@pytest.mark.soak
def test_it_and_its_restored_copy_keep_to_their_record(told: tuple[Installation, str], tmp_path: Path) -> None:
    demo, copy = told[0], Installation(tmp_path / "copy")
    origin = (demo.home / "log" / "checkpoint").read_text().splitlines()[0]
    at = demo.tell("from tequio.kit import clock\nprint(clock.now().isoformat())").strip()
    asked = {"at": at, "origin": origin, "folder": str(tmp_path / "memory"), "pages": 1000}

    found = ask("watching.py", demo, asked)
    assert found["code"] == 0, found["lines"]
    assert [one for one in found["lines"] if "what entries of its type do" in one] == []

    demo.run("backup", str(tmp_path / "site.tar"))
    copy.run("restore", str(tmp_path / "site.tar"))
    found = ask("watching.py", copy, asked)
    assert found["code"] == 0, found["lines"]
