"""Calls, proposals, committees, priorities, surveys of plain language and deliveries."""

from __future__ import annotations

import math
from contextlib import suppress
from fractions import Fraction

from tests.figures.ranges import BATCH, draw_bars, find_ends, list_shares, tell_heard, write_ends, write_share
from tests.figures.site import Label, Near, NotOpen, days_between, figures_of

QUALITIES = {"clear": "Lenguaje claro", "simple": "Lenguaje sencillo", "direct": "Lenguaje directo"}
RATINGS = {"yes": "Sí", "partly": "Más o menos", "no": "No"}
FACTORS = {"feasibility": "Factibilidad", "demand": "Demanda", "data": "Datos disponibles", "priority": "Prioridad"}
OUTCOMES = {"whole": "Se recibió completo", "partly": "en parte", "none": "No se recibió", "disputed": "no coinciden"}


def _find_call(page, data):
    return data.json(f"/api/v1/consultations/{page.id}")


def _read_ends(row, name):
    return int(row[f"{name}_low"]), int(row[f"{name}_high"])


def _find_turnouts(page, data):
    return data.csv(f"/{page.place}/tasas-de-respuesta.csv")


def _write_rate(rows):
    invited = sum(int(one["invited"]) for one in rows)
    return write_share(
        *(Fraction(sum(int(one[f"responses_{end}"]) for one in rows), invited) for end in ("low", "high"))
    )


def _tell_channels(row):
    site, paper = (write_ends(*_read_ends(row, name)) for name in ("on_site", "on_paper"))
    return f"En el sitio: {site} En papel: {paper}"


def _count_proposals(data, call):
    rows = [one for one in data.api("citizen-proposals", consultation=call) if one["title"]]
    waiting = sum(one["standing"] == "waiting" for one in rows)
    return len(rows), len(rows) - waiting, waiting, sum(bool(one["commitment"]) for one in rows)


def _tell_others(data, call):
    received, answered, *_rest = _count_proposals(data, call)
    yield f"Propuestas: {received} Propuestas con respuesta: {answered}"


@figures_of("consultations:*")
def tell_supports(page, data):
    yield Label(r"Número: \d+|SHA-256")
    yield NotOpen(r"Asistencia a sus encuentros: [\d,]+", "No open field ties an event to its call.")
    for row in (one for one in data.csv(f"/{page.place}/propuestas.csv") if one["supports_low"]):
        people = write_ends(*_read_ends(row, "supports"))
        yield Near(row["title"], f"Apoyos: {people}")
        if page.name == "consultations:proposal":
            own = data.json(f"/api/v1/citizen-proposals/{page.id}")
            yield from [f"{people} Apoyos"] * (row["proposal"] in (own["urn"], own["merged_with"]))
        yield f"Propuesta {row['number']} Apoyos: {people}"


@figures_of("consultations:proposal", "consultations:propose")
def tell_rules(page, data):
    yield Label(r"como máximo 10 por hora|se borra 90 días después")
    (place,) = data.api("jurisdictions", slug=page.place)
    for one in data.api("response-times", jurisdiction=place["urn"]):
        yield f"un plazo de {one['answer_days']} día"


@figures_of("consultations:consultation", "consultations:report", "consultations:call_proposals")
def tell_call(page, data):
    call = _find_call(page, data)
    received, *parts = _count_proposals(data, call["urn"])
    yield from (f"{received} Propuestas", f"falta… {days_between(data.today, call['closes_on'])} día")
    for count, words in zip(parts, ("Con respuesta", "Sin respuesta", "Quedaron en un compromiso"), strict=True):
        yield f"{count} de {received} {words}"
    yield NotOpen(r"Unos? \d+ minutos?, sin cuenta", "The site's estimate from the kinds of its questions.")
    yield from _tell_others(data, call["urn"])
    yield from tell_heard(data, f"consultations/{page.id}")
    for census in data.api("populations", urn=call["population"]):
        yield Near(census["name"], f"({census['total']:,})")
    if call["invited"]:
        yield from (f"Personas invitadas: {call['invited']:,}", f"De {call['invited']:,} personas invitadas")
    for row in _find_turnouts(page, data):
        if row["consultation"] == call["urn"] and row["responses_low"]:
            yield from (f"{write_ends(*_read_ends(row, 'responses'))} Respuestas", _tell_channels(row))
            yield from [f"{_write_rate([row])} Tasa de respuesta"] if row["invited"] else ()
    yield from _tell_needs(call["results"])


