"""From its draft to its withdrawal, a report…"""

from __future__ import annotations

import json
from datetime import datetime
from functools import partial
from types import SimpleNamespace
from typing import Any
from unittest.mock import patch

import pytest
from django.db import connection
from django.test import Client
from django.urls import reverse

from tequio.kit.actor import SYSTEM
from tequio.kit.canonical import hash_text
from tequio.kit.policy import Denied
from tequio.paper.passages import Returned
from tequio.people.tests.facts import last_fact
from tequio.people.tests.rows import DAY, elsewhere, pick, read_fields, supposing
from tequio.plans.models import Milestone
from tequio.plans.tests import worlds as planned
from tequio.reports import actions, exports, forms, policies, slots, tasks
from tequio.reports.imports import compare_passages
from tequio.reports.models import Draft, Edition
from tequio.reports.queries import documents, passages
from tequio.reports.queries import reports as queries
from tequio.reports.queries.collecting import collect_data, count_facts, open_part
from tequio.reports.queries.phases import keep_phases
from tequio.reports.queries.showing import link_addresses
from tequio.reports.queries.signed import read_signed
from tequio.reports.tests import worlds, worlds_busy
from tequio.reports.tests.test_writing import draft_of, prove
from tequio.reports.tests.worlds_busy import TODAY
from tequio.reports.vocab import KINDS
from tequio.training.models import Workshop
from tests.refusals import assert_barred, denied, refused

world = worlds_busy.world


@pytest.fixture
def by(small: SimpleNamespace, at: datetime) -> Any:
    """A draft with an opening, and who works on it."""
    return {
        "report": worlds.write(small, worlds.begin(small, at, "small"), at, opening="Así fue."),
        "actor": small.coordination,
        "at": at,
    }


def test_shows_the_details_of_its_newest_version(small: SimpleNamespace, by: Any, at: datetime) -> None:
    report, size, seen = by["report"], count_facts(), documents.mark_draft(by["report"].draft)
    actions.describe_report(details={"title": "a" * 300, "credit": "Mesa", "licence": "cc-by-nc-sa-4.0"}, **by)
    assert read_fields(report, "title credit licence record_size") == ("a" * 300, "Mesa", "cc-by-nc-sa-4.0", size)
    with refused("changed since you read it"):
        actions.publish_report(seen=seen, **by)
    assert [
        actions.publish_report(seen=documents.mark_draft(draft_of(report)), **by).version for _twice in range(2)
    ] == [1, 1]
    actions.describe_report(details={"title": "Otro"}, **by)
    with refused("", "reason"):
        actions.publish_report(**by)
    prove(small, at)
    with refused("data have changed"):
        actions.publish_report(reason="Errata.", **by)
    keys = [small.jurisdiction.slug, report.public_id]
    assert_barred(small.coordination, reverse("reports:publish", args=keys), "data have changed")
    with patch.object(forms, "offer_milestones", return_value=Milestone.objects.none()):
        assert_barred(small.coordination, reverse("reports:offer", args=keys), "No milestone of a published")
    assert [actions.renew_report(**by | {"at": at + n * DAY}) for n in (1, 2)] == [True, False]
    assert read_fields(report, "title data_on") == ("a" * 300, TODAY)
    actions.publish_report(reason="Errata.", **by | {"at": at + 3 * DAY})
    assert read_fields(report, "title data_on issued_on record_size") == (
        "Otro",
        TODAY + DAY,
        TODAY + 3 * DAY,
        count_facts() - 1,
    )
    text = Client().get(f"/nl/informes/{report.public_id}/version/2.json").text
    assert last_fact(report)[1] == {
        "number": 2,
        "under": small.lab.urn,
        "text": hash_text(text),
        "why": hash_text("Errata."),
    }
    assert [queries.find_edition(read_fields(report), one).number for one in (None, 1)] == [2, 1]
    paper = exports.lay_paper(report, json.loads(text))
    kinds = " ".join(type(one).__name__ for one in paper.blocks[:10])
    assert kinds == "Heading Passage Heading Figures Paragraph Picture Heading Heading Items Table"
    assert (paper.blocks[7].level, paper.blocks[-2].text.endswith("Errata.")) == (3, True)


