"""Calls, juries, rulings and the bank of practices. Points are worked out again from the jurors' marks."""

from __future__ import annotations

import math
from collections import Counter
from fractions import Fraction
from statistics import mean

from tests.figures.site import Label, Near, days_between, figures_of

RULES = {
    "quorum": "Boletas que hacen quórum",
    "least_scores": "Mínimo de calificaciones por postulación",
    "tie_days": "antes de poder sortear",
    "stalled_days": "se puede cancelar la convocatoria",
}


def write_points(exact):
    return "{}.{:02}".format(*divmod(math.floor(exact * 100 + Fraction(1, 2)), 100))


@figures_of("practices:call")
def copy_bases(page, data):
    call = data.json(f"/api/v1/calls/{page.id}")
    yield f"faltan {days_between(data.today, call['closes_at'])} días"
    yield f"Prácticas ganadoras: {call['winners']}"
    yield f"Menciones honoríficas: {call['mentions']}"
    yield f"{call['rules']['tolerance']} por ciento"
    yield from (f"hasta {one:,} caracteres" for one in call["rules"]["limits"].values())


@figures_of("practices:jury")
def copy_rules(page, data):
    jury = data.json(f"/api/v1/juries/{page.id}")
    yield from (f"{words}: {jury['rules'][name]}" for name, words in RULES.items())
    yield Label(r"se le espera \d+ días")
    if rubric := jury["rubric"]:
        yield f"de 0 a {rubric['best_mark']}"
        yield from (f"{one['name']} (peso {one['weight']})" for one in rubric["criteria"])


@figures_of("practices:ruling")
def score_applications(page, data):
    ruling = data.json(f"{page.path.rstrip('/')}.json")
    scores = data.json(f"/{page.place}/reconocimientos/jurados/{ruling['jury'].rpartition(':')[2]}/calificaciones.json")
    criteria, best = scores["rubric"]["criteria"], scores["rubric"]["best_mark"]
    ballots = [one for kind in ("ballot", "revision") for one in scores["envelopes"] if one["kind"] == kind]
    for place, row in enumerate(ruling["ranking"], 1):
        urn = row["application"]
        marks = {one["seat"]: one["marks"][urn] for one in ballots if urn in one["marks"]}.values()
        means = [mean(map(Fraction, one)) for one in zip(*marks, strict=True)]
        weighed = sum(one["weight"] * mark for one, mark in zip(criteria, means, strict=True))
        points = write_points(100 * weighed / best / sum(one["weight"] for one in criteria))
        yield from (Near(row["folio"], one) for one in (f"Posición: {place}", f"Puntos de 100: {points}"))
        parts = (f"{one['name']}: {write_points(mark)} / {best}" for one, mark in zip(criteria, means, strict=True))
        yield Near(row["folio"], f"Desglose: {points} puntos de 100 … {' '.join(parts)}")
    states = Counter(one["state"] for one in data.api("applications", call=ruling["call"]))
    yield f"recibidas: {states.total()}. No admitidas: {states['rejected']}. Retiradas: {states['withdrawn']}."
    yield f"Calificadas: {len(ruling['ranking'])}"
    for one in ruling["decisions"]:
        yield f"{len(one['for'])} a favor y {len(one['against'])} en contra. Excusas …: {len(one['abstained'])}"


@figures_of("practices:bank", "practices:replications", "practices:bank_sheet")
def count_practices(page, data):
    own = [one for one in data.api("practices") if f"/{page.place}/" in one["url"]]
    if page.name == "practices:replications":
        relations = Counter(one["relation"] for one in data.csv(f"/{page.place}/replicas-locales.csv"))
        yield f"{relations.total()} Prácticas locales"
        yield from (f"{relations['replicates']} Replican", f"{relations['complements']} Complementan")
    elif page.name == "practices:bank":
        yield f"{len(own)} Prácticas"
        yield f"{sum(bool(one['award']) for one in own)} Reconocidas por un jurado"
        yield f"{sum(len(one['copies']) for one in own)} Copias informadas"
        yield from (Near(one["title"], f"Copias informadas aquí: {len(one['copies'])}") for one in own)
    else:
        yield from (f"Quién la copió ({len(one['copies'])})" for one in own if one["id"] == page.id)


@figures_of("practices:bank_ask", "practices:calls")
def skip_labels(page, data):
    yield Label(r"se borran a los \d+ días|UTC.\d\d:\d\d")
