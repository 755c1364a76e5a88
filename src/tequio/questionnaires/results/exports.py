"""Results as a table: one row for each answer to each question, with the figures of the page and no others."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from tequio.kit.dictionary import column
from tequio.kit.share import whole_percent
from tequio.questionnaires.results.queries import Results, Table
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
    column("percent", "integer", "Porcentaje de quienes respondieron", "Per cent of those who answered"),
    column("mean_place", "decimal", "Lugar promedio, al ordenar", "Mean place, in a ranking"),
    column("mean", "decimal", "Promedio de la pregunta", "Mean of the question"),
    column("is_withheld", "boolean", "Se reserva por ser muy pocas personas", "Withheld, for being very few people"),
    column("is_rounded", "boolean", "Las cifras están redondeadas", "The figures are rounded"),
    column("responses", "integer", "Cuestionarios contados", "Responses counted"),
    column(
        "on_paper",
        "integer",
        "Cuántos llegaron en papel; vacío si se reserva",
        "How many came on paper; empty if withheld",
    ),
)


def list_results(results: Results) -> Iterator[dict[str, Any]]:
    """Yield records of RESULT_FIELDS; a question without options has one, of how many answered it."""
    whole = {"is_rounded": not results.is_exact, "responses": results.counted, "on_paper": results.on_paper}
    for table in results.tables if results.counted else ():
        row = dict.fromkeys(one.name for one in RESULT_FIELDS) | whole | _describe_table(table)
        if not table.cells:
            yield row | {"is_withheld": table.answered is None}
        for cell, bar in zip(table.cells, table.bars, strict=True):
            percent = None if bar.share is None else whole_percent(bar.share)
            said = {"option": cell.code, "answer": cell.label, "count": cell.count, "mean_place": cell.mean_place}
            yield row | said | {"percent": percent, "is_withheld": cell.count is None}


def _describe_table(table: Table) -> dict[str, Any]:
    asked = {"code": table.code, "question": table.text, "kind": table.kind, "versions": table.versions}
    return asked | {"row": table.row, "answered": table.answered, "mean": table.mean}
