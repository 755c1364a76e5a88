"""The original PDF of a plan…"""

from __future__ import annotations

import json
from datetime import datetime
from io import BytesIO
from types import SimpleNamespace
from urllib.parse import urlencode

import pytest
import typst
from django.test import Client
from django.urls import reverse
from lxml import html

from tequio.files import actions as files
from tequio.files import queries as stored
from tequio.files.models import Blob, File
from tequio.files.tasks import read_scans, screen_stored_file
from tequio.files.tests import makers, people, scans
from tequio.jobs import worker
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.paper.pdf import read_pages
from tequio.plans import actions
from tequio.plans.models import ActionPlan, ImportedDocument
from tequio.plans.tests import worlds

pytestmark = pytest.mark.slow

OFFER, DOWNLOAD = "Adjuntar el PDF original al plan", "el documento original"


def attach(world: SimpleNamespace, at: datetime, content: bytes = b"", reason: str = "") -> File:
    upload = makers.upload("plan.pdf", content or people.pdf("Abrir los datos de obra pública."))
    return actions.attach_original(plan=world.plan, upload=upload, reason=reason, actor=world.coordination, at=at)


def sign_in(world: SimpleNamespace) -> Client:
    client = Client()
    client.force_login(world.coordination.user)
    return client


@pytest.mark.postgres
def test_is_offered_after_its_import_and_is_public_only_with_the_plan(drafts: SimpleNamespace, at: datetime) -> None:
    body, plan = people.pdf("Abrir los datos de obra pública."), drafts.plan
    document = ImportedDocument.objects.create(
        jurisdiction=drafts.jurisdiction,
        name="descarga",
        account={"pages": 1},
        body=body,
        plan=plan,
        uploaded_at=at,
        confirmed_at=at,
    )
    client, url = sign_in(drafts), reverse("plans:original", args=["nl", plan.public_id])

    with clock.frozen(at):
        assert OFFER in client.get(reverse("plans:preview", args=["nl", document.public_id])).text
        assert OFFER in client.get(reverse("portal:launch_publish", args=["nl", plan.public_id])).text
        answer = client.post(url, {"document": document.public_id}, follow=True)
        file = File.objects.get()
        assert "Será público cuando lo sea el plan" in answer.text
        assert Client().get(file.get_absolute_url()).status_code == 404

        worlds.publish(drafts, at)
        assert f'href="{file.get_absolute_url()}"' in Client().get(plan.get_absolute_url()).text
        assert Client().get(file.get_absolute_url()).getvalue().startswith(b"%PDF-")
        assert Client().get(file.original_url).status_code == 404
        assert (
            json.loads(Client().get(plan.get_absolute_url().rstrip("/") + ".json").text)["original"] == file.ref.sha256
        )

        actions.withdraw_plan(plan=plan, reason="Se publicó por error.", actor=drafts.coordination, at=at)
        assert Client().get(file.get_absolute_url()).status_code == 404


def test_is_held_back_while_it_holds_personal_data_and_the_coordination_is_told_why(
    world: SimpleNamespace, at: datetime
) -> None:
    file = attach(world, at, people.pdf(people.listed(people.neighbours())), "Faltaba.")

    with clock.frozen(at):
        told = sign_in(world).get(reverse("plans:original", args=["nl", world.plan.public_id])).text
        assert "Página 1:" in told
        assert "Decidir quién puede leerlo" in told
        assert "adjunta una versión sin ellos" in told
        assert DOWNLOAD not in Client().get(world.plan.get_absolute_url()).text
        assert Client().get(file.get_absolute_url()).status_code == 403
    assert stored.undecided(world.coordination) == [file]
    assert not stored.known([file.pk], world.liaison)


