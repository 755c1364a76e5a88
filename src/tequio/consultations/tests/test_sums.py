"""Ratings and deliveries are stated as they were written, and told only in steps and rounded."""

from __future__ import annotations

from datetime import UTC, date, datetime, timedelta
from fractions import Fraction
from functools import partial
from typing import Any

import pytest

from tequio.consultations.clarity import actions as clarity
from tequio.consultations.clarity import queries as surveys
from tequio.consultations.clarity.models import ClaritySurvey
from tequio.consultations.deliveries import actions, queries, tasks
from tequio.consultations.deliveries.forms import FoliosForm
from tequio.consultations.deliveries.lists import PROGRAMMES
from tequio.consultations.tests import worlds
from tequio.consultations.tests.worlds_sums import YES, confirmed_programme, rated_survey
from tequio.gatherings.tests.worlds_forum import browser
from tequio.gatherings.tests.worlds_places import row_of
from tequio.kit import clock
from tequio.kit.actor import SYSTEM
from tequio.kit.bounds import Bounds
from tequio.kit.canonical import hash_text
from tequio.kit.policy import Denied
from tequio.people.tests.rows import DAY, put, read_columns
from tequio.people.tests.worlds import STRANGER
from tequio.questionnaires.models import Rules
from tequio.record import queries as record
from tests.refusals import denied, refused

TODAY = date(2023, 6, 12)


def test_a_survey_is_stated_when_it_changes_and_given_only_to_whom_one_acts_for(here: Any, at: datetime) -> None:
    culture, other, address = here.institutions.culture, here.institutions.participation, "https://example.org/a"
    publish = partial(
        clarity.publish_survey,
        institution=culture,
        title="Gaceta",
        address=address,
        is_open=False,
        actor=here.liaison,
        at=at,
    )
    survey = publish(survey=publish())

    said = {"institution": culture.urn, "title": hash_text("Gaceta"), "address": hash_text(address), "is_open": False}
    assert (worlds.read_facts("clarity-survey-published"), list(surveys.resolve_urns([survey.urn]))) == (
        [said],
        [survey.urn],
    )
    with denied("is closed"):
        clarity.rate_clarity(survey=survey, ratings=YES, actor=STRANGER, at=at)
    with pytest.raises(Denied):
        publish(survey=survey, institution=other)
    assert read_columns(publish(survey=survey, institution=other, **here.by), "institution address") == (
        other.pk,
        address,
    )


def test_a_rating_counts_in_the_quarter_of_its_place_and_shows_with_a_whole_step(here: Any, at: datetime) -> None:
    Rules.objects.create(jurisdiction=here.jurisdiction, least=6)
    survey, july = rated_survey(here, at, readers=4), datetime(2023, 7, 1, 6, tzinfo=UTC)
    rate = partial(clarity.rate_clarity, survey=survey, actor=STRANGER)
    rate(ratings=YES | {"direct": "partly"}, at=july - timedelta(seconds=1))
    assert read_columns(survey, "told") == {}
    for _twice in range(2):
        rate(ratings=YES, at=july)
    told = {
        "readers": 6,
        "channel:web": 6,
        "quarter:2023-2": 5,
        "plain:2023-2": 4,
        "quarter:2023-3": 1,
        "plain:2023-3": 1,
    }
    assert read_columns(survey, "told").items() >= told.items()


def test_a_quarter_or_an_answer_of_few_readers_is_not_told() -> None:
    told = {
        "readers": 59,
        "quarter:2024-1": 30,
        "quarter:2023-4": 20,
        "plain:2024-1": 20,
        "quarter:2024-2": 9,
        "clear:yes": 9,
    }
    survey = ClaritySurvey(told=told)
    survey.ruled_least = 10
    assert surveys.list_quarters(survey) == [
        surveys.Quarter(2023, 4, 20, None, None, Bounds(11, 29)),
        surveys.Quarter(2024, 1, 30, None, Bounds(Fraction(11, 39), 1), Bounds(21, 39)),
    ]
    assert surveys.bound_indicator(survey, "clear") is None


