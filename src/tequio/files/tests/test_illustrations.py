"""A picture of a text is its writers' until a text that names it is public, and is found by no other text."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime
from typing import Any

import pytest

from tequio.files import actions, queries
from tequio.files.models import File
from tequio.files.tests import makers
from tequio.files.tests.test_pages import Reviewer
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused
from tequio.web.editor import NewPicture

OWNER = "urn:tequio:nl:thing:0000000001"
pytestmark = pytest.mark.usefixtures("site")


@pytest.fixture(autouse=True)
def published() -> Iterator[list[str]]:
    """The references that the public text of the one owner names."""
    named: list[str] = []

    def answer(urn: str, actor: Actor) -> queries.Illustrated | None:
        is_writer = isinstance(actor, Reviewer)
        return queries.Illustrated("Informe", "/informe/", is_writer, named.__contains__) if urn == OWNER else None

    before = list(queries.illustrated)
    queries.illustrated.fill(answer)
    yield named
    queries.illustrated.fill(*before)


def _keep(at: datetime, **other: Any) -> File:
    picture = NewPicture(makers.upload("pozo.jpg", makers.picture()), "Un pozo", "Archivo", "nobody", is_checked=True)
    return actions.keep_picture(picture=replace(picture, **other), owner=OWNER, actor=Reviewer(), at=at)


@pytest.mark.postgres
def test_it_is_public_only_while_its_text_is(at: datetime, published: list[str]) -> None:
    file, unused = _keep(at), _keep(at)
    both = {file.pk, unused.pk}
    assert (queries.visible(both, Reviewer()), queries.visible(both, queries.Anybody())) == (both, set())
    published.append(file.public_id)
    assert queries.visible(both, queries.Anybody()) == {file.pk}
    assert queries.uses_of([file.pk]) == {file.pk: queries.Use("Informe", "/informe/")}


def test_another_text_does_not_find_it(at: datetime) -> None:
    file = _keep(at)
    text = f"![Un pozo]({file.public_id})"
    assert queries.find_pictures("urn:tequio:nl:thing:0000000002", text, is_public=False) == {}
    image = queries.read_pictures(queries.find_pictures(OWNER, text, is_public=True))[file.public_id]
    assert image.startswith(b"\xff\xd8")
    assert makers.PERSON.encode() not in image


def test_one_that_nobody_looked_at_waits_for_its_writer(at: datetime, published: list[str]) -> None:
    file = _keep(at, is_checked=False)
    published.append(file.public_id)
    assert not queries.is_public(file)
    assert queries.find_pictures(OWNER, f"![Un pozo]({file.public_id})", is_public=True) == {}
    assert queries.undecided(Reviewer()) == [file]


@pytest.mark.parametrize(
    "wrong",
    [{"consent": ""}, {"credit": ""}, {"upload": ("a.txt", b"palabras")}, {"upload": ("a.png", b"<svg onload=a>")}],
)
def test_what_is_refused_leaves_nothing(at: datetime, wrong: dict[str, Any]) -> None:
    with pytest.raises(Refused) as refusal:
        _keep(at, **{name: makers.upload(*value) if name == "upload" else value for name, value in wrong.items()})
    assert (refusal.value.field, File.objects.count()) == ("picture", 0)


def test_a_document_takes_only_so_many(at: datetime, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("tequio.files.actions.pictures.MOST_PICTURES", 1)
    first = _keep(at)
    with pytest.raises(Refused):
        _keep(at)
    assert queries.list_kept_pictures(OWNER) == [first]
