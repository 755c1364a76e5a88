"""Whatever an answer holds, its chart is well formed, keeps to its frame and is true to its amounts."""

from __future__ import annotations

import json
import re
from datetime import UTC, date, datetime
from decimal import Decimal
from io import BytesIO
from pathlib import Path
from random import Random
from typing import Any

import pytest
from django.conf import settings
from lxml import etree

from tequio.lab.plots.queries import draw, draw_file
from tequio.lab.plots.queries.amounts import choose_scale
from tequio.lab.plots.queries.canvas import COLOURS
from tequio.lab.plots.vocab import Column, Credit, Kind, Sheet
from tequio.lab.tests.sheets import COUNT, TOWNS, list_examples, list_months, make_sheet
from tequio.paper.pdf import read_pages
from tequio.paper.typeset import fill_template
from tests.chance import IS_SOAK, dice

HOSTILE = ["</text><script>x</script>", "' onload='x", '" style="x', "]]>&amp;%(a)s", "\0\ud800\uffff\u202e", "W" * 900]
NUMBERS = [
    0,
    -1,
    1e-320,
    1e-90,
    -1e140,
    1e308,
    10**400,
    9e14,
    float("inf"),
    float("nan"),
    Decimal("NaN"),
    Decimal("1.5"),
]
GROUPS: list[tuple[str, list[Any]]] = [
    ("Municipio", list(TOWNS)),
    ("cve_mun", list(range(60))),
    ("Año", list(range(2010, 2025))),
    ("Mes", list(range(1, 13))),
    ("Fecha", [date(2024, 1 + n % 12, 1 + n) for n in range(28)]),
    ("Fecha", [date.min, date.max, "2024-02", "9999-12-30", "0001-01-02"]),
    ("Hora", [datetime(2024, 1, 1, n, n, tzinfo=UTC) for n in range(24)]),
    (HOSTILE[0], HOSTILE),
    ("", [True, "", "Total", b"x", [1], "2024-13", "²"]),
    ("Número", NUMBERS),
]


def throw_sheet(chance: Random) -> Sheet:
    groups, size = chance.sample(GROUPS, chance.choice((0, 1, 1, 1, 2, 2, 3))), 10.0 ** chance.randint(-8, 16)
    pool: Any = chance.choice([NUMBERS, [0], range(-9, 0), range(5000), [chance.random() * size for _ in range(9)]])
    unit, period = chance.choice(("", "$", "%", HOSTILE[1])), chance.choice(("", "", "week", "quarter", "year"))
    amounts = [
        Column(one, True, chance.random() < 0.8, unit) for one in chance.sample(HOSTILE, chance.choice((1, 1, 2, 6)))
    ]
    pools = [cells for _label, cells in groups] + [pool] * len(amounts)
    count = chance.choice((1, 2, 3, 9, 40))
    rows = [[None if chance.random() < 0.08 else chance.choice(one) for one in pools] for _ in range(count)]
    if groups and chance.random() < 0.9:
        rows = list({str(row[: len(groups)]): row for row in rows}.values())
    columns = [Column(label, chance.choice((False, None)), period=period) for label, _cells in groups]
    return Sheet(columns + amounts, rows, chance.random() < 0.1, "19")


def list_points(element: Any) -> list[tuple[float, float]]:
    """Return the corners of a box, the beginning of a text or the points of a path."""
    if element.get("x"):
        x, y, width, height = (float(element.get(one, 0)) for one in ("x", "y", "width", "height"))
        assert min(width, height) >= 0
        return [(x, y), (x + width, y + height)]
    return [(float(x), float(y)) for x, y in re.findall(r"(-?[\d.]+|nan|inf),(-?[\d.]+|nan|inf)", element.get("d", ""))]


def list_strays(element: Any, width: float, height: float, x: float = 0, y: float = 0) -> list[bytes]:
    if moved := re.match(r"translate\((\S+) (\S+)\)", element.get("transform", "")):
        x, y = x + float(moved[1]), y + float(moved[2])
    if not all(-1 <= x + a <= width + 1 and 0 <= y + b <= height for a, b in list_points(element)):
        return [etree.tostring(element)]
    return [stray for one in element for stray in list_strays(one, width, height, x, y)]


def draw_wide(columns: Any, rows: Any, kind: Kind) -> Any:
    plot = draw(make_sheet(columns, rows), kind)
    assert plot.kind == kind
    return etree.fromstring(plot.html).find(".//svg[@class='plot-wide']")


@pytest.mark.slow
def test_any_answer_is_drawn_inside_its_frame_and_its_words_stay_text() -> None:
    chance, met = dice(24), set()
    for _ in range(3000 if IS_SOAK else 150):
        sheet = throw_sheet(chance)
        plot = draw(sheet, chance.choice(draw(sheet).kinds or [Kind.BARS]))
        page, file = map(etree.fromstring, (plot.html, draw_file(sheet, plot.kind, Credit(*chance.sample(HOSTILE, 4)))))
        met.add(plot.kind)

        for one in (*page.iter(), *file.iter()):
            assert etree.QName(one).localname in {"div", "p", "svg", "g", "path", "rect", "text", "title", "desc"}
            assert not {"style", "onload", "id"} & set(one.attrib)
        for svg in (*page.iter("svg"), file):
            assert list_strays(svg, *map(float, svg.get("viewBox").split()[2:])) == [], sheet
            assert svg.get("aria-label", plot.alt) == plot.alt
        for stops in page.xpath("//@data-stops"):
            assert len(json.loads(stops)) == len(json.loads(page.get("data-tips")))
    assert met == {*Kind, None}


