"""However a plan is laid out in a spreadsheet, it is the same plan."""

from __future__ import annotations

from datetime import date, timedelta
from random import Random
from typing import Any

import pytest

from tequio.paper import reading
from tequio.planreader.answers import put_beside
from tequio.planreader.matrix.headings import Meaning
from tequio.planreader.matrix.layout import Layout
from tequio.planreader.matrix.reader import read_matrix
from tequio.planreader.matrix.sheets import read_sheets
from tequio.planreader.recognise import read
from tequio.planreader.rows import rows_of
from tequio.planreader.tests import matrices
from tests.chance import dice

HEADINGS = {
    "title": ("Compromiso", "NOMBRE DEL COMPROMISO", "nombre_compromiso", "Commitment", "Compromisso", "Proyecto"),
    "step": ("Actividad", "Hitos", "Acciones específicas", "Milestone", "Atividade", "Descripción de la actividad"),
    "who": ("Responsable", "Dependencia responsable", "Área responsable", "Lead agency", "Órgão responsável"),
    "start": ("Inicio", "Fecha de inicio (dd/mm/aaaa)", "startDate", "Data de início", "Desde"),
    "end": ("Término", "Fecha fin", "Due date", "Prazo", "Fecha límite"),
    "status": ("Estatus", "% de avance", "Status", "Situação"),
    "mail": ("Correo", "E-mail", "Xyz"),
}
TITLES = ("Agua que se vigila", "12 plazas nuevas", "Presupuesto, a la vista", "Total apertura del cabildo")
STEPS = ("Firma del convenio", "Informe final", 'Medir el "cloro"; publicarlo', "Inicio de obra", "Revisión anual")
OFFICES = ("Tesorería Municipal", "Obras Públicas", "Secretaría de Agua, Campo y Pesca", "DIF")
STATUSES = {"Concluida": "completed", "100%": "completed", "40%": "in-progress", "Not started": "not-started"}


def make_plan(luck: Random) -> dict[str, list[dict[str, Any]]]:
    plan: dict[str, list[dict[str, Any]]] = {title: [] for title in luck.sample(TITLES, luck.randint(1, 4))}
    for steps in plan.values():
        for step in luck.sample(STEPS, luck.randint(1, 4)):
            start = date(2031, luck.randint(1, 12), luck.randint(13, 28))
            end = start + timedelta(luck.randint(0, 400))
            who, status = luck.choice(OFFICES), luck.choice(list(STATUSES))
            steps.append({"step": step, "who": who, "start": start, "end": end, "status": status})
    return plan


def spell(value: Any, style: str) -> Any:
    if not isinstance(value, date) or style == "cell":
        return value
    return (value - date(1899, 12, 30)).days if style == "serial" else value.strftime(style)


def lay_out(plan: dict[str, list[dict[str, Any]]], way: str, luck: Random) -> tuple[list[list[Any]], matrices.Merged]:
    keys = [
        key for key in luck.sample(list(HEADINGS), len(HEADINGS)) if key != "end" and (key, way) != ("title", "band")
    ]
    keys.insert(keys.index("start") + 1, "end")
    style = luck.choice(("cell", "serial", "%d/%m/%Y", "%m/%d/%y", "%d-%b-%Y", "%B %d, %Y", "%Y-%m-%dT00:00:00Z"))
    rows: list[list[Any]] = [["MUNICIPIO DE EJEMPLO"], ["Plan de acción, 2031"], []][: luck.randint(0, 3)]
    merged, names = [], {key: luck.choice(HEADINGS[key]) for key in keys}
    if luck.random() < 0.3:
        rows.append([(names | {"start": "Fechas", "end": None})[key] for key in keys])
        merged.append((len(rows), keys.index("start") + 1, len(rows), keys.index("end") + 1))
        names = {key: names[key] for key in ("start", "end")}
    rows.append([names.get(key) for key in keys])
    for number, (title, steps) in enumerate(plan.items(), 1):
        if way == "band":
            rows.append([f"Compromiso {number}: {title}"])
            merged.append((len(rows), 1, len(rows), len(keys)))
        elif way == "own row":
            rows.append([title if key == "title" else None for key in keys])
        elif way == "merged":
            merged.append((len(rows) + 1, keys.index("title") + 1, len(rows) + len(steps), keys.index("title") + 1))
        for at, step in enumerate(steps):
            has_title = way == "repeated" or (not at and way != "own row")
            cells = step | {"title": title if has_title else None, "mail": "enlace@muni.example"}
            rows.append([spell(cells[key], style) for key in keys])
        rows += [[]] * luck.randint(0, 1)
    return rows + luck.choice(([], [["TOTAL", 7]], [["Elaboró", "Autorizó"], ["Ana Ruiz", "Luis Paz"]])), merged


