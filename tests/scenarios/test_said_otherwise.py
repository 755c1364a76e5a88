"""Whoever has the database writes other rows into it, behind the application's back. A stranger with a laptop notices.

The public log was published and is left alone: it verifies. `tequio record monitor` knows nothing but the address of
the site. It replays what the log says against the API and the pages, and calls each row that was changed by its urn:
what the record says, by which entry, and what the site shows.
"""

from __future__ import annotations

import json
import shutil
from collections.abc import Callable, Iterator
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.cache import cache
from django.db import connection
from typer.testing import CliRunner

from tequio import __version__
from tequio.config.api import root
from tequio.config.cli.whole import app
from tequio.contributions import actions as speaking
from tequio.kit import clock
from tequio.people import actions as people
from tequio.people.models import Merge
from tequio.plans import actions as drafting
from tequio.plans.models import ActionPlan, Commitment, Milestone, Publication
from tequio.record import guard, keeper
from tequio.record.models import Entry, SubjectHead
from tequio.replay.monitor import Asked, Watched, watch
from tequio.tlog.note import SigningKey
from tequio.tracking import actions as following
from tequio.tracking.models import Evidence, Standing, StatusChange
from tequio.tracking.tests import worlds
from tests.chance import IS_SOAK
from tests.contracts import world as everything

pytestmark = pytest.mark.slow

MONDAY = datetime(2023, 6, 12, 15, 0, tzinfo=UTC)
TUESDAY = datetime(2023, 6, 13, 15, 0, tzinfo=UTC)


@pytest.fixture
def served(live_server: Any, settings: Any, tmp_path: Path) -> Iterator[SimpleNamespace]:
    """Where the site answers, and where whoever watches it remembers what was seen."""
    cache.clear()
    settings.BASE_URL = live_server.url
    settings.LOG_ROOT, settings.KEYS_ROOT, settings.FILES_ROOT = (tmp_path / name for name in ("log", "keys", "files"))
    settings.LOG_ORIGIN = "log.example/bitacora"
    with clock.frozen(MONDAY):
        yield SimpleNamespace(site=live_server.url, state=tmp_path / "monitor")


@pytest.fixture
def world(served: SimpleNamespace) -> SimpleNamespace:
    """A public plan of which one milestone is finished, one is under way and one was never reported on."""
    made = worlds.nuevo_leon(MONDAY)
    made.site, made.state = served.site, served.state
    made.finished = worlds.milestone(made.lab, "Reglas")
    made.under_way = worlds.milestone(made.lab, "Convenios")
    made.silent = worlds.milestone(made.lab, "Convocatoria")
    worlds.finish(made.finished, made.liaison, made.coordination, MONDAY)
    worlds.report(made.under_way, "in-progress", made.liaison, MONDAY, note="Faltan dos firmas.")
    made.piece = Evidence.objects.get(milestone=made.finished)
    keeper.settle(at=MONDAY)
    return made


def look(world: SimpleNamespace, **asked: Any) -> Watched:
    """Look at the site as a stranger does, without waiting before the second thought; at files only where asked."""
    root.throttle._window = 0  # a few looks at every list would spend one minute's requests
    patient = {"per_minute": 100_000, "rest": lambda _seconds: None, "files": 0}
    return watch(world.site, world.state, Asked(**patient | asked), edition=__version__, now=clock.now)


def named(found: Watched) -> list[dict[str, Any]]:
    """Return what the site says otherwise, without what it says of whole lists."""
    return [dict(one.values) | {"code": one.code} for one in found.findings if one.verdict == "SAYS OTHERWISE"]


def entry_of(type: str, thing: str = "") -> int:
    """Return the number of the newest entry of a type that names a thing."""
    rows = Entry.objects.filter(type=type).order_by("-idx")
    return next(row.idx for row in rows if thing in bytes(row.entry).decode())


def test_an_honest_site_is_what_its_record_says(world: SimpleNamespace) -> None:
    found = look(world)

    assert found.exit_code == 0, found.lines()
    assert named(found) == []
    counted = {one.code: one.values["n"] for one in found.findings if one.verdict == "MATCHES"}
    assert counted["entries-match"] == Entry.objects.count()
    assert counted["texts-match"] == 3
    lists = 4  # whose pages have rows that facts tell
    assert counted["pages-match"] == 2 + lists + Milestone.objects.filter(commitment__state="published").count()


@pytest.mark.soak
def test_a_site_that_shows_all_that_it_can_is_what_its_record_says(served: SimpleNamespace) -> None:
    everything.build(MONDAY)
    keeper.settle(at=MONDAY)

    found = look(served, pages=5, files=3)

    assert found.exit_code == 0, found.lines()


