"""The same people are rounded in one way only: two roundings, compared, would tell more than either."""

from __future__ import annotations

import pytest

from tequio.consultations.clarity import queries as clarity
from tequio.consultations.deliveries import queries as deliveries
from tequio.consultations.deliveries.vocab import Outcome
from tequio.consultations.proposals import queries as proposals
from tequio.consultations.tests import worlds, worlds_proposals, worlds_sums
from tequio.people.queries import Visitor
from tequio.questionnaires.results.queries import results_of

pytestmark = pytest.mark.slow


def test_a_new_key_of_the_site_rounds_nobody_anew(world, at, settings):
    worlds_sums.rated_survey(world, at)
    worlds_sums.confirmed_programme(world, at)
    call, open_call = worlds.asking(world, at), worlds_proposals.open_call(world, at)
    for number in range(25):
        worlds.answer(world, call, at, "agua" if number < 7 else "transporte")
    for number in range(10):
        worlds_proposals.propose(open_call, at, profile={"sex": "women" if number < 7 else "men"})

    def read(key):
        settings.SECRET_KEY = key * 50
        survey, programme = clarity.all_surveys().get(), deliveries.all_programmes().get()
        return (
            [clarity.tell_count(survey, name) for name in survey.told],
            [deliveries.tell_outcome(programme, one) for one in Outcome],
            [one.count for one in results_of(call.questionnaire, Visitor()).tables[0].cells],
            proposals.weigh_participants(open_call),
        )

    first, *later = (read(key) for key in "abcdefghijklmnop")

    assert all(any(told) for told in first[:3])
    assert later == [first] * len(later)
