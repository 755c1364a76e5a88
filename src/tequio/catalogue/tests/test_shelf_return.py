"""A dataset or a version that was withdrawn by mistake comes back."""

from __future__ import annotations

from typing import Any

import pytest
from django.urls import reverse

from tequio.catalogue import actions
from tequio.catalogue.erasure.actions import erase_version
from tequio.catalogue.models import Dataset
from tequio.catalogue.queries.signed import hold_against_record
from tequio.catalogue.tests import worlds, worlds_shelf
from tests.refusals import denied


@pytest.mark.slow
@pytest.mark.django_db
def test_it_returns_as_it_was_and_says_that_it_was_gone(settings: Any, tmp_path: Any, at: Any, client: Any) -> None:
    nl = worlds_shelf.keep_apart(settings, tmp_path, at)
    dataset = worlds.published(nl, at, worlds_shelf.rows("Cine"), frequency="monthly")
    url, rows = reverse("catalogue:publish", args=["nl", dataset.public_id]), dataset.versions.get().get_absolute_url()
    with denied("Only what was withdrawn"):
        actions.WORKFLOW.restore(item=worlds.draft(nl, at), reason="Nada.", **nl.by)
    actions.WORKFLOW.withdraw(item=dataset, reason="Se repite.", **nl.by)
    assert url in nl.browser.get(dataset.get_absolute_url()).text
    assert url not in client.get(dataset.get_absolute_url()).text
    assert client.get(f"{rows}datos.csv").status_code == 410

    nl.browser.post(url, {"reason": "Era el otro."})

    back = Dataset.objects.get(pk=dataset.pk)
    assert (back.state, back.due_on, hold_against_record(back, back.current).unlike) == (
        "published",
        dataset.due_on,
        [],
    )
    assert "(«Se repite.») y se volvió a publicar. Motivo: Era el otro." in client.get(rows).text
    assert client.get(f"{rows}datos.csv").status_code == 200


@pytest.mark.slow
@pytest.mark.django_db
def test_so_does_one_version(settings: Any, tmp_path: Any, at: Any, client: Any) -> None:
    nl = worlds_shelf.keep_apart(settings, tmp_path, at)
    dataset = worlds.published(nl, at, worlds_shelf.rows("Cine"), frequency="monthly")
    second = worlds.publish(nl, dataset, at, worlds_shelf.rows("Circo"))
    url, page = reverse("catalogue:restore_version", args=second.address), second.get_absolute_url()
    assert url not in nl.browser.get(page).text
    actions.withdraw_version(version=second, reason="Se repite.", **nl.by)
    assert (url in nl.browser.get(page).text, url in client.get(page).text) == (True, False)

    nl.browser.post(url, {"reason": "Era la otra."})

    back = Dataset.objects.get(pk=dataset.pk)
    assert (back.current, hold_against_record(back, back.current).unlike) == (second, [])
    assert "(«Se repite.») y se volvió a publicar. Motivo: Era la otra." in client.get(page).text
    assert client.get(f"{page}datos.csv").status_code == 200
    words = {second.columns.first().name: {"title": "Función"}}
    actions.describe_columns(version=second, words=words, reason="Errata.", **nl.by)
    assert "Errata. (Se había retirado el" in client.get(page).text

    actions.withdraw_version(version=second, reason="Sí sobra.", **nl.by)
    twin = worlds.published(nl, at, worlds_shelf.rows("Circo"), title="Copia").current
    erase_version(version=twin, reason="Un domicilio.", **nl.by)
    with denied("which was erased"):
        actions.restore_version(version=second, reason="Otra vez.", **nl.by)