def test_what_happens_between_two_looks_is_no_contradiction(world: SimpleNamespace) -> None:
    assert look(world, pages=0).exit_code == 0

    evidence_that_does_not_stand(world)
    dates_and_texts(world)
    questions(world)
    written_down(world)
    twins = [
        people.add_institution(jurisdiction=world.jurisdiction, name=name, sector="academia", **by_coordination(world))
        for name in ("Universidad", "Universidad del Estado")
    ]
    people.merge_institutions(kept=twins[0], merged=twins[1], **by_coordination(world))
    names_that_change(world)
    keeper.settle(at=TUESDAY)

    assert named(look(world, pages=5)) == []

    back_again(world, twins[1])
    keeper.settle(at=TUESDAY)

    found = look(world, pages=5)
    assert found.exit_code == 0, found.lines()


def by_coordination(world: SimpleNamespace) -> dict[str, Any]:
    return {"actor": world.coordination, "at": TUESDAY}


def evidence_that_does_not_stand(world: SimpleNamespace) -> None:
    piece = worlds.hand_in(world.under_way, world.liaison, TUESDAY, kind="agreement")
    worlds.report(world.under_way, "finished", world.liaison, TUESDAY)
    worlds.give_back(piece, world.coordination, TUESDAY)
    taken = worlds.hand_in(world.under_way, world.liaison, TUESDAY, kind="agreement")
    worlds.report(world.under_way, "finished", world.liaison, TUESDAY + timedelta(hours=1))
    following.withdraw_evidence(evidence=taken, actor=world.liaison, at=TUESDAY)
    following.resubmit_evidence(evidence=taken, finished_on=MONDAY.date(), actor=world.liaison, at=TUESDAY)


def names_that_change(world: SimpleNamespace) -> None:
    """Merge an institution that a commitment names, and give a post that it names another name."""
    by = by_coordination(world)
    named = people.add_institution(jurisdiction=world.jurisdiction, name="Colectivo", sector="civil-society", **by)
    rows = [[{"name": "Colectivo", "institution": named, "unit": "", "level": "", "role": "support"}]]
    told = {"values": {}, "rows": rows, "revision": Commitment.objects.get(pk=world.lab.pk).revision}
    drafting.edit_section(commitment=world.lab, key="coresponsible", reason="Se sumó.", **told, **by)
    people.merge_institutions(kept=world.institutions.civil_society, merged=named, **by)
    people.change_post(post=world.post, level="", starts_on=None, ends_on=None, aliases=["Otra titular"], **by)


def dates_and_texts(world: SimpleNamespace) -> None:
    plan = ActionPlan.objects.get(pk=world.plan.pk)
    for month in (9, 11):
        drafting.move_milestone(
            milestone=world.silent, start=None, end=date(2024, month, 1), reason="Así.", **by_coordination(world)
        )
    told = {"values": {"description": "Otra"}, "revision": plan.revision, "reason": "Faltaba."}
    drafting.change_plan(plan=plan, **told, **by_coordination(world))
    drafting.withdraw_commitment(commitment=world.sheet, reason="Por error.", **by_coordination(world))


def questions(world: SimpleNamespace) -> None:
    about = {"thing": world.lab.urn, "jurisdiction": world.jurisdiction, "kind": "question", "at": TUESDAY}
    asked = [
        speaking.submit_contribution(text=f"¿Cuándo? {n}", name="Vecina", actor=worlds.STRANGER, **about)
        for n in range(3)
    ]
    (erased, token), (hidden, _token), (answered, _other) = asked
    speaking.erase_contribution(contribution=erased, token=token, keeps_text=False, actor=worlds.STRANGER, at=TUESDAY)
    speaking.hide_contribution(contribution=hidden, reason="spam", **by_coordination(world))
    for words in ("Mañana.", "Pasado mañana."):
        point = answered.points.get()
        speaking.answer_point(point=point, ruling="answered", text=words, **by_coordination(world))
    world.hidden = hidden
    named = [speaking.submit_contribution(text="¿Y yo?", name="Ana", actor=worlds.STRANGER, **about) for _n in range(2)]
    (asked, token), (lawful, _secret) = named
    speaking.erase_contribution(contribution=asked, token=token, keeps_text=True, actor=worlds.STRANGER, at=TUESDAY)
    people.erase_entry(event_id=lawful.fact, names=["name"], basis="asked", **by_coordination(world))
    texts = ["¿Cuándo?", "¿Cuánto?"]
    whole, _secret = speaking.submit_contribution(text=" ".join(texts), actor=worlds.STRANGER, **about)
    speaking.separate_points(contribution=whole, texts=texts, **by_coordination(world))


