"""The three questions of plain language (R141)."""

from __future__ import annotations

from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse

from tequio.consultations.clarity import actions, queries
from tequio.consultations.clarity.vocab import MOST_PER_HOUR, Quality
from tequio.consultations.tests.worlds_sums import YES, rated_survey
from tequio.kit.policy import Denied
from tequio.people.queries import Visitor

pytestmark = pytest.mark.usefixtures("that_day")


def test_a_reader_answers_in_a_frame_without_a_cookie_and_the_channel_is_counted(world, at):
    survey, reader = rated_survey(world, at, readers=0), Client(enforce_csrf_checks=True)
    address = survey.url_of("rate_clarity")
    form = reader.get(address)
    assert "X-Frame-Options" not in form
    assert "frame-ancestors *" in form["Content-Security-Policy"]
    said = YES | {"direct": "no", "sent_once": form.context["sent_once"]}
    for _click in range(2):
        assert "Gracias" in reader.post(f"{address}?canal=redes", said, follow=True).text
    assert not reader.cookies
    survey.refresh_from_db()
    assert (survey.counts["channel:networks"], survey.counts["direct:no"], survey.readers) == (1, 1, 0)
    assert "frame-ancestors 'none'" in reader.get(survey.get_absolute_url())["Content-Security-Policy"]


def test_half_an_answer_the_trap_another_site_and_a_flood_do_not_count(world, at, client):
    survey = rated_survey(world, at, readers=0)
    address = survey.url_of("rate_clarity")
    assert client.post(address, {"clear": "yes"}).status_code == 422
    assert client.post(address, YES | {"website": "x"}).status_code == 422
    assert client.post(address, YES, headers={"Origin": "https://otro.example"}).status_code == 422
    answers = [client.post(address, YES, headers={"Origin": "http://testserver"}) for _ in range(MOST_PER_HOUR + 1)]
    assert "Espera una hora" in answers[-1].text
    survey.refresh_from_db()
    assert survey.counts["readers"] == MOST_PER_HOUR


@pytest.mark.slow
@pytest.mark.postgres
def test_one_more_answer_changes_nothing_public_and_three_who_say_no_are_not_told(world, at, client):
    survey = rated_survey(world, at, readers=40)

    def read():
        return client.get(
            reverse("consultations:clarity_surveys_csv", args=["nl"])
        ).text, queries.all_surveys().get().told

    before = read()
    assert "Gaceta" in before[0]
    for _ in range(3):
        actions.rate_clarity(survey=survey, ratings=YES | {"clear": "no"}, actor=Visitor(), at=at)
        assert read() == before
    for _ in range(12):
        actions.rate_clarity(survey=survey, ratings=YES, actor=Visitor(), at=at + timedelta(days=92))
    survey = queries.all_surveys().get()
    assert (survey.readers, queries.tell_count(survey, "clear:no")) == (55, None)
    assert queries.tell_indicator(survey, Quality.CLEAR) is None  # 52, rounded to 50 or to 55
    assert len(queries.list_quarters(survey)) == 2


def test_only_its_institution_and_the_coordination_close_it(world, at, client):
    survey = rated_survey(world, at, readers=0)
    closing = {"survey": survey, "title": survey.title, "is_open": False, "at": at}
    with pytest.raises(Denied):
        actions.publish_survey(institution=world.other_liaison.office.institution, actor=world.other_liaison, **closing)
    actions.publish_survey(institution=survey.institution, actor=world.coordination, **closing)
    assert "cerrada" in client.post(survey.url_of("rate_clarity"), YES).text
    survey.refresh_from_db()
    assert survey.counts == {}
