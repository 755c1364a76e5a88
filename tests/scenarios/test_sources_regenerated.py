"""The sources 000, 001 and 004 are brought in, and come out again as PDF with their facts (`facts.py`)."""

from __future__ import annotations

import re
from collections import Counter
from dataclasses import replace
from datetime import UTC, date, datetime
from types import SimpleNamespace

import page
import pytest
from django.test import Client

from tequio.contributions import actions as contributions
from tequio.contributions.models import Point
from tequio.forum.acts.models import Act
from tequio.kit import clock
from tequio.outreach.social import actions as social
from tequio.outreach.social import queries as networks
from tequio.plans import actions, queries
from tequio.plans.models import Commitment
from tequio.plans.tests import worlds
from tequio.tracking.queries import verdicts_of
from tests.archival import find_faults
from tests.scenarios import sources_eighteenth as eighteenth
from tests.scenarios.facts import find_missing, read_facts, read_source, read_text, tell_missing

pytestmark = [pytest.mark.slow, pytest.mark.django_db, pytest.mark.one_database]

AT = datetime(2023, 1, 5, 17, tzinfo=UTC)
NUMBERS = ("000", "001", "002", "003", "004")
# What the act of 001 may say and does not, or not beside the words of its source.
UNSAID = {
    "#11:42": "the hour of closing, with its date in place of “del día de su inicio”",
    "#18": "of the signature sheet, which a reading copy lacks; it says XVIII and “décima octava”",
    "secret": "a letter shortens the name of the body; the act has it whole",
    "#325532": "a percentage that the source also gives unrounded, as the act does",
    "#12": "the months of the report, which has its first and last day",
    "#100": "a change that is quoted without the sentence around it",
    "#14:30": "the hour of a stamp, without “hrs.”",
    "#10:59": "the hour of a routing, which the source writes below the place of the letter",
}


def download(url: str) -> str:
    """Return the words of a PDF that a stranger downloads, which an independent validator takes for accessible."""
    answer = Client().get(url)
    assert answer.status_code == 200
    assert find_faults(answer.content, page.ValidationProfile.PDF_UA_1) == []
    return read_text(answer.content)


def hold_to_source(number: str, generated: str, least: float = 0.98) -> None:
    """Find the facts of a source in a text, and few of any other source."""
    facts = read_facts(read_source(number))
    missing = find_missing(facts, generated)
    assert (len(facts) - len(missing)) / len(facts) >= least, tell_missing(facts, missing)
    for other in (read_facts(read_source(one)) for one in NUMBERS if one != number):
        assert len(find_missing(other, generated)) > 0.6 * len(other)


def list_lost(number: str, before: str, after: str) -> list[tuple[str, ...]]:
    """Return what must be said of each fact that a change took out of a document."""
    facts = read_facts(read_source(number))
    lacking = find_missing(facts, before)
    return [one.must for one in find_missing(facts, after) if one not in lacking]


def bring_commitment(world: SimpleNamespace, number: str) -> Commitment:
    """Import a source, accept the texts that are longer than its form asks, and publish it."""
    by = {"actor": world.coordination, "at": AT}
    body = read_source(number).encode()
    document = actions.keep_document(jurisdiction=world.jurisdiction, body=body, name="ficha.txt", **by)
    (made,) = actions.confirm_document(document=document, plan=world.plan, **by)
    for part in queries.parts_of(made):
        if part.is_over:
            actions.accept_limit(commitment=made, key=part.key, reason="Así se acordó.", **by)
    if not world.plan.is_published:
        actions.publish_plan(plan=world.plan, **by)
    return actions.publish_commitment(commitment=made, **by)


def test_the_form_of_000_with_its_milestones_and_comments() -> None:
    world = worlds.drafts(AT)
    made = bring_commitment(world, "000")
    by, url = {"actor": world.coordination, "at": AT}, f"{made.get_absolute_url()}ficha.pdf"
    answers = ("Habrá un turno para contestar en redes.", "Las sesiones irán a otros municipios.")
    for point, answer in zip(Point.objects.order_by("pk"), answers, strict=True):
        contributions.answer_point(point=point, ruling="viable", text=answer, **by)
    form = download(url)

    hold_to_source("000", form)
    numbers = iter(re.findall(r"^(\d+)\. [¿A-ZÁ]", form, re.MULTILINE))
    assert all(str(number) in numbers for number in range(1, 22))
    assert all(one in " ".join(form.split()) for one in answers)

    leaf = worlds.milestone(made, "Prototipado")
    actions.move_milestone(milestone=leaf, start=leaf.start, end=date(2024, 3, 1), reason="Faltan datos.", **by)
    changed = download(url)
    assert list_lost("000", form, changed) == [("@2023-11",)]
    assert "10/2023 03/2024 Prototipo" in " ".join(changed.split())