def written_down(world: SimpleNamespace) -> None:
    about = {"thing": world.lab.urn, "jurisdiction": world.jurisdiction, **by_coordination(world)}
    speaking.open_thread(subject=world.lab.urn, deadline=None, **about)
    said = {"text": "Que llegue a Linares.", "name": "Ana", "channel": "table", "source": "Mesa 2"}
    (answered, _token), (erased, token) = (speaking.enter_contribution(**said, **about) for _n in range(2))
    speaking.answer_point(point=answered.points.get(), ruling="viable", text="Llegará.", **by_coordination(world))
    speaking.erase_contribution(contribution=erased, token=token, keeps_text=False, actor=worlds.STRANGER, at=TUESDAY)


def back_again(world: SimpleNamespace, twin: Any) -> None:
    sheet = Commitment.objects.get(pk=world.sheet.pk)
    drafting.publish_commitment(commitment=sheet, reason="Sí era.", **by_coordination(world))
    drafting.withdraw_plan(plan=world.plan, reason="Por error.", **by_coordination(world))
    drafting.publish_plan(plan=world.plan, reason="Sí era.", **by_coordination(world))
    speaking.restore_contribution(contribution=world.hidden, **by_coordination(world))
    people.part_institutions(merge=Merge.objects.get(merged_institution=twin), **by_coordination(world))


def test_what_the_log_has_not_published_yet_is_not_called_a_lie(world: SimpleNamespace) -> None:
    assert look(world, pages=0).exit_code == 0

    worlds.report(world.under_way, "stuck", world.liaison, TUESDAY, note="No contestan.")
    found = look(world)

    assert named(found) == []
    assert found.exit_code == 2
    assert "ahead" in {one.code for one in found.findings}


def test_what_was_published_while_it_was_read_is_heard_before_anybody_is_accused(world: SimpleNamespace) -> None:
    assert look(world, pages=0).exit_code == 0
    worlds.report(world.under_way, "stuck", world.liaison, TUESDAY, note="No contestan.")

    found = look(world, rest=lambda _seconds: keeper.settle(at=TUESDAY))

    assert found.exit_code == 0, found.lines()


def test_a_status_row_changed_in_the_database_is_named(world: SimpleNamespace) -> None:
    assert look(world, pages=0).exit_code == 0

    Standing.objects.filter(milestone=world.under_way).update(status="finished", accepted_value=Decimal(1))
    found = look(world)

    assert found.exit_code == 1
    said = next(one for one in named(found) if (one["code"], one.get("field")) == ("says", "status"))
    assert said["thing"] == world.under_way.urn
    assert (said["field"], said["recorded"], said["shown"]) == ("status", "in-progress", "finished")
    assert said["entry"] == entry_of("tracking.status-reported", world.under_way.urn)
    pages = {one["url"] for one in named(found) if one["code"] == "page-says"}
    assert f"{world.site}{world.under_way.get_absolute_url()}" in pages
    assert f"{world.site}{world.lab.get_absolute_url()}" in pages


def invented_status(world: SimpleNamespace) -> str:
    Standing.objects.create(milestone=world.silent, status="finished", is_confirmed=True)
    return str(world.silent.urn)


def forgotten_change(world: SimpleNamespace) -> str:
    StatusChange.objects.filter(milestone=world.under_way).delete()
    return f"changes: {world.under_way.urn} {MONDAY.isoformat(timespec='milliseconds')}"


def reworded_note(world: SimpleNamespace) -> str:
    Standing.objects.filter(milestone=world.under_way).update(note="No falta nada.")
    return str(world.under_way.urn)


def deleted_commitment(world: SimpleNamespace) -> str:
    Milestone.objects.filter(commitment=world.sheet).delete()
    Publication.objects.filter(commitment=world.sheet).delete()
    Commitment.objects.filter(pk=world.sheet.pk).delete()
    return str(world.sheet.urn)


def replaced_evidence(world: SimpleNamespace) -> str:
    Evidence.objects.filter(pk=world.piece.pk).update(url="https://datos.example/otra-cosa")
    return str(world.piece.urn)


def invented_evidence(world: SimpleNamespace) -> str:
    copy = Evidence.objects.get(pk=world.piece.pk)
    copy.pk, copy.public_id, copy.url = None, "0000000000", "https://datos.example/inventada"
    copy.save()
    return str(copy.urn)


def rewritten_text(world: SimpleNamespace) -> str:
    text = world.lab.publications.order_by("-number").first()
    Publication.objects.filter(pk=text.pk).update(document=text.document.replace("datos", "dichos"))
    return str(world.lab.urn)


