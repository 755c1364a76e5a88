"""What was withdrawn and can be published again stays in its keeper's list: nobody needs to remember its address."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import pytest
from django.db import transaction
from django.test import Client
from django.urls import resolve

from tequio.kit import clock
from tequio.people.actions import Workflow
from tequio.people.queries import Officer
from tests.contracts.test_workflows import each
from tests.standing import AT

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


def pair_keepers(world: SimpleNamespace, flow: Workflow) -> dict[Any, tuple[Any, Officer]]:
    """Return a public row of each model of a workflow, once for each person who could withdraw it and bring it back."""
    things = vars(world).values()
    rows = [type(one)._base_manager.get(pk=one.pk) for one in things if isinstance(one, flow.model)]
    return {
        (type(item), actor.user): (item, actor)
        for item in rows
        for actor in things
        if isinstance(actor, Officer) and item.stands and flow.can_withdraw(actor, item)
    }


def find_list(item: Any, browser: Client) -> str:
    """Return the list in which a thing stands: where one is led after deleting a draft of its kind."""
    matches = (resolve(item.get_step_url(step)) for step in ("withdraw", "publish", "delete"))
    match = next(one for one in matches if hasattr(one.func, "__self__"))  # a kind may answer a step by itself
    above = match.func.__self__.find_list
    if isinstance(above, str):
        return getattr(item, above).get_absolute_url()
    request = browser.get(item.get_absolute_url()).wsgi_request
    return above(request, **{name: one for name, one in match.kwargs.items() if name != "jurisdiction"})


@each(lambda flow: flow.is_restorable)
def test_whoever_withdraws_a_thing_finds_it_in_its_list(standing: SimpleNamespace, flow: Workflow) -> None:
    pairs, lost = pair_keepers(standing, flow), []
    assert pairs
    for item, actor in pairs.values():
        with clock.frozen(AT), transaction.atomic():
            browser = Client()
            browser.force_login(actor.user)
            listed = find_list(item, browser)
            browser.post(item.get_step_url("withdraw"), {"reason": "Sobra."})
            item.refresh_from_db()
            assert item.is_withdrawn
            link = f'href="{item.get_absolute_url()}"'
            if any(one.is_listed is False for one in flow.withdrawn.shown):
                assert link not in Client().get(listed).text
            if flow.can_restore(actor, item) and link not in browser.get(listed).text:
                lost.append((type(item).__name__, actor.role, listed))
            transaction.set_rollback(True)

    assert lost == []