def test_a_programme_is_corrected_also_late_but_keeps_folios_no_longer_than_promised(here: Any, at: datetime) -> None:
    culture, other = here.institutions.culture, here.institutions.participation
    publish = partial(
        actions.publish_programme,
        institution=culture,
        title="Becas",
        support="Una",
        closes_on=TODAY,
        actor=here.liaison,
        at=at,
    )
    made = publish()
    change = partial(publish, programme=made, at=at + DAY)
    change()
    said = {
        "institution": culture.urn,
        "title": hash_text("Becas"),
        "support": hash_text("Una"),
        "closes_on": "2023-06-12",
    }
    assert (worlds.read_facts("programme-published"), list(queries.resolve_urns([made.urn]))) == ([said], [made.urn])
    for actor in (here.liaison, here.other_liaison):
        with pytest.raises(Denied):
            change(institution=other, actor=actor)

    put(change(kept_days=100), told={"whole": 5})
    with refused("only be shortened", "kept_days"):
        change(kept_days=101)
    change(kept_days=100, institution=other, closes_on=TODAY + DAY, actor=here.coordination)
    assert read_columns(made, "kept_days institution closes_on") == (100, other.pk, TODAY + DAY)
    assert browser(here.liaison).get(made.url_of("delivery_codes")).status_code == 403
    added = [
        actions.state_deliveries(programme=made, folios=some, **here.by)
        for some in (["a1", ""], ["A1"], ["a1", "a2", "a3"])
    ]
    assert (added, worlds.read_facts("deliveries-stated")) == ([1, 0, 2], [{"deliveries": 3}, {"deliveries": 1}])


def test_a_code_answers_in_its_place_until_the_last_day_and_goes_once_on_its_own(here: Any, at: datetime) -> None:
    made = confirmed_programme(here, at, folios=1, answers=["whole"])
    delivery = put(made.deliveries.get(), code="011abcdefghj")
    assert [queries.delivery_by_code(one.jurisdiction, "OILA-BCDE FGHJ") for one in (here, here.far)] == [
        delivery,
        None,
    ]
    assert delivery.printed_code == "011A-BCDE-FGHJ"
    confirm = partial(actions.confirm_delivery, delivery=delivery, outcome="none", comment="Nada", actor=STRANGER)
    confirm(at=at + 30.5 * DAY)
    assert made.comments.get().outcome == "none"
    with denied("is over"):
        confirm(at=at + 31 * DAY)
    for actor, days in ((SYSTEM, 119.5), (here.coordination, 120)):
        with denied("still within the period"):
            actions.erase_deliveries(programme=made, actor=actor, at=at + days * DAY)

    with clock.frozen(at + 120 * DAY):
        tasks.forget_deliveries.call()
        tasks.forget_deliveries.call()
    assert record.trail_of(made.urn).filter(type="consultations.deliveries-erased").count() == 1


def test_the_sums_of_deliveries_follow_the_smallest_group_of_their_place(here: Any, at: datetime) -> None:
    Rules.objects.create(jurisdiction=here.jurisdiction, least=10)
    made = put(confirmed_programme(here, at, folios=2, answers=()), untold=8, deliveries_stated=100)
    assert queries.bound_rate(queries.all_programmes().get()) is None
    for delivery, then in zip(made.deliveries.all(), (({}, 9), ({"none": 2}, 0)), strict=True):
        actions.confirm_delivery(delivery=delivery, outcome="none", actor=STRANGER, at=at)
        assert read_columns(made, "told untold") == then

    row, told = row_of(PROGRAMMES, put(made, told={"whole": 20, "none": 9})), queries.all_programmes().get()
    assert [row[one] for one in ("deliveries", "answered", "whole", "none")] == [100, 20, 20, None]
    assert queries.bound_rate(told) == Bounds(Fraction(20, 100), Fraction(38, 100))
    assert queries.make_outcome_bars(told)[0].bounds.low == Fraction(11, 29)


def test_a_folio_has_a_digit_two_words_at_most_and_nothing_of_a_person() -> None:
    lines = ["Folio 1", "1" * 60, *["F-1"] * 4998]
    form = FoliosForm({"folios": "\n".join(lines)})
    assert (form.is_valid(), form.cleaned_data["folios"]) == (True, lines)
    assert not any(
        FoliosForm({"folios": one}).is_valid() for one in ("Ana", "1 Ana Uno", "1,Ana", "a1@example.org", "1" * 61)
    )
