"""Letters: their numbers, stamps, routings, files and public version."""

from __future__ import annotations

from datetime import date, datetime, time, timedelta
from hashlib import sha256
from io import BytesIO
from types import SimpleNamespace

import docx
import pikepdf
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from hypothesis import given
from hypothesis import strategies as st

from tequio.files.tests import scans
from tequio.formalities.correspondence import actions, papers, queries
from tequio.formalities.correspondence.models import Letter
from tequio.formalities.correspondence.queries import normalise_number
from tequio.formalities.correspondence.views import reading
from tequio.formalities.tests import worlds_letters as worlds
from tequio.kit.policy import Denied, Refused
from tequio.people.queries import duties_of
from tequio.people.tests import worlds as people
from tequio.record import queries as record
from tests.chance import tries

pytestmark = pytest.mark.postgres

SPELLINGS = [
    ("IACIP/PPI - 79/2020", "IACIP/PPI/ - 79/2020"),
    ("SEA-CPC/001/2020", "SEA- CPC-/001/2020"),
    ("USAIL 598/2019-LXIV-LEG", "USAIL 598/2019- LXIV-LEG"),
    ("USAIL058/2019-LXIV-LEG", "Oficio núm. usail 58 / 2019 \N{EN DASH} lxiv leg"),
]
PARTS = st.lists(st.text("ABCDEGHÁ", min_size=1, max_size=5) | st.integers(0, 3000), min_size=1, max_size=6)


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    return people.nuevo_leon(at)


def browse(officer) -> Client:
    client = Client()
    client.force_login(officer.user)
    return client


@pytest.mark.slow
@tries(100)
@given(PARTS, st.data())
def test_separators_case_and_zeros_change_no_key_and_a_figure_does(parts, data) -> None:
    def spell(parts) -> str:
        written = ("0" * data.draw(st.integers(0, 2)) + str(one) if isinstance(one, int) else one for one in parts)
        return "".join(one + data.draw(st.text(" -/._\N{NO-BREAK SPACE}", min_size=1, max_size=3)) for one in written)

    assert normalise_number(spell(parts)) == normalise_number(spell(parts).lower())
    assert normalise_number(spell([*parts, 1, 12])) != normalise_number(spell([*parts, 11, 2]))


@pytest.mark.slow
def test_every_spelling_of_the_source_finds_its_letter_and_a_duplicate_is_said(world, at) -> None:
    letters = [worlds.published(world, at, number=written) for written, _cited in SPELLINGS]

    for letter, (written, cited) in zip(letters, SPELLINGS, strict=True):
        assert queries.find_by_number(world.jurisdiction, cited).get() == letter
        assert [one["number"] for one in Client().get("/nl/oficios.json", {"text": cited}).json()["records"]] == [
            written
        ]
        with pytest.raises(Refused, match=written):
            worlds.registered(world, at, number=cited)
    assert len(Client().get("/nl/oficios.json", {"year": "2023", "text": "lxiv"}).json()["records"]) == 2
    assert Client().get("/nl/oficios.json", {"year": "2022"}).json()["records"] == []
    sent = worlds.SAID | {"direction": "in", "number": SPELLINGS[0][1], "is_other": "on"}
    assert browse(world.coordination).post("/nl/oficios/registrar/", sent).status_code == 302


