"""The narrative of an act can be shaped, goes to Word and comes back; its votes and counts do not."""

from __future__ import annotations

import zipfile
from datetime import UTC, datetime
from io import BytesIO
from types import SimpleNamespace
from typing import Any

import docx
import page
import pikepdf
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from lxml import html

from tequio.files.actions import keep_file
from tequio.files.models import File
from tequio.files.vocab import Licence
from tequio.forum.acts import actions, queries
from tequio.forum.acts.models import Act
from tequio.forum.charter.exports import write_considerations
from tequio.forum.tests import worlds, worlds_acts, worlds_floor
from tequio.forum.tests.worlds_acts import read_draft, read_words
from tequio.forum.tests.worlds_floor import noting
from tequio.forum.tests.worlds_governance import begin_reform
from tequio.kit.policy import Refused
from tequio.paper.changes import Brought
from tequio.paper.richtext import strip_markup
from tequio.paper.tests.shaped import paint
from tequio.people.models import Jurisdiction
from tests.archival import find_faults
from tests.scenarios.facts import read_text

AT = datetime(2024, 6, 24, 16, 0, tzinfo=UTC)
SHAPED = """### Antecedentes
Se leyó el **informe**^[Salvo su *anexo*.] de [la obra](https://obra.example/), de 9 m^2^.
- Un punto"""
PICTURE = {"picture-text": "El plano", "picture-credit": "Obras", "picture-consent": "nobody", "picture-checked": "on"}
pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.fixture
def board() -> SimpleNamespace:
    return worlds.governed(AT)


@pytest.fixture
def keeper(board: SimpleNamespace) -> Client:
    client = Client()
    client.force_login(board.keeper.user)
    return client


@pytest.fixture
def session(board: SimpleNamespace) -> Any:
    made = worlds_floor.opened(board, AT)
    worlds_floor.agreed(board, made, AT, item=made.items.get(kind="specific"))
    return made


def add_picture(keeper: Client, session: Any) -> File:
    sent = PICTURE | {"picture_in": "closing", "picture": SimpleUploadedFile("plano.png", paint("red"))}
    assert keeper.post(session.address("act_picture"), sent).status_code == 302
    return File.objects.get(owner=queries.find_act(session).urn)


def download(keeper: Client, session: Any) -> Any:
    return docx.Document(BytesIO(keeper.get(session.address("act_docx")).content))


def find_paragraph(file: Any, words: str) -> Any:
    return next(one for one in file.paragraphs if words in "".join(one._p.itertext()))


def type_below(file: Any, heading: str, words: str) -> Any:
    """Type over the prompt that follows a heading."""
    place = docx.text.paragraph.Paragraph(find_paragraph(file, heading)._p.getnext(), file._body)
    place.clear().add_run(words)
    return place


def bring(keeper: Client, session: Any, file: Any) -> Any:
    file.save(saved := BytesIO())
    return keeper.post(session.address("bring_act"), {"file": SimpleUploadedFile("a.docx", saved.getvalue())})


def take(keeper: Client, session: Any, shown: Any, **more: str) -> Any:
    sent = {one.name: one.value() for one in shown.context["form"] if one.value()}
    return keeper.post(session.address("take_act"), sent | more)


def count_pictures(pdf: bytes) -> int:
    with pikepdf.open(BytesIO(pdf)) as opened:
        return sum(isinstance(one, pikepdf.Stream) and one.get("/Subtype") == "/Image" for one in opened.objects)


@pytest.mark.postgres
def test_its_shapes_stand_in_the_page_the_pdf_and_the_package(board: Any, keeper: Client, session: Any) -> None:
    by, street = noting(board, session, AT), Client()
    place = session.items.get(kind="specific").public_id
    actions.write_act(words={"opening": "Bienvenida^[Breve.]", place: SHAPED}, is_rich=True, **by)
    picture = add_picture(keeper, session)
    Act.objects.update(written_at=AT)
    assert keeper.get(picture.get_absolute_url()).getvalue().startswith(b"\x89PNG")
    assert street.get(picture.get_absolute_url()).status_code == 404
    worlds_acts.close(board, session, AT)
    File.objects.update(is_private=True)
    with pytest.raises(Refused, match="imagen del acta es privada"):
        actions.freeze_act(**by)
    File.objects.update(is_private=False)

    act = actions.freeze_act(**by)

    root = html.fromstring(street.get(act.get_absolute_url()).content)
    shapes = [
        root.xpath(f"//div[@class='narrative']//{tag}/text()") for tag in ("h4", "strong", "em", "p/sup", "ul/li")
    ]
    assert shapes == [["Antecedentes"], ["informe"], ["anexo"], ["2"], ["Un punto"]]
    assert root.xpath("//ol[@class='footnotes']/li/@id") == ["nota-1", "nota-2"]
    assert street.get(root.xpath("//figure/img/@src")[0]).getvalue().startswith(b"\x89PNG")
    assert act.document["pictures"] == {picture.public_id: picture.public_copy_id}
    for name in ("act_pdf", "act_bound"):
        pdf = street.get(act.address(name)).content
        assert all(words in read_text(pdf) for words in ("Salvo su anexo.", "El plano", "Un punto"))
        assert (count_pictures(pdf), find_faults(pdf, page.ValidationProfile.PDF_UA_1)) == (1, [])
    alone = zipfile.ZipFile(BytesIO(street.get(act.address("act_package")).getvalue())).read("acta.html").decode()
    assert '<img src="data:image/png;base64,' in alone
    assert "<strong>informe</strong>" in alone


