"""The directories of `people`: populations, networks and a place's rules."""

from __future__ import annotations

from collections import Counter

from tests.figures.recipes.catalogue import of_place
from tests.figures.site import Label, Near, figures_of

RESULTS = {"approached": "sin respuesta", "interested": "Con interés", "joined": "Se sumó", "declined": "Declinó"}


@figures_of("people:rules")
def tell_rules(page, data):
    yield f"historial privado?: {data.api('jurisdictions', slug=page.place)[0]['retention_days']:,} días"


@figures_of("people:privacy_notice", "people:privacy_version")
def name_periods(page, data):
    yield Label(r"^Cuánto tiempo se guarda: .*")  # rules, which count nothing


@figures_of("people:populations")
def tell_populations(page, data):
    for one in of_place(page, data, "populations"):
        yield Near(one["name"], f"Personas en total: {one['total']:,}")
        for trait, parts in one["counts"].items():
            names = {name: name if trait == "municipality" else "" for name in parts} | {
                "women": "Mujeres",
                "men": "Hombres",
            }
            yield from (Near(one["name"], f"{names[name]} {people:,}") for name, people in parts.items())


@figures_of("people:networks", "people:network")
def count_approaches(page, data):
    for network in of_place(page, data, "networks"):
        results = Counter(one["result"] for one in data.api("approaches", network=network["urn"]))
        yield Near(network["name"], f"{results.total()} organizaci… contactada… · {results['joined']} se sum")
        if network["id"] == page.arguments.get("public_id"):
            yield from (f"{label}: {results[code]}" for code, label in RESULTS.items())
