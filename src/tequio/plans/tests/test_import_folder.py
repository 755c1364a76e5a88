"""A folder is imported in one go: each document by itself, the same bytes never twice, and one report of all."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

import pytest
from django.test import Client
from django.urls import reverse

from tequio.kit.policy import Denied, Refused
from tequio.paper import folder
from tequio.paper.package import Unreadable
from tequio.paper.tests import papers
from tequio.planreader.tests.documents import HERE
from tequio.plans import actions, queries
from tequio.plans.models import Commitment, ImportedDocument

FORM, SHEET, AXES = ((HERE / name).read_bytes() for name in ("ficha-agua.txt", "hoja-archivos.txt", "eje-parque.txt"))
_ITEMS = [
    f"- **Publish {name} data.** The city will publish it every month, and report on it twice a year."
    for name in ("budget", "water", "permit", "court", "school")
]
UNSURE = "\n\n".join(["# Open plan", "## New initiatives", "### Money", *_ITEMS[:2], "### Services", *_ITEMS[2:]])


def keep(world: SimpleNamespace, body: bytes, at: datetime) -> ImportedDocument:
    return actions.keep_document(
        jurisdiction=world.jurisdiction, body=body, name="a.txt", actor=world.coordination, at=at
    )


def test_a_zip_of_documents_is_a_folder_and_a_word_file_is_not() -> None:
    zipped = papers.zipped(
        {"b/ficha.txt": FORM, "a.docx": papers.as_docx("a"), "__MACOSX/x": b"x", "b/.DS_Store": b"x"}
    )

    assert folder.is_folder(zipped)
    assert not folder.is_folder(papers.as_docx("a"))
    assert not folder.is_folder(papers.as_odt("a"))
    assert [name for name, _ in folder.files(zipped)] == ["a.docx", "b/ficha.txt"]


def test_a_bomb_among_the_documents_is_why_it_is_not_read() -> None:
    found = dict(folder.files(papers.zipped({"a.txt": FORM, "b.txt": b" " * (8 * 1024 * 1024)})))

    assert found["a.txt"] == FORM
    assert isinstance(found["b.txt"], Unreadable)


def test_what_is_kept_says_what_it_was_understood_as(drafts: SimpleNamespace, at: datetime) -> None:
    account = keep(drafts, AXES, at).account

    assert (account["template"], account["commitments"]) == ("thematic-axis", 2)
    assert account["warning"] > 0


@pytest.mark.slow
def test_the_same_bytes_are_kept_once_and_never_imported_twice(drafts: SimpleNamespace, at: datetime) -> None:
    first = keep(drafts, FORM, at)
    again = keep(drafts, FORM, at)
    assert first == again

    actions.confirm_document(document=first, plan=drafts.plan, actor=drafts.coordination, at=at)

    with pytest.raises(Refused):
        keep(drafts, FORM, at)
    assert ImportedDocument.objects.count() == 1


@pytest.mark.slow
def test_an_office_is_not_handed_what_another_uploaded(drafts: SimpleNamespace, at: datetime) -> None:
    keep(drafts, FORM, at)

    with pytest.raises(Denied):
        actions.keep_document(jurisdiction=drafts.jurisdiction, body=FORM, name="a", actor=drafts.liaison, at=at)


def test_a_file_that_cannot_be_read_is_refused_with_what_to_do(drafts: SimpleNamespace, at: datetime) -> None:
    with pytest.raises(Refused, match="docx"):
        keep(drafts, b"GIF89a x", at)


def upload(client: Client, world: SimpleNamespace, body: bytes, name: str) -> str:
    url = reverse("plans:import", args=[world.jurisdiction.slug])
    held = papers.BytesIO(body)
    held.name = name
    return client.post(url, {"documents": [held]}, follow=True).content.decode()


@pytest.mark.slow
@pytest.mark.postgres
def test_a_zip_is_uploaded_and_written_in_one_go_with_one_report(
    client: Client, drafts: SimpleNamespace, at: datetime
) -> None:
    client.force_login(drafts.coordination.user)
    before = Commitment.objects.count()
    page = upload(
        client,
        drafts,
        papers.zipped({"f/a.txt": FORM, "f/b.txt": SHEET, "f/c.pdf": b"%PDF-1.7", "f/d.txt": b"Hola"}),
        "f.zip",
    )

    assert "c.pdf" in page
    assert ImportedDocument.objects.count() == 3
    url = reverse("plans:import_all", args=[drafts.jurisdiction.slug])
    report = client.post(url, {"plan": drafts.plan.pk}, follow=True).content.decode()

    assert Commitment.objects.count() == before + 2
    assert all(name in report for name in ("a.txt", "b.txt", "d.txt"))
    assert ImportedDocument.objects.filter(confirmed_at__isnull=True).count() == 1


@pytest.mark.slow
@pytest.mark.postgres
def test_one_document_that_fails_takes_no_other_back(
    client: Client, drafts: SimpleNamespace, at: datetime, monkeypatch: pytest.MonkeyPatch
) -> None:
    client.force_login(drafts.coordination.user)
    upload(client, drafts, papers.zipped({"a.txt": FORM, "b.txt": b"Nada", "c.txt": SHEET}), "f.zip")
    url = reverse("plans:import_all", args=[drafts.jurisdiction.slug])

    client.post(url, {"plan": drafts.plan.pk})
    again = client.post(url, {"plan": drafts.plan.pk}, follow=True)

    assert again.status_code == 200
    assert ImportedDocument.objects.filter(confirmed_at__isnull=False).count() == 2


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize("is_older", [False, True])
def test_an_unsure_reading_is_written_only_from_its_own_preview(
    client: Client, drafts: SimpleNamespace, is_older: bool
) -> None:
    client.force_login(drafts.coordination.user)
    upload(client, drafts, papers.zipped({"a.txt": FORM, "b.txt": UNSURE.encode()}), "f.zip")
    slug = drafts.jurisdiction.slug
    if is_older:
        ImportedDocument.objects.filter(name="b.txt").update(account={"template": "plain", "commitments": 1})

    report = client.post(reverse("plans:import_all", args=[slug]), {"plan": drafts.plan.pk}, follow=True)

    left = ImportedDocument.objects.get(confirmed_at=None)
    assert left.name == "b.txt"
    assert "ábrelo y revisa los títulos" in report.content.decode()
    preview = reverse("plans:preview", args=[slug, left.public_id])
    client.post(preview, {"plan": drafts.plan.pk, "guide": queries.hash_guide(left)})
    assert left.commitments.count() == 5


@pytest.mark.slow
def test_a_title_that_the_plan_already_has_is_pointed_out(client: Client, drafts: SimpleNamespace) -> None:
    client.force_login(drafts.coordination.user)
    upload(client, drafts, papers.zipped({"a.txt": FORM, "b.txt": SHEET, "c.txt": FORM + b"\n"}), "f.zip")

    url = reverse("plans:import_all", args=[drafts.jurisdiction.slug])
    report = client.post(url, {"plan": drafts.plan.pk}, follow=True).text

    assert report.count("repite lo que el plan ya tiene") == 1
    assert "c.txt» repite" in report
