"""A page says why a step cannot be taken, in place of its link; what has a life of its own asks before it goes."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse
from lxml import html

from tequio.consultations.models import Consultation
from tequio.diagnostics.models import Recipient
from tequio.kit import clock
from tequio.kit.locking import RowGone
from tequio.kit.policy import Refused
from tequio.observatory.history.actions import delete_source
from tequio.people.actions import remove_ally, withdraw_organisation
from tequio.people.models import Population, Tenure
from tequio.plans.models import Milestone
from tequio.tracking.vocab import NO_MILESTONE
from tequio.training.cards.actions import delete_card
from tests.standing import AT

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.fixture
def browser(standing: SimpleNamespace) -> Iterator[Client]:
    with clock.frozen(AT):
        made = Client()
        made.force_login(standing.coordination.user)
        yield made


def locate(name: str, *things: Any) -> str:
    return reverse(name, args=["nl", *(one.public_id for one in things)])


def assert_replaced(browser: Client, page: str, link: str, bar: Callable[[], object], reason: str) -> None:
    """The page has the link until something bars the step; then it has the reason."""
    before = browser.get(page, follow=True).text
    bar()
    after = browser.get(page, follow=True).text
    assert [(f'href="{link}"' in one, reason in one) for one in (before, after)] == [(True, False), (False, True)]


def test_the_last_line_of_a_public_plan(standing: SimpleNamespace, browser: Client) -> None:
    plan, line = standing.publication_plan, standing.plan_line
    link, bar = locate("catalogue:remove_plan_line", plan, line), plan.lines.exclude(pk=line.pk).delete
    assert_replaced(browser, plan.get_absolute_url(), link, bar, "al menos un conjunto")


@pytest.mark.parametrize(
    ("page", "link", "most", "reason"),
    [
        ("catalogue:route_steps", "catalogue:add_step", "catalogue.route.checks.MOST_OWN_STEPS", "hasta 0 pasos"),
        ("catalogue:machines", "catalogue:make_token", "catalogue.machines.policies.MOST_TOKENS", " 0 tokens"),
        ("observatory:sites", "observatory:add_site", "observatory.sites.checks.MOST_SITES", " 0 sitios"),
    ],
)
def test_what_is_full(
    standing: SimpleNamespace, browser: Client, monkeypatch: Any, page: str, link: str, most: str, reason: str
) -> None:
    things = [standing.dataset] if "machines" in page else []
    page, link = locate(page, *things), locate(link, *things)
    assert_replaced(browser, page, link, lambda: monkeypatch.setattr(f"tequio.{most}", 0), reason)


def test_a_diagnosis_whose_answers_were_erased(standing: SimpleNamespace, browser: Client) -> None:
    found, answers = standing.diagnosis, Recipient.objects.filter(area__diagnosis=standing.diagnosis)
    link = locate("diagnostics:reopen", found)
    assert_replaced(
        browser, found.workbench_url, link, lambda: answers.update(response=None), "se borraron algunas respuestas"
    )


def test_a_jurisdiction_without_institutions(standing: SimpleNamespace, browser: Client) -> None:
    area = standing.diagnosis_area_waiting
    page, link = locate("diagnostics:area", area), locate("diagnostics:activate", area)
    assert_replaced(browser, page, link, area.recipients.all().delete, "Para activar el formulario")


def test_cards_without_teams(standing: SimpleNamespace, browser: Client) -> None:
    room = standing.classroom
    bar = room.teams.all().delete
    assert_replaced(browser, room.address("cards"), room.address("hand_out_cards"), bar, "Para repartir las fichas")


def test_a_report_without_a_milestone(standing: SimpleNamespace, browser: Client, monkeypatch: Any) -> None:
    def bar() -> None:
        monkeypatch.setattr("tequio.training.reporting.queries.milestones_to_prove", lambda _: Milestone.objects.none())

    found = standing.workshop_reported
    assert_replaced(browser, found.get_absolute_url(), found.address("offer_report"), bar, str(NO_MILESTONE))


def test_a_population_in_use(standing: SimpleNamespace, browser: Client) -> None:
    Consultation.objects.update(population=None)
    found = Population.objects.filter(jurisdiction=standing.jurisdiction).first()
    page, link = locate("people:populations"), locate("people:remove_population", found)
    assert_replaced(browser, page, link, lambda: Consultation.objects.update(population=found), "No se puede quitar")
    assert "No se puede quitar" not in Client().get(page).text


def test_the_only_coordination(standing: SimpleNamespace, browser: Client) -> None:
    own, other = (Tenure.objects.get(user=one.user) for one in (standing.coordination, standing.liaison))
    shown = browser.get(locate("people:people")).text
    assert [locate("people:end-office", one) in shown for one in (own, other)] == [False, True]
    assert "el único cargo de coordinación" in shown
    assert "el único cargo de coordinación" in browser.get(locate("people:people"), {"q": own.user.email}).text


def test_a_source_is_withdrawn_after_a_question(standing: SimpleNamespace, browser: Client) -> None:
    source = standing.history_source
    url = source.url_of("withdraw_source")
    assert f'href="{url}"' in browser.get(source.get_absolute_url()).text
    assert "volver a publicar" in browser.get(url).text
    assert Client().get(source.get_absolute_url()).status_code == 200
    assert [browser.post(url).status_code for _twice in range(2)] == [302, 302]
    assert Client().get(source.get_absolute_url()).status_code == 404


@pytest.mark.parametrize("kind", ["card", "ally", "source", "organisation"])
def test_deleting_asks_forgives_a_double_click_and_tells_whoever_comes_late(
    standing: SimpleNamespace, browser: Client, kind: str
) -> None:
    w = standing
    thing, page, delete = {
        "card": (w.data_card, locate("training:delete_card", w.classroom, w.data_card), delete_card),
        "ally": (w.ally, locate("people:remove_ally", w.ally), remove_ally),
        "source": (w.history_draft, w.history_draft.url_of("delete_source"), delete_source),
        "organisation": (w.organisation, locate("people:decide_organisation", w.organisation), withdraw_organisation),
    }[kind]
    left = type(thing).objects.filter(pk=thing.pk)

    (form,) = html.fromstring(browser.get(page).text).xpath("//main//form[.//button[@class='btn danger']]")
    assert left.exists()
    answers = [browser.post(form.action or page, dict(form.form_values())) for _twice in range(2)]

    assert ([one.status_code for one in answers], left.exists()) == ([302, 302], False)
    with pytest.raises((Refused, RowGone)):
        delete(**{kind: thing}, actor=w.coordination, at=AT)
