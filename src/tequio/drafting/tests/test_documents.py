"""What a document keeps and states at each step, who may take it, and where it is found."""

from __future__ import annotations

import json
from datetime import date
from functools import partial
from hashlib import sha256

from tequio.drafting import actions, policies, queries, slots
from tequio.drafting.actions import writing
from tequio.drafting.forms import DetailsForm
from tequio.drafting.lists import DOCUMENTS
from tequio.drafting.margins.policies import can_comment_passage, can_enter_comment
from tequio.drafting.marks import read_marks
from tequio.drafting.tests import worlds
from tequio.drafting.views.standing import Standing
from tequio.drafting.vocab import LONGEST_CHANGES, LONGEST_TITLE
from tequio.people.tests.facts import fact_data, trace_row
from tequio.people.tests.rows import DAY, rewrite
from tequio.people.tests.worlds import STRANGER
from tequio.plans.models import ActionPlan, Commitment, ReviewRules
from tequio.record import queries as record
from tests.refusals import denied, refused


def test_details_are_kept_and_only_a_change_of_public_ones_is_a_fact(reviews):
    guide, bodies = reviews.guide, reviews.institutions
    values = {"title": "Manual", "summary": "Breve", "kind": "other", "aliases": ["a" * LONGEST_TITLE], "print_run": 3}
    change = partial(actions.change_details, reason="Errata.", **reviews.by)
    change(document=guide, values={"title": "Guía"})
    assert (worlds.again(guide).reason, "why" in fact_data(guide)) == ("", False)
    change(document=guide, values=values | {"authors": [bodies.monitoring]})
    told = values | {"isbn": "", "commitment": None, "authors": [bodies.monitoring.urn]}
    assert queries.describe_document(worlds.again(guide)) == told
    assert fact_data(guide)["why"].endswith(sha256(b"Errata.").hexdigest())
    change(document=reviews.private, values=values)
    assert (trace_row(reviews.private).after, record.entries_of(reviews.private.urn).count()) == (
        {"title": "Manual"},
        0,
    )
    actions.WORKFLOW.delete(item=reviews.private, **reviews.by)
    assert trace_row(reviews.private).before == {"title": "Manual"}


def test_authors_and_commitment_are_of_its_own_place(reviews, at):
    bodies = reviews.institutions
    foreign = rewrite(bodies.monitoring, jurisdiction=reviews.elsewhere)
    rewrite(bodies.civil_society, merged_into=bodies.culture)
    with refused("from this government's directory", "authors"):
        worlds.begun(reviews, at, authors=[bodies.culture, foreign])
    for place, state in ((reviews.elsewhere, "published"), (reviews.jurisdiction, "draft")):
        with refused("this government's public commitments", "commitment"):
            worlds.begun(
                reviews, at, commitment=Commitment(state=state, plan=ActionPlan(jurisdiction=place, state="published"))
            )
    form = partial(DetailsForm, jurisdiction=reviews.jurisdiction)
    assert set(form().fields["authors"].queryset) == {bodies.coordination, bodies.culture, bodies.participation}
    assert list(form(document=rewrite(reviews.guide, phase="final")).fields) == [
        "aliases",
        "isbn",
        "print_run",
        "seen",
        "reason",
    ]


def test_each_step_is_denied_to_whoever_has_no_part_in_it(reviews, at):
    guide = reviews.guide
    for act in (partial(actions.save_text, lines=[]), actions.discard_changes, actions.issue_draft):
        with denied("that write this document"):
            act(document=guide, actor=reviews.other_liaison, at=at)
    with denied("Only the coordination"):
        actions.change_details(document=reviews.private, values={}, actor=reviews.liaison, at=at)
    with denied("Only the coordination"):
        actions.WORKFLOW.delete(item=reviews.private, actor=reviews.liaison, at=at)
    with denied("Only the coordination"):
        actions.WORKFLOW.draft(jurisdiction=reviews.elsewhere, values={}, **reviews.by)
    for phase in ("draft", "review", "focus-group", "closed", "final"):
        guide.phase = phase
        assert bool(policies.can_write(reviews.liaison, guide)) == (phase != "final")
        assert bool(policies.can_comment(STRANGER, guide)) == (phase == "review")
        assert bool(can_enter_comment(reviews.liaison, guide)) == (phase in ("review", "focus-group"))
        assert bool(can_comment_passage(STRANGER, guide, "Grupo")) == (phase in ("review", "focus-group"))


