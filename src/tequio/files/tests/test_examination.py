"""An upload is examined once, before the action's transaction; a visitor's only if the action allows it."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection, transaction

from tequio.files import actions, screening
from tequio.files.models import File
from tequio.files.queries import examine_first
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.kit.policy import YES, Denied, Refused, no, require

SAID = {"title": "Lista", "credit": "Cultura", "licence": "cc-by-4.0", "dated_on": None}


@examine_first
@transaction.atomic
def keep_all(*, values, actor, may=YES):
    require(may)
    return [actions.keep_file(upload=one, **SAID, lists_people=True, actor=SYSTEM, at=now()) for one in values["files"]]


@pytest.fixture
def searches(site, db, monkeypatch):
    """Note of each search whether an action's transaction was open."""
    noted, screen, depth = [], screening.screen, len(connection.atomic_blocks)
    monkeypatch.setattr(
        screening, "screen", lambda *given: noted.append(len(connection.atomic_blocks) > depth) or screen(*given)
    )
    return noted


@pytest.mark.parametrize("is_visitor", [False, True])
@pytest.mark.parametrize("act", [keep_all, examine_first(transaction.atomic(keep_all))], ids=["alone", "nested"])
def test_an_upload_is_searched_once(searches, is_visitor, act):
    files = [SimpleUploadedFile("lista.txt", one) for one in (b"Hola", b"Adios")]

    kept = act(values={"files": files}, actor=SimpleNamespace(is_visitor=is_visitor))

    assert (searches, [one.is_private for one in kept], File.objects.count()) == ([False, False], [True, True], 2)


def test_what_is_refused_is_not_searched_again(searches):
    with pytest.raises(Refused):
        keep_all(values={"files": [SimpleUploadedFile("rota.pdf", b"%PDF-1.7 nada")]}, actor=SYSTEM)
    assert searches == [False]


def test_a_visitor_who_may_not_has_nothing_opened(searches):
    values = {"files": [SimpleUploadedFile("lista.txt", b"Hola")]}
    with pytest.raises(Denied):
        keep_all(values=values, actor=SimpleNamespace(is_visitor=True), may=no("No"))
    assert searches == []
