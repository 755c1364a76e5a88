"""An institution says in public what it will publish in a year, and its page says what it kept."""

from __future__ import annotations

import hashlib
import io
import json
from datetime import UTC, date, datetime
from types import SimpleNamespace
from typing import Any

import openpyxl
import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from tequio.catalogue.actions.datasets import WORKFLOW
from tequio.catalogue.planning import actions, queries
from tequio.catalogue.planning.models import PublicationPlan
from tequio.catalogue.planning.slots import list_plan_duties
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_planning import add_line, draft_plan
from tequio.jobs import worker
from tequio.kit import clock
from tequio.kit.policy import Refused
from tequio.people.tests import worlds as places
from tequio.record import queries as record

AT = datetime(2024, 6, 24, 18, 0, tzinfo=UTC)
LAST_YEAR = AT.replace(year=2023)
PLANS = "/nl/planes-de-publicacion/"
pytestmark = [pytest.mark.postgres, pytest.mark.django_db]


@pytest.fixture
def world() -> Any:
    with clock.frozen(AT):
        yield places.nuevo_leon(LAST_YEAR)


def browser(who: Any = None) -> Client:
    client = Client()
    if who:
        client.force_login(who.user)
    return client


def publish(world: SimpleNamespace, plan: PublicationPlan, at: datetime = AT) -> PublicationPlan:
    return actions.WORKFLOW.publish(item=plan, actor=world.liaison, at=at)


def keeping(plan: PublicationPlan) -> dict[str, str]:
    return {
        one.title: one.keeping for one in queries.judge_lines(queries.publication_plans().get(pk=plan.pk), AT.date())
    }


def assert_cited(plan: PublicationPlan, facts: int) -> None:
    """Hold the text that the site serves against the newest of so many facts."""
    found = [json.loads(bytes(one.entry)) for one in record.feed()]
    found = [one for one in found if one["subject"] == plan.urn]
    text = browser().get(plan.get_absolute_url().rstrip("/") + ".json").content
    assert (len(found), found[0]["data"]["text"]) == (facts, hashlib.sha256(text).hexdigest())


@pytest.mark.slow
def test_each_line_is_judged_by_what_was_published_and_on_the_day_of_the_place(world: SimpleNamespace) -> None:
    plan, evening = draft_plan(world, AT), datetime(2024, 4, 1, 3, 0, tzinfo=UTC)  # still 31 March in Monterrey
    march = date(2024, 3, 31)
    add_line(world, plan, AT, dataset=worlds.published(world, evening, title="A tiempo"), due_on=march)
    add_line(world, plan, AT, dataset=worlds.published(world, AT, title="Tarde"), due_on=march)
    add_line(world, plan, AT, dataset=worlds.published(world, LAST_YEAR, title="Del año pasado"), due_on=march)
    add_line(world, plan, AT, title="=Hoy", due_on=AT.date())
    publish(world, plan)

    assert keeping(plan) == {"A tiempo": "in-time", "Tarde": "late", "Del año pasado": "overdue", "=Hoy": "pending"}
    (told,) = browser().get("/api/v1/publication-plans?year=2024").json()["items"]
    assert [told[name] for name in ("kept_in_time", "kept_late", "pending", "overdue")] == [1, 1, 1, 1]
    assert [one.due for one in list_plan_duties(world.liaison, AT)] == [march, AT.date()]
    book = browser().get(f"{PLANS}{plan.public_id}/conjuntos.csv?formato=xlsx").content
    cells = [cell for row in openpyxl.load_workbook(io.BytesIO(book))["Datos"] for cell in row]
    assert {"=Hoy", "Cumplido con atraso"} <= {cell.value for cell in cells if cell.data_type == "s"}
    assert_cited(plan, 1)


