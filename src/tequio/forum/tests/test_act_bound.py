"""An act and its annexes are one document, which holds only what everybody may read."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from hashlib import sha256
from io import BytesIO
from typing import Any

import page
import pikepdf
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from tequio.forum.acts import actions
from tequio.forum.acts.models import Act
from tequio.forum.acts.papers import binding, package, pages, printing
from tequio.forum.charter import actions as charters
from tequio.forum.floor import actions as floor
from tequio.forum.sessions import actions as sessions
from tequio.forum.tests import worlds, worlds_acts, worlds_floor
from tequio.kit import clock
from tequio.paper import typeset
from tequio.paper.writing import Items, Paper, Paragraph
from tequio.web.printouts import Printout, find_printout
from tests.archival import find_faults
from tests.scenarios.facts import read_text

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
AT = datetime(2023, 3, 10, 17, tzinfo=UTC)


@pytest.fixture
def world() -> Iterator[Any]:
    made = worlds.nuevo_leon(AT)
    made.board, made.by = worlds.secretariat(made, AT - timedelta(days=100)), {"actor": made.coordination, "at": AT}
    values = {"title": "Reforma de las suplencias", "topics": "Que cada asiento tenga 2 suplentes."}
    made.reform = charters.open_reform(body=made.board.body, values=values, **made.by)
    with clock.frozen(AT):
        yield made


def freeze(world: Any, *held: dict[str, Any]) -> Act:
    """Freeze an act with an agreement for each annex."""
    session = worlds_floor.opened(world.board, AT)
    noting = worlds_floor.noting(world.board, session, AT)
    for number, one in enumerate(held, 1):
        paper = sessions.add_paper(session=session, title=f"Documento {number}", **one, **world.by)
        floor.take_agreement(values={"text": "Se anexa."}, papers=[paper], **noting)
    return actions.freeze_act(**worlds_floor.noting(world.board, worlds_acts.close(world.board, session, AT), AT))


def make_pdf(text: str) -> dict[str, Any]:
    made = typeset.pdf(Paper("Archivo", "es-mx", "2023-03-10", blocks=(Paragraph(text),)))
    return {"upload": SimpleUploadedFile("anexo.pdf", made)}


def test_a_page_is_printed_once_it_is_public_and_an_addendum_always(world: Any) -> None:
    act = freeze(world, {"url": world.reform.get_absolute_url()})
    actions.add_addendum(act=act, values=worlds_acts.CORRECTION | {"says": "Se anexa"}, **world.by)
    assert act.address("act_bound") in Client().get(act.get_absolute_url()).text
    assert "2 suplentes" not in read_text(Client().get(act.address("act_bound")).content)

    charters.REFORM_WORKFLOW.publish(item=world.reform, **world.by)
    bound = Client().get(act.address("act_bound")).content

    *_act, addendum, annex, _end = read_text(bound).split("\f")
    assert "la ficha de" in addendum
    assert "Anexo 1. Documento 1" in annex
    assert "2 suplentes" in annex
    assert find_faults(bound, page.ValidationProfile.PDF_UA_1) == []
    assert binding.bind_act(act) == bound


def test_a_public_page_is_kept_under_its_hash_whatever_becomes_of_it(world: Any) -> None:
    charters.REFORM_WORKFLOW.publish(item=world.reform, **world.by)
    act = freeze(world, {"url": world.reform.get_absolute_url()})
    assert "También se lee en" in read_text(binding.bind_act(act))
    assert "solo se asienta" not in worlds_acts.read_words(act.document)
    same = type(world.reform).objects.filter(pk=world.reform.pk)

    same.update(title="Otra reforma")

    bound, packed = read_text(binding.bind_act(act)), dict(package.lay_out_package(act))
    assert [words in bound for words in ("cambió", world.reform.title, "Otra reforma")] == [True, True, False]
    assert sha256(packed["anexos/01-documento-1.json"]).hexdigest() == act.document["annexes"][0]["sha256"]
    assert "2 suplentes" in packed["anexos/01-documento-1.html"].decode()

    same.update(is_public=False)

    assert "2 suplentes" not in read_text(binding.bind_act(act))
    assert not [name for name, _file in package.lay_out_package(act) if name.startswith("anexos/")]


@pytest.mark.parametrize(("is_numbered", "tag"), [(False, "ul"), (True, "ol")])
def test_a_kept_page_has_its_lists_for_a_browser_too(is_numbered: bool, tag: str) -> None:
    kept = pages.write_page(Printout("Bases", "/bases/", (Items(("Pozos", "<Presas>"), is_numbered=is_numbered),)))

    shown = printing.write_html({"language": "es-mx"} | kept.document).decode()

    assert f"<{tag}><li>Pozos</li><li>&lt;Presas&gt;</li></{tag}>" in shown


def test_the_same_path_on_another_site_is_no_page_of_ours(world: Any) -> None:
    charters.REFORM_WORKFLOW.publish(item=world.reform, **world.by)
    path = world.reform.get_absolute_url()

    assert (bool(find_printout(path)), find_printout(f"https://otro.example{path}")) == (True, None)


def test_a_public_pdf_stands_behind_its_annex_and_no_other_file(world: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    private = make_pdf("Beneficiaria con CURP HEGG560427MVZRRL04")
    act = freeze(world, make_pdf("Pozos"), private, {"upload": worlds_acts.upload("Texto")}, make_pdf("Presas"))
    bound = binding.bind_act(act)

    pages = read_text(bound).split("\f")[-7:-1]
    expected = ("Anexo 1.", "Pozos", "No es público", "No es público", "Anexo 4.", "Presas")
    assert [words in one for words, one in zip(expected, pages, strict=True)] == [True] * 6
    assert "HEGG" not in read_text(bound)
    assert binding.bind_act(act) == bound
    with pikepdf.open(BytesIO(bound)) as opened:
        assert not [one for one in opened.open_metadata() if "/ns/id/" in one]

    monkeypatch.setattr(binding, "MOST_PAGES", 1)
    assert "Presas" not in read_text(binding.bind_act(act))