@pytest.mark.postgres
def test_what_was_stored_as_plain_text_keeps_its_signs_and_its_approval(board: Any, session: Any) -> None:
    plain, by = "# 1 de *tres*: 10^3^ [sic](https://a.example)", noting(board, session, AT)
    worlds_acts.approve(board, session, AT)
    words = {"opening": plain, "legal_basis": "el art. *2*"}
    approved = {"vote": session.votes.last().public_id, "words": words}
    Act.objects.create(session=session, public_id=session.public_id, words=words, approved=approved)

    assert queries.find_approval(queries.find_act(session)).is_given
    for _twice in range(2):
        said = read_words(read_draft(session))
        assert (plain in said, "el art. *2*." in said) == (True, True)
        actions.write_act(words={"closing": "**Gracias**"}, is_rich=True, knows_approval=True, **by)
    assert "\nGracias\n" in said


@pytest.mark.postgres
def test_changed_narrative_comes_back_from_word_and_a_changed_count_does_not(
    board: Any, keeper: Client, session: Any
) -> None:
    places = {one.kind: one.public_id for one in session.items.all()}
    actions.write_act(words={places["specific"]: SHAPED}, is_rich=True, **noting(board, session, AT))
    add_picture(keeper, session)
    before, file = queries.find_act(session).words, download(keeper, session)
    untouched = bring(keeper, session, file).context
    assert (untouched["brought"], untouched["outside"]) == (Brought([], [], [], ()), [])

    type_below(file, "Fracción V.", "No hubo ").add_run("ninguno").bold = True
    count = find_paragraph(file, "a favor, 7")
    count.text = count.text.replace("a favor, 7", "a favor, 9")
    shown = bring(keeper, session, file)

    assert queries.find_act(session).words == before
    assert "a favor, 9" in shown.context["outside"][0]
    assert "los conteos y los acuerdos quedan como se anotaron" in shown.text
    assert take(keeper, session, shown).status_code == 302
    assert queries.find_act(session).words == before | {places["general"]: "No hubo **ninguno**"}
    assert "a favor, 9" not in read_words(read_draft(session))


def test_a_file_undoes_nothing_that_was_written_or_approved_meanwhile(board: Any, keeper: Client, session: Any) -> None:
    by, file = noting(board, session, AT), download(keeper, session)
    type_below(file, "Desarrollo de la sesión", "Desde Word.")
    actions.write_act(words={"opening": "Desde el sitio.", "closing": "Gracias."}, is_rich=True, **by)
    shown = bring(keeper, session, file)
    (row,) = shown.context["form"].rows
    assert (row["change"].key, row["change"].is_crossed, row["box"].value()) == ("opening", True, False)

    actions.write_act(words={"opening": "Otra vez."}, is_rich=True, **by)
    assert "Alguien más" in take(keeper, session, shown, **{"take-0": "on"}).text
    worlds_acts.approve(board, session, AT)
    shown = bring(keeper, session, file)
    assert "votarla de nuevo" in take(keeper, session, shown, **{"take-0": "on"}).text
    take(keeper, session, shown, **{"take-0": "on", "knows_approval": "on"})
    assert queries.find_act(session).words == {"opening": "Desde Word.", "closing": "Gracias."}
    assert "no se descargó de esta acta" in bring(keeper, worlds_floor.opened(board, AT), file).text


def test_a_picture_that_was_put_in_with_word_comes_back_once_its_people_are_answered_for(
    keeper: Client, session: Any
) -> None:
    file = download(keeper, session)
    type_below(file, "Desarrollo de la sesión", "").add_run().add_picture(BytesIO(paint("blue")))
    shown = bring(keeper, session, file)
    assert take(keeper, session, shown).status_code == 422
    assert not File.objects.exists()
    typed = {"revision": 0, "opening": "![Ajena](0123456789)"}
    assert "no es de esta acta" in keeper.post(session.address("write_act"), typed).text

    take(keeper, session, shown, **{name.replace("picture", "picture-0-0"): said for name, said in PICTURE.items()})

    (kept,) = queries.find_pictures(queries.find_act(session), is_public=False).values()
    assert kept.get_absolute_url() in keeper.get(session.address("act")).text


def test_each_paper_of_a_body_carries_the_logo_and_its_name(board: Any, keeper: Client, session: Any) -> None:
    said: dict[str, Any] = {
        "title": "Escudo",
        "credit": "Gobierno",
        "licence": Licence.OFFICIAL_TEXT,
        "consent": "nobody",
    }
    logo = keep_file(
        upload=SimpleUploadedFile("e.png", paint("green")), dated_on=None, **said, actor=board.keeper, at=AT
    )
    Jurisdiction.objects.update(logo=logo, logo_alt="Escudo")
    assert len(download(keeper, session).inline_shapes) == 1
    act = actions.freeze_act(**noting(board, worlds_acts.close(board, session, AT), AT))
    actions.add_addendum(act=act, values=worlds_acts.CORRECTION, actor=board.keeper, at=AT)
    reform = begin_reform(board, AT)
    reform = type(reform).objects.get(pk=reform.pk)

    addresses = (act.address("act_pdf"), act.address("addendum_pdf", 1), session.address("call_pdf"))
    for pdf in (*(keeper.get(one).content for one in addresses), write_considerations(reform)):
        assert count_pictures(pdf) == 1
        assert "Secretariado Técnico Local" in read_text(pdf)
        assert find_faults(pdf, page.ValidationProfile.PDF_UA_1) == []


def test_a_program_writes_plain_words_unless_it_says_otherwise(board: Any, session: Any) -> None:
    act = actions.write_act(words={"opening": "Un *asterisco*"}, **noting(board, session, AT))

    assert strip_markup(act.words["opening"]) == "Un *asterisco*"
