"""What is counted in steps, or rounded, has a range for its percentage."""

from __future__ import annotations

from fractions import Fraction

import pytest

from tequio.consultations import queries
from tequio.consultations.clarity import actions as clarity
from tequio.consultations.clarity.models import ClaritySurvey
from tequio.consultations.deliveries import queries as programmes
from tequio.consultations.deliveries.actions import confirm_delivery
from tequio.consultations.deliveries.vocab import Outcome
from tequio.consultations.tests import worlds
from tequio.consultations.tests.test_calls import read_rows
from tequio.consultations.tests.worlds_sums import YES, confirmed_programme, rated_survey
from tequio.kit.suppression import round_count
from tequio.people.queries import Visitor
from tests.chance import dice

pytestmark = pytest.mark.usefixtures("that_day")


@pytest.mark.postgres
def test_eleven_of_fifteen_readers_are_not_all(world, at, client):
    survey = rated_survey(world, at, readers=11)
    for _ in range(4):
        clarity.rate_clarity(survey=survey, ratings=dict.fromkeys(YES, "no"), actor=Visitor(), at=at)
    ClaritySurvey.objects.update(salt=next(s for s in map(str, range(99)) if round_count(11, s, "clear:yes") == 15))

    for address in (survey.get_absolute_url(), "/nl/encuestas-de-lenguaje/"):
        page = client.get(address).text
        assert "73 a 100\xa0%" in page
        assert ">100\xa0%" not in page
    (row,) = read_rows(client, "/nl/encuestas-de-lenguaje.csv")
    assert (row["clear"], row["clear_low"], row["clear_high"]) == ("", "73", "100")


@pytest.mark.slow
@pytest.mark.postgres
def test_the_ranges_of_deliveries_hold_after_each_answer_also_a_second_one(world, at, client):
    chance, programme = dice(57), confirmed_programme(world, at, folios=30, answers=("whole",) * 11)
    page = client.get(programme.get_absolute_url()).text
    assert "33 a 60\xa0%" in page
    assert ">100\xa0%" not in page
    for delivery in chance.choices(list(programme.deliveries.all()), k=40):
        confirm_delivery(
            delivery=delivery, outcome=chance.choice([Outcome.WHOLE, Outcome.NONE]), actor=Visitor(), at=at
        )
        programme = programmes.all_programmes().get()
        rate = programmes.bound_rate(programme)
        assert rate.low <= Fraction(programme.deliveries.exclude(outcome="").count(), 30) <= rate.high
        for outcome, bar in zip(Outcome, programmes.make_outcome_bars(programme), strict=True):
            if bar.count:
                assert bar.length <= Fraction(programme.told[outcome], sum(programme.told.values())) <= bar.longest


@pytest.mark.slow
def test_the_rate_of_an_open_call_allows_for_the_answers_that_wait(world, at, client):
    call = worlds.asking(world, at, invited=40)
    for answers in range(1, 20):
        worlds.answer(world, call, at)
        rate = queries.count_turnouts([call])[0].rate_bounds
        assert rate is None if answers < 10 else rate.low <= Fraction(answers, 40) <= rate.high

    (row,) = read_rows(client, "/nl/tasas-de-respuesta.csv")
    assert (row["rate"], row["rate_low"], row["rate_high"]) == ("", "25", "48")
    assert "25 a 48\xa0%" in client.get(call.get_absolute_url()).text
    assert client.get("/nl/tasas-de-respuesta/").text.count("25 a 48\xa0%") == 2
