"""What commitments state, in their forms and side by side; and their events, evaluations and formats."""

from __future__ import annotations

import math
import re
from collections import Counter, defaultdict
from fractions import Fraction

from tests.figures.promises import list_promises
from tests.figures.recipes.gatherings import LESSONS, SEXES, count_people
from tests.figures.site import Label, Near, days_between, figures_of

LINKS = {"empty": "no hay liga", "unchecked": "no se revisa", "malformed": "escrita…", "broken": "Rota…"}
SECTORS = {"government": "Gobierno", "civil-society": "Sociedad civil", "academia": "Academia", "other": "Otro…"}


def of_page(page, data):
    """Return the commitments of the page's plan, commitment or place."""
    found = list_promises(data, page.place)
    own = page.arguments.get("public_id")
    return [one for one in found if own in (None, one.row["id"], one.row["plan"][-10:])]


def read_own(page, data):
    return data.csv(page.path + ("&" if "?" in page.path else "?") + "formato=csv")


def split_whole(weights):
    if None in weights or not any(map(float, weights)):
        return [Fraction(1, len(weights)) for _one in weights]
    return [Fraction(str(one)) / sum(Fraction(str(each)) for each in weights) for one in weights]


def round_up(value):
    return math.floor(value + Fraction(1, 2))


def count_months(first, last):
    """Count the calendar months touched, both ends included."""
    return (int(last[:4]) - int(first[:4])) * 12 + int(last[5:7]) - int(first[5:7]) + 1


def quote_text(text):
    """Yield the amounts that a commitment's own text states."""
    if text.get("start") and text.get("end"):
        months = count_months(text["start"], text["end"])
        yield from (f"({months} mes", f"{months} meses en total")
    for one in text.get("baselines", ()):
        yield Near(one["name"], f"Valor: {one['value_text']}")
        if one["comparison"] is not None:
            yield Near(one["name"], f"Comparado con: {one['comparison']}")
    for one in (one for one in text.get("resources", ()) if one["count"] is not None):
        yield from (f"Cuántos: {one['count']}", Near(one["text"], f"{one['count']} {one['unit']}"))
    for one in (*text.get("key_actions", ()), *text.get("milestones", ())):
        if one["weight"] is not None:
            yield from (Near(one["title"], f"Peso: {one['weight']} %"), Near(one["title"], f"· {one['weight']} ·"))
        if one.get("target") is not None:
            yield Near(one["title"], f"Meta: {one['target']} {one['unit']}")
    for one in text.get("shares", ()):
        steps = len(one["milestones"])
        yield Near(one["name"], f"Mínimo: {one['minimum']} de {steps}")
        if one["minimum"] in (None, steps):
            yield Near(one["name"], f"Mínimo: Los {steps}")
    yield from name_parts(text)


def name_parts(text):
    """Yield the numbers by which a text calls its parts, before their titles."""
    for one in (*text.get("key_actions", ()), *text.get("milestones", ())):
        yield Label(rf"(?<!\d){re.escape(one['label'])}\.?(?: ·)? {re.escape(one['title'][:1])}")


def read_texts(data, thing):
    """Return every published text of a commitment, drafts under review included."""
    told = [one for name in ("versions", "reviews") for one in data.api(name) if one["thing"].endswith(thing)]
    return [data.json(f"/textos/{digest}.json") for digest in dict.fromkeys(one["sha256"] for one in told)]


@figures_of("plans:sheet", "plans:review", "plans:version")
def tell_form(page, data):
    yield Label(r"^\d+$|^(?:Número|Clave): [\d.]+$|^Objetivo: \d+\. |^Meta: \d+\.\w+$")  # sections, goals and codes
    for text in read_texts(data, page.id):
        yield from quote_text(text)


@figures_of("plans:amendments")
def weigh_first_and_now(page, data):
    versions = data.api("versions", kind="published")
    first = next(data.json(one["text_url"]) for one in versions if one["thing"].endswith(page.id))
    for text in (first, of_page(page, data)[0].text):
        actions = text["key_actions"] or [{"id": None, "weight": None}]
        for action, share in zip(actions, split_whole([one["weight"] for one in actions]), strict=True):
            steps = [one for one in text["milestones"] if one["key_action"] == action["id"]]
            for step, own in zip(steps, split_whole([one["weight"] for one in steps]), strict=True):
                yield Near(step["title"], f"· {round_up(1000 * share * own) / 10:g} %")


@figures_of("plans:versions")
def count_comments(page, data):
    said = [one for one in data.api("contributions") if one["about"].endswith(page.id)]
    yield f"{sum(one['purpose'] == 'review' and one['state'] == 'shown' for one in said)} comentario"


@figures_of("plans:dictionary")
def skip_meanings(page, data):
    yield Label(r"^Significado: .+")


def count_rows(rows):
    return f"{len(rows):,} rengl"


@figures_of("tracking:sdgs", "tracking:place_sdgs")
def count_goals(page, data):
    links = [(one["goal"], one["target"], it.row["id"]) for it in of_page(page, data) for one in it.row["sdgs"]]
    goals = Counter(target or goal for goal, target, _commitment in set(links))
    yield from (count_rows(goals), Label(r"^ODS \d+\.\w+:"))
    yield from (Near(f"ODS {goal}:", f"Cuántos: {count}") for goal, count in goals.items())