def test_the_fact_sheet_and_the_summary_of_004() -> None:
    world = worlds.drafts(AT)
    made = bring_commitment(world, "004")
    sheet, summary = (download(f"{made.get_absolute_url()}{name}.pdf") for name in ("ficha", "resumen"))

    hold_to_source("004", sheet + summary)
    assert re.findall(r"\((\d+) %, ([\d/]+)\)", " ".join(summary.split())) == [
        ("35", "30/04/2020"),
        ("40", "31/07/2021"),
        ("25", "31/08/2021"),
    ]
    assert summary.count("\f") == 1
    assert " ".join(made.summary.split()) in " ".join(summary.split())
    verdict = verdicts_of([made], at=clock.now())[made.pk]
    assert f"{verdict.summary} {verdict.who_answers}" in " ".join(summary.split())

    values = {"contribution": made.contribution.replace("120", "135")}
    by = {"actor": world.coordination, "at": AT}
    actions.edit_section(commitment=made, key="contribution", values=values, revision=None, reason="Recuento.", **by)
    changed = download(f"{made.get_absolute_url()}ficha.pdf")
    assert list_lost("004", sheet, changed) == [("#120",)]
    assert "135 compromisos" in " ".join(changed.split())


def withhold(source: str) -> str:
    """Return 001 without what no report of networks shows: cities with under five followers, accounts and links."""
    source, cities = re.subn(r"^[^\t\n]+, [^\t\n]+\t[0-4],\d+$", "", source, flags=re.MULTILINE)
    source, named = re.subn(r"(?:https://t\.co/|@)\w+(?=.*<p>Tweet</p>)", "", source)
    assert (cities, named) == (6, 7 + 9)
    return source


@pytest.mark.soak
def test_the_act_of_001_with_its_annexes(monkeypatch: pytest.MonkeyPatch) -> None:
    """It has 415 of the 445 facts, 93 %; and 98 % of those that may be published.

    Twenty are withheld (`withhold`), and two figures are known only by the accounts beside them. `UNSAID` has the rest.
    """
    source = read_source("001")
    with clock.frozen(eighteenth.AT):
        world = eighteenth.found_guanajuato(monkeypatch)
        act = eighteenth.bring_eighteenth(world, source)
        bound = download(act.address("act_bound"))
        (row,) = (one for one in networks.list_read(networks.work_report(world.report)) if one["shown"] == "77.41")
        social.correct_figure(report=world.report, id=row["id"], value="79.41", reason="Errata.", **world.by)
        assert "79.41" not in download(act.address("act_bound"))
        Act.objects.update(pages={})  # as 0.2.0 froze it: the pages are printed as they are now
        changed = download(act.address("act_bound"))

    hold_to_source("001", bound, least=415 / 445)
    public = read_facts(withhold(source))
    missing = find_missing(public, bound)
    assert [one.must[0] for one in missing] == list(UNSAID), tell_missing(public, missing)
    assert (len(public), 1 - len(missing) / len(public) >= 0.98) == (426, True)
    assert not re.search(r"t\.co/|@ITE|@Izai|@IDAIP|Chicago", bound)
    assert Counter(one["kind"] for one in act.document["annexes"]) == {"page": 5, "letter": 3}
    facts = read_facts(source)
    assert find_missing([one for one in facts if one.kind in ("item", "date", "period", "acronym")], bound) == []
    bare = [replace(one, words=frozenset(), least=0) for one in facts if one.kind == "figure"]
    cities = ["#4.18", "#2.65", "#2.01", "#1.9", "#1.74", "#1.63"]
    assert [one.must[0] for one in find_missing(bare, bound)] == ["#325532", *cities]  # it has 325,531.58 %
    assert list_lost("001", bound, changed) == [("#77.41",)]
    assert "Guanajuato, México 79.41" in changed
