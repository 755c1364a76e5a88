"""An office's upload is examined once, before the action's transaction; a visitor's is not opened ahead."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.files import actions, screening
from tequio.files.queries import examine_first
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now


@pytest.mark.django_db
@pytest.mark.parametrize(("is_visitor", "order"), [(False, ["search", "act"]), (True, ["act", "search"])])
def test_an_upload_is_searched_once(site, monkeypatch, is_visitor, order):
    steps, screen = [], screening.screen
    monkeypatch.setattr(screening, "screen", lambda *given: steps.append("search") or screen(*given))

    @examine_first
    def act(*, upload, actor):
        steps.append("act")
        said = {"title": "Lista", "credit": "Cultura", "licence": "cc-by-4.0", "dated_on": None}
        return actions.keep_file(upload=upload, **said, lists_people=True, actor=SYSTEM, at=now())

    kept = act(upload=SimpleUploadedFile("lista.txt", b"Hola"), actor=SimpleNamespace(is_visitor=is_visitor))

    assert (steps, kept.is_private) == (order, True)