def _tell_needs(results):
    for need in results.get("needs", ()):
        total = results["responses"] if need["mechanism"] == "chosen" else None
        ends = find_ends(need["mentions"], results.get("rounded_to", 5), total)
        yield Near(need["title"], f"Menciones: {write_ends(*ends)}")


@figures_of("consultations:turnout")
def tell_turnouts(page, data):
    rows = _find_turnouts(page, data)
    asked = [one for one in rows if one["responses_low"]]
    calls = [one for one in data.api("consultations") if one["urn"] in {row["consultation"] for row in rows}]
    closed = [one["state"] for one in calls if one["state"] == "concluded" or one["closes_on"] < str(data.today)]
    yield f"{closed.count('concluded')} de {len(closed)} Consultas cerradas con resultados"
    yield f"{len(calls) - len(closed)} Consultas que aún no cierran"
    for row in rows:
        yield from (Near(row["title"], one) for one in _tell_others(data, row["consultation"]))
        yield from [Near(row["title"], f"invitadas: {int(row['invited']):,}")] if row["invited"] else ()
    for row in asked:
        yield Near(row["title"], f"Respuestas: {write_ends(*_read_ends(row, 'responses'))}")
        yield Near(row["title"], _tell_channels(row))
        yield from [Near(row["title"], f"Tasa de respuesta: {_write_rate([row])}")] if row["invited"] else ()
    if asked:
        ends = zip(*(_read_ends(one, "responses") for one in asked), strict=True)
        yield f"{write_ends(*map(sum, ends))} Respuestas a cuestionarios"
    if rated := [one for one in asked if one["invited"] and one["responses"]]:
        yield f"{_write_rate(rated)} Tasa de respuesta… donde se conoce"


@figures_of("consultations:unanswered", "consultations:consultation")
def tell_unanswered(page, data):
    for row in data.csv(f"/{page.place}/sin-respuesta.csv"):
        yield from (Near(row["title"], f"Cuántos: {row['count']}"), f"{row['what']} ({row['count']})")


@figures_of("consultations:committee")
def tell_committee(page, data):
    committee = data.json(f"/api/v1/committees/{page.id}")
    criteria, ranking = committee["criteria"], (committee["ruling"] or {}).get("ranking", ())
    whole = sum(one["weight"] for one in criteria)
    yield from (f"{one['name']} Peso: {one['weight']} de {whole}" for one in criteria)
    yield from (f"se seleccionan: {committee['places']}", Label(r" 5, nunca en una propuesta|sobre 100"))
    if not ranking:
        yield NotOpen(r"Integrantes que la calificaron: \d+", "The sheets are private until the ruling.")
    for row in ranking:
        (proposal,) = data.api("citizen-proposals", urn=row["proposal"])
        sums = [round(Fraction(one) * row["sheets"]) for one in row["means"]]
        points = sum(one["weight"] * total for one, total in zip(criteria, sums, strict=True))
        score = math.floor(Fraction(points * 10_000, 5 * whole * row["sheets"]) + Fraction(1, 2)) / 100
        rank = 1 + sum(float(one["score"]) > score for one in ranking)
        for said in (f"Posición: {rank}", f"100: {score:.2f}", f"la calificaron: {row['sheets']}"):
            yield Near(proposal["title"], said)
        yield " · ".join(f"{one['name']}: {mean}" for one, mean in zip(criteria, row["means"], strict=True))


