"""A file with personal data: what is kept of it, who reads it, and who may say otherwise."""

from __future__ import annotations

import csv
import hashlib
import io
import re
from datetime import datetime, timedelta
from typing import Any

import pytest
from django.template.loader import render_to_string
from django.test import Client
from openpyxl import load_workbook

from tequio.files import actions, disk, queries, screening, tasks
from tequio.files.models import Blob, File, Screening
from tequio.files.screening.finding import AT_ONCE, Screened
from tequio.files.tests import people
from tequio.files.tests.test_keep import Office, keep
from tequio.files.vocab import Cause
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.policy import Denied, Refused
from tequio.tables.personal.tests import made_up

NEIGHBOURS = people.neighbours()
LISTED = people.pdf("Líderes vecinales", people.listed(NEIGHBOURS))


def keep_table(at: datetime, **more: Any) -> File:
    return keep(at, "vecinos.csv", people.delimited(NEIGHBOURS), **more)


def read_copy(file: File) -> bytes:
    with queries.open(file.public_copy) as copy:
        return copy.read()


@pytest.fixture
def shows_all(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let a room show every file to everybody, and one office decide."""
    monkeypatch.setattr(queries.visibility, "_fillers", [lambda pks, _actor: pks])
    monkeypatch.setattr(queries.judges, "_fillers", [lambda pks, actor: pks if actor.handle == Office.handle else ()])


@pytest.mark.slow
def test_the_copy_of_a_csv_goes_without_the_columns_and_the_original_stays(site: str, at: datetime) -> None:
    file = keep_table(at)

    rows = list(csv.reader(io.StringIO(read_copy(file).decode())))
    assert rows == [["Colonia"], *([row[1]] for row in NEIGHBOURS[1:])]
    assert file.columns_left_out == ["Nombre", "Teléfono"]
    assert file.ref.sha256 == hashlib.sha256(people.delimited(NEIGHBOURS)).hexdigest()


@pytest.mark.postgres
def test_the_copy_of_a_workbook_says_in_a_line_what_was_left_out_and_why(site: str, at: datetime) -> None:
    works = [["Clave", "Monto", "Nota"], ["007", "1500.5", "=1+1"], ["008", "20", "sin nota"], ["009", "5", ""]]
    file = keep(at, "vecinos.xlsx", people.workbook(works, NEIGHBOURS))

    book = load_workbook(io.BytesIO(read_copy(file)))
    told = [[cell.value for row in sheet.rows for cell in row] for sheet in book]
    assert told[0][:9] == ["Clave", "Monto", "Nota", "007", 1500.5, "=1+1", "008", 20, "sin nota"]
    assert book.worksheets[0]["C2"].data_type == "s"
    assert told[1][:3] == ["Colonia", "Colonia 0", "Colonia 1"]
    assert len(told[2]) == 1
    assert "Nombre, Teléfono" in told[2][0]


@pytest.mark.slow
def test_equal_tables_have_equal_copies(site: str, at: datetime) -> None:
    content = people.workbook(NEIGHBOURS)
    first, second = keep(at, "a.xlsx", content), keep(at, "b.xlsx", content)

    assert first.public_copy == second.public_copy


@pytest.mark.postgres
def test_nobody_reads_a_list_in_a_text_until_somebody_decides(site: str, at: datetime, shows_all: None) -> None:
    file = keep(at, "vecinos.pdf", LISTED)

    assert file.is_private
    assert not queries.is_public(file)
    assert queries.visible([file.pk], Office()) == {file.pk}
    assert queries.public_copies([file.public_copy_id]) == {}

    by: dict[str, Any] = {"actor": Office(), "at": at}
    with pytest.raises(Refused):
        actions.decide_sharing(file=file, sharing="whole", reason=" ", **by)
    with pytest.raises(Denied):
        actions.decide_sharing(file=file, sharing="whole", reason="Son oficinas.", actor=SYSTEM, at=at)
    assert queries.is_public(actions.decide_sharing(file=file, sharing="whole", reason="Son oficinas.", **by))


@pytest.mark.slow
def test_who_decides_may_show_a_table_whole_without_columns_or_not_at_all(
    site: str, at: datetime, shows_all: None
) -> None:
    file = keep_table(at)
    by: dict[str, Any] = {"actor": Office(), "at": at, "reason": "Es de oficinas."}
    reduced = file.public_copy_id

    whole = actions.decide_sharing(file=file, sharing="whole", **by)
    assert (read_copy(whole), whole.left_out) == (people.delimited(NEIGHBOURS), {})
    assert not Blob.objects.filter(pk=reduced).exists()

    hidden = actions.decide_sharing(file=file, sharing="none", **by)
    assert hidden.is_private

    again = actions.decide_sharing(file=file, sharing="part", **by)
    assert (again.public_copy_id, again.is_private) == (reduced, False)


def test_a_list_of_people_is_private_whatever_is_found_in_it(site: str, at: datetime) -> None:
    file = keep(at, "lista.csv", b"Firma,Hora\nx,10:00\n", lists_people=True)

    assert file.is_private
    assert file.screening.cause == Cause.PEOPLE


def test_the_page_says_what_it_is_its_hash_and_why_it_is_not_shown(site: str, at: datetime, shows_all: None) -> None:
    file = keep(at, "vecinos.pdf", LISTED)

    answer = Client().get(file.get_absolute_url())
    text = answer.content.decode()
    assert answer.status_code == 403
    assert file.title in text
    assert file.ref.sha256 in text
    assert made_up.a_telephone(1) not in text
    assert Client().get(f"/archivos/{file.public_id}/datos-personales").status_code == 404


def forget_screenings() -> None:
    """Leave the files as a release stored them that did not search: all of it shown."""
    for file in File.objects.select_related("original"):
        file.public_copy, file.left_out, file.is_private = file.original, {}, False
        file.save()
    Screening.objects.all().delete()


@pytest.mark.slow
@pytest.mark.postgres
def test_what_was_stored_before_is_searched_in_small_steps_and_once(
    site: str, at: datetime, shows_all: None, monkeypatch: pytest.MonkeyPatch
) -> None:
    table, text = keep_table(at), keep(at, "vecinos.pdf", LISTED)
    clean = keep(at, "obras.csv", b"Obra,Monto\nPlaza,10\n")
    forget_screenings()
    monkeypatch.setattr(tasks, "AT_ONCE", 2)

    tasks.screen_stored.call()
    assert tasks.files_to_screen().count() == 1
    tasks.screen_stored.call()

    assert not tasks.files_to_screen().exists()
    table.refresh_from_db()
    text.refresh_from_db()
    clean.refresh_from_db()
    assert table.columns_left_out == ["Nombre", "Teléfono"]
    assert (text.is_private, clean.is_private, clean.left_out) == (True, False, {})
    assert queries.undecided(Office()) == [text]


@pytest.mark.slow
@pytest.mark.postgres
def test_a_decision_outlives_every_later_search(site: str, at: datetime, shows_all: None) -> None:
    file = keep_table(at)
    by: dict[str, Any] = {"actor": Office(), "at": at}
    actions.decide_sharing(file=file, sharing="whole", reason="Es de oficinas.", **by)

    Screening.objects.update(rules=screening.RULES - 1)
    tasks.screen_stored.call()

    file.refresh_from_db()
    assert (file.left_out, file.is_private) == ({}, False)
    assert file.screening.rules == screening.RULES
    assert queries.undecided(Office()) == []


@pytest.mark.slow
def test_a_large_file_waits_in_private_for_its_search(site: str, at: datetime, shows_all: None) -> None:
    works = [["Obra", "Monto"], *([f"Obra {n}", str(n)] for n in range(AT_ONCE.rows + 5))]
    file = keep(at, "obras.xlsx", people.workbook(works))
    assert (file.is_private, file.screening.cause) == (True, Cause.WAITING)
    assert queries.undecided(Office()) == []

    tasks.screen_stored_file(file, at + timedelta(minutes=1))

    file.refresh_from_db()
    assert queries.is_public(file)


def test_only_the_installation_searches_again(site: str, at: datetime) -> None:
    office: Actor = Office()
    with pytest.raises(Denied):
        actions.keep_screening(file=keep_table(at), found=Screened(), copy=None, actor=office, at=at)


def test_a_file_that_the_disk_lost_says_so_and_keeps_its_fingerprint(site: str, at: datetime, shows_all: None) -> None:
    file = keep(at, "acta.txt", b"Acta de la mesa.\n")
    disk.path_of(file.public_copy_id).unlink()

    answer = Client().get(file.get_absolute_url())

    assert answer.status_code == 404
    assert "Este archivo falta en el sitio" in answer.content.decode()
    assert file.public_copy_id in answer.content.decode()


@pytest.mark.slow
def test_both_fingerprints_are_told_where_the_copy_is_another_file(site: str, at: datetime) -> None:
    same, other = keep(at, "acta.txt", b"Acta.\n"), keep_table(at)

    assert told_fingerprints(same) == [same.original_id]
    assert told_fingerprints(other) == [other.public_copy_id, other.original_id]


def told_fingerprints(file: File) -> list[str]:
    return re.findall(r"<code>(\w{64})", render_to_string("files/_fingerprints.html", {"file": file}))
