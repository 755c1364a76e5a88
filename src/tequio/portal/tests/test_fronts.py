"""What the front page of a place, its cards and its summaries choose to show, and with which facts they move."""

from __future__ import annotations

from datetime import date
from functools import partial
from types import SimpleNamespace

import pytest
from django.http import HttpResponse

from tequio.drafting.models import Document
from tequio.people.tests.rows import DAY, rewrite
from tequio.people.tests.worlds import STRANGER
from tequio.plans import actions as plans
from tequio.portal.middleware import RecordCacheMiddleware
from tequio.portal.picture import draw_card
from tequio.portal.queries import cards, front, place, told
from tequio.portal.queries.joined import find_joined
from tequio.portal.queries.summary import summarise_commitment
from tequio.record import queries as record
from tequio.tracking.models import Standing
from tequio.tracking.tests import worlds


def test_the_plans_in_force_are_the_public_ones_of_that_day_or_else_the_newest(country):
    here, first = country.jurisdiction, country.plan
    second, _draft = (
        here.plans.create(name=state, state=state, start=date(2024, 6, 1), end=date(2026, 1, 1))
        for state in ("published", "draft")
    )
    days = (second.start - DAY, second.start, first.end, first.end + DAY, second.end + DAY)
    assert [front.plans_in_force(here, day) for day in days] == [
        [first],
        [second, first],
        [second, first],
        [second],
        [second],
    ]
    assert dict(front.places())[here] == second


@pytest.mark.parametrize(("precision", "last"), [("day", (1, 1)), ("month", (1, 31)), ("year", (12, 31))])
def test_a_plan_runs_through_the_month_or_year_of_its_end(country, client, precision, last):
    here, day = country.jurisdiction, date(2030, *last)
    plan = rewrite(country.plan, end=date(2030, 1, 1), precision=precision)
    later = here.plans.create(name="Siguiente", state="published", start=date(2032, 1, 1), end=date(2033, 1, 1))

    assert [front.plans_in_force(here, on) for on in (day, day + DAY)] == [[plan], [later]]
    assert [plan.urn in client.get("/api/v1/plans", {"on": on}).text for on in (day, day + DAY)] == [True, False]


def test_reviews_are_offered_in_their_place_from_their_first_day_to_their_last(country, at):
    here, today = country.jurisdiction, at.date()
    plans.open_review(thing=rewrite(country.plan, state="draft", name="Plan"), closes_on=today + DAY, **country.by)
    assert not front.open_reviews(here, today - DAY)
    Document.objects.create(jurisdiction=here, title="Guía", phase="review", published_at=at, closes_on=today)
    assert [[one.title for one in front.open_reviews(here, today + n * DAY)] for n in range(3)] == [
        ["Guía", "Plan"],
        ["Plan"],
        [],
    ]
    assert not front.open_reviews(country.gto, today)


def test_a_front_scores_all_commitments_and_shows_the_most_delayed_and_its_own_news(country, at, monkeypatch):
    monkeypatch.setattr(place, "CARDS", 1)
    monkeypatch.setattr(place, "NAMED", 2)
    worlds.report(worlds.milestone(country.lab, "Reglas"), "in-progress", country.liaison, at)
    own, other = (place.front_of(one, at=at) for one in (country.jurisdiction, country.gto))
    (shown,) = own.plans
    assert ([one.commitment for one in shown.verdicts], shown.more, own.score.count) == ([country.sheet], 1, 2)
    assert (len(own.moved), len(other.moved), other.state) == (1, 0, "11")
    assert (other.inside, other.children) == (2, [country.celaya, country.leon])


def test_a_place_takes_part_only_in_public_commitments_of_others_and_its_pages_move_with_them(country):
    here, culture = country.jurisdiction, country.institutions.culture
    request = SimpleNamespace(jurisdiction=here)
    assert "2023-06-12" not in told.of_institutions(request, {}).beside
    shares = [country.oldest.shares.create(jurisdiction=here), country.ahead.shares.create(institution=culture)]
    rewrite(country.today, state="draft").shares.create(jurisdiction=here)
    guest = country.lab.shares.create(jurisdiction=country.gto, institution=culture)
    assert find_joined([here.pk, country.gto.pk]) == {here.pk: shares, country.gto.pk: [guest]}
    assert {country.ahead.urn, country.ahead.plan.urn, country.sonora.urn} < set(told.of_front(request, {}).subjects)
    for named in ({}, {"public_id": culture.public_id}):
        assert told.of_institutions(request, named).beside.endswith(f"['2023-06-12'] {record.newest_entries()}")