@figures_of("consultations:ranking")
def tell_priorities(page, data):
    ranking = data.json(f"/api/v1/rankings/{page.id}")
    weights = ranking["weights"]
    yield f"puede llegar a {5 ** sum(weights.values()):,} puntos"
    for topic in ranking["topics"]:
        factors = [topic["scores"][name] for name, times in weights.items() for _ in range(times)]
        yield Near(topic["title"], f"Puntos: {math.prod(factors):,}")
        yield f"{' × '.join(map(str, factors))} = {math.prod(factors):,} punto"
        for name, word in FACTORS.items():
            yield Near(topic["title"], f"{word}: {topic['scores'].get(name)}")


def _tell_indicator(survey, quality):
    counts, readers = [survey["counts"][f"{quality}:{one}"] for one in RATINGS], survey["readers"]
    share = list_shares(counts, survey["rounded_to"], (readers, readers))[0]
    return share if share != "–" else f"{write_ends(*find_ends(counts[0], survey['rounded_to'], readers))} de {readers}"


def _write_readers(survey):
    return write_ends(survey["readers"], survey["readers"] + survey["rounded_to"] - 1)


@figures_of("consultations:clarity_surveys")
def tell_surveys(page, data):
    for survey in data.api("ratings"):
        yield Near(survey["title"], f"Respuestas: {_write_readers(survey)}")
        for quality, name in QUALITIES.items():
            yield Near(survey["title"], f"{name}: {_tell_indicator(survey, quality)}")


@figures_of("consultations:clarity")
def tell_survey(page, data):
    with suppress(FileNotFoundError):
        survey = data.json(f"/api/v1/ratings/{page.id}")
        counts, step, readers = survey["counts"], survey["rounded_to"], survey["readers"]
        yield from (f"{_write_readers(survey)} Respuestas", BATCH.format(readers))
        for quality, name in QUALITIES.items():
            yield f"{_tell_indicator(survey, quality)} {name}"
            rows = [(label, counts[f"{quality}:{one}"]) for one, label in RATINGS.items()]
            yield from draw_bars(rows, step, (readers, readers), readers)
        for name, count in counts.items():
            kind, _colon, when = name.partition(":")
            ends = find_ends(count, step, readers)
            if kind == "channel":
                yield f"Cuántos: {write_ends(*ends)}"
            elif kind == "quarter":
                yield Near(when[:4], f"Respuestas contadas: {write_ends(*ends)}")
                yield Near(when[:4], f"Sí a las tres: {list_shares([counts[f'plain:{when}']], step, ends)[0]}")
    yield Label(r"Trimestre \d|T\d")


def _bound_answers(programme, steps):
    answered = programme["answered"]
    return answered, max(min(answered + steps * (programme["rounded_to"] - 1), programme["deliveries"]), answered)


@figures_of("consultations:programmes")
def tell_programmes(page, data):
    for one in data.api("programmes"):
        whole = find_ends(one["whole"], one["rounded_to"], _bound_answers(one, 1)[1])
        yield Near(one["title"], f"Entregas declaradas: {one['deliveries']:,}")
        yield Near(one["title"], f"Entregas con respuesta: {write_ends(*_bound_answers(one, 2))}")
        yield Near(one["title"], f"Se recibió completo: {write_ends(*whole)}")


@figures_of("consultations:programme")
def tell_programme(page, data):
    with suppress(FileNotFoundError):
        one = data.json(f"/api/v1/programmes/{page.id}")
        answers, counted = _bound_answers(one, 2), _bound_answers(one, 1)
        yield from (f"{one['deliveries']:,} Entregas declaradas", f"{write_ends(*answers)} Entregas con respuesta")
        yield f"{write_share(*(Fraction(end, one['deliveries'] or 1) for end in answers))} Tasa de respuesta"
        rows = [(label, one[name]) for name, label in OUTCOMES.items()]
        yield from draw_bars(rows, one["rounded_to"], counted, counted[1])