def test_a_plan_is_written_and_published_by_its_pages_and_is_private_before(world: SimpleNamespace) -> None:
    client, said = browser(world.liaison), {"institution": world.institutions.culture.pk, "year": "2024"}
    assert client.post(f"{PLANS}nuevo/", said | {"start": "last"}).status_code == 422
    client.post(f"{PLANS}nuevo/", said | {"start": "empty"})
    plan = PublicationPlan.objects.get()
    here, line = f"{PLANS}{plan.public_id}/", {"title": "Museos", "due_on": "2024-09-30", "frequency": "annual"}

    assert client.post(f"{PLANS}nuevo/", said | {"start": "empty"}).status_code == 422
    assert "al menos un conjunto" in client.post(f"{here}publicar/", follow=True).text
    assert client.post(f"{here}conjuntos/nuevo/", line | {"due_on": "2025-01-01"}).status_code == 422
    assert [client.post(f"{here}conjuntos/nuevo/", line).status_code for _twice in "ab"] == [302, 422]
    assert plan.get_absolute_url() in client.get(PLANS).text
    assert plan.get_absolute_url() not in browser(world.other_liaison).get(PLANS).text
    client.post(f"{here}publicar/")
    assert "Museos" in browser().get(plan.get_absolute_url()).text
    assert plan.get_absolute_url() in browser().get(f"{PLANS}?text=museos").text


def test_a_correction_needs_its_reason_and_leaves_the_first_day_in_sight(world: SimpleNamespace) -> None:
    plan = draft_plan(world, AT)
    line, other = add_line(world, plan, AT, due_on=date(2024, 3, 1)), add_line(world, plan, AT, title="Teatros")
    by: dict[str, Any] = {"plan": publish(world, plan), "actor": world.liaison, "at": AT}
    later = {"title": line.title, "due_on": date(2024, 11, 1), "frequency": "annual"}

    with pytest.raises(Refused):
        actions.save_line(line=line, values=later, **by)
    assert keeping(plan)[line.title] == "overdue"
    actions.save_line(line=line, values=later, reason="Cambió el sistema.", revision=line.revision, **by)
    with pytest.raises(Refused, match="Alguien más"):
        actions.save_line(line=line, values=later | {"title": "Otro"}, reason="Otro.", revision=line.revision, **by)
    actions.remove_line(line=other, reason="Es de otra institución.", **by)
    with pytest.raises(Refused):
        actions.remove_line(line=line, reason="Nada.", **by)

    page = browser().get(plan.get_absolute_url()).text
    for words in ("fecha original: 01/03/2024", "Cambió el sistema.", "Se quitó «Teatros».", "Es de otra institución."):
        assert words in page
    assert_cited(plan, 3)


def test_a_planned_dataset_is_begun_in_private_and_keeps_its_line_when_published(world: SimpleNamespace) -> None:
    plan = draft_plan(world, AT)
    line = add_line(world, plan, AT)
    by: dict[str, Any] = {"actor": world.liaison, "at": AT}
    publish(world, plan)

    dataset = actions.begin_dataset(plan=plan, line=line, **by)
    assert actions.begin_dataset(plan=plan, line=line, **by) == dataset
    for address in (plan.get_absolute_url(), f"{PLANS}{plan.public_id}/conjuntos.csv", "/api/v1/publication-plans"):
        assert dataset.public_id not in browser().get(address).text
    WORKFLOW.delete(item=dataset, **by)
    values = {"title": line.title, "due_on": line.due_on, "frequency": "annual", "dataset": worlds.draft(world, AT)}
    actions.save_line(plan=plan, line=line, values=values, **by)
    assert keeping(plan) == {line.title: "pending"}
    worlds.publish(world, values["dataset"], AT)  # type: ignore[arg-type]

    assert keeping(plan) == {line.title: "in-time"}
    assert_cited(plan, 1)