def test_its_contact_persons_are_blacked_out_and_its_other_pages_stay_text(
    world: SimpleNamespace, at: datetime
) -> None:
    source = b'Compromisos #pagebreak() Enlace: #text(red, "rosa@example.org"), tel. #text(red, "55 0000 0101")'
    file, client = attach(world, at, typst.compile(source), "Faltaba."), sign_in(world)
    read_scans.call()
    overview, second = (
        reverse("files:blackout", args=[file.public_id]),
        reverse("files:boxes", args=[file.public_id, 2]),
    )
    assert overview in client.get(reverse("plans:original", args=["nl", world.plan.public_id])).text

    for address, more in ((second, []), (overview, [("is_checked", "on")])):
        shown = html.fromstring(client.get(address).text).xpath("//main//form")[0].form_values()
        client.post(address, urlencode(shown + more), content_type="application/x-www-form-urlencoded")

    copy = b"".join(Client().get(file.get_absolute_url()).streaming_content)
    assert ([page.strip() for page in read_pages(BytesIO(copy))], scans.has_red(copy)) == (["Compromisos", ""], False)


def test_waits_for_somebody_to_look_at_its_scanned_pages(world: SimpleNamespace, at: datetime) -> None:
    file = attach(world, at, scans.add_cover(), "Faltaba.")
    assert not stored.is_public(file)

    file = files.review_scans(file=file, shows_personal_data=False, actor=world.coordination, at=at)

    assert stored.is_public(file)


@pytest.mark.postgres
def test_comes_and_goes_as_a_correction_of_a_public_plan_and_is_erased(world: SimpleNamespace, at: datetime) -> None:
    with pytest.raises(Refused) as refused:
        attach(world, at)
    assert refused.value.field == "reason"
    first, file = world.plan.publications.get(), attach(world, at, reason="Faltaba.")
    with pytest.raises(Refused, match="ya tiene"):
        attach(world, at, reason="Otro.")

    with clock.frozen(at):
        url = reverse("plans:detach_original", args=["nl", world.plan.public_id])
        assert sign_in(world).post(url, {"reason": "No era la versión firmada."}).status_code == 302
        assert Client().get(file.get_absolute_url()).status_code == 404
        worker.drain()

    hashes = list(world.plan.publications.order_by("number").values_list("sha256", flat=True))
    assert hashes[0] == first.sha256 == hashes[2] != hashes[1]
    assert not Blob.objects.exists()


def test_is_a_pdf_that_the_coordination_chose(drafts: SimpleNamespace, at: datetime) -> None:
    client, url = sign_in(drafts), reverse("plans:original", args=["nl", drafts.plan.public_id])

    with clock.frozen(at):
        assert "Elige un PDF" in client.post(url, {"upload": makers.upload("plan.docx", makers.docx())}).text
    with pytest.raises(Denied):
        actions.attach_original(
            plan=drafts.plan, upload=makers.upload("plan.pdf", makers.pdf()), actor=drafts.liaison, at=at
        )

    assert not File.objects.exists()


@pytest.mark.postgres
def test_goes_with_a_draft_that_is_deleted(drafts: SimpleNamespace, at: datetime) -> None:
    file = attach(drafts, at)
    client, url = sign_in(drafts), reverse("plans:delete_plan", args=["nl", drafts.plan.public_id])

    with clock.frozen(at):
        assert "El PDF original" in client.get(url).text
        assert client.post(url).status_code == 302
        assert Client().get(file.get_absolute_url()).status_code == 404
        worker.drain()

    assert not ActionPlan.objects.exists()
    assert not Blob.objects.exists()


def test_its_page_waits_for_the_search_of_a_long_one_and_asks_for_no_decision(
    drafts: SimpleNamespace, at: datetime
) -> None:
    file = attach(drafts, at, typst.compile(b"Abrir los datos.#pagebreak()" * 30))
    client, url = sign_in(drafts), reverse("plans:original", args=["nl", drafts.plan.public_id])

    with clock.frozen(at):
        waiting = client.get(url).text
        assert f'hx-get="{url}"' in waiting
        assert "Se están buscando datos personales" in waiting
        assert "Decidir quién" not in waiting
        assert "hasta que decidas" not in waiting
        assert client.get(url, headers={"HX-Request": "true"}).status_code == 204
        assert client.get(url, {"sola": 1}).headers["Refresh"]

        screen_stored_file(file, at)
        done = client.get(url, {"sola": 1}, headers={"HX-Request": "true"})

    assert "Será público cuando lo sea el plan" in done.text
    assert "hx-get" not in done.text
    assert "Refresh" not in done.headers