def test_is_found_while_it_and_its_plan_are_public(small: SimpleNamespace, by: Any, at: datetime) -> None:
    report, source = by["report"], queries.findable_reports()
    other = worlds.publish(small, worlds.begin(small, at, "long", about=small.plan, first_on=TODAY, last_on=TODAY), at)

    def seen() -> Any:
        return [
            len(list(one))
            for one in (
                source.read([report.urn]),
                slots._lead_to_reports(small.lab, None, at),
                queries.resolve_urns([report.urn]),
                queries.withdrawn_reports(),
            )
        ]

    assert (seen(), list(source.every())) == ([0] * 4, [other.urn])
    actions.publish_report(**by)
    assert (seen(), supposing(small.plan, seen, state="withdrawn")) == ([1, 1, 1, 0], [0] * 4)
    assert (
        len(slots._lead_to_reports(small.plan, None, at)),
        list(source.under(small.lab.urn)),
        last_fact(other)[1]["under"],
    ) == (1, [report.urn], small.plan.urn)
    assert not any(
        (queries.reports_for(small.coordination, elsewhere()), actions.WORKFLOW.can_delete(small.coordination, other))
    )
    for _twice in range(2):
        gone = actions.WORKFLOW.withdraw(item=report, reason="Sobra.", actor=small.coordination, at=at)
    assert (seen(), Edition.objects.get().report, Draft.objects.get().report) == ([0, 0, 1, 1], other, other)
    assert last_fact(report)[1] == {
        "number": 1,
        "under": small.lab.urn,
        "title": hash_text(report.title),
        "why": hash_text("Sobra."),
    }
    assert not any(policies.can_collect_data(who, gone) for who in (SYSTEM, small.coordination))
    for lie, differences in (({"version": 1}, 0), ({"title": "Otro"}, 1), ({"reason": "Otra."}, 1)):
        assert len(supposing(report, lambda: read_signed(read_fields(report)).list_unlike(), **lie)) == differences


def test_is_changed_by_its_writers_alone(small: SimpleNamespace, by: Any, at: datetime) -> None:
    for act in (
        actions.publish_report,
        actions.renew_report,
        partial(actions.describe_report, details={}),
        partial(actions.arrange_chapters, chapters=[]),
        partial(actions.write_passage, key="opening", text=""),
        partial(actions.take_passages, passages={}),
    ):
        with denied("Only the coordination"):
            act(**by | {"actor": small.liaison})
    with denied("Only the coordination"):
        actions.WORKFLOW.delete(item=by["report"], actor=small.liaison, at=at)
    actions.publish_report(**by)
    with denied("Only the coordination"):
        actions.WORKFLOW.withdraw(item=by["report"], reason="No.", actor=small.liaison, at=at)
    place, leaf = small.jurisdiction, planned.milestone(small.lab, "Reglas")
    begin = partial(
        worlds.begin,
        small,
        at,
        "activity",
        about=leaf,
        actor=small.liaison,
        first_on=TODAY,
        last_on=TODAY,
        is_later=True,
    )
    for wrong in ({"actor": small.other_liaison}, {"like": by["report"]}):
        with pytest.raises(Denied):
            begin(**wrong)
    own = begin()
    culture = small.institutions.culture
    assert read_fields(own, "plan commitment author credit") == (small.plan, small.lab, culture, culture.name)
    assert not any(
        (
            by["report"].author,
            policies.is_writer(small.other_liaison, own),
            policies.can_write_reports(small.liaison, elsewhere()),
        )
    )
    assert {one.about for one in KINDS.values() if policies.can_choose_kind(small.liaison, place, one)} == {
        "institution",
        "milestone",
    }
    assert [
        queries.offer_own_subjects(one, place, small.liaison).count() for one in ("milestone", "institution", "plan")
    ] == [7, 1, 0]

    def offers_its_words(kind: Any = "activity", who: Any = small.liaison) -> Any:
        return "like" in forms.BeginForm(None, kind=KINDS[kind], place=place, actor=who).fields

    assert [
        offers_its_words(),
        offers_its_words("own"),
        offers_its_words(who=small.other_liaison),
        supposing(own, offers_its_words, state="withdrawn"),
    ] == [True, False, False, False]
    assert supposing(
        small.institutions.culture,
        partial(offers_its_words, who=small.other_liaison),
        merged_into=small.institutions.participation,
    )


