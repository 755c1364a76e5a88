"""The pages that show several apps together, and the one sentence wherever it stands."""

from __future__ import annotations

from collections import Counter
from datetime import datetime
from zoneinfo import ZoneInfo

from tests.figures.institutions import list_owed, tell_institution
from tests.figures.promises import list_promises, list_steps, tell_amended, tell_commitment, tell_score, tell_steps
from tests.figures.recipes.catalogue import of_place
from tests.figures.recipes.record import tell_entries
from tests.figures.recipes.reports import read_year, tell_answer, tell_news
from tests.figures.site import Label, Near, NotOpen, days_between, figures_of
from tests.figures.tables import quote_numbers

FACES = {
    "finished": "Verificado",
    "claim": "Reportado, sin verificar",
    "in-progress": "En progreso",
    "stuck": "Atorado",
    "incomplete": "Incompleto",
    "not-started": "Sin empezar o sin informe",
}


@figures_of("tracking:*", "portal:*")
def tell_sentences(page, data):
    """A sentence holds on the page of its own thing, and elsewhere beside that thing's name."""
    own = page.arguments.get("public_id") or page.place
    things = [(one.row["id"], one.row["title"], [*tell_commitment(one)]) for one in list_promises(data)]
    for kind, name in (("plan", "plans"), ("jurisdiction", "jurisdictions")):
        for row in data.api(name):
            if found := list_promises(data, **{kind: row["urn"]}):
                phrases = [*tell_score(found), *tell_steps(list_steps(found))]
                things.append((row.get("slug", row["id"]), row["name"], phrases))
    for key, title, phrases in things:
        yield from (one if key == own else Near(title, one) for one in phrases)


def tell_sums(promises):
    total, silent = len(promises), sum(one.is_late_unreported for one in promises)
    late, unknown = sum(one.delay > 0 for one in promises) - silent, sum(one.is_unknown for one in promises)
    yield from (f"{late:,} de {total:,} … atrasado", f"En {silent:,} de {total:,}… algún paso")
    yield from (f"En {silent:,} más, algún paso", f"{unknown:,} de {total:,} sin informe")
    yield from (f"{unknown:,}, que … plan… pasado", tell_amended(promises))
    yield f"{sum(one.is_kept for one in promises):,} ya se cumpli"
    if total in (late, silent) or not late + silent:
        yield f"{'los' if late + silent else 'Ninguno de los'} {total:,} compromisos"


@figures_of("portal:home", "portal:results")
def add_places(page, data):
    yield from tell_sums(list_promises(data))
    places = {one["urn"]: one for one in data.api("jurisdictions")}
    states = {"Nacionales y otros": []}
    for one in list_promises(data):
        place = places[one.row["jurisdiction"]]
        state = next((at for at in (place, places.get(place["parent"])) if at and at["level"] == "state"), None)
        states.setdefault(state["name"] if state else "Nacionales y otros", []).append(one)
    for name, found in states.items():
        yield from (Near(name, one) for one in tell_sums(found))
        yield Near(name, f"{name[0]}… {sum(one.delay > 0 for one in found)}")  # its tile
    homes = {one["urn"]: one["jurisdiction"] for one in data.api("institutions")}
    for urn, place in places.items():
        others = (one.text.get("shares", ()) for one in list_promises(data) if one.row["jurisdiction"] != urn)
        joined = sum(any(urn in (one["jurisdiction"], homes.get(one["institution"])) for one in own) for own in others)
        yield Near(place["name"], f"Participa en {joined} compromiso… de otro")


@figures_of("portal:late")
def count_late(page, data):
    late = [one for one in list_promises(data) if one.delay]
    yield f"{len(late):,} compromiso… fecha prometida"
    for one in late:
        words = {"accepted": "aceptada", "submitted": "en revisión", "returned": "devuelta"}
        phrases = [f"{sum(step['evidence'][state] for step in one.steps)} {word}" for state, word in words.items()]
        phrases.append(f"{one.delay:,} día")
        yield from (Near(one.row["title"], phrase) for phrase in phrases)


@figures_of("portal:card", "portal:summary", "portal:share")
def tell_card(page, data):
    own = page.arguments.get("public_id")
    found = [one for one in list_promises(data, page.place) if not own or own in one.row["urn"] + one.row["plan"]]
    steps = list_steps(found)
    for body in data.api("institutions", id=own):
        steps = list_owed(data, body)[0]
        yield from tell_institution(data, body)
    faces = Counter(
        "Pasó su fecha, sin informe" if one["part"] == "late_unreported" else FACES[one["status"]] for one in steps
    )
    yield from (f"{face}: {count:,}" for face, count in faces.items())
    yield f"con atraso: {sum(one['part'] == 'late' for one in steps):,}"
    if page.name == "portal:summary":
        yield f"y {sum(one['part'] != 'verified' for one in steps) - 4} más"


@figures_of("portal:groups", "portal:groups_place")
def count_by_group(page, data):
    terms = (one.text["classifications"] for one in list_promises(data, page.place))
    named = [{one["name"] for one in own if one["scheme"] == "vulnerable-group"} for own in terms]
    yield f"Todos los grupos: {sum(map(bool, named))} compromiso"
    yield from (f"{name}: {count} compromiso" for name, count in Counter(one for own in named for one in own).items())


@figures_of("portal:search", "portal:search_place")
def count_hits(page, data):
    found = data.json(page.path.replace("buscar/", "buscar.json"))
    yield f"{found['count'] + len(found['sections']):,} resultado"


@figures_of("portal:participation", "portal:participation_place", "portal:place")
def count_days_left(page, data):
    titles = {one["urn"]: one.get("title") or one["name"] for one in (*data.api("plans"), *data.api("commitments"))}
    days = [(titles.get(one["thing"], ""), one["closes_on"]) for one in data.api("reviews")]
    for name in ("consultations", "appeals", "documents", "programmes"):
        days += [(one.get("title", ""), one.get("closes_on")) for one in of_place(page, data, name)]
    days += [(one["title"], _find_day(one["closes_at"], one["time_zone"])) for one in of_place(page, data, "calls")]
    yield from (Near(title, f"falta… {days_between(data.today, day)} día") for title, day in days if day)
    yield NotOpen(r"\d+ minutos?, sin cuenta", "The site's estimate from the kinds of its questions.")


def _find_day(at, zone):
    return datetime.fromisoformat(at).astimezone(ZoneInfo(zone)).date() if at else None


@figures_of("portal:news", "portal:news_place")
def count_news(page, data):
    yield from tell_entries(page, data)
    yield Label(r"Página \d+ de \d+")
    yield NotOpen(r"[\d,]+ novedad|\w \([\d,]+\)", "The API lists the entries, but not which of them are news.")


@figures_of("portal:results_place")
def tell_years(page, data):
    for year in range(2015, data.today.year + 1):
        rows = read_year(page, data, year)
        if rows:
            yield from (Near(str(year), one) for one in (*tell_answer(rows), *tell_news(rows)))


@figures_of("portal:open_data", "portal:open_data_place")
def quote_descriptions(page, data):
    """A description that is cut short is still what somebody typed."""
    for one in of_place(page, data, "datasets"):
        yield from (Near(one["title"], said.phrase) for said in quote_numbers(one["description"]))
