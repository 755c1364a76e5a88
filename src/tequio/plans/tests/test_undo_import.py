"""An import that was wrong is taken back in one step, while nothing of it was public."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

import pytest
from django.test import Client
from django.urls import reverse

from tequio.contributions.models import Contribution, Thread
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.people.models import Contact, Institution, Post
from tequio.people.tests.facts import trace_row
from tequio.planreader.tests.documents import HERE
from tequio.plans import actions, queries
from tequio.plans.models import Commitment, ImportedDocument, Leftover, Milestone, Party
from tequio.plans.tests import worlds

TABLES = (Commitment, Milestone, Party, Leftover, Institution, Post, Contact, Contribution, Thread)


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    world = worlds.drafts(at)
    world.by = {"actor": world.coordination, "at": at}
    return world


def bring(world: SimpleNamespace, name: str = "ficha-agua.txt") -> ImportedDocument:
    body = (HERE / name).read_bytes()
    document = actions.keep_document(jurisdiction=world.jurisdiction, body=body, name=name, **world.by)
    actions.confirm_document(document=document, plan=world.plan, **world.by)
    document.refresh_from_db()
    return document


def count_rows() -> list[int]:
    return [model._base_manager.count() for model in TABLES]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["ficha-agua.txt", "eje-parque.txt", "ruta-becas.txt"])
def test_all_that_a_document_became_goes_and_the_document_waits_again(world: SimpleNamespace, name: str) -> None:
    before = count_rows()
    document = bring(world, name)
    assert count_rows() != before
    titles = {one.urn: one.title for one in document.commitments.all()}

    actions.undo_import(document=document, **world.by)

    assert trace_row(world.jurisdiction).before == titles
    assert count_rows() == before
    assert document in queries.documents_waiting(world.jurisdiction, world.coordination)
    actions.confirm_document(document=document, plan=world.plan, **world.by)


@pytest.mark.slow
@pytest.mark.postgres
def test_deleting_each_draft_of_a_document_leaves_what_undoing_its_import_does(world: SimpleNamespace) -> None:
    before = count_rows()
    document = bring(world, "eje-parque.txt")

    first, second = document.commitments.all()
    actions.delete_draft(commitment=first, **world.by)
    document.refresh_from_db()
    assert document.confirmed_at
    actions.delete_draft(commitment=second, **world.by)

    assert count_rows() == before
    assert bring(world, "eje-parque.txt") == document


@pytest.mark.slow
@pytest.mark.postgres
def test_an_institution_that_another_draft_names_too_stays(world: SimpleNamespace) -> None:
    document = bring(world)
    body = Institution.objects.with_unlisted().filter(is_listed=False).first()
    assert body
    Party.objects.create(commitment=world.lab, section="government", order=99, name=body.name, institution=body)
    assert body not in queries.import_of(document).institutions

    actions.undo_import(document=document, **world.by)

    assert Institution.objects.with_unlisted().filter(pk=body.pk).exists()


@pytest.mark.slow
def test_what_was_public_stays(world: SimpleNamespace) -> None:
    document = bring(world)
    made = document.commitments.get()
    actions.open_review(thing=made, **world.by)

    with pytest.raises(Denied):
        actions.undo_import(document=document, **world.by)
    with pytest.raises(Denied):
        actions.delete_draft(commitment=made, **world.by)


@pytest.mark.postgres
def test_a_roadmap_in_a_draft_that_was_there_takes_nothing_of_it(world: SimpleNamespace, at: datetime) -> None:
    worlds.section(world.lab, "title", world.coordination, at, title="Becas a la vista")
    document = bring(world, "ruta-becas.txt")
    assert document.commitments.get() == world.lab

    with pytest.raises(Refused):
        actions.undo_import(document=document, **world.by)

    assert Commitment.objects.filter(pk=world.lab.pk).exists()


@pytest.mark.slow
def test_a_draft_is_deleted_by_who_wrote_it_and_leaves_its_number_free_of_doubt(
    world: SimpleNamespace, at: datetime
) -> None:
    with pytest.raises(Denied):
        actions.delete_draft(commitment=world.lab, actor=world.other_liaison, at=at)

    actions.delete_draft(commitment=world.lab, actor=world.liaison, at=at)

    assert not Commitment.objects.filter(pk=world.lab.pk).exists()
    assert worlds.lab(world, world.plan, at).order > world.sheet.order


@pytest.mark.slow
@pytest.mark.postgres
def test_the_page_says_what_goes_and_names_first_what_somebody_edited(world: SimpleNamespace, at: datetime) -> None:
    document = bring(world, "eje-parque.txt")
    first, second = document.commitments.order_by("order")
    worlds.section(second, "text", world.coordination, at, text="Se escribió a mano.")
    client = Client()
    client.force_login(world.coordination.user)
    address = reverse("plans:preview", args=["nl", document.public_id])
    undo = reverse("plans:undo_import", args=["nl", document.public_id])

    with clock.frozen(at):
        assert undo in client.get(address).content.decode()
        text = client.get(undo).content.decode()
        assert 0 < text.index(second.title) < text.index(first.title) < text.index("Municipio de la Llanura")
        assert client.post(undo, {"csrfmiddlewaretoken": "x"})["Location"] == address

    assert not Commitment.objects.filter(pk__in=[first.pk, second.pk]).exists()


def test_a_draft_is_not_listed_among_what_goes_with_it(world: SimpleNamespace, at: datetime, client: Client) -> None:
    draft = worlds.plain(world, at, is_bare=True)
    client.force_login(world.coordination.user)
    page = client.get(reverse("plans:delete_draft", args=[world.jurisdiction.slug, draft.public_id]))
    assert (draft.milestones.get().title, list(page.context["goes"])) == (draft.title, [])