def test_is_about_something_public_of_its_own_place(world: SimpleNamespace, at: datetime) -> None:
    for about, row, hidden in (
        ("plan", world.plan, "draft"),
        ("commitment", world.plan, "draft"),
        ("milestone", world.lab, "draft"),
        ("diagnosis", world.study, "asking"),
        ("workshop", Workshop.objects.create(gathering=world.met, minutes=60).gathering, "announced"),
    ):
        count = queries.offer_subjects(about, world.jurisdiction).count
        assert (supposing(row, count, state=hidden) < count(), queries.offer_subjects(about, elsewhere()).count()) == (
            True,
            0,
        )
    for other in ({"jurisdiction": elsewhere()}, {"merged_into": world.institutions.monitoring}):
        with refused("the available options", "about"):
            supposing(
                world.institutions.culture,
                partial(worlds.begin, world, at, "institution", about=world.institutions.culture),
                **other,
            )
    for is_member in (True, False):
        world.jurisdiction.is_ogp_member = is_member
        report = worlds.begin(
            world, at, "self-assessment", about=world.plan, first_on=TODAY, last_on=TODAY, is_later=True
        )
        assert ("period_requirements" in str(report.draft.outline)) == is_member


def test_fills_its_limits_and_asks_again_where_words_may_lean_on_older_figures(by: Any) -> None:
    write = partial(actions.write_passage, **by)
    for key, text in (("proofs", "Son mil."), ("ending", "Van 7.")):
        with refused("changed while you were writing", "beside"):
            write(key=key, text=text, beside="older")
        write(key=key, text=text, beside=passages.mark_figures(by["report"].draft))
    write(key="opening", text="Así fue.", seen="older")
    write(key="ending", text="a" * 20000, beside="older")
    actions.arrange_chapters(chapters=[{"heading": "Otro"}] * 37, **by)
    assert (len(draft_of(by["report"]).outline), draft_of(by["report"]).revision) == (40, 4)


def test_takes_from_a_file_what_was_changed_there(small: SimpleNamespace, by: Any, at: datetime) -> None:
    report = by["report"]
    mark = exports.lay_paper(report, documents.write_document(report.draft)).mark

    def compare(stamp: Any = mark, **said: Any) -> Any:
        return compare_passages(draft_of(report), Returned(stamp, said, (), ()))

    assert pick(compare(gone="Suelto."), "changes strays lost notes") == ([], ["Suelto."], ["Apertura"], ())
    for text in ("Primero.", "Después."):
        worlds.write(small, report, at, ending=text)
    assert compare(opening="Así fue.", ending="").changes == []
    brought = compare(f"{mark}0", opening="Van 7.", ending="Otro.")
    assert ([one.is_crossed for one in brought.changes], len(brought.notes)) == ([False, True], 1)
    form = forms.TakeForm(
        {one.name: one.value() for one in forms.TakeForm(None, report=report, changes=brought.changes)}, report=report
    )
    assert form.is_valid()
    actions.take_passages(**form.arguments, **by)
    assert [passages.read_words(draft_of(report), one) for one in ("opening", "ending")] == ["Van 7.", "Después."]
    stamp = mark.split()[-1]
    actions.take_passages(
        passages={"opening": ("Van 8.", "", stamp), "proofs": ("Mil.", "", stamp), "ending": ("Fin.", "", "older")},
        **by,
    )
    assert list(passages.find_moved(draft_of(report))) == ["opening"]
    worlds.write(small, report, at, opening="Van 8.")
    prove(small, at)
    actions.renew_report(**by)
    actions.take_passages(
        passages={"proofs": ("Más.", "", documents.mark_stamp(documents.write_document(draft_of(report))))}, **by
    )
    assert list(passages.find_moved(draft_of(report))) == ["proofs"]


