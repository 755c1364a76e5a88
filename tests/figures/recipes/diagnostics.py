"""Diagnoses, reports of requests, candidate practices, and what others measure."""

from __future__ import annotations

from decimal import ROUND_HALF_UP, Decimal

from tests.figures.ranges import find_ends, write_ends
from tests.figures.site import Label, Near, figures_of, percent

SIGNS = {">=": "al menos ", "<=": "a lo sumo ", ">": "más de ", "<": "menos de ", "~": "…", "": ""}
PANORAMA = {"adopting": "Entidades que participan", "plans": "Planes de acción locales", "commitments": "Compromisos"}


def _divide(top, bottom):
    return (Decimal(top) / Decimal(bottom)).quantize(Decimal("0.1"), ROUND_HALF_UP)


def _count_progress(study):
    return (sum(one[name] for one in study["participation"]) for name in ("count", "of"))


@figures_of("diagnostics:diagnoses")
def tell_progress(page, data):
    for study in data.api("diagnoses"):
        yield Near(study["title"], "respondieron: {} de {}".format(*_count_progress(study)))


@figures_of("diagnostics:diagnosis")
def tell_diagnosis(page, data):
    study = data.json(f"/api/v1/diagnoses/{page.id}")
    answered, asked = _count_progress(study)
    yield from (f"{answered} Instituciones que respondieron", f"{asked} Instituciones consultadas")
    yield from (f"{percent(answered, asked)} Tasa de respuesta", f"llegaron en papel: {study['on_paper']}")
    for area in study["participation"]:
        yield f"{area['label']} ({area['of'] - area['count']})"
        yield Near(area["label"], f"respondieron: {area['count']} de {area['of']}")
        yield Near(area["label"], f"Tasa de respuesta: {percent(area['count'], area['of'])}")
    for table in study["figures"]:
        yield f"{table['answered']} instituci… respondi"
        ranked = [one["count"] for one in table["rows"] if one["rank"]]
        for row in table["rows"]:
            place = 1 + sum(one > row["count"] for one in ranked)
            said = (f"Instituciones: {row['count']}", f"%: {percent(row['count'], row['of'])}", f"Lugar {place}")
            yield from (Near(row["label"], one) for one in (*said, f"{row['count']} de {row['of']}"))


@figures_of("diagnostics:request_report")
def tell_requests(page, data):
    whole, *bodies = data.json(f"/api/v1/demands/{page.id}")["figures"]
    received = whole["received"]
    yield f"{received:,} Solicitudes recibidas"
    yield f"solo en el total: {received - sum(one['received'] for one in bodies):,}"
    for name, words in (("without_topic", "Sin tema"), ("personal", "De datos personales")):
        yield f"{write_ends(*find_ends(whole[name], 5, received))} {words}"
    told = {one["topic"]: one["requests"] for one in whole["ranking"]}
    for topic in data.json(f"/api/v1/demands/{page.id}")["topics"]:
        yield Near(topic["name"], f"Solicitudes: {write_ends(*find_ends(told.get(topic['name']), 5, received))}")
    for body in bodies:
        name = data.json(f"/api/v1/institutions/{body['institution'].rpartition(':')[2]}")["name"]
        yield Near(name, f"Solicitudes recibidas: {body['received']:,}")
        if body["staff"] is not None:
            yield Near(name, f"Personas que responden: {float(body['staff']):g}")
        if float(body["staff"] or 0):
            yield Near(name, f"Solicitudes por persona: {_divide(body['received'], body['staff']):,}")


def _weigh_need(need):
    """Return the points of each source, and those that are added: the strongest of each kind."""
    counted = [one for one in need["sources"] if one["count"]]
    points = [(one, _divide(need["weights"][one["kind"]] * one["count"], one["most"])) for one in counted]
    return points, sorted({one["kind"]: n for one, n in sorted(points, key=lambda pair: pair[1])}.values())[::-1]


@figures_of("diagnostics:candidates", "diagnostics:diagnosis")
def tell_weights(page, data):
    yield from (Near(one["title"], f"Peso: {sum(_weigh_need(one)[1])}") for one in data.api("candidates"))


@figures_of("diagnostics:candidate")
def tell_candidate(page, data):
    for need in data.api("candidates", id=page.id):
        points, added = _weigh_need(need)
        yield f"{sum(added)} de {sum(need['weights'].values())} puntos"
        yield from (f"Peso: {' + '.join(map(str, added))} = {sum(added)}", f"Peso: {sum(added)}")
        for one, n in points:
            yield f"conteo: {need['weights'][one['kind']]} × {one['count']:,} ÷ {one['most']:,} = {n}"
            yield from [f"Conteo real: {write_ends(one['low'], one['high'])}"] if one.get("high") else ()


def _write_stated(count):
    digits = count.lstrip("<=>~")
    return f"{SIGNS[count.removesuffix(digits)]}{int(digits):,}" if digits else "…"


@figures_of("diagnostics:panoramas", "diagnostics:panorama")
def tell_panorama(page, data):
    for one in data.api("panoramas"):
        for name, words in PANORAMA.items():
            yield from (
                Near(one["title"], f"{words}: {_write_stated(one[name])}"),
                f"{_write_stated(one[name])} {words}",
            )
        yield from [f"32 entidades…: …{32 - int(one['adopting'].lstrip('<=>~'))}."] if one["adopting"] else ()


@figures_of("diagnostics:indices", "diagnostics:index")
def tell_index(page, data):
    yield Label(r"Escala: .*")
    for index in data.api("indices", id=page.id) if page.name == "diagnostics:index" else ():
        before = {}
        for edition in index["editions"]:
            yield f"Universo: {_write_stated(edition['universe'])}"
            for one in edition["values"]:
                value = Decimal(one["value"])
                yield from (Near(words, f"Valor: …{value:,}") for words in (one["entity"], edition["name"]))
                if one["entity"] in before:
                    change = (value - before[one["entity"]]) * (100 if index["scale"] == "0-1" else 1)
                    yield f"Diferencia: …{abs(change).normalize():,f}"
                before[one["entity"]] = value