@pytest.mark.slow
@pytest.mark.parametrize("way", ["repeated", "once", "merged", "own row", "band"])
def test_whatever_its_columns_titles_dates_and_kind_of_file(way: str) -> None:
    luck = dice(len(way))
    for _ in range(40):
        plan = make_plan(luck)
        rows, merged = lay_out(plan, way, luck)
        kind = luck.choice(("csv", "xlsx", "ods"))
        if kind == "csv":
            data = matrices.as_csv(rows, luck.choice(",;\t"), luck.choice(("utf-8-sig", "cp1252", "utf-16")))
        elif kind == "xlsx":
            data = matrices.as_xlsx({"Portada": [["Periodo:", 2031], ["Responsable:", "Cabildo"]], "M": rows}, merged)
        else:
            data = matrices.as_ods(rows, merged)

        drafts: Any = read(data, f"plan.{kind}").drafts

        assert [
            (draft.title.text, one.text.text, one.responsible[0].agency.text, one.start.on, one.end.on, one.status.code)
            for draft in drafts
            for one in draft.milestones
        ] == [
            (title, one["step"], one["who"], one["start"], one["end"], STATUSES[one["status"]])
            for title, steps in plan.items()
            for one in steps
        ], str((kind, rows))
        assert [draft.sections for draft in drafts] == [()] * len(plan), str((kind, rows))


@pytest.mark.slow
def test_and_any_cells_under_any_meanings_read_again_as_they_were_stored() -> None:
    luck = dice(7)
    odd = (
        "",
        "",
        "",
        "-",
        "x",
        "1",
        "1.1",
        "²",
        "31/02/2031",
        "9999-12-31",
        "0000-01",
        "Total",
        "(",
        "\0",
        "Julio",
        "• ",
    )
    words = (*odd, "Compromiso 1", "Compromiso:", "Eje 2", *TITLES, *(names[0] for names in HEADINGS.values()))
    for _ in range(300):
        data = matrices.as_csv([["Compromiso", "Hito"], *(luck.choices(words, k=luck.randint(1, 5)) for _ in range(6))])
        chosen = Layout(0, luck.choice((None, 0, 1)), dict(enumerate(luck.sample(list(Meaning), luck.choice((0, 5))))))

        first = read(data, "plan.csv", chosen)

        assert first.matrix
        assert read(data, "plan.csv", Layout.from_json(first.matrix.layout.as_json())).drafts == first.drafts
        assert all(one.title and one.title.text for one in first.drafts)


@pytest.mark.parametrize(
    ("last", "budgets", "is_doubted"), [(3, ["Medir: $900"], True), (4, ["$900"], False), (5, ["Medir: $900"], True)]
)
def test_a_merged_budget_is_said_once(last: int, budgets: list[str], is_doubted: bool) -> None:
    rows = [["Compromiso", "Actividad", "Fin", "Presupuesto"], ["Agua", "Medir", "2031", "$900"]]
    rows += [["Agua", "Clorar", "2031"], ["Agua", "Publicar", "2031"], ["Luz", "Contar", "2031"]]
    rows += [["Luz", "Cambiar", "2031", "$400"]]
    merged = [(2, 4, last, 4)]

    for data in (matrices.as_xlsx({"Plan": rows}, merged), matrices.as_ods(rows, merged)):
        matrix = read_matrix(read_sheets(data, reading.read(data)))

        assert [one.text.text for draft in matrix.drafts for one in draft.sections] == [*budgets, "Cambiar: $400"]
        assert ("figure-merged" in {one.code for one in matrix.notes.findings}) == is_doubted


def test_a_list_of_official_forms_repeats_a_merged_period_and_no_budget() -> None:
    rows = [["Título", "Periodo", "Presupuesto", "Problema"], ["Agua", "2031", "$900", "Sed"], ["Luz", "", "", "Noche"]]
    document = reading.read(matrices.as_xlsx({"Plan": rows}, [(2, 2, 3, 2), (2, 3, 3, 3)]))

    said = " ".join(row.text for row in put_beside(list(rows_of(document, document.lines))))

    assert (said.count("2031"), said.count("$900")) == (2, 1)
