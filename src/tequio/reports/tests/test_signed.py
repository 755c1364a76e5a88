"""Whoever alters the database behind a published report…"""

from __future__ import annotations

from datetime import date, datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from tequio.files import actions as files
from tequio.files.models import File
from tequio.files.tests.makers import picture
from tequio.kit import clock
from tequio.kit.actor import SYSTEM
from tequio.kit.policy import Refused
from tequio.plans.actions import withdraw_commitment
from tequio.plans.tests.worlds import milestone
from tequio.reports import actions, exports
from tequio.reports.models import Draft, Edition, Report
from tequio.reports.queries.reports import find_edition
from tequio.reports.tests import worlds
from tequio.tracking.tests import worlds as tracking
from tests.scenarios.altering import edit, invent, swap

pytestmark = pytest.mark.postgres

WARNING, WITHDRAWN = "Esta página no coincide con lo que se firmó", "Este informe se retiró"


@pytest.fixture
def report(small: SimpleNamespace, at: datetime) -> Report:
    """A report that was corrected once."""
    first = worlds.publish(small, worlds.write(small, worlds.begin(small, at, "small"), at, opening="Son 11."), at)
    return worlds.publish(small, worlds.write(small, first, at, opening="Son 12."), at, "Faltaba uno.")


def version(report: Report, number: int, ending: str = "/") -> str:
    return f"/nl/informes/{report.public_id}/version/{number}{ending}"


def reword(report: Report, number: int) -> None:
    edition = report.editions.get(number=number)
    edit(edition, report.urn, text=edition.text.replace("Son 1", "Son 901"))


def withdraw(small: SimpleNamespace, report: Report, at: datetime) -> Report:
    return actions.WORKFLOW.withdraw(item=report, reason="Se repetía.", actor=small.coordination, at=at)


def list_items(client: Client, name: str, *fields: str) -> list[tuple[object, ...]]:
    return [tuple(one[field] for field in fields) for one in client.get(f"/api/v1/{name}").json()["items"]]


def test_is_watched_through_lists_of_all_that_is_public(
    small: SimpleNamespace, report: Report, client: Client, at: datetime
) -> None:
    listed = list_items(client, "report-versions", "report", "number", "reason", "url")
    assert listed == [
        (report.urn, 1, "", f"http://testserver{version(report, 1)}"),
        (report.urn, 2, "Faltaba uno.", f"http://testserver{version(report, 2)}"),
    ]
    assert list_items(client, "withdrawn-reports") == []

    gone = withdraw(small, worlds.publish(small, worlds.begin(small, at, "small"), at), at)
    assert list_items(client, "withdrawn-reports", "urn", "title", "reason") == [(gone.urn, gone.title, "Se repetía.")]

    withdraw_commitment(commitment=small.lab, reason="Error.", actor=small.coordination, at=at)
    assert list_items(client, "report-versions") == list_items(client, "withdrawn-reports") == []


@pytest.mark.slow
@pytest.mark.parametrize("is_deleted", [False, True])
def test_gets_a_warning_in_place_of_the_page_its_files_and_its_proof(
    report: Report, client: Client, is_deleted: bool
) -> None:
    assert WARNING not in client.get(report.get_absolute_url()).text
    if is_deleted:
        report.editions.filter(number=2).delete()
    else:
        reword(report, 2)

    for address in (report.get_absolute_url(), version(report, 2)):
        shown = client.get(address).text
        assert WARNING in shown
        assert [one for one in ("Son 901", WITHDRAWN, "application/zip", ".pdf") if one in shown] == []
        assert version(report, 1) in shown
    asked = [version(report, 2, f".{one}") for one in ("pdf", "docx", "odt", "json")]
    assert {client.get(one).status_code for one in (*asked, report.get_absolute_url()[:-1] + ".json")} == {404}
    assert (find_edition(report), find_edition(report, 1).number) == (None, 1)


