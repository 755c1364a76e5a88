"""Sheets of signatures, on whichever page they stand, and letters."""

from __future__ import annotations

from tests.figures.site import Label, Near, figures_of

SHEETS = ("formalities:*", "agreements:pact", "forum:charter", "forum:act", "forum:session", "practices:ruling")


@figures_of("formalities:letters", "formalities:letter", "forum:seat", "forum:members")
def skip_folios(page, data):
    yield Label(r"\b[A-Z][\w-]*(?:/[\w -]+)*/\d{4}\b")


@figures_of(*SHEETS)
def count_signatures(page, data):
    own = page.arguments.get("public_id")
    for one in data.api("instruments"):
        signed = sum(line["state"] in ("platform", "pades", "scan") for line in one["lines"])
        if own and own in one["urn"] + one["about"]:
            yield f"{signed} de {len(one['lines'])} firma"
        yield Near(one["title"], f"Firmas: {signed}")
        yield Near(one["title"], f"Renglones de la hoja: {len(one['lines'])}")