@figures_of("tracking:alignment")
def count_citations(page, data):
    names = ("kind", "instrument", "period", "axis", "code", "article", "fraction")
    cited = [one for promise in of_page(page, data) for one in promise.text.get("citations", ())]
    yield count_rows({tuple(one[name].lower() for name in names) for one in cited})
    yield Label(r"^(?:Código o artículo|Eje): .+")


@figures_of(*(f"tracking:{one}" for one in ("risks", "baselines", "resources", "inclusion")))
def count_stated(page, data):
    texts, which = [one.text for one in of_page(page, data)], page.name.split(":")[1]
    yield count_rows(
        [one for text in texts for one in text.get(which, ())] if which in ("risks", "baselines") else texts
    )
    yield from (one for text in texts for one in quote_text(text))
    groups = Counter(one["name"] for text in texts for one in text.get("classifications", ()))
    assured = Counter(text.get("resources_assured") or "" for text in texts)
    groups |= {"Sí": assured["yes"], "No": assured["no"], "parte": assured["partly"], "Sin decir": assured[""]}
    yield from (f"{name}: {count}" for name, count in groups.items())
    staff = (one["count"] or 0 for text in texts for one in text.get("resources", ()) if one["kind"] == "staff")
    yield f"se mencionan en total: {sum(map(float, staff)):g}"


@figures_of("tracking:stakeholders")
def count_parties(page, data):
    rows = read_own(page, data)
    yield count_rows(rows)
    yield from (f"{name}: {count}" for name, count in Counter(one["sector"] for one in rows).items())
    steps = [one["parties"] for promise in of_page(page, data) for one in promise.text.get("milestones", ())]
    for row in rows:
        own = row["institution"] or row["name"]
        named = sum(any(own in ((one["institution"] or "")[-10:], one["name"]) for one in some) for some in steps)
        yield Near(row["name"], f"Pasos que…: {named}")


@figures_of("tracking:links", "tracking:deliverables")
def count_links(page, data):
    rows = read_own(page, data)
    states = Counter(one["state"] for one in rows)
    yield from (count_rows(rows), *(f"{words}: {states[state]}" for state, words in LINKS.items()))


@figures_of("tracking:origins", "tracking:roadmap")
def skip_places(page, data):
    yield Label(r"^\d+(?:\.\d+)* (?=[A-ZÁÉÍÓÚ])")


@figures_of("tracking:accountability")
def count_attendance(page, data):
    linked = {one["gathering"] for one in data.api("occasions") if one["commitment"].endswith(page.id)}
    events = [one for one in data.api("gatherings") if one["urn"] in linked]
    yield from (Near(one["title"], f"{count_people(one)} persona") for one in events)
    yield f"{sum(map(count_people, events)):,} asistencia"
    rows = [row for one in events for row in one["attendance"]]
    for sector in (None, *(one["sector"] for one in rows)):
        counts = {
            words: sum(one[sex] for one in rows if sector in (None, one["sector"])) for sex, words in SEXES.items()
        }
        yield from (*(f"{words}: {count}" for words, count in counts.items()), f"En total: {sum(counts.values())}")
    kinds = Counter(one["kind"] for one in data.api("lessons") if one["gathering"] in linked)
    yield from (f"{words} {kinds[kind]}" for kind, words in LESSONS.items())


@figures_of("tracking:evaluation")
def average_scores(page, data):
    yield Label(r" de \d+ a \d+\.?$")  # the scale
    for told in data.api("evaluations", id=page.arguments["evaluation_id"]):
        for criterion in told["criteria"]:
            name, scores = criterion["name"], defaultdict(list)
            for who in told["evaluators"]:
                for one in (one for one in who["scores"] if one["criterion"] == criterion["number"]):
                    scores[who["sector"]].append(one["score"])
                    scores[""].append(one["score"])
                    yield f"{name}: {one['score']}"
            for sector, own in scores.items():
                mean = f"{round_up(Fraction(10 * sum(own), len(own))) / 10:.1f}"
                yield f"{SECTORS[sector]} {mean}" if sector else f"{name}: {mean}"
                said = (f"Promedio: {mean}", f"a: {min(own)} – {max(own)}", f"evalúan: {len(own)}")
                yield from (Near(SECTORS.get(sector, ""), one) for one in said)


@figures_of("tracking:observations")
def count_days_open(page, data):
    for one in data.api("formats", id=page.arguments["format_id"])[0]["windows"]:
        yield f"({days_between(one['opens_on'], one['closes_on'])} día"


@figures_of("tracking:compare_formats")
def quote_compared(page, data):
    for one in data.csv(page.path.partition("?")[0].rstrip("/") + ".csv"):
        if one["answer"].isdigit():
            yield f"{one['axis']}: {int(one['answer']):,} {one['unit']}"


@figures_of("tracking:filled_format")
def quote_answers(page, data):
    for told in data.api("filled-formats", id=page.arguments["filled_id"]):
        answers = [one for one in told["document"]["answers"] if str(one["value"]).isdigit()]
        yield from (f"{one['question']} {int(one['value']):,}" for one in answers)
        yield from (f". {int(one['value']):,} conjunto" for one in answers if one["code"] == "datasets-count")