def test_a_text_may_reach_each_limit_and_no_more(reviews, monkeypatch):
    for name, most in (("MOST_PARAGRAPHS", 3), ("LONGEST_PARAGRAPH", 4), ("LONGEST_DOCUMENT", 6)):
        monkeypatch.setattr(writing, name, most)
    save = partial(actions.save_text, document=reviews.private, **reviews.by)
    for text in ("a\nb\nc\nd", "aaaaa", "aaaa\nbbb"):
        with refused("divide it", "text"):
            save(lines=read_marks(text))
    save(lines=read_marks("aaaa\nb\nc"))
    assert trace_row(reviews.private).data == {"revision": 2, "paragraphs": 3}
    assert actions.discard_changes(document=reviews.guide, **reviews.by).revision == 1


def test_a_last_day_lies_between_the_promised_one_and_a_year_from_today(reviews, at):
    document, today = actions.issue_draft(document=reviews.private, **reviews.by).document, at.date()
    assert (fact_data(document)["phase"], fact_data(document)["number"]) == ("draft", 1)
    move = partial(actions.change_phase, document=document, phase="review", **reviews.by)
    ReviewRules.objects.create(jurisdiction=reviews.jurisdiction, days=20)
    assert move(phase="focus-group", closes_on=today).closes_on == today
    assert move().closes_on == today + 20 * DAY
    count = record.entries_of(document.urn).count()
    assert move(at=at + DAY).closes_on == move(closes_on=today + 20 * DAY).closes_on
    assert record.entries_of(document.urn).count() == count
    for days, words in ((0, "Choose a later day"), (367, "within a year")):
        with refused(words, "closes_on"):
            move(closes_on=today + days * DAY)
    move(closes_on=today + 366 * DAY)
    assert fact_data(document) == {"phase": "review", "closes_on": "2024-06-12", "number": 1}
    rewrite(document, phase="focus-group")
    assert move().closes_on == queries.thread_of(document).deadline == date(2024, 6, 12)
    for phase in ("draft", "final"):
        with refused("cannot go"):
            move(phase=phase)
    assert move(phase="closed", closes_on=today, at=at + 367 * DAY).closes_on is None
    assert [queries.thread_of(one).is_open for one in (document, reviews.other)] == [False, True]


def test_the_final_version_keeps_its_approval_and_closes_its_thread(reviews, at):
    guide, later = reviews.guide, worlds.after_review(reviews.guide)
    by = {"document": guide, "actor": reviews.coordination, "at": later}
    for act in (actions.issue_draft, actions.issue_final):
        with refused("Somebody else", "revision"):
            act(revision=0, **by)
    said = {"changes": "c" * LONGEST_CHANGES, "approved_by": "a" * LONGEST_TITLE}
    actions.issue_final(**said, approved_on=at.date(), revision=1, **by)
    guide, final = worlds.again(guide), queries.newest_draft(guide)
    assert (guide.phase, guide.closes_on, guide.published_at, final.issued_at) == ("final", None, at, later)
    assert not queries.thread_of(guide).is_open
    text, digest = queries.write_draft(final)
    said |= {"approved_on": "2023-06-12", "number": 2, "title": "Guía", "is_final": True, "document": guide.urn}
    assert said.items() <= json.loads(text).items()
    assert json.loads(text)["paragraphs"][0] == {"id": reviews.anchors[0], "style": "heading", "text": "Agua"}
    assert fact_data(guide) == {
        "draft": final.urn,
        "number": 2,
        "text": digest,
        "details": queries.write_details(guide)[1],
    }


