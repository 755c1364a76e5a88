"""What a report did not note is not a zero."""

from __future__ import annotations

from django.template.loader import render_to_string
from lxml import html

from tequio.gatherings.models import Attendance
from tequio.gatherings.queries import Headcount
from tequio.people.queries import Balance
from tequio.people.queries.heard import Side


def read_cells(**counts: int) -> list[str]:
    count = Headcount([Attendance(sector="government", **counts)], counts)
    page = html.fromstring(render_to_string("gatherings/_headcount.html", {"count": count}))
    return [one.text_content() for one in page.xpath("//tr[last()]/td | //p")]


def test_where_no_sex_was_noted_there_are_not_zero_women() -> None:
    *cells, note = read_cells(women=0, men=0, other=0, unsaid=8)
    assert (cells, "o se omite" in note) == (["sin dato"] * 3 + ["8", "8"], True)
    assert read_cells(women=0, men=3, other=0, unsaid=5)[:-1] == ["sin dato", "3", "sin dato", "5", "8"]
    assert read_cells(women=0, men=3, other=0, unsaid=0) == ["0", "3", "0", "0", "3"]


def test_a_report_that_counts_nobody_does_not_say_that_nobody_came() -> None:
    assert read_cells(women=0, men=0, other=0, unsaid=0) == ["Su informe no dice cuántas personas participaron."]


def test_those_who_checked_in_are_not_called_all_who_took_part() -> None:
    balance = Balance(10, [Side("sex", "Sexo", [], 0)], None, 5, is_rounded=False)

    page = render_to_string("people/_balance.html", {"balance": balance, "source": "door"})

    assert "Personas que registraron su llegada: 10." in page
    assert "Personas que participaron" not in page