def test_a_page_moves_with_what_it_shows(country, at):
    here, request = country.jurisdiction, SimpleNamespace(jurisdiction=country.jurisdiction)
    leaf = rewrite(worlds.milestone(country.lab, "Reglas"), overlaps=country.sheet.milestones.first())
    own = {here.urn, country.plan.urn, country.lab.urn}
    for view, thing, more in (
        ("commitment", country.lab, set()),
        ("plan", country.plan, {country.sheet.urn}),
        ("milestone", leaf, {country.sheet.urn}),
    ):
        assert set(told.told_by(f"tracking:{view}", request, {"public_id": thing.public_id}).subjects) == own | more
    other = told.of_place(SimpleNamespace(jurisdiction=country.gto), {})
    assert set(other.subjects) == {country.celaya.urn, country.leon.urn}
    pages = [*(told.told_by(view, request, {}) for view in ("portal:home", "portal:place", "api:plans")), other]
    before = [one.mark() for one in pages]
    worlds.report(leaf, "in-progress", country.liaison, at)
    assert [one.mark() != mark for one, mark in zip(pages, before, strict=True)] == [True, True, True, False]
    assert told.Told(beside="a").mark() != told.Told(beside="b").mark()
    assert told.list_zones() == ["America/Mexico_City", "America/Monterrey"]


def test_an_answer_with_a_cookie_a_token_or_no_store_is_not_shared(rf):
    baked, passing = HttpResponse(), HttpResponse(headers={"Cache-Control": "no-store"})
    baked.set_cookie("a", "b")
    for answer, meta in (
        (baked, {}),
        (passing, {}),
        (HttpResponse(), {"CSRF_COOKIE_NEEDS_UPDATE": True}),
        (HttpResponse(status=404), {}),
    ):
        request = rf.get("/", **meta)
        request.told_as, request.actor = "tag", STRANGER
        assert "ETag" not in RecordCacheMiddleware(lambda _request, answer=answer: answer)(request)
        assert answer["Cache-Control"] != "no-cache"
    request.resolver_match, request.session = SimpleNamespace(view_name="portal:home"), SimpleNamespace(session_key="a")
    assert RecordCacheMiddleware(None).process_view(request, None, (), {}) is None


def test_a_card_is_of_something_public_in_its_place_and_counts_every_step(country, at, monkeypatch):
    here, find = country.jurisdiction, partial(cards.find_card, at=at)
    things = {"compromisos": country.lab, "planes": country.plan, "instituciones": country.institutions.culture}
    for kind, one in things.items():
        card = find(here, kind, one.public_id)
        assert (card.url, card.is_warning, bool(card.course)) == (
            one.get_absolute_url(),
            kind != "compromisos",
            kind == "planes",
        )
        assert find(country.gto, kind, one.public_id) is None
    monkeypatch.setattr(cards, "ROWS", 1)
    card, calm = find(here, "", ""), find(country.sonora, "", "")
    assert ([row.label for row in card.rows], card.caption[:6]) == ([country.sheet.title], "1 de 2")
    assert {face: int(words.split()[-1]) for face, words in card.legend} == {"unreported": 16, "not-started": 5}
    assert (calm.caption, calm.is_warning) == ("", False)
    assert draw_card(card, site="example.org").startswith(b"\x89PNG")
    rewrite(country.plan, state="withdrawn")
    assert [find(here, kind, things[kind].public_id) for kind in ("compromisos", "planes")] == [None, None]


def test_a_summary_names_what_is_unproven_the_most_overdue_first_and_claims_last(country, at):
    leaves = list(country.lab.milestones.all())
    for leaf, is_claim in ((leaves[0], False), (leaves[1], True)):
        Standing.objects.create(milestone=leaf, status="finished", is_claim=is_claim, is_confirmed=True)
    rewrite(leaves[2], end=None)
    found = summarise_commitment(country.lab, at=at)
    assert ([row.milestone for row in found.missing], found.more) == (leaves[3:], 2)
    assert (found.promise, found.people, len(found.groups)) == (country.lab.lede, "Personas mayores.", 1)
