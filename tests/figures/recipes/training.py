"""Workshops: their matrix, what they add to the page of an event, their surveys and their cards."""

from __future__ import annotations

from collections import Counter
from decimal import Decimal
from urllib.parse import urlsplit

from tests.figures.recipes.gatherings import count_people
from tests.figures.recipes.questionnaires import tell_results
from tests.figures.site import Label, Near, NotOpen, figures_of


@figures_of("training:workshops")
def sum_matrix(page, data):
    rows = [one for one in data.csv(f"/{page.place}/talleres.csv") if one["state"] == "reported"]
    people = {one["urn"]: count_people(one) for one in data.api("gatherings")}
    yield f"{len(rows)} Actividades con reporte"
    yield f"{sum(people[one['gathering']] for one in rows):,} Asistencias en total"
    yield f"{sum(bool(one['university']) for one in rows)} Con universidades"
    yield from (Near(one["title"], f"Personas: {people[one['gathering']]}") for one in rows)


def _write_minutes(minutes):
    hours, rest = divmod(minutes, 60)
    return f"{hours} h {rest} min" if hours and rest else f"{hours} hora" if hours else f"{rest} min"


@figures_of("gatherings:gathering")
def tell_workshop(page, data):
    for row in data.api("workshops", id=page.id):
        text = data.json(urlsplit(row["url"]).path.rstrip("/") + ".json")
        minutes, programme = text["workshop"]["minutes"], text["workshop"]["programme"]
        yield f"Duración: {_write_minutes(minutes)}"
        yield f"{(Decimal(round(minutes * 100 / 60)) / 100).normalize():f} Horas de duración"
        yield f"{row['institutions']} Instituciones participantes"
        yield from (Near(one["title"], f"{one['minutes']} min") for one in programme)
        sectors = Counter(one["sector"] for one in programme if one["sector"])
        yield from (
            Near("El programa incluye", f"{count} {word}") for count in sectors.values() for word in ("interven", "de")
        )
        yield Label(r"Ciclo y etapa: .*: \d+\.")
        yield Label(r"CC BY\S* \d\.\d")


@figures_of("training:survey")
def tell_survey(page, data):
    for row in data.api("workshops", id=page.id):
        yield from tell_results(data, row["survey"].rpartition(":")[2]) if row["survey"] else ()


@figures_of("training:cards")
def skip_cards(page, data):
    why = "How a card groups the dataset that it names is in no open file."
    yield NotOpen(r"^(Número de registros|(La s|S)uma de «.*): -?[\d,.]+$|Los \d+ valores más \w+ de [\d,]+", why)