def test_three_dates_and_a_wrong_stamp_is_corrected_by_another(world, at) -> None:
    who, letter = {"actor": world.coordination, "at": at}, worlds.published(world, at, dated_on=date(2023, 6, 1))
    stamp = {"office": "Oficialía de Partes", "on": date(2023, 6, 2), "time": time(14, 30)}
    wrong = actions.stamp_letter(letter=letter, values=stamp, **who)
    assert actions.stamp_letter(letter=letter, values=stamp, **who) == wrong
    right = stamp | {"on": date(2023, 6, 5), "reason": "Se leyó mal."}
    actions.stamp_letter(letter=letter, values=right, corrects=wrong, **who)
    for day in (date(2023, 5, 31), date(2023, 6, 4), date(2023, 6, 13)):
        with pytest.raises(Refused):
            actions.route_letter(letter=letter, values={"post": "Jurídico", "on": day}, **who)
    with pytest.raises(Refused):
        actions.stamp_letter(letter=letter, values=right | {"time": None}, corrects=wrong, **who)
    routing = {"post": "Jurídico", "on": date(2023, 6, 8), "instruction": "Reservado"}
    actions.route_letter(letter=letter, values=routing, **who)

    (row,) = Client().get("/nl/oficios.json").json()["records"]
    assert (row["dated_on"], row["received_on"], row["routed_on"]) == ("2023-06-01", "2023-06-05", "2023-06-08")
    page, copy = Client().get(letter.get_absolute_url()).text, str(papers.build_stamped_copy(letter, is_whole=False))
    for shown in (page, copy):
        assert "2 de junio de 2023 14:30" in shown
        assert "5 de junio de 2023 14:30" in shown
        assert "Reservado" not in shown
    served = Client().get(letter.get_absolute_url().rstrip("/") + ".json").content
    assert sha256(served).hexdigest() in bytes(record.feed().latest("pk").entry).decode()
    with pikepdf.open(BytesIO(Client().get(letter.address("stamped_copy")).content)) as made:
        assert made.open_metadata()["{http://www.aiim.org/pdfua/ns/id/}part"] == "1"


def test_a_stamp_on_the_wrong_letter_is_struck_out_with_a_reason_and_stays_in_sight(world, at) -> None:
    who, letter = {"actor": world.coordination, "at": at}, worlds.published(world, at, dated_on=date(2023, 6, 1))
    said, keeper = {"office": "Oficialía de Partes", "on": date(2023, 6, 9)}, browse(world.coordination)
    wrong, page = actions.stamp_letter(letter=letter, values=said, **who), letter.get_absolute_url()
    url, facts = f"{page}anular/{wrong.public_id}/", record.feed().count()
    assert [url in one.get(page).text for one in (keeper, Client())] == [True, False]

    typed = (" ", "Era del oficio 7, de ana@example.org.", "Otra vez.")
    assert [keeper.post(url, {"reason": one}).status_code for one in typed] == [422, 302, 302]

    assert (record.feed().count(), url in keeper.get(page).text) == (facts + 1, False)
    served = Client().get(page.rstrip("/") + ".json")
    assert sha256(served.content).hexdigest() in bytes(record.feed().latest("pk").entry).decode()
    for shown in (Client().get(page).text, served.text, str(papers.build_stamped_copy(letter, is_whole=False))):
        assert [one in shown for one in ("Oficialía de Partes", "Era del oficio 7", "ana@")] == [True, True, False]
    assert Client().get("/nl/oficios.json").json()["records"][0]["received_on"] is None
    actions.route_letter(letter=letter, values={"post": "Jurídico", "on": date(2023, 6, 2)}, **who)
    with pytest.raises(Refused):
        actions.stamp_letter(letter=letter, values=said | {"reason": "Errata."}, corrects=wrong, **who)
    assert actions.stamp_letter(letter=letter, values=said, **who) != wrong


