"""What is hidden or erased leaves every page and file of a review; what an office relays still waits for its answer."""

from __future__ import annotations

import io
import zipfile
from collections.abc import Iterator
from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse

from tequio.contributions import actions as contributions
from tequio.contributions import queries as said
from tequio.contributions.matrix import actions as matrix
from tequio.contributions.models import Contribution
from tequio.contributions.vocab import WITHHELD
from tequio.drafting import actions as drafting
from tequio.drafting.groups import actions as groups
from tequio.drafting.margins.actions import enter_comment
from tequio.drafting.models import Document
from tequio.drafting.tests import worlds
from tequio.drafting.tests.worlds_margins import ANSWER, SAID, anchor_of, browser_of, comment, group
from tequio.kit import clock
from tequio.kit.policy import Refused
from tequio.people.tests import worlds as people
from tequio.record.queries import beside

WORDS = {"text": "Falta Xtexto.", "name": "Xnombre", "source": "Carta de Xfuente"}
MARKS = {"Xtexto", "Xnombre", "Xfuente", "Xtitulo"}


@pytest.fixture
def world(site: str, at: datetime) -> Iterator[SimpleNamespace]:
    with clock.frozen(at):
        yield people.nuevo_leon(at)


@pytest.fixture
def document(world: SimpleNamespace, at: datetime) -> Document:
    return worlds.in_focus(world, at)


def find_marks(document: Document, one: Contribution) -> set[str]:
    """Return which of the marks stand in any page or file that a stranger gets."""
    place, client = document.jurisdiction.slug, Client()
    about = [place, "document", document.public_id]
    addresses = [
        *(reverse(f"contributions:matrix{shape}", args=about) for shape in ("", "_csv", "_xlsx")),
        reverse("drafting:draft_file", args=[place, document.public_id, 1, "docx"]) + "?comentarios=1",
        document.address("comments"),
        one.get_absolute_url(),
        f"/api/v1/contributions/{one.public_id}",
    ]
    found = b""
    for address in addresses:
        answer = client.get(address)
        assert answer.status_code == 200, address
        data = answer.getvalue()
        if data.startswith(b"PK"):
            with zipfile.ZipFile(io.BytesIO(data)) as files:
                data = b"".join(map(files.read, files.namelist()))
        found += data
    return {mark for mark in MARKS if mark.encode() in found}


@pytest.mark.slow
@pytest.mark.parametrize(("way", "left"), [("hide", set()), ("withdraw", set()), ("unsign", {"Xtexto", "Xtitulo"})])
def test_source_and_group_title_go_with_the_words(
    world: SimpleNamespace, document: Document, at: datetime, way: str, left: set[str]
) -> None:
    by: dict[str, Any] = {"actor": world.coordination, "at": at}
    where: dict[str, Any] = {"anchor": anchor_of(document, "elige"), "quote": "tema", "channel": "letter", **WORDS}
    one, token = enter_comment(document=document, **where, **by)
    matrix.group_points(thread=one.thread, points=list(one.points.all()), title="Xtitulo", **by)
    assert find_marks(document, one) == MARKS

    if way == "hide":
        contributions.hide_contribution(contribution=one, reason="spam", **by)
    else:
        contributions.erase_contribution(contribution=one, token=token, keeps_text=way == "unsign", **by)

    assert find_marks(document, one) == left
    kept = {"hide": {"text", "name", "source", "quote"}, "withdraw": set(), "unsign": {"text", "quote"}}[way]
    assert said.copies_in(Contribution.objects.get()) == kept
    assert len(beside.disclosures_in({str(one.fact): WITHHELD})[str(one.fact)]) == len(kept)


@pytest.mark.postgres
def test_a_group_at_the_coordinations_computer_is_owed_its_answer(
    world: SimpleNamespace, document: Document, at: datetime
) -> None:
    by: dict[str, Any] = {"actor": world.coordination, "at": at}
    token = groups.write_group_link(group=group(world, document, at), **by)
    shared = browser_of(world.coordination)
    shared.post(reverse("drafting:join_group", args=[world.jurisdiction.slug, token]))
    shared.post(document.address("comments"), {"kind": "comment", "text": SAID, "name": "Vecina"})

    one = Contribution.objects.get(voice__user=None)
    assert (one.office, one.name, one.source) == (None, "Vecina", "Grupo de enfoque 1")
    with pytest.raises(Refused):
        drafting.change_phase(document=document, phase="closed", **by)


@pytest.mark.slow
def test_a_matrix_says_what_stayed_without_an_answer_and_it_can_still_get_one(
    world: SimpleNamespace, at: datetime, client: Client
) -> None:
    document = worlds.in_review(world, at)
    own, hidden = comment(document, at, actor=world.coordination), comment(document, at)
    by: dict[str, Any] = {"actor": world.coordination, "at": worlds.after_review(document)}
    contributions.hide_contribution(contribution=hidden, reason="spam", **by)
    drafting.issue_final(document=document, **by)
    contributions.restore_contribution(contribution=hidden, **by)

    before = client.get(own.thread.matrix_url).text
    address = f"{own.thread.matrix_url}puntos/{hidden.public_id}-1/"
    browser_of(world.coordination).post(address, {"ruling": "not-viable", "text": ANSWER})

    assert "0 de 2" in before
    assert "de la propia coordinación: 1." in before
    assert "1 de 2" in client.get(own.thread.matrix_url).text
