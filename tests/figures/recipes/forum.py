"""Bodies, their sessions and attendance, and the minimum requirements."""

from __future__ import annotations

import math
import re
from collections import Counter, defaultdict
from fractions import Fraction

from tests.figures.site import Label, Near, NotOpen, figures_of, percent

SECTORS = {"government": "Gobierno", "civil-society": "Sociedad civil"}
SEXES = {"women": "Mujeres", "men": "Hombres"}
THRESHOLDS = {"any": 0, "third": "1/3", "half": "1/2", "two-thirds": "2/3", "three-quarters": "3/4", "all": 1}
LIGHTS = {"unmet": "Sin acreditar", "waiting": "Aún no toca", "unknown": "no puede saberlo"}
# A list of the API, the words before a figure of each of its rows, and that figure.
CELLS = {
    "votes": {"A favor": "yes", "En contra": "no", "Abstenciones": "abstain"},
    "acts": {"Adendas": "addenda"},
    "reforms": {"Temas de la reforma": "topics"},
    "rotations": {"Meses de cada turno": "months"},
    "interests": {"Cuántas personas firman": "signatories"},
}


def list_seats(body, data):
    day = body["dissolved_on"] or str(data.today)
    return [one for one in body["seats"] if (one["starts_on"] or day) <= day <= (one["ends_on"] or day)]


def is_sitting(member, data):
    day = str(data.today)
    return member["state"] == "accredited" and day <= (member["term_ends_on"] or day)


def write_vacant(body, data):
    seats = {one["urn"] for one in list_seats(body, data)}
    held = {one["seat"] for one in data.api("members") if is_sitting(one, data)}
    return f"sin ocupante registrado: {len(seats - held)} de {len(seats)}"


@figures_of("forum:*")
def copy_cells(page, data):
    name = page.name.partition(":")[2]
    for table, columns in ((table, columns) for table, columns in CELLS.items() if name in (table, table[:-1])):
        for row in (one for one in data.api(table) if page.arguments.get("public_id") in (None, one["id"])):
            title = row.get("question") or row.get("title") or "" if name == table else ""
            for words, value in ((words, row[column]) for words, column in columns.items()):
                yield Near(title, f"{words}: {len(value) if isinstance(value, list) else value}")


@figures_of("forum:bodies", "forum:commissions")
def count_seats(page, data):
    yield from (Near(one["name"], f"Cargos: {len(list_seats(one, data))}") for one in data.api("bodies"))


@figures_of("forum:body", "forum:commission", "forum:procedure")
def count_quorum(page, data):
    body = data.json(f"/api/v1/bodies/{page.id}")
    rules, seats = body["procedure"], sum(one["counts"] for one in list_seats(body, data))
    first, second = (
        seats // 2 + 1 if one == "majority" else max(math.ceil(seats * Fraction(THRESHOLDS[one])), 1)
        for one in (rules["quorum"], rules["second_quorum"])
    )
    yield from (f"{first} de {seats} integrantes deben", f"deben asistir?…: {first} de {seats}")
    yield f"segunda convocatoria?…: {second} de {seats}"
    yield "ordinaria, {notice_days} … {urgent_notice_days} … {second_notice_days} día".format(**rules)
    yield from (f"tras {rules['most_absences']} falta", f"{rules['term_months']} mes", f"{rules['most_renewals']} ve")


@figures_of("forum:body", "forum:commission")
def weigh_seats(page, data):
    body = data.json(f"/api/v1/bodies/{page.id}")
    yield write_vacant(body, data)
    for sector, count in Counter(one["sector"] for one in list_seats(body, data)).items():
        yield Near(SECTORS.get(sector, ""), f"Cargos: {count}")
    own = [one for one in data.csv(f"/{page.place}/integrantes.csv") if one["body"] == body["name"]]
    for capacity, words in (("titular", "Titulares"), ("substitute", "Suplentes")):
        sexes = Counter(one["sex"] for one in own if one["capacity"] == capacity and is_sitting(one, data))
        yield from (Near(SEXES.get(sex, ""), f"{words}: {sexes[sex]}") for sex in {*sexes, *SEXES})