@pytest.mark.slow
@pytest.mark.parametrize("ending", ["seen", "answered", "corrected", "struck"])
def test_a_turned_letter_stands_on_a_desk_until_it_ends(world, at, ending) -> None:
    who, letter, liaison = {"actor": world.coordination, "at": at}, worlds.registered(world, at), browse(world.liaison)
    assert liaison.get(letter.get_absolute_url()).status_code == 404
    said = {"office": world.liaison.office, "on": at.date(), "due_on": at.date() + timedelta(days=3)}
    routing = actions.route_letter(letter=letter, values=said, **who)
    draft = worlds.drafted(world, at, worlds.unit(world, at), answers=letter)
    assert [one.due for one in duties_of(world.liaison, at)] == [said["due_on"]]
    assert letter.number in liaison.get("/nl/oficios/oficialia.csv", {"waiting": "yes"}).text
    assert letter.number not in browse(world.other_liaison).get("/nl/oficios/oficialia.csv").text
    with pytest.raises(Denied):
        actions.WORKFLOW.publish(item=letter, actor=world.liaison, at=at)

    if ending == "seen":
        actions.settle_routing(routing=routing, outcome="Hecho.", actor=world.liaison, at=at)
    elif ending == "answered":
        actions.issue_letter(letter=draft, **who)
    elif ending == "struck":
        actions.strike_note(note=routing, reason="Era de otro oficio.", **who)
    else:
        other = said | {"office": world.other_liaison.office, "reason": "Era de otra."}
        actions.route_letter(letter=letter, values=other, corrects=routing, **who)

    assert duties_of(world.liaison, at) == []
    assert liaison.get(letter.get_absolute_url()).status_code == (404 if ending in ("corrected", "struck") else 200)


def test_publishing_a_letter_does_not_publish_a_scan_that_nobody_has_seen(world, at) -> None:
    letter, keeper = worlds.registered(world, at), browse(world.coordination)
    upload = SimpleUploadedFile("a.jpg", scans.draw("JPEG"))
    asked = keeper.post(letter.get_absolute_url() + "escaneo/", {"upload": upload}).url
    actions.WORKFLOW.publish(item=letter, actor=world.coordination, at=at)
    letter.refresh_from_db()
    assert Client().head(letter.scan.get_absolute_url()).status_code == 403

    assert keeper.post(asked, {"shows_personal_data": "no"}).url == letter.get_absolute_url()
    assert Client().head(letter.scan.get_absolute_url()).status_code == 200


def test_the_public_version_has_no_mail_and_a_withdrawn_letter_is_gone(world, at) -> None:
    who, mail = {"actor": world.coordination, "at": at}, "suplente@cultura.example"
    letter = worlds.registered(world, at, text=f"Escriba a {mail} o al (81) 2020 1234. <b>Gracias</b>")
    annex = actions.attach_file(letter=letter, upload=SimpleUploadedFile("a.txt", b"Anexo"), title="Anexo", **who)
    listed = SimpleUploadedFile("b.txt", "".join(f"persona{n}@gmail.com\n" for n in range(9)).encode())
    private = actions.attach_file(letter=letter, upload=listed, title="Lista", **who)
    url, street = letter.get_absolute_url(), Client()
    assert {street.get(one).status_code for one in (url, annex.get_absolute_url())} == {404}
    actions.WORKFLOW.publish(item=letter, **who)

    word = docx.Document(BytesIO(street.get(url.rstrip("/") + ".docx").content))
    shown = [street.get(one).text for one in (url, url.rstrip("/") + ".json", "/nl/oficios.csv")]
    shown.append(street.get("/api/v1/letters").json()["items"][0]["text"])
    for text in (*shown, " ".join(one.text for one in word.paragraphs)):
        assert "Escriba a […] o al […]" in text
    assert "<b>Gracias" not in shown[0]
    assert street.get("/nl/oficios.json", {"text": mail}).json()["records"] == []
    assert mail in browse(world.coordination).get(url).text
    assert [street.head(one.get_absolute_url()).status_code for one in (annex, private)] == [200, 403]

    actions.WORKFLOW.withdraw(item=letter, reason="Tenía datos de más.", **who)
    assert [street.get(one).status_code for one in (url, annex.get_absolute_url())] == [410, 404]
    assert letter.number not in street.get(url).text + street.get("/nl/oficios.csv").text


