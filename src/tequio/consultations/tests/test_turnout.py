"""How many took part is told in steps while it grows, and its rate allows for those who wait."""

from __future__ import annotations

from datetime import datetime
from fractions import Fraction
from functools import partial
from typing import Any

from django.utils import translation

from tequio.consultations import lists, queries
from tequio.consultations.models import Consultation
from tequio.consultations.queries.turnout import bound_rate
from tequio.consultations.tests import worlds
from tequio.kit.bounds import Bounds
from tequio.people.tests.rows import put
from tequio.questionnaires.models import Rules
from tequio.questionnaires.tests.worlds_results import crowd


def test_answers_are_counted_a_step_behind_until_the_questionnaire_closes(here: Any, at: datetime) -> None:
    call = worlds.asking(here, at, invited=40)
    send = partial(crowd, call.questionnaire.versions.get(), at)

    def count() -> tuple[Any, ...]:
        [one] = queries.count_turnouts([call])
        return one.responses, one.on_paper, one.on_site, one.is_growing

    send([{}], merged_into=send([{}] * 9, channel="paper")[0])
    send([{}], state="draft")
    assert count() == (None, None, None, True)
    send([{}], channel="paper")
    assert count() == (5, 5, None, True)
    send([{}] * 17)
    assert count() == (20, 10, 10, True)
    put(call.questionnaire, state="closed")
    assert count() == (27, 10, 15, False)
    results = queries.write_results(call)
    Rules.objects.create(jurisdiction=here.jurisdiction, least=28)
    assert count() == (None, None, None, False)
    put(call, state="concluded", results=results)
    assert count()[:2] == (27, 10)
    worlds.published(here, at, invited=9)
    assert [figure for figure, _words in lists.TURNOUT.figures(here.jurisdiction)] == ["1 de 1", 1, "27", "68\xa0%"]


def test_a_rate_is_of_the_calls_that_know_both_of_its_numbers() -> None:
    turnout = partial(queries.Turnout, Consultation(invited=40, questionnaire_id=1))
    growing, done, unknown = (
        turnout(10, is_growing=True),
        turnout(25, 10, others=[("Foro", 7)]),
        queries.Turnout(Consultation(), 9),
    )

    assert (growing.rate, done.rate, unknown.rate) == (None, Fraction(25, 40), None)
    assert bound_rate([growing, done, unknown, turnout()]) == Bounds(Fraction(35, 80), Fraction(44, 80))
    assert [one.read_value(growing) for one in lists.TURNOUT.columns if one.name.startswith("rate")] == [None, 25, 48]
    with translation.override("en"):
        words = [one.in_words for one in (growing, done, unknown, turnout(), turnout(is_growing=True))]
        assert words == ["10 to 19", "25", "", "4 or fewer", "9 or fewer"]
        assert lists.say_channels(done) == ["On the site: 11 to 19", "On paper: 6 to 14", "Foro: 7"]


def test_five_answers_are_told_against_the_population_of_the_call(here: Any, at: datetime) -> None:
    own, other = (here.jurisdiction.populations.create(name=name, total=9) for name in "ab")
    call = worlds.asking(here, at, population=own)
    crowd(put(call.questionnaire, state="closed", shows_results=False, population=other).versions.get(), at, [{}] * 5)
    call = queries.consultations().get()

    assert (queries.write_results(call)["responses"], queries.read_public_sums(call).balance.population) == (5, own)
    assert not call.questionnaire.shows_results
    assert queries.read_public_sums(put(call, population=None)).balance.population == other
