"""What was said at a table comes in by a workbook, once."""

from __future__ import annotations

import io
import json
from datetime import date, datetime
from types import SimpleNamespace

import openpyxl
import pytest

from tequio.contributions import actions
from tequio.contributions.models import Contribution
from tequio.contributions.tests import worlds_workbooks as sheets
from tequio.contributions.tests.worlds_workbooks import as_xlsx, faults, save
from tequio.contributions.workbooks.models import Workbook, WorkbookRow
from tequio.kit import clock

pytestmark = pytest.mark.django_db
TO = "bring_contributions"
NOTES = [
    ["Notas de la mesa"],
    ["COMENTARIO", "Nombre"],
    ["De acuerdo.", None],
    ["De acuerdo.", None],
    ["Falta agua.", "Vecina"],
]


@pytest.fixture
def world(that_day: datetime, monkeypatch: pytest.MonkeyPatch) -> SimpleNamespace:
    return sheets.reviewed(that_day, monkeypatch, said=())


def bring(world: SimpleNamespace, data: bytes, source: str = "Mesa 1") -> Workbook:
    return sheets.upload(world, world.liaison, data, TO, channel="table", source=source)


@pytest.mark.postgres
def test_the_template_is_filled_in_from_its_lists_and_comes_in(world: SimpleNamespace) -> None:
    template = sheets.enter().get(sheets.address(world, "contributions_template")).content
    book, file = openpyxl.load_workbook(io.BytesIO(template)), io.BytesIO()
    channels, passages, kinds = (
        [one for one in column[1:] if one] for column in zip(*book["listas"].values, strict=True)
    )
    row = [
        "¿Y las colonias?",
        channels[1],
        "Grupo 2",
        date(2023, 6, 1),
        passages[2],
        kinds[0],
        "Vecina",
        "a@example.org",
    ]
    book.worksheets[0].append(row)
    book.worksheets[0].append(["Otra cosa.", *[None] * 3, "párrafo 1", None, None, "A@example.org"])
    book.save(file)

    workbook = bring(world, file.getvalue())
    assert "¿Y las colonias?" in sheets.enter(world.liaison).get(workbook.get_absolute_url()).content.decode()
    assert (workbook.unread, Contribution.objects.count()) == ([], 0)
    save(world.liaison, workbook)

    first, second = Contribution.objects.order_by("pk")
    assert [(one.kind, one.channel, one.source, one.passage) for one in (first, second)] == [
        ("question", "focus-group", "Grupo 2", world.passages[2].urn),
        ("comment", "table", "Mesa 1", world.passages[0].urn),
    ]
    assert (first.name, first.email, first.entered_by) == ("Vecina", "a@example.org", world.liaison.office)
    assert first.voice_id == second.voice_id is not None
    assert sheets.enter(world.liaison).get(workbook.get_absolute_url()).status_code == 200


@pytest.mark.slow
def test_twice_adds_nothing_but_two_people_may_say_the_same(world: SimpleNamespace) -> None:
    save(world.liaison, bring(world, as_xlsx(NOTES)))

    again = bring(world, sheets.as_csv([NOTES[1], *NOTES[:1:-1], ["Una más."]], "cp1252", ";"))

    assert (Contribution.objects.count(), again.unchanged) == (3, 3)
    assert [one.cells["text"] for one in again.rows.all()] == ["Una más."]
    assert bring(world, as_xlsx(NOTES), source="Mesa 2").rows.count() == 3


@pytest.mark.slow
@pytest.mark.postgres
def test_no_copy_is_left_of_what_came_in_and_what_was_erased_does_not_come_back(world: SimpleNamespace) -> None:
    one, other = bring(world, as_xlsx(NOTES)), bring(world, as_xlsx(NOTES))
    save(world.liaison, one)

    assert "agua" not in json.dumps(list(WorkbookRow.objects.values()))
    fact = Contribution.objects.get(name="Vecina").fact
    actions.erase_copies(event_id=fact, names=["text", "name"], actor=world.coordination, at=clock.now())
    save(world.liaison, other)
    save(world.liaison, bring(world, as_xlsx(NOTES)))

    assert sorted(Contribution.objects.values_list("text", flat=True)) == ["", "De acuerdo.", "De acuerdo."]


@pytest.mark.postgres
def test_bad_cells_are_named_and_the_good_row_is_kept(world: SimpleNamespace) -> None:
    rows = [
        ["Aporte", "Canal", "Pasaje", "Correo", "Fecha", "Tipo"],
        ["Bien.", "letter"],
        ["Sin canal."],
        ["Otro canal.", "Paloma"],
        ["Otro pasaje.", "letter", "Párrafo 7"],
        ["Mal correo.", "letter", None, "vecina@"],
        ["Mañana.", "letter", None, None, "13/06/2023"],
        ["Sin año.", "letter", None, None, "1 de junio", "Queja"],
        [None, "letter"],
        ["a" * 3001, "letter"],
    ]

    workbook = save(world.liaison, sheets.upload(world, world.liaison, as_xlsx(rows), TO))

    assert sorted(faults(workbook)) == ["A10", "A9", "B3", "B4", "C5", "D6", "E7", "E8", "F8"]
    assert [one.text for one in Contribution.objects.all()] == ["Bien."]
    assert not workbook.rows.exclude(cells={}).exists()


def test_the_matrix_is_not_taken_for_new_contributions_and_nothing_comes_in_once_closed(world: SimpleNamespace) -> None:
    assert "Esta es la matriz" in sheets.send(world, world.liaison, sheets.download(world), TO).content.decode()
    assert sheets.send(world, world.other_liaison, as_xlsx(NOTES), TO).status_code == 403
    workbook = bring(world, as_xlsx(NOTES))

    actions.close_thread(thread=world.thread, actor=world.coordination, at=clock.now())

    assert len(faults(save(world.liaison, workbook))) == 3
    assert not Contribution.objects.exists()
