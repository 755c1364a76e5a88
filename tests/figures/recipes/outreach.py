"""Where outreach reached, printed copies, replies and the reports of networks."""

from __future__ import annotations

from collections import Counter
from decimal import Decimal

from tests.figures.site import Label, Near, NotOpen, figures_of, percent

REACHES = {"events": "Tuvo eventos", "material": "sin evento registrado", "nobody": "Sin visita registrada"}
TALLIES = {
    "received": "Mensajes recibidos",
    "in_time": "Dentro del plazo",
    "backdated": "Respuestas anotadas después",
    "waiting": "Siguen esperando",
    "overdue": "Atrasados",
    "set_aside": "Cerrados sin respuesta",
    "answer_days": "en días hábiles",
}


def read_own(page, data, name):
    return [one for one in data.api(name) if f"/{page.place}/" in one["url"]]


def read_item(page, data, name):
    return [one for one in data.api(name) if one["id"] == page.arguments.get("public_id")]


def count_copies(handouts):
    return sum(row["copies"] for one in handouts for row in one["rows"])


@figures_of("outreach:front", "outreach:coverage")
def count_coverage(page, data):
    rows = data.csv(f"/{page.place}/cobertura.csv")
    reaches = Counter(
        "events" if int(one["events"]) else "material" if int(one["copies"]) else "nobody" for one in rows
    )
    yield f"al menos a {len(rows) - reaches['nobody']} de … {len(rows)}"
    yield from (f"{words}: {reaches[code]}" for code, words in REACHES.items())
    for one in rows:
        yield Near(one["area"], f"Eventos registrados: {one['events']}")
        yield Near(one["area"], f"Ejemplares impresos: {int(one['copies']):,}")
    stops = {(one["gathering"], one["area"]) for one in read_own(page, data, "outings") if one["gathering"]}
    placed = sum(int(one["events"]) for one in rows) - len(stops) + len(dict(stops))  # a tour counts once
    copies = count_copies(read_own(page, data, "handouts"))
    yield f"{copies:,} Ejemplares registrados"
    yield f"De {copies - sum(int(one['copies']) for one in rows)} ejemplar"
    yield Label(r"^Página \d+ de \d+$")
    if rows:
        yield f"De {rows[0]['unplaced_events']} evento"
        yield f"{placed + int(rows[0]['unplaced_events']):,} Eventos presenciales"
    else:
        yield NotOpen(r"\d+ (evento|Eventos)", "A municipality whose events name no area has no row in this table.")


@figures_of("outreach:handouts", "outreach:item")
def sum_handouts(page, data):
    own = read_own(page, data, "handouts")
    if page.name == "outreach:item":
        own = read_item(page, data, "handouts") or [one for one in own if str(one["campaign"]).endswith(page.id)]
    yield f"{count_copies(own):,} Ejemplares entregados"
    yield f"{count_copies(one for one in own if one['gathering']):,} En eventos"
    yield f"{count_copies(one for one in own if not one['gathering']):,} En otras entregas"
    for one in own:
        yield Near("Total" if page.name == "outreach:item" else one["title"], f"impresos: {count_copies([one]):,}")
        yield from (Near(row["recipient"], f"impresos: {row['copies']:,}") for row in one["rows"])


@figures_of("outreach:item")
def count_attendees(page, data):
    for launch in read_item(page, data, "launches"):
        yield from (f"asistentes: {one['people']:,}" for one in data.api("gatherings", urn=launch["gathering"]))


def write_wait(minutes):
    parts = ((minutes // 1440, "d"), (minutes // 60 % 24, "h"), (minutes % 60, "min"))
    return " ".join(f"{count} {unit}" for count, unit in parts if count) or "0 min"


@figures_of("outreach:front", "outreach:replies")
def sum_replies(page, data):
    tallies = read_own(page, data, "replies")
    months = [one for one in tallies if one["month"]]
    total = {name: sum(one[name] for one in months) for name in (*TALLIES, "answered")}
    for one in months:
        yield from (f"{words}: {one[name]}" for name, words in TALLIES.items())
        yield f"Con respuesta: {one['answered']} de {one['received']} ({percent(one['answered'], one['received'])})"
    for wait in (write_wait(one["median_minutes"]) for one in tallies if one["median_minutes"] is not None):
        yield from (f"Espera mediana …: {wait}", f"{wait} Espera mediana")
    answered = f"{total['answered']} de {total['received']}"
    yield f"Mensajes con respuesta: {answered}"
    yield f"{percent(total['answered'], total['received'])} Con respuesta {answered}"
    yield from (f"{TALLIES[name]}: {total[name]}" for name in ("in_time", "backdated", "overdue"))
    yield from (f"{total[name]} {TALLIES[name]}" for name in ("waiting", "set_aside"))
    reasons = sum((Counter(one["reasons"]) for one in months), Counter())
    yield from (Near("Cerrados sin respuesta", f": {count}") for count in reasons.values())
    yield Label(r"Días hábiles para responder: \d+")
    yield NotOpen(r": \d+ a \d+$", "Messages are private, and their topics with them.")


def write_figure(one):
    return f"{'≈' if one['margin'] else ''}{Decimal(one['value']):,}"


def sum_networks(report, metrics):
    """Sum the first of some metrics that each network has, no finer than its coarsest figure."""
    wholes = [one for one in report["figures"] if one["part"] == "whole" and one["value"]]
    found = {one["network"]: one for metric in reversed(metrics) for one in wholes if one["metric"] == metric}
    parts = [one for one in found.values() if one["network"] != "all"] or found.values()
    total, margin = (sum(Decimal(one[name] or 0) for one in parts) for name in ("value", "margin"))
    return f"unas {round(int(total), -margin.adjusted()):,}" if margin else f"{total:,}"


@figures_of("outreach:front", "outreach:social_reports", "outreach:item")
def sum_social_reports(page, data):
    for report in (read_item if page.name == "outreach:item" else read_own)(page, data, "social_reports"):
        yield f"apareció {sum_networks(report, ('impressions', 'views'))} veces"
        yield f"dio clic {sum_networks(report, ('engagements', 'responses'))} veces"
        doubts = sum(not one["answer"] for one in report["doubts"])
        yield from (f"Dudas abiertas: {doubts}", f"abierta… {doubts} duda")


@figures_of("outreach:item")
def copy_social_figures(page, data):
    """The figures of a network are its own word: each must be in the report's data as it is shown."""
    for report in read_item(page, data, "social_reports"):
        for one in (one for one in report["figures"] if one["value"]):
            yield Near("", f": {write_figure(one)}")
            if one["part"] == "whole":
                yield Near("", f"{write_figure(one)} …")
            if one["change"] not in ("", "no-base"):
                yield f"Variación: {Decimal(one['change']):+,} %"
            if one["before"]:
                yield f"antes, {Decimal(one['before']):,}"
        for one in (*report["sums"], *report["doubts"]):
            yield from (Near("", one[name]) for name in ("said", "found") if one[name] and one in report["doubts"])
            yield Near("", f": {one['found']}")
        yield Label(r"hasta 15 grupos|menos de 5 personas")
