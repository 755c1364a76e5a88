"""A monitor tells a changed line from one that only grew older, and keeps nobody's words."""

from __future__ import annotations

import json
from datetime import date, timedelta

import pytest

from tequio.kit.tongue import ENGLISH
from tequio.replay.readings import compare_lines, is_same, mark_text, read_page, read_row
from tequio.replay.report import write_report
from tequio.tlog.finding import Finding, Word, otherwise
from tests.chance import dice

DAY = date(2027, 1, 5)


@pytest.mark.parametrize(
    ("was", "now", "days", "is_alike"),
    [
        ("92 días de retraso", "95 días de retraso", 3, True),
        ("92 días de retraso", "9 días de retraso", 3, False),
        ("Se responde en 10 días hábiles", "Se responde en 30 días hábiles", 0, False),
        ("1 día de retraso", "2 días de retraso", 1, True),
        ("3 de 8 hitos, al 5 de enero de 2027", "3 de 8 hitos, al 8 de enero de 2027", 3, True),
        ("3 de 8 hitos, al 5 de enero de 2027", "4 de 8 hitos, al 8 de enero de 2027", 3, False),
        ("Cierra el 8 de enero de 2027", "Cierra el 8 de enero de 2027", 3, True),
        ("Cierra el 5 de enero de 2027", "Cierra el 5 de enero de 2027", 3, True),
        ("Cierra el 20 de enero de 2027", "Cierra el 25 de enero de 2027", 3, False),
        ("Revisado hace 3 horas", "Revisado hace 9 minutos", 0, True),
    ],
)
def test_what_only_grew_older_is_the_same(was, now, days, is_alike):
    before, after = mark_text(was, DAY), mark_text(now, DAY + timedelta(days=days))

    assert is_same(json.loads(json.dumps(before)), after, days) == is_alike
    assert list(compare_lines([before], [after], days)) == ([] if is_alike else [(0, True)])


@pytest.mark.parametrize(
    ("value", "kept"), [("900", "900"), ("2027-03-01", "2027-03-01"), ("8110000000", ""), ("Ana", "")]
)
def test_only_a_figure_is_kept_as_it_was(value, kept):
    assert mark_text(value, DAY, "field").figure == kept


def test_a_page_is_read_as_people_read_it():
    page = """<head><title>No</title></head><h1>Foro</h1><script>no()</script><tr><th>Sí</th><td><b>9</b></td></tr>
        <p><a href="https://otro.example/a">Fuente</a> <a href="/nl/">aquí</a></p>
        <footer><a href="/pie/">No</a></footer>"""

    lines, links = read_page(page, "https://sitio.example")

    assert lines == ["Foro", "Sí 9", "https://otro.example/a Fuente aquí"]
    assert links == ["https://otro.example/a", "/nl/", "/pie/"]


def test_a_row_is_read_to_its_last_value():
    row = {"title": "Foro", "entry": {"index": 3}, "scores": [{"mark": 7}], "topics": ["a", "b"], "ends_on": None}

    assert read_row(row) == {"title": "Foro", "scores.0.mark": "7", "topics": '["a","b"]', "ends_on": "—"}


def test_any_line_that_is_changed_added_or_cut_is_found():
    chance = dice(62)
    for _turn in range(200):
        lines = [f"Línea {chance.choice('abcdef')}" for _line in range(chance.randint(2, 30))]
        other, place = list(lines), chance.randrange(len(lines))
        other[place : place + chance.randint(0, 1)] = chance.choice([["Otra"], ["Otra", "Más"], []])
        was, now = ([mark_text(one, DAY) for one in text] for text in (lines, other))

        assert bool(list(compare_lines(was, now, 0))) == (lines != other)


def test_a_report_tells_a_change_once_and_not_beside_its_accusation():
    def changed(code, **values):
        return Finding(Word.CHANGED, code, "%(now)s %(url)s", values)

    report = write_report(
        [
            otherwise("text", "%(url)s", thing="urn:a", url="/a/"),
            changed("changed", thing="urn:a", now="Acusado", url="/api/"),
            changed("changed-page", now="Acusado", url="/a/"),
            *(changed("changed-page", now="Otro lema", url=url) for url in ("/b/", "/c/")),
        ],
        ENGLISH,
    )

    assert report[2].startswith("1 thing changed with no entry")
    assert [" ".join(one.split()) for one in report[3:]] == ["CHANGED Otro lema /b/"]