def test_documents_are_found_by_author_place_and_phase(reviews, at):
    guide, other, private, place = reviews.guide, reviews.other, reviews.private, reviews.jurisdiction
    assert set(queries.authored_documents(reviews.liaison)) == {guide, private}
    assert {one: one.issued for one in queries.public_documents()} == {guide: 1, other: 1}
    assert not queries.documents_for(STRANGER, reviews.elsewhere)
    assert not queries.documents_under_review(reviews.elsewhere.pk)
    rewrite(other, phase="focus-group", closes_on=None)
    assert list(queries.documents_under_review(place.pk)) == [guide]
    found = queries.resolve_urns(
        [guide.urn, other.urn, private.urn, reviews.draft.urn, queries.working_copy(guide).urn]
    )
    assert {urn: (one.is_open, one.subject) for urn, one in found.items()} == {
        guide.urn: (True, guide.urn),
        other.urn: (False, other.urn),
        reviews.draft.urn: (False, guide.urn),
    }
    for actor, more in ((reviews.liaison, set()), (reviews.coordination, {f"{guide.urn}:close"})):
        assert {one.uid for one in slots.list_duties(actor, worlds.after_review(guide))} == {
            f"{private.urn}:write"
        } | more
    source = queries.findable_documents()
    rewrite(guide, aliases=["Manual"], isbn="123")
    assert list(source.every()) == [other.urn, guide.urn]
    assert (source.under(guide.urn), source.under(place.urn)) == ([guide.urn], [])
    assert [one.text.split("\n")[:4] for one in source.read([guide.urn])] == [["Manual", guide.summary, "123", "Agua"]]
    rewrite(reviews.institutions.culture, ended_on=at.date())
    guide.authorships.update(heir=reviews.institutions.monitoring, heir_of=reviews.institutions.culture)
    assert queries.find_authors([guide.urn]) == {guide.urn: {reviews.institutions.monitoring.pk}}


def test_plain_is_a_newest_draft_at_the_average_grade(reviews, at, client):
    second = worlds.reissue(reviews, reviews.guide, at, "Otro texto.")
    for first, newest, counted in ((55, 54.9, [2, "0 de 1"]), (55, 55, [2, "1 de 1"]), (54.9, 55, [2, "1 de 1", 1])):
        rewrite(reviews.draft, ease=first)
        rewrite(second, ease=newest)
        assert [figure for figure, _words in DOCUMENTS.figures(reviews.jurisdiction)] == counted
    assert queries.count_plain_documents(reviews.elsewhere)["public"] == 0
    shown = client.get(reviews.guide.address("draft_clarity", 2)).context
    assert (shown["is_plain"], [one.number for one, _score in shown["scored"]]) == (True, [1, 2])
    assert shown["rows"][-1][1] == [15, 2]


def test_the_workbench_leads_to_the_next_step(reviews, at):
    guide = reviews.guide
    for phase, last, step, way, closes in (
        ("draft", None, 1, "open_review", False),
        ("review", at.date(), 2, None, True),
        ("review", at.date() - DAY, 3, "close", True),
        ("focus-group", None, 2, "groups", True),
        ("focus-group", at.date() - DAY, 3, "close", True),
        ("closed", None, 4, "issue_final", False),
    ):
        guide.phase, guide.closes_on = phase, last
        found = Standing(guide, reviews.coordination)
        assert (found.step, getattr(found.advice.button, "url", None)) == (step, way and guide.address(way))
        assert (guide.address("close") in [one.url for one in found.phases], len(found.listening) == 5) == (
            closes and not found.has_time,
            closes,
        )
    author, asked = Standing(guide, reviews.liaison), Standing(reviews.other, reviews.coordination)
    assert (author.advice.button, author.phases, len(author.writing)) == (None, [], 4)
    assert (asked.waiting, asked.advice.button.url) == (1, asked.thread.matrix_url)
    first, second, third, *rest = author.lines
    actions.save_text(document=guide, lines=[second, *rest, first], **reviews.by)
    found = Standing(guide, reviews.coordination)
    assert third not in found.lines
    assert (found.changes, found.advice.button.url) == ({"changed": 1, "removed": 1}, guide.address("issue_final"))
