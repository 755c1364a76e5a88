"""What people wrote and how soon it was answered, from the list of contributions."""

from __future__ import annotations

import statistics
from collections import Counter
from contextlib import suppress
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from tests.figures.site import Label, NotOpen, days_between, figures_of


def find_place(page, data):
    return data.api("jurisdictions", slug=page.place)[0]


@figures_of("*")
def promise_answer(page, data):
    for place in data.api("jurisdictions", slug=page.place) if page.place else ():
        for one in data.api("response-times", jurisdiction=place["urn"]):
            yield from (f"{words} {one['answer_days']} día" for words in ("en un plazo de", "responder en", "Tienen"))


def list_said(page, data):
    """Return the contributions of a page's place, or those of its thread."""
    about = page.arguments.get("thing", "")
    if about:
        found = data.api("contributions", purpose=page.arguments.get("purpose", "review"))
        return [one for one in found if one["about"].endswith(about)]
    return [one for one in data.api("contributions") if f"/{page.place}/preguntas/" in one["url"]]


@figures_of("contributions:contributions", "contributions:thread", "contributions:review")
def count_contributions(page, data):
    path, mark, query = page.path.partition("?")
    with suppress(FileNotFoundError):
        yield f"{len({row['contribution'] for row in data.csv(f'{path}preguntas.csv{mark}{query}')}):,} aportaci"
    if page.name == "contributions:review":
        yield f"{len(list_said(page, data)):,} aportaci"


@figures_of("people:institution")
def tell_waits(page, data):
    zone = ZoneInfo(find_place(page, data)["time_zone"])
    for one in (one for one in list_said(page, data) if not one["answered_at"]):
        day = datetime.fromisoformat(one["submitted_at"]).astimezone(zone).date()
        yield f"Lleva {days_between(day, data.today):,} día"
    yield NotOpen(
        r"^\d+ preguntas? esperan? su respuesta", "Who owes an answer follows from offices and is in no list."
    )


@figures_of("contributions:matrix")
def count_points(page, data):
    path, mark, query = page.path.partition("?")
    said = list_said(page, data)
    rulings = [one["ruling"] for found in said if found["state"] == "shown" for one in found["points"]]
    gone = sum(len(one["points"]) or 1 for one in said if one["state"] != "shown")
    rows = data.csv(f"{path}matriz.csv")
    yield f"Con respuesta: {sum(map(bool, rulings)):,} de {len(rulings):,} punto"
    yield from (f"Sin respuesta: {rulings.count(''):,}", f"no se cuentan: {gone:,}")
    yield from (f"{label}: {n:,}" for label, n in Counter(row["Qué se decidió"] for row in rows).items() if label)
    yield f"{sum('atras' in row['Cómo va'].lower() for row in rows if not row['Qué se decidió']):,} está…atrasado"
    yield f"{len(data.csv(f'{path}matriz.csv{mark}{query}')) if query else len(rulings) + gone:,} punto"


@figures_of("contributions:pace")
def measure_pace(page, data):
    said = [one for one in list_said(page, data) if one["state"] == "shown" and one["origin"] in ("site", "entered")]
    answered, waiting = [one for one in said if one["answered_at"]], [one for one in said if not one["answered_at"]]
    overdue = sum(days_between(one["answer_by"], data.today) > 0 for one in waiting)
    moments = [[datetime.fromisoformat(one[key]) for key in ("submitted_at", "answered_at")] for one in answered]
    days = [at.astimezone(ZoneInfo(find_place(page, data)["time_zone"])).date() for _asked, at in moments]
    in_time = sum(days_between(day, one["answer_by"]) >= 0 for day, one in zip(days, answered, strict=True))
    yield f"{len(answered):,} de {len(said):,} aportaciones tienen respuesta"
    yield f"Siguen esperando: {len(waiting):,}; de ellas, con atraso: {overdue:,}"
    yield f"{in_time:,} de {len(answered) + overdue:,} se respondieron a tiempo"
    if answered:
        median = round(statistics.median((at - asked) / timedelta(days=1) for asked, at in moments), 1)
        yield f"{'<1' if median < 1 else f'{median:,g}'} días naturales"
    yield Label(r"\d+ aportaci\w+ por hora|\d+ días? después de la última respuesta")  # rules, which count nothing
