"""Results as a table: one row for each answer to each question, with the figures of the page and no others."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from tequio.kit.dictionary import column
from tequio.questionnaires.results.queries import Cell, Results, Table
from tequio.questionnaires.vocab import Kind

RESULT_FIELDS = (
    column("code", "text", "Clave de la pregunta", "Code of the question"),
    column("question", "text", "Pregunta", "Question"),
    column("kind", "text", "Tipo de pregunta", "Kind of question", codes=Kind.choices),
    column("versions", "text", "Versiones que la hacen", "Versions that ask it"),
    column("row", "text", "Renglón, en una matriz", "Row, in a matrix"),
    column(
        "answered", "integer", "Cuántos la respondieron; vacío si se reserva", "How many answered it; empty if withheld"
    ),
    column("option", "text", "Clave de la respuesta", "Code of the answer"),
    column("answer", "text", "Respuesta", "Answer"),
    column(
        "count",
        "integer",
        "Cuántos la dieron; al ordenar, cuántos la pusieron primero; vacío si se reserva",
        "How many gave it; in a ranking, how many put it first; empty if withheld",
    ),
    column(
        "percent",
        "integer",
        "Porcentaje de quienes respondieron; vacío si el redondeo no permite saberlo",
        "Per cent of those who answered; empty if the rounding leaves it unsure",
    ),
    column(
        "mean_place",
        "decimal",
        "Lugar promedio, al ordenar; vacío si hay redondeo",
        "Mean place, in a ranking; empty if rounded",
    ),
    column(
        "mean", "decimal", "Promedio de la pregunta; vacío si hay redondeo", "Mean of the question; empty if rounded"
    ),
    column("is_withheld", "boolean", "Se reserva por ser muy pocas personas", "Withheld, for being very few people"),
    column("is_rounded", "boolean", "Las cifras están redondeadas", "The figures are rounded"),
    column("responses", "integer", "Cuestionarios contados", "Responses counted"),
    column(
        "on_paper",
        "integer",
        "Cuántos llegaron en papel; vacío si se reserva",
        "How many came on paper; empty if withheld",
    ),
    column("percent_low", "integer", "Porcentaje mínimo posible", "The least that the per cent can be"),
    column("percent_high", "integer", "Porcentaje máximo posible", "The most that the per cent can be"),
    column("mean_place_low", "decimal", "Mejor lugar promedio posible, si hay redondeo", "Best mean place, if rounded"),
    column(
        "mean_place_high", "decimal", "Peor lugar promedio posible, si hay redondeo", "Worst mean place, if rounded"
    ),
    column("mean_low", "decimal", "Promedio mínimo posible, si hay redondeo", "Lowest possible mean, if rounded"),
    column("mean_high", "decimal", "Promedio máximo posible, si hay redondeo", "Highest possible mean, if rounded"),
    column("former_answer", "text", "Cómo decía la respuesta en versiones anteriores", "How the answer read before"),
    column("former_row", "text", "Cómo decía el renglón en versiones anteriores", "How the row read before"),
    column("former_question", "text", "Cómo decía la pregunta en versiones anteriores", "How the question read before"),
    column("count_low", "integer", "Mínimo posible de quienes la dieron", "The fewest who can have given it"),
    column("count_high", "integer", "Máximo posible de quienes la dieron", "The most who can have given it"),
    column(
        "rounded_to",
        "integer",
        "Los conteos son múltiplos de esto y están a menos de esto del real; 1 es exacto",
        "Counts are multiples of this, and less than this from the truth; 1 is exact",
    ),
)


def list_results(results: Results) -> Iterator[dict[str, Any]]:
    """Yield records of RESULT_FIELDS; a question without options has one, of how many answered it."""
    whole = {"is_rounded": not results.is_exact, "responses": results.counted, "on_paper": results.on_paper}
    whole["rounded_to"] = 1 if results.is_exact else results.least
    for table in results.tables if results.counted else ():
        row = dict.fromkeys(one.name for one in RESULT_FIELDS) | whole | _describe_table(table)
        if not table.cells:
            yield row | {"is_withheld": table.answered is None}
        for cell in table.cells:
            said = {"option": cell.code, "answer": cell.label, "count": cell.count, "is_withheld": cell.count is None}
            yield row | said | describe_share(cell) | {"former_answer": " / ".join(cell.former_labels)}


def describe_share(cell: Cell) -> dict[str, Any]:
    """Return the per cent and the mean place of an answer, with their ranges, for files and the API."""
    share = {name: cell.share and getattr(cell.share, name) for name in ("percent", "percent_low", "percent_high")}
    share |= {f"count_{end}": getattr(cell.people, end, None) for end in ("low", "high")}
    low, high = cell.place_bounds.tenths if cell.place_bounds else (None, None)
    return share | {"mean_place": cell.mean_place, "mean_place_low": low, "mean_place_high": high}


def describe_mean(table: Table) -> dict[str, Any]:
    """Return the mean of a question, or its range."""
    low, high = table.mean_bounds.tenths if table.mean_bounds else (None, None)
    return {"mean": table.mean, "mean_low": low, "mean_high": high}


def _describe_table(table: Table) -> dict[str, Any]:
    asked = {"code": table.code, "question": table.text, "kind": table.kind, "versions": table.versions}
    asked |= {"former_row": " / ".join(table.former_rows), "former_question": " / ".join(table.former_texts)}
    return asked | {"row": table.row, "answered": table.answered} | describe_mean(table)