def test_says_how_far_its_worker_is_or_why_it_gave_up(small: SimpleNamespace, by: Any, at: datetime) -> None:
    other, draft = worlds.begin(small, at - DAY, "small", is_later=True).draft, by["report"].draft
    actions.note_progress(done=1, step="Nadie lo pidió", **by)
    assert read_fields(draft).step == ""
    actions.ask_for_data(**by)
    actions.note_progress(done=2, step="Cierre", **by)
    assert [read_fields(one, "asked_at done step") for one in (draft, other)] == [(at, 2, "Cierre"), (at - DAY, 0, "")]
    tasks.collect_report.call(draft.report_id)
    assert read_fields(draft, "asked_at step data_on") == (None, "", TODAY)
    small.plan.commitments.update(state="withdrawn")
    tasks.collect_report.call(other.report_id)
    assert (read_fields(other).asked_at, "ya no es" in read_fields(other).step) == (None, True)


def test_is_handed_in_for_a_milestone_of_its_own_commitment(
    small: SimpleNamespace, by: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(exports, "write_file", lambda *_asked: b"%PDF")
    report, leaf = actions.publish_report(**by), planned.milestone(small.lab, "Inventario")
    form = forms.ProofForm({"milestone": leaf.public_id}, edition=report.editions.get(), actor=small.coordination)
    assert (form.is_valid(), len(form.milestones)) == (True, 7)
    assert pick(SimpleNamespace(**form.arguments), "milestone kind title credit licence dated_on") == (
        leaf,
        "report",
        report.title,
        report.credit,
        report.licence,
        TODAY,
    )


def test_knows_its_phases_again_wherever_they_move() -> None:
    def lay(titles: Any) -> Any:
        return {
            "c": [
                open_part(f"c.phase-{n}", one) | {"figures": {f"phase-{n}-kept": []}} for n, one in enumerate(titles, 1)
            ]
        }

    draft = Draft(data=lay("ABC"), words={"c.phase-9": {"heading": "Z"}, "c.phase-1": {"heading": "Y"}})
    for titles, keys in (
        ("NABC", "?123"),
        ("CBA", "321"),
        ("BZ", "29"),
        ("NABX", "?123"),
        ("ABXY", "12??"),
        ("ABCAA", "123??"),
    ):
        parts = keep_phases(draft, lay(titles))["c"]
        assert "".join(one["key"][-1] if len(one["key"]) == 9 else "?" for one in parts) == keys
        assert len({one["key"] for one in parts}) == len(titles)
        assert all(list(one["figures"]) == [f"{one['key'][2:]}-kept"] for one in parts)


def test_links_addresses_and_escapes_all_else(db: None, settings: Any) -> None:
    assert (
        link_addresses(f"<b>\n{settings.BASE_URL}/nl/ https://example.org/a")
        == '&lt;b&gt;<br><a href="/nl/">/nl/</a> <a href="https://example.org/a" rel="nofollow">example.org/a</a>'
    )
    assert 'href="//' not in link_addresses(f"{settings.BASE_URL}//example.org/")


@pytest.mark.postgres
def test_is_held_against_the_site_before_the_write_lock(by, monkeypatch):
    def collect(*arguments):
        depths.append(len(connection.atomic_blocks))
        return collect_data(*arguments)

    depths = []
    monkeypatch.setattr("tequio.reports.queries.obstacles.collect_data", collect)
    Draft.objects.update(record_size=0)  # as after any fact elsewhere

    assert actions.publish_report(**by).version == 1
    assert depths == [len(connection.atomic_blocks)]
