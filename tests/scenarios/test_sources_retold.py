"""The final report of a commitment (002) and the report of a workshop (003) come out of the demo again."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.cli.installation import Installation
from tests.demo import copy_demo
from tests.scenarios.facts import find_missing, read_facts, read_source, read_text, tell_missing

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("the_database"), pytest.mark.one_database]

# Each source, the kind of report that retells it, and the least share of its facts that no narrative is needed for.
SOURCES = [("002", "final", 0.85), ("003", "workshop", 0.85)]

# Writes each report as it was published and without people's words; then corrects one figure of each, as the
# coordination would, and writes them again.
WRITE = """
import json
from pathlib import Path
from tequio.gatherings.actions import report_gathering
from tequio.kit.clock import now
from tequio.outreach.actions import change_item
from tequio.outreach.campaigns.models import Handout
from tequio.people.models import Tenure
from tequio.people.queries import Officer
from tequio.reports import actions
from tequio.reports.exports import write_file
from tequio.reports.models import Report
from tequio.reports.queries.documents import write_document
from tequio.reports.queries.passages import find_moved
from tequio.reports.queries.reports import find_edition

def write(report, document, name, shape="pdf"):
    Path(FOLDER, f"{report.kind}-{name}.{shape}").write_bytes(write_file(report, document, shape))

tenure = Tenure.objects.get(user__email="coordinacion@nl.example")
by = {"actor": Officer(tenure.user, tenure.office), "at": now()}
found = Report.objects.filter(jurisdiction__slug="nl", state="published")
final, workshop = found.get(kind="final"), found.get(kind="workshop")
for report in (final, workshop):
    document = find_edition(report).document
    write(report, document, "published")
    write(report, document, "published", "docx")
    write(report, document | {"parts": [one | {"words": ""} for one in document["parts"]]}, "data", "docx")

handout = Handout.objects.get(gathering=None, campaign__commitment=final.commitment)
rows = [one | {"copies": 171} if one["copies"] == 116 else one for one in handout.rows]
change_item(item=handout, values={"rows": rows}, reason="Se contaron de nuevo.", **by)
met = workshop.workshop.gathering
same = {"summary": met.summary, "moments": [], "lessons": list(met.lessons.values("pk", "kind", "text"))}
counts = [{"sector": "government", "women": 31, "men": 26}]
report_gathering(gathering=met, attendance=counts, revision=met.revision, reason="Faltaba una mesa.", **same, **by)

moved = {}
for report in (final, workshop):
    actions.renew_report(report=report, **by)
    draft = Report.objects.get(pk=report.pk).draft
    write(report, write_document(draft), "changed")
    moved[report.kind] = [[one.was, one.now] for some in find_moved(draft).values() for one in some]
Path(FOLDER, "moved.json").write_text(json.dumps(moved))
"""


@pytest.fixture(scope="module")
def written(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The folder of those files."""
    read_source("002")  # without the sources, no demo is told for nothing
    folder = tmp_path_factory.mktemp("retold")
    Installation(copy_demo(tmp_path_factory).home).tell(f"FOLDER = {str(folder)!r}\n{WRITE}")
    return folder


def read_file(folder: Path, name: str) -> str:
    return read_text((folder / name).read_bytes())


@pytest.mark.parametrize(("number", "kind", "from_data"), SOURCES)
def test_their_facts_are_there_and_most_need_no_narrative(
    written: Path, number: str, kind: str, from_data: float
) -> None:
    facts = read_facts(read_source(number))

    assert len(facts) > 50
    for name, least in (("published.pdf", 0.98), ("published.docx", 0.98), ("data.docx", from_data)):
        missing = find_missing(facts, read_file(written, f"{kind}-{name}"))
        assert 1 - len(missing) / len(facts) >= least, f"{name}: {tell_missing(facts, missing)}"


@pytest.mark.parametrize(
    ("number", "kind", "lost", "was", "now"),
    [("002", "final", "#116", "448", "503"), ("003", "workshop", "#49", "49", "57")],
)
def test_a_figure_that_changes_in_the_data_changes_in_the_document(
    written: Path, number: str, kind: str, lost: str, was: str, now: str
) -> None:
    facts = [one for one in read_facts(read_source(number)) if one.must == (lost,)]
    before, after = (read_file(written, f"{kind}-{name}.pdf") for name in ("published", "changed"))

    assert facts
    assert (find_missing(facts, before), find_missing(facts, after)) == ([], facts)
    assert [(was in one.split(), now in one.split()) for one in (before, after)] == [(True, False), (False, True)]
    assert [was, now] in json.loads((written / "moved.json").read_text())[kind], "and the words above it are marked"