@figures_of("forum:session", "forum:live", "forum:act", "forum:act_reading", "forum:agreement", "forum:body")
def count_votes(page, data):
    sessions = {one["urn"] for one in data.api("sessions") if page.id in one["urn"] + one["body"]}
    sessions |= {one["session"] for one in data.api("agreements", id=page.id)}
    for one in (one for one in data.api("votes") if one["session"] in sessions):
        cast = Counter(one["ballots"].values()) or one
        yield f"Por unanimidad: {cast['yes']}"
        yield f"{cast['yes']} a favor, {cast['no']} en contra, {cast['abstain']} en abstención"
        yield f"A favor… {cast['yes']}… en contra… {cast['no']}… abstenciones… {cast['abstain']}"


@figures_of("forum:session", "forum:live", "forum:act", "forum:act_reading")
def copy_session(page, data):
    session = data.json(f"/{page.place}/sesiones/{page.id}.json")
    yield f"anticipación: {session['notice_given']}. La regla pide {session['notice_owed']}"
    if quorum := data.json(f"/api/v1/sessions/{page.id}")["quorum"]:
        yield "{present} de …{seats} integrantes…mínimo… {needed}".format(**quorum)
        yield "{present} de …{seats} integrantes…se requ… {needed}".format(**quorum)
        marks = (one for one in data.csv(f"/{page.place}/asistencia.csv") if one["session_urn"].endswith(page.id))
        came = sum(one["presence"] in ("titular", "substitute") for one in marks)
        yield from (f"Integrantes que cuentan: {one} de {quorum['seats']}" for one in (quorum["present"], came))


@figures_of("forum:agreements")
def count_agreements(page, data):
    rows = data.csv(f"/{page.place}/acuerdos.csv")
    states = Counter(one["state"] for one in rows)
    late = sum(one["state"] == "pending" and "" < one["due_on"] < str(data.today) for one in rows)
    yield f"{states['pending'] + states['reported']} Acuerdos abiertos"
    yield from (f"{late} De esos, atrasados", f"{states['fulfilled']} Acuerdos cumplidos")


@figures_of("forum:attendance")
def count_attendance(page, data):
    seats = {one["urn"] for one in data.json(f"/api/v1/bodies/{page.id}")["seats"]}
    rolls = defaultdict(list)
    for one in (one for one in data.csv(f"/{page.place}/asistencia.csv") if one["seat_urn"] in seats):
        rolls[one["seat"], one["seat_urn"]].append(one["presence"])  # the newest first
    for (label, _urn), marks in rolls.items():
        came, held = marks.count("titular") + marks.count("substitute"), len(marks) - marks.count("vacant")
        run = next((place for place, one in enumerate(marks) if one != "absent"), len(marks))
        said = (f"a {came} de {held} ({percent(came, held)})", f"vacante: {len(marks) - held}", f"seguidas {run}")
        yield from (Near(label, one) for one in said)


@figures_of("forum:standards")
def count_lights(page, data):
    board = data.json(f"/{page.place}/requisitos-minimos.json")
    asked = board["requirements"]
    lights = Counter(one["light"] for one in asked)
    yield f"acredita {lights['met'] + lights['soon']} de {len(asked)} requisitos"
    yield from (f"{words}: {lights[light]}" for light, words in LIGHTS.items())
    yield f"avisa {board['warning_days']} días antes"
    yield Label(r"^\d\.\d ·|· \d\.\d$|[Rr]equisito \d\.\d")
    for body in data.api("bodies"):
        sectors = Counter(one["sector"] for one in list_seats(body, data))
        yield f"Cargos de {body['name']}: {sectors.total()}. …: {sectors['government']}. …: {sectors['civil-society']}"
        yield write_vacant(body, data)
    # What other apps count for a light is held against the JSON's own sentence, without its days.
    for one in (one for one in asked if one["key"] != "stakeholders"):
        parts = (part for said in (one["says"], *one["notes"]) for part in re.split(r"\d\d/\d\d/\d{4}", said))
        yield from (part.strip(" .,;") for part in parts if re.search(r"\d", part))


@figures_of("forum:body", "forum:contact_points")
def skip_contacts(page, data):
    yield NotOpen(r"A \d+ instituci\w+ les? falta", "A contact point is private unless its institution publishes it.")


@figures_of("forum:express_interest", "forum:reform", "forum:act")
def skip_labels(page, data):
    yield Label(r"se borran a los \d+ días|^Tema \d+|[Aa]denda \d+")