def test_cannot_reword_an_earlier_version_quietly(report: Report, client: Client) -> None:
    reword(report, 1)

    assert WARNING in client.get(version(report, 1)).text
    newest = client.get(report.get_absolute_url()).text
    assert ("Son 12." in newest, "La versión 1 falta o no es la que se firmó." in newest) == (True, True)


def test_cannot_invent_a_version_nor_go_back_to_an_earlier_one(report: Report, client: Client) -> None:
    invent(report.editions.get(number=1), report.urn, number=3)

    for number in (1, 3):
        edit(report, version=number)
        shown = client.get(report.get_absolute_url()).text
        assert ("Son 12." in shown, version(report, 3) in shown, "más nueva" in shown) == (True, False, False)
    assert {client.get(version(report, 3, one)).status_code for one in ("/", ".json")} == {404}


def test_gives_no_number_twice_after_an_older_backup(small: SimpleNamespace, report: Report, at: datetime) -> None:
    report.editions.filter(number=2).delete()
    edit(report, version=1)

    assert worlds.publish(small, report, at, "Se perdió.").version == 3


def test_cannot_call_it_withdrawn(report: Report, client: Client) -> None:
    edit(report, state="withdrawn")

    shown = client.get(report.get_absolute_url()).text
    assert (WARNING in shown, WITHDRAWN in shown) == (True, False)


def test_leaves_its_writers_a_way_on_and_its_readers_the_day_of_a_withdrawal(
    small: SimpleNamespace, report: Report, client: Client, at: datetime
) -> None:
    reword(report, 2)
    assert report.draft_url not in client.get(report.get_absolute_url()).text
    client.force_login(small.coordination.user)
    assert report.draft_url in client.get(report.get_absolute_url()).text

    shown = client.get(withdraw(small, report, at).get_absolute_url()).text
    assert (f"{WITHDRAWN} el 12 de junio de 2023." in shown, "Por qué: Se repetía." in shown) == (True, True)


def test_cannot_bring_a_withdrawn_one_back(
    small: SimpleNamespace, report: Report, client: Client, at: datetime
) -> None:
    editions = list(report.editions.all())
    withdraw(small, report, at)
    Edition.objects.bulk_create(editions)
    edit(report, state="published")

    shown = client.get(report.get_absolute_url()).text
    assert (WITHDRAWN in shown, "Son 12." in shown) == (True, False)
    assert client.get(version(report, 1, ".json")).status_code == 404


@pytest.mark.slow
@pytest.mark.parametrize("field", ["title", "reason"])
def test_cannot_reword_a_withdrawal(
    small: SimpleNamespace, report: Report, client: Client, at: datetime, field: str
) -> None:
    assert WARNING not in client.get(withdraw(small, report, at).get_absolute_url()).text
    edit(report, **{field: "Otra cosa"})

    shown = client.get(report.get_absolute_url(), follow=True).text
    assert (WARNING in shown, WITHDRAWN in shown, "application/zip" in shown) == (True, True, False)
    assert ("Otra cosa" in shown) == (field == "title")


def test_changes_neither_the_reason_nor_the_day_of_a_correction(report: Report, client: Client) -> None:
    report.editions.update(reason="Por gusto.", issued_on=date(2020, 1, 2))

    shown = client.get(report.get_absolute_url()).text
    assert (shown.count("Faltaba uno."), "Por gusto." in shown, "2 de enero de 2020" in shown) == (2, False, False)


@pytest.fixture
def pictured(small: SimpleNamespace, at: datetime) -> Report:
    """A report with two photographs."""
    for width in (40, 50):
        photo = SimpleUploadedFile("mesa.jpg", picture(size=(width, 30)))
        piece = tracking.hand_in(milestone(small.lab, "Inventario"), small.liaison, at, upload=photo)
        tracking.accept(piece, small.coordination, at)
    return worlds.publish(small, worlds.begin(small, at, "small"), at)


