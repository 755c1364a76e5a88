"""What the front page of a place, its cards and its summaries choose to show, and with which facts they move."""

from __future__ import annotations

from datetime import date
from functools import partial

import pytest

from tequio.drafting.models import Document
from tequio.people.tests.rows import DAY, rewrite
from tequio.plans import actions as plans
from tequio.portal.picture import draw_card
from tequio.portal.queries import cards, front, place, told
from tequio.portal.queries.joined import find_joined
from tequio.portal.queries.summary import summarise_commitment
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


def test_a_place_takes_part_only_in_public_commitments_of_others(country):
    here, culture = country.jurisdiction, country.institutions.culture
    shares = [country.oldest.shares.create(jurisdiction=here), country.ahead.shares.create(institution=culture)]
    rewrite(country.today, state="draft").shares.create(jurisdiction=here)
    guest = country.lab.shares.create(jurisdiction=country.gto, institution=culture)
    assert find_joined([here.pk, country.gto.pk]) == {here.pk: shares, country.gto.pk: [guest]}


def test_a_released_mark_moves_with_what_its_page_shows(country, at):
    def mark():
        return [one.mark() for one in (told.told_by("portal:home", None, {}), told.of_plan(None, {}), elsewhere)]

    elsewhere = told.Told(subjects=(country.leon.urn,), places=(country.gto.urn,))
    before = mark()
    assert mark() == before
    worlds.report(worlds.milestone(country.lab, "Reglas"), "in-progress", country.liaison, at)
    assert [one != old for one, old in zip(mark(), before, strict=True)] == [True, True, False]
    assert told.Told(beside="a").mark() != told.Told(beside="b").mark()
    assert told.list_zones() == ["America/Mexico_City", "America/Monterrey"]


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
