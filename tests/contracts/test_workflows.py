"""Whatever is published has one life: every `Workflow` is walked through its pages, with rows of the standing world.

A new kind needs no line here, only a draft and a public row in its room's `tests/standing.py`.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from django.urls import URLResolver, get_resolver

from tequio.kit import clock
from tequio.kit.canonical import hash_text
from tequio.kit.days import write_day
from tequio.kit.locking import RowGone
from tequio.people.actions import Workflow
from tequio.record.models import Entry
from tequio.web.views.workflow import WorkflowPages
from tests.refusals import denied
from tests.standing import AT

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


def find_workflows(resolver: URLResolver) -> Iterator[Workflow]:
    for one in resolver.url_patterns:
        if isinstance(one, URLResolver):
            yield from find_workflows(one)
        elif isinstance(pages := getattr(one.callback, "__self__", None), WorkflowPages):
            yield pages.workflow


WORKFLOWS = list(dict.fromkeys(find_workflows(get_resolver())))


def has_drafts(flow: Workflow) -> bool:
    return hasattr(flow, "drafted")


def each(condition=lambda flow: True):
    chosen = [one for one in WORKFLOWS if condition(one)]
    return pytest.mark.parametrize("flow", chosen, ids=[type(one).__name__ for one in chosen])


@pytest.fixture(autouse=True)
def _frozen() -> Iterator[None]:
    with clock.frozen(AT):
        yield


class Keeper:
    """Whoever keeps a row of the standing world for which a step is offered, with her browser."""

    def __init__(self, world: SimpleNamespace, flow: Workflow, step: str, *, is_public: bool) -> None:
        rows = [one for one in vars(world).values() if isinstance(one, flow.model)]
        fresh = [type(one)._base_manager.get(pk=one.pk) for one in rows]
        fit = [
            (item, actor)
            for item in fresh
            for actor in (world.coordination, world.liaison)
            if item.is_public == is_public and not item.is_withdrawn and getattr(flow, f"can_{step}")(actor, item)
            if is_public or not flow.find_obstacle(item, step, AT)
        ]
        assert fit, f"the standing world has no {flow.model.__name__} to {step}"
        (self.item, self.actor), self.browser = fit[0], Client()
        self.browser.force_login(self.actor.user)
        self.last = Entry.objects.order_by("pk").last().pk

    def read_page(self, browser: Client | None = None) -> str:
        return (browser or self.browser).get(self.item.get_absolute_url(), follow=True).content.decode()

    def post(self, step: str, **typed: Any) -> Any:
        return self.browser.post(self.item.get_step_url(step), typed, follow=True)

    def list_facts(self, flow: Workflow) -> list[tuple[str, str | None]]:
        """Return the facts of the workflow that were stated meanwhile, each with the hash of its reason."""
        names = {one.name for one in (flow.published, flow.corrected, flow.withdrawn, flow.restored) if one}
        found = Entry.objects.filter(pk__gt=self.last, type__in=names).order_by("pk")
        return [(one.type, json.loads(bytes(one.entry))["data"].get("why")) for one in found]


def test_every_workflow_has_its_pages() -> None:
    kinds = {one for one in Workflow.__subclasses__() if ".tests." not in one.__module__}

    assert kinds
    assert [one for one in kinds if not any(isinstance(flow, one) for flow in WORKFLOWS)] == []


@each(lambda flow: has_drafts(flow) and flow.model.__name__ != "Dataset")  # it goes out with its first version
def test_a_draft_is_private_until_it_is_published_once(standing: SimpleNamespace, flow: Workflow) -> None:
    keeper = Keeper(standing, flow, "publish", is_public=False)
    url = keeper.item.get_absolute_url()
    assert Client().get(url).status_code in {302, 404}
    with denied(""):
        flow.publish(item=keeper.item, actor=standing.foreign, at=AT)

    asked = keeper.browser.get(keeper.item.get_step_url("publish"))
    assert asked.status_code == 200
    seen = {one.name: one.value() for one in asked.context["form"].hidden_fields()}
    needed = [one for one in asked.context["form"].visible_fields() if one.field.required]
    seen |= {one.name: AT.date() for one in needed}  # a day is also a text, and a tick
    assert keeper.list_facts(flow) == []
    for _twice in range(2):
        assert keeper.post("publish", **seen | {"revision": keeper.item.revision}).status_code == 200

    assert [name for name, _why in keeper.list_facts(flow)] == [flow.published.name]
    assert Client().get(url, follow=True).status_code == 200
    assert keeper.item.get_step_url("delete") not in keeper.read_page()
    assert keeper.post("delete").status_code == 403


@pytest.mark.postgres
@each(has_drafts)
def test_a_draft_is_deleted_after_a_question_and_whoever_comes_late_is_told(
    standing: SimpleNamespace, flow: Workflow
) -> None:
    keeper = Keeper(standing, flow, "delete", is_public=False)
    item, left = keeper.item, type(keeper.item)._base_manager.filter(pk=keeper.item.pk)
    with denied(""):
        flow.delete(item=item, actor=standing.foreign, at=AT)

    assert "no se puede recuperar" in keeper.browser.get(item.get_step_url("delete")).content.decode()
    assert left.exists()
    assert keeper.post("delete").status_code == 200

    assert not left.exists()
    assert keeper.list_facts(flow) == []
    for late in (flow.publish, flow.delete, flow.withdraw):
        with pytest.raises(RowGone):
            late(item=item, actor=keeper.actor, at=AT)


@each(lambda flow: flow.withdrawn)
def test_withdrawing_asks_first_and_the_page_says_why(standing: SimpleNamespace, flow: Workflow) -> None:
    keeper = Keeper(standing, flow, "withdraw", is_public=True)
    url = keeper.item.get_step_url("withdraw")
    assert url not in keeper.read_page(Client())
    with denied(""):
        flow.withdraw(item=keeper.item, reason="Sobra.", actor=standing.foreign, at=AT)

    asked = keeper.browser.get(url).content.decode()
    assert ("volver a publicar" if flow.is_restorable else "no se puede deshacer") in asked.lower()
    keeper.post("withdraw", reason=" ")
    assert keeper.list_facts(flow) == []
    for reason in ("Se capturó dos veces.", "Otro motivo."):
        keeper.post("withdraw", reason=reason)

    cites_why = "why" in flow.withdrawn.__dataclass_fields__  # or else its text holds the reason
    assert keeper.list_facts(flow) == [(flow.withdrawn.name, hash_text("Se capturó dos veces.") if cites_why else None)]
    assert "Se capturó dos veces." in keeper.read_page(Client())
    offered = keeper.read_page()
    assert url not in offered
    assert (has_drafts(flow) and keeper.item.get_step_url("publish") in offered) == flow.is_restorable


@pytest.mark.postgres
@each(lambda flow: flow.is_restorable)
def test_a_withdrawal_is_taken_back_in_the_open(standing: SimpleNamespace, flow: Workflow) -> None:
    keeper = Keeper(standing, flow, "withdraw", is_public=True)
    words = flow.hash_words(keeper.item)
    keeper.post("withdraw", reason="Sobra.")
    with denied(""):
        flow.restore(item=keeper.item, reason="No sobraba.", actor=standing.foreign, at=AT)

    keeper.post("publish", reason="")
    assert len(keeper.list_facts(flow)) == 1
    for _twice in range(2):
        keeper.post("publish", reason="Se retiró por error.")

    stated = [name for name, _why in keeper.list_facts(flow)]
    if flow.restored:
        assert stated == [flow.withdrawn.name, flow.restored.name]
        assert all(one in keeper.read_page(Client()) for one in ("Sobra.", "Se retiró por error."))
        return
    assert stated == [flow.withdrawn.name, flow.published.name, flow.corrected.name]
    again = type(keeper.item)._base_manager.get(pk=keeper.item.pk)
    last = Entry.objects.filter(type=flow.corrected.name).latest("pk")
    assert json.loads(bytes(last.entry))["data"]["text"] == flow.hash_words(again)
    assert flow.cites_revision or flow.hash_words(again) == words
    assert (again.stands, again.reason.endswith("Motivo: Se retiró por error.")) == (True, True)
    assert all(one in keeper.read_page(Client()) for one in ("Se había retirado", "Se retiró por error."))

    for reason in ("Una coma.", "Una errata."):
        flow.save_revision(flow.lock(again), reason, None, keeper.actor, AT)
    page = keeper.read_page(Client())
    day = write_day(again.jurisdiction.day_of(AT))
    keeps_every_reason = "Una errata." in page and "Se retiró por error." in page
    assert keeps_every_reason or f"Una errata. (Se había retirado el {day}.)" in page
    assert Client().get(again.history_url).status_code == 200