@pytest.mark.parametrize("voided", ["", "Era un duplicado."])
def test_a_withdrawn_letter_is_corrected_in_private_and_returns_saying_so(world, at, voided) -> None:
    who, letter = {"actor": world.coordination, "at": at}, worlds.published(world, at)
    page, keeper = letter.get_absolute_url(), browse(world.coordination)
    keeper.post(letter.address("withdraw_letter"), {"reason": "Tenía un domicilio."})
    assert [letter.address(one) in keeper.get(page).text for one in ("change_letter", "publish_letter")] == [True, True]
    assert all("Tenía un domicilio." in keeper.get(one).text for one in (page, letter.address("publish_letter")))
    assert ">Volver a publicar<" in keeper.get(page).text
    actions.change_letter(letter=letter, values={"text": "Ya sin domicilio."}, **who)
    if voided:
        actions.void_letter(letter=letter, reason=voided, **who)
    assert Client().get(page).status_code == 410

    keeper.post(letter.address("publish_letter"), {"reason": "Ya se quitó."})

    shown = Client().get(page).text
    assert all(one in shown for one in ("Ya sin domicilio.", "Tenía un domicilio.", "Ya se quitó.", voided))
    served = Client().get(page.rstrip("/") + ".json").content
    assert sha256(served).hexdigest() in bytes(record.feed().latest("pk").entry).decode()


def test_a_refused_scan_leaves_no_letter_and_keeps_what_was_typed(world) -> None:
    sent = worlds.SAID | {"direction": "in", "scan": SimpleUploadedFile("oficio.pdf", b"no es un PDF")}

    answer = browse(world.coordination).post("/nl/oficios/registrar/", sent)

    assert answer.status_code == 422
    assert worlds.SAID["text"] in answer.text
    assert not Letter.objects.exists()


def test_a_likely_duplicate_asks_whether_it_is_another_and_for_its_scan_again(world, at) -> None:
    client, first = browse(world.coordination), worlds.registered(world, at)
    sent = worlds.SAID | {"direction": "in", "number": first.number, "scan": SimpleUploadedFile("a.txt", b"Oficio")}

    answer = client.post("/nl/oficios/registrar/", sent)

    assert 'name="is_other"' not in client.get("/nl/oficios/registrar/").text
    assert 'name="is_other"' in answer.text
    assert "Vuelve a elegir el escaneo" in answer.text


def test_a_draft_with_a_gap_names_it_instead_of_offering_its_folio(world: SimpleNamespace, at: datetime) -> None:
    unit, client = worlds.unit(world, at), Client()
    client.force_login(world.coordination.user)
    whole, gapped = (worlds.drafted(world, at, unit, text=text) for text in ("Será en Monterrey.", "Será en {sede}."))
    assert "/emitir/" in client.get(whole.get_absolute_url()).text
    shown = client.get(gapped.get_absolute_url()).text
    assert ("/emitir/" in shown, "primero: sede" in shown) == (False, True)


def test_a_letter_says_why_it_takes_no_answer_or_annex_instead_of_a_link(world, at, monkeypatch) -> None:
    letter, keeper = worlds.registered(world, at), browse(world.coordination)

    def find() -> list[bool]:
        page = keeper.get(letter.get_absolute_url()).text
        return [one in page for one in ("?responde=", "Para responderlo", "/anexar/", "0 anexos")]

    assert find() == [False, True, True, False]
    worlds.unit(world, at)
    monkeypatch.setattr(reading, "MOST_ANNEXES", 0)
    assert find() == [True, False, False, True]


def test_withdrawing_a_letter_that_was_never_public_changes_nothing(world, at) -> None:
    letter, before = worlds.registered(world, at), record.newest_number()

    same = actions.WORKFLOW.withdraw(item=letter, reason="Sobra.", actor=world.coordination, at=at)

    assert (same, same.is_public, same.withdrawal, record.newest_number()) == (letter, False, "", before)
    with pytest.raises(Denied):
        actions.WORKFLOW.withdraw(item=letter, reason="Sobra.", actor=world.citizen, at=at)