def rewritten_title(world: SimpleNamespace) -> str:
    Commitment.objects.filter(pk=world.lab.pk).update(title="Otra cosa más fácil")
    return str(world.lab.urn)


def later_deadline(world: SimpleNamespace) -> str:
    Milestone.objects.filter(pk=world.silent.pk).update(end=datetime(2030, 1, 1, tzinfo=UTC).date())
    return str(world.silent.urn)


TAMPERED = [
    (invented_status, "says", "plans.commitment-published"),
    (forgotten_change, "missing", "tracking.status-reported"),
    (reworded_note, "says", "tracking.status-reported"),
    (deleted_commitment, "missing", "plans.commitment-published"),
    (replaced_evidence, "says", "tracking.evidence-accepted"),
    (invented_evidence, "unsaid", ""),
    (rewritten_text, "text", "plans.commitment-published"),
    (rewritten_title, "says", "plans.commitment-published"),
    (later_deadline, "says", "plans.commitment-published"),
]


@pytest.mark.parametrize("tampered", [TAMPERED, *([one] for one in TAMPERED if IS_SOAK)])
def test_rows_changed_behind_the_applications_back_are_named(
    world: SimpleNamespace, tampered: list[tuple[Callable[[SimpleNamespace], str], str, str]]
) -> None:
    assert look(world, pages=3).exit_code == 0

    changed = [(tamper, tamper(world), code, type) for tamper, code, type in tampered]
    found = look(world, pages=3)

    assert found.exit_code == 1
    for tamper, thing, code, type in changed:
        said = [one for one in named(found) if one["thing"] == thing and one["code"] == code]
        assert said, (tamper, found.lines())
        if type:
            subject = thing.removeprefix("changes: ").split()[0]
            published = (world.sheet if tamper is deleted_commitment else world.lab).urn
            about = subject if type.startswith("tracking.") else published
            assert said[0]["entry"] == entry_of(type, about), tamper


def test_an_entry_deleted_after_it_was_published_is_named(world: SimpleNamespace) -> None:
    assert look(world, pages=0).exit_code == 0
    gone = Entry.objects.filter(subject=world.lab.urn).order_by("-seq").first()
    assert gone is not None

    before = Entry.objects.get(subject=gone.subject, seq=gone.seq - 1)
    with guard.suspend(connection):
        Entry.objects.filter(pk=gone.pk).delete()
    SubjectHead.objects.filter(subject=gone.subject).update(seq=before.seq, leaf_hash=before.leaf_hash)
    found = look(world, pages=0)

    assert found.exit_code == 1
    told = {(one["code"], one.get("thing")): one for one in named(found)}
    assert told["entry-unshown", str(gone.event_id)]["entry"] == gone.idx
    assert told["entry-hidden", world.lab.urn]["recorded"] == f"#{gone.idx}"


def test_what_a_crash_took_from_the_memory_is_heard_again(world: SimpleNamespace) -> None:
    assert look(world, pages=0).exit_code == 0
    for folder in world.state.glob("replay-*"):
        shutil.rmtree(folder)
    Standing.objects.filter(milestone=world.under_way).update(note="No falta nada.")

    found = look(world, pages=0)

    assert "consistent" in {one.code for one in found.findings}
    assert [one["thing"] for one in named(found)] == [world.under_way.urn]


@pytest.mark.soak
def test_the_command_prints_what_it_found_and_says_by_its_code_how_bad_it_is(world: SimpleNamespace) -> None:
    # The bound on requests is the interface's own; a page less makes the test quicker, not the command.
    asked = ["record", "monitor", world.site, "--state", str(world.state), "--pages", "1", "--json"]
    first = CliRunner().invoke(app, [*asked, "--compare", f"{world.site}/bitacora"])
    assert first.exit_code == 0, first.output
    assert {"first-contact", "places-agree"} <= {one["code"] for one in json.loads(first.stdout)["findings"]}

    again = CliRunner().invoke(app, [one for one in asked if one != "--json"])

    assert again.exit_code == 0, again.output
    assert "PROVEN" in again.stdout
    assert "first contact" not in again.stdout


def test_a_log_under_another_key_than_the_one_that_is_remembered_is_not_believed(world: SimpleNamespace) -> None:
    assert look(world, pages=0).exit_code == 0
    remembered = world.state / "policy.txt"
    remembered.write_text(f"log {SigningKey.make('otro.example/bitacora').verifier}\nquorum none\n")

    found = look(world)

    assert found.exit_code == 3
    assert {"log-unknown", "policy-otherwise", "replay-skipped"} <= {one.code for one in found.findings}
