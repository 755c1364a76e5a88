"""Questionnaires, their empty forms and their results."""

from __future__ import annotations

import re
from contextlib import suppress

from tests.figures.ranges import BATCH, draw_bars, find_ends, tell_heard, write_ends
from tests.figures.site import Label, Near, figures_of, percent

# The numbers of questions, their limits and the points of their scales.
FORM = (
    r"\d+ de [\d,]+ caracteres|(Al menos|Como máximo|De|Entre) -?[\d,.]+( [ay] [\d,.]+)?|pregunta \d+|SHA-256"
    r"|^\d+( [^\d]+)?$|\d+\. Usa cada número|[Ss]e borran \d+ \w+ después|[Hh]asta \d+|es \d+ o (más|menos)"
)


@figures_of("questionnaires:*", "training:survey")
def skip_form(page, data):
    if page.name not in ("questionnaires:questionnaires", "questionnaires:results"):
        yield Label(FORM)


@figures_of("questionnaires:questionnaires")
def count_answers(page, data):
    for row in data.csv(f"/{page.place}/cuestionarios.csv"):
        yield Near(row["title"], f"Respuestas: {write_ends(int(row['received_low']), int(row['received_high']))}")


@figures_of("questionnaires:questionnaire")
def count_responses(page, data):
    asked = data.json(f"/api/v1/questionnaires/{page.id}")
    rows = data.api("responses", questionnaire=asked["urn"])
    corrected = {one["corrects"] for one in rows}
    yield f"{sum(one['urn'] not in corrected for one in rows)} respuesta… que puedes leer"
    yield f"fusion… {asked['merged']} duplicado"


@figures_of("questionnaires:results")
def tell_own_results(page, data):
    yield from tell_results(data, page.id)
    yield from tell_heard(data, f"questionnaires/{page.id}")


def tell_results(data, key):
    """Yield the results of a questionnaire, from its published counts."""
    with suppress(FileNotFoundError):
        told = data.json(f"/api/v1/questionnaires/{key}/results")
        step, counted = told["rounded_to"], told["counted"]
        yield from (f"{write_ends(told['received_low'], told['received_high'])} Respuestas", BATCH.format(counted))
        yield f"{write_ends(*find_ends(told['on_paper'], step, counted))} de {counted:,} Llegaron en papel"
        yield from (f"múltiplo de {step} y está a menos de {step}", f"«{step} o menos»", f"fusionan {step} respuestas")
        yield from (f"hayan respondido {one} personas" for one in (step, 2 * step))
        yield Label(r"Versiones que la hacen: [\d, ]+|unos 11 km")
        for table in told["tables"]:
            yield from _tell_table(table, step, counted)


def _tell_table(table, step, counted):
    whole, cells = find_ends(table["answered"], step, counted), table["cells"]
    yield f"La respondieron: {write_ends(*whole)}"
    yield from [f"{table['row']}: {write_ends(*whole)}"] if table["row"] else ()
    yield from (Label(f"^{re.escape(one['label'])}( |$)") for one in cells)
    unit = "Primer lugar" if table["kind"] == "ranking" else "Cuántos"
    rows = [(one["label"], one["count"]) for one in cells]
    if step > 1:
        yield from draw_bars(rows, step, whole, counted, unit=unit, may_overlap=table["kind"] == "multiple")
    for label, count in rows if step == 1 else ():
        yield from (Near(label, f"{unit}: {count:,}"), Near(label, f"%: {percent(count, table['answered'])}"))
    if table["mean"] is not None:
        yield f"Promedio: {float(table['mean']):,.2f}"
    if table["mean_low"] is not None:
        yield f"Promedio: {_write_mean(table['mean_low'], table['mean_high'])}"
    for one in cells:
        place = one["mean_place"] or _write_mean(one["mean_place_low"], one["mean_place_high"])
        yield Near(one["label"], f"Posición promedio: {place}")


def _write_mean(low, high):
    return low if low == high else f"entre {low} y {high}"