def test_bars_lines_and_dots_are_in_proportion() -> None:
    chance = dice(25)
    for _ in range(20):
        size = 10.0 ** chance.randint(-9, 15)
        values = [one * size for one in (100, *sorted(chance.sample(range(-99, 99, 2), 5), reverse=True))]
        named, dated = list(zip("abcdef", values, strict=True)), list(enumerate(values, 2010))

        for rows, side in ((named, "width"), (dated, "height")):
            lengths = [float(one.get(side)) for one in draw_wide(["Año", COUNT], rows, Kind.BARS).iter("rect")]
            assert lengths[0] > 50
            assert lengths == pytest.approx([abs(one) / values[0] * lengths[0] for one in values], abs=0.3)
        for rows, kind, paint, axis in ((dated, Kind.LINES, "f-none s-d0", 1), (named, Kind.DOTS, "f-d0 s-paper", 0)):
            paths = draw_wide(["Año", COUNT], rows, kind).findall(f".//path[@class='{paint}']")
            at = [point[axis] for one in paths for point in list_points(one)]
            slope = (at[-1] - at[0]) / (values[-1] - values[0])
            assert (slope > 0) is (kind == Kind.DOTS)
            assert at == pytest.approx([at[0] + (one - values[0]) * slope for one in values], abs=0.2)


def test_a_pile_is_as_high_as_all_its_series_also_those_without_a_band() -> None:
    rows = [(year, name, 10) for year in range(2020, 2024) for name in "abcdefghij"]
    svg = draw_wide(["Año", "Tema", COUNT], rows, Kind.AREAS)
    top = min(y for _x, y in list_points(svg.find(".//path[@class='f-d5 s-paper']")))

    assert float(svg.xpath(".//text[.='100']/@y")[0]) == pytest.approx(top, abs=5)
    assert "Resto (5)" in svg.itertext()


def test_a_line_breaks_where_a_period_is_lacking() -> None:
    svg = draw_wide(["Año", COUNT], [(2010, 1), (2011, 2), (2013, 3), (2014, None), (2015, 1)], Kind.LINES)

    assert [one.get("d").count("M") for one in svg.findall(".//path[@class='f-none s-d0']")] == [3, 2]


@pytest.mark.parametrize(
    ("values", "ticks"),
    [([3, 87], "0|20|40|60|80|100"), ([1, 2], "0|1|2"), ([-0.1, 0.3], "−0.1|0|0.1|0.2|0.3"), ([0], "0|1")],
)
def test_ticks_are_round(values: list[float], ticks: str) -> None:
    assert [text for _value, text in choose_scale(values).list_ticks()] == ticks.split("|")


@pytest.mark.parametrize(
    "names",
    [("2023-T4", "2024-T1"), ("Lunes", "Miércoles", "Domingo"), ("Menos de 5", "5 a 14", "15 a 29", "30 y más")],
)
def test_weekdays_and_brackets_keep_their_order(names: tuple[str, ...]) -> None:
    svg = draw_wide(["Grupo", COUNT], [(one, names.index(one)) for one in sorted(names)], Kind.BARS)

    assert tuple(one for one in svg.itertext() if one in names) == names


def test_what_a_drawing_leaves_out_is_noted() -> None:
    many = draw(make_sheet(["Tema", COUNT], [(f"t{n}", n) for n in range(500)]))
    high = make_sheet(["Año", COUNT], [(2020, 98), (2021, 99)])

    assert "De 500 categorías se dibujan las 32 más grandes" in many.html
    assert ">t499<" in many.html
    assert "5 de 7 series" in draw_file(make_sheet(["Mes", "Tema", COUNT], list_months(7)), Kind.LINES)
    assert draw(high, Kind.LINES).notes == ("La escala no empieza en cero.",)
    assert draw(high, Kind.BARS).notes == draw(high, Kind.AREAS).notes == ()


def test_a_page_has_the_dyes_of_a_file_and_the_tones_of_other_maps() -> None:
    ours, maps = ((Path(settings.PACKAGE) / "web" / "css" / one).read_text() for one in ("plots.css", "map.css"))
    by_day = re.findall(r"--(\w+): (#\w+)", ours.partition("@media")[0])

    assert len(by_day) == 12
    assert set(by_day) <= set(COLOURS.items())
    assert re.findall(r"--t(\d: #\w+)", ours) == re.findall(r"--tone-(\d: #\w+)", maps)


@pytest.mark.slow
def test_typst_draws_every_file_with_its_title_source_and_date(tmp_path: Path) -> None:
    credit = Credit("Lo que se pide", "Fuente: Ejemplo", "Al 01/02/2025")
    files = [draw_file(*one, credit) for one in list_examples().values()]
    (template := tmp_path / "charts.typ").write_text(
        '#set document(title: "x", date: datetime(year: 2025, month: 2, day: 1))\n'
        '#for one in json(bytes(sys.inputs.paper)).files { image(bytes(one), alt: "x") }'
    )

    pdf = fill_template(template, {"files": files})
    text = " ".join(read_pages(BytesIO(pdf)))

    assert [text.count(one) for one in (credit.title, credit.source, credit.dated)] == [len(files)] * 3