def test_a_plan_starts_from_the_last_one_or_from_the_datasets(world: SimpleNamespace) -> None:
    done = worlds.published(world, AT, title="Censo", frequency="never")
    worlds.draft(world, AT, title="Becas")
    plan = draft_plan(world, AT, start="datasets")
    assert list(keeping(plan)) == ["Becas"]
    add_line(world, plan, AT, dataset=done, frequency="never")
    add_line(world, plan, AT, due_on=date(2024, 2, 29))

    carried = draft_plan(world, AT, 2025, "last").lines.values_list("title", "due_on")

    assert list(carried) == [("Padrón de museos", date(2025, 2, 28)), ("Becas", date(2025, 12, 31))]


def test_the_plan_is_owed_by_the_deadline_of_the_place(world: SimpleNamespace) -> None:
    worlds.published(world, AT)
    assert list_plan_duties(world.liaison, AT) == [], "who began this year owes no plan for it"
    assert [one.due for one in list_plan_duties(world.liaison, AT.replace(year=2025))] == [date(2025, 1, 31)]
    client, plan = browser(world.coordination), draft_plan(world, AT, start="datasets")

    assert client.post(f"{PLANS}plazo/", {"day": "29", "month": "2"}).status_code == 422
    client.post(f"{PLANS}plazo/", {"day": "15", "month": "3"})

    assert [(one.due, one.url) for one in list_plan_duties(world.liaison, AT)] == [
        (date(2024, 3, 15), plan.get_absolute_url())
    ]
    assert publish(world, plan).due_on == date(2024, 3, 15)
    assert list_plan_duties(world.liaison, AT) == []


@pytest.mark.slow
def test_a_plan_costs_as_many_queries_however_long(world: SimpleNamespace) -> None:
    plan, client = draft_plan(world, AT), browser(world.liaison)

    def count_queries(more: int) -> list[int]:
        for _one in range(more):
            add_line(world, plan, AT, "Faltaba.", dataset=worlds.draft(world, AT))
        publish(world, plan)
        counts = []
        for address in (plan.get_absolute_url(), PLANS, f"{PLANS}{plan.public_id}/conjuntos.csv"):
            client.get(address)
            with CaptureQueriesContext(connection) as asked:
                client.get(address)
            counts.append(len(asked))
        return counts

    assert count_queries(1) == count_queries(8)


@pytest.mark.slow
def test_a_withdrawn_plan_keeps_its_page_and_leaves_its_year_to_another(world: SimpleNamespace) -> None:
    plan, client = draft_plan(world, AT), browser(world.liaison)
    add_line(world, plan, AT)
    here = f"{PLANS}{plan.public_id}/"
    assert client.get(f"{here}retirar/").status_code == 403, "a draft is deleted"
    publish(world, plan)
    assert f"{here}retirar/" in client.get(plan.get_absolute_url()).text

    assert [client.post(f"{here}retirar/", {"reason": one}).status_code for one in (" ", "Era de 2025.")] == [422, 302]

    page = browser().get(plan.get_absolute_url()).text
    assert ("Era de 2025." in page, "Padrón de museos" in page) == (True, True)
    for address in (PLANS, f"{PLANS[:-1]}.csv", "/api/v1/publication-plans"):
        assert plan.public_id not in browser().get(address).text
    assert client.get(f"{here}conjuntos/nuevo/").status_code == 403
    assert list_plan_duties(world.liaison, AT) == []
    assert plan.urn in record.resolve([plan.urn])
    assert draft_plan(world, AT).year == plan.year


@pytest.mark.slow
def test_the_site_search_finds_a_plan_by_its_datasets_while_it_stands(world: SimpleNamespace) -> None:
    plan = draft_plan(world, AT)
    add_line(world, plan, AT)

    def is_found() -> bool:
        worker.drain()
        return plan.get_absolute_url() in browser().get("/buscar/?q=museos").text

    assert not is_found()
    publish(world, plan)
    assert is_found()
    actions.WORKFLOW.withdraw(item=plan, reason="Era de 2025.", actor=world.liaison, at=AT)
    assert not is_found()