def count_photos(report: Report) -> int:
    paper = exports.lay_paper(report, find_edition(report).document)
    return sum(type(one).__name__ == "Photo" for one in (paper.cover, *paper.blocks))


def test_shows_no_photograph_that_was_made_private(pictured: Report) -> None:
    File.objects.update(is_private=True)
    assert count_photos(pictured) == 0


def test_cannot_swap_a_photograph(pictured: Report, client: Client) -> None:
    first, second = File.objects.order_by("pk")
    assert count_photos(pictured) == 2

    edit(first, "file", public_copy=second.public_copy)
    shown = client.get(pictured.get_absolute_url()).text
    assert (first.get_absolute_url() in shown, second.get_absolute_url() in shown) == (False, True)
    assert count_photos(pictured) == 1

    change = swap(second.public_copy, "file")
    left = count_photos(pictured)
    change.undo()  # stored bytes outlive a test
    assert left == 0


@pytest.mark.slow
def test_is_not_needed_to_bring_back_a_photograph_that_was_cleaned_again(
    small: SimpleNamespace, pictured: Report, client: Client, at: datetime
) -> None:
    files.renew_copy(file=File.objects.earliest("pk"), copy=picture(size=(60, 30)), actor=SYSTEM, at=at)
    assert "ya no es pública" in client.get(pictured.get_absolute_url()).text

    assert actions.renew_report(report=pictured, actor=small.coordination, at=at)
    assert count_photos(worlds.publish(small, pictured, at, "Otra copia de la fotografía.")) == 2


@pytest.mark.slow
def test_brings_back_all_versions_of_one_that_was_withdrawn_by_mistake_and_not_its_draft(
    small: SimpleNamespace, report: Report, client: Client, at: datetime
) -> None:
    worlds.write(small, report, at, opening="Son 13.")
    page, leave, back = report.get_absolute_url(), report.get_step_url("withdraw"), report.get_step_url("publish")
    client.force_login(small.coordination.user)
    with clock.frozen(at):
        client.post(leave, {"reason": "Se repetía."})
        assert [back in one.get(page).text for one in (client, Client())] == [True, False]
        assert [client.get(one).status_code for one in (version(report, 2, ".json"), report.draft_url)] == [404, 403]
        sent = ({}, {"reason": "Era otro."}, {"reason": "Era otro."})
        assert [client.post(back, one).status_code for one in sent] == [422, 302, 302]

        shown = Client().get(page).text
        assert all(one in shown for one in ("Son 12.", "Se repetía.", "Era otro."))
        assert (WARNING in shown, "Son 11." in Client().get(version(report, 1)).text) == (False, True)
        assert "Son 13." in client.get(report.draft_url).text
        client.post(leave, {"reason": "Ahora sí."})

    assert list_items(client, "withdrawn-reports", "version", "reason", "is_taken_back") == [
        (2, "Se repetía.", True),
        (3, "Ahora sí.", False),
    ]


@pytest.mark.slow
def test_offers_no_return_of_what_was_reworded_meanwhile_or_erased(
    small: SimpleNamespace, report: Report, client: Client, at: datetime
) -> None:
    by: dict[str, Any] = {"item": report, "reason": "Se repetía.", "actor": small.coordination, "at": at}
    actions.WORKFLOW.withdraw(**by, erase=False)
    reword(report, 2)
    client.force_login(small.coordination.user)

    shown = client.get(report.get_absolute_url()).text
    assert (report.get_step_url("publish") in shown, report.get_step_url("delete") in shown) == (False, True)
    with pytest.raises(Refused):
        actions.WORKFLOW.restore(**by)
    assert "2 versiones" in client.get(report.get_step_url("delete")).text
    client.post(report.get_step_url("delete"))

    assert (Edition.objects.count(), Draft.objects.count()) == (0, 0)
    assert client.post(report.get_step_url("publish"), {"reason": "Vuelve."}).status_code == 403
