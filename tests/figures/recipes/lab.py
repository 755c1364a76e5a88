"""Questions, charts, maps and stories, asked again of the tables' CSV; and what pilots and spaces tell."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from decimal import ROUND_HALF_UP, Decimal
from fractions import Fraction
from functools import lru_cache
from itertools import product
from urllib.parse import parse_qsl, urlencode, urlsplit

from tests.figures.recipes.catalogue import list_placed, of_place, say_counts, say_map
from tests.figures.site import Label, Near, NotOpen, figures_of, percent
from tests.figures.tables import NUMBERS, ask, find_table, quote_numbers, read_table, spell, stand_alone, table_of
from tests.figures.tables import write_cell as write

KINDS = {
    "grafica": "Gráficas",
    "pregunta": "Preguntas a los datos",
    "historia": "Historias",
    "mapa": "Mapas",
    "iniciativa": "Iniciativas",
    "piloto": "Proyectos piloto",
}
SECTORS = {"government": "Gobierno", "civil-society": "Sociedad civil", "academia": "Academia"}
PIN = re.compile(r'^\[([^]]+)\]: (\S+)(?: "(.*)")?$', re.MULTILINE)


def read_work(data, work):
    return data.json(work["url"].rstrip("/") + ".json")


@figures_of("lab:front")
def count_works(page, data):
    counted = Counter(one["kind"] for one in of_place(page, data, "works"))
    yield from (f"{label} {counted[kind]}" for kind, label in KINDS.items())


@figures_of("lab:ask", "lab:make_chart")
def ask_again(page, data):
    yield from say_answer(table_of(page, data), page.path.partition("?")[2])


@figures_of("catalogue:dataset", "catalogue:version")
def draw_glance(page, data):
    return _draw_glance(table_of(page, data))


@lru_cache(maxsize=64)
def _draw_glance(table):
    """Ask each quantity by each category, of all rows and of the last year: the page has chosen one of these."""
    kinds = {name: one["kind"] for name, one in table.columns.items()}
    numbers = [name for name, kind in kinds.items() if kind in NUMBERS and table.filled(name)]
    years = [name for name in numbers if 1900 <= min(table.filled(name)) <= max(table.filled(name)) <= 2100]
    groups = [name for name, kind in kinds.items() if kind == "string" and 1 < len(set(table.filled(name))) <= 600]
    groups += [*years, *(name + part for name in kinds if kinds[name] == "date" for part in (".anio", ".mes"))]
    measures = [{}, *({"medir": f"{name}.{word}"} for name in numbers for word in ("suma", "promedio"))]
    limits = [{}, *({f"{name}.es": max(table.filled(name))} for name in years)]
    said = [Label(r"^[\d.,]+ km$")]
    for group, measure, limit in product(groups, measures, limits):
        query = urlencode({"agrupar": group} | measure | limit)
        rows = [row for row in ask(table, query).rows if row[-1] is not None]
        said += [*say_answer(table, query), *(say_answer(table, f"{query}&filas=10") if len(rows) > 10 else ())]
        said += [Near(write(row[0]), f": {one}") for row in rows for one in spell(row[-1])]
        said += [f"{row[0]}…{amount(row[-1])}" for row in rows[:5] if str(row[0])[:1].isalpha()]
    return said


@figures_of("lab:work", "lab:gallery", "lab:agenda", "lab:claims")
def tell_works(page, data):
    kind = {"lab:gallery": "grafica", "lab:agenda": "espacio", "lab:claims": "historia"}.get(page.name)
    for work in of_place(page, data, "works"):
        if work["kind"] == kind if kind else work["id"] == page.id:
            yield from tell_work(data, read_work(data, work))


def tell_work(data, work):
    yield Label(r"CC BY\S* \d\.\d")
    if "wish" in work:
        yield from say_answer(
            read_table(data, work["version"]), urlencode({"sql": work["sql"]}) if work["sql"] else work["wish"]
        )
    if work["kind"] == "historia":
        yield from tell_story(data, work["text"])
    for urn in work["maps"].values() if isinstance(work.get("maps"), dict) else work.get("maps", ()):
        yield from tell_work(data, read_work(data, data.api("works", id=str(urn)[-10:])[0]))
    for layer in (one for one in work.get("layers", ()) if one.get("version")):
        yield from tell_layer(read_table(data, layer["version"]), layer)
    for layer in (one for one in work.get("layers", ()) if one.get("reading") and not one["name"]):
        (url,) = (one["url"] for one in data.api("works", urn=work["id"]))
        places = len(data.json(f"{url}capas/{layer['reading']}.geojson")["features"])
        yield from (f"{layer['title']}: {places:,} lugar", f"Todas las ubicaciones ({places:,})")
    if work.get("capacity"):
        yield f"Personas que caben: {work['capacity']}"
    yield from (f"{one['testers']} ({one['count']:,})" for one in work.get("editions", ()) if one["count"])
    if work["kind"] == "piloto":
        yield from tell_pilot(data, work)


def say_answer(table, query):
    """Yield the table of an answer, the amounts beside its marks, and what its chart says in words."""
    answer = ask(table, query)
    yield from say_counts(table, answer)
    yield Label(r"^−?\d{1,2}(\.\d+)?[0,]*( mill\.| %)?$")  # the round amounts of an axis
    yield f"los {len(answer.rows)} mayores"
    for row in answer.rows:
        beside = row[0] if isinstance(row[0], str) else ""
        for name, value in zip(answer.names, row, strict=True):
            yield from (Near(write(beside), f"{table.title(name)}…: {one}") for one in spell(value))
    amounts = [row[-1] for row in answer.rows if not isinstance(row[-1], str | None)]
    yield stand_alone(
        one + unit for value in amounts for one in (*spell(value), _shorten(value)) for unit in ("", " %")
    )
    keys = answer.names.index("Filas") if "Filas" in answer.names else 1
    rows = [(row[:keys], row[-1]) for row in answer.rows if not isinstance(row[-1], str | None) and len(row) > 1]
    if keys == 1 and rows:
        yield from say_series({key[0]: value for key, value in rows})
    if keys == 2:
        yield from say_several(rows, query)


def _shorten(value):
    return f"{value / 10**6:,.{2 if value < 10**7 else 1}f} mill." if value >= 10**6 else f"{value:,.0f}"


def amount(value):
    return f"{value:,.2f}".rstrip("0").rstrip(".").replace("-", "−")


def say_series(values, name=""):
    """Yield which is highest, next and lowest, what they add up to, and from where to where they go."""
    ranked, whole = sorted(set(values.values())), sum(values.values())
    first, next_, last = (
        next(str(key) for key in values if values[key] == one) for one in (ranked[-1], ranked[-2:][0], ranked[0])
    )
    yield from (f"la cifra más alta: {amount(ranked[-1])}", f"Después, …con {amount(ranked[-2:][0])}")
    yield f"La más baja es la de …: {amount(ranked[0])}"
    yield from (
        f"más alta entre las que se muestran: …{first}…, con {amount(ranked[-1])}",
        f"{next_}, con {amount(ranked[-2:][0])}",
    )
    yield f"más baja entre las que se muestran: …{last}…, con {amount(ranked[0])}"
    yield from (f"Estas {len(values)} cifras suman {amount(whole)}", f"Estas {len(values)}")
    yield f"{first}… aporta el {percent(Fraction(ranked[-1]), Fraction(whole))}"
    start, end = (values[one] for one in (min(values, key=str), max(values, key=str)))
    yield from (f"{name}… de {amount(start)}", f"{min(values, key=str)}) a {amount(end)}")
    if start > 0:
        yield f"Termina {percent(abs(Fraction(end) / Fraction(start) - 1))} {'arriba' if end > start else 'abajo'}"
    yield from (f"punto más alto es {amount(ranked[-1])}", f"más bajo, {amount(ranked[0])}")


def say_several(rows, query):
    """Yield the course of each series and of their sum, and which leads at the end."""
    series, sums = defaultdict(dict), Counter()
    for (period, name), value in rows:
        series[name][period] = value
        sums[period] += value
    for name, values in {**series, "La suma": sums}.items():
        yield from say_series(values, name)
    yield from say_series({name: values[max(sums)] for name, values in series.items() if max(sums) in values})
    yield from (f"y {len(series) - 3} más", f"o {query.count('.es=') - 3} valores más")


def tell_layer(table, layer):
    placed, column, label = list_placed(table), layer["column"], layer["label"]
    yield f"{layer['title']}: {len(placed):,} lugar"
    yield from (f"{layer['title']} ({len(table.rows):,})", f"Todas las ubicaciones ({len(placed):,})")
    yield Label(r"^Página \d+ de \d+$")
    yield from say_map(table, placed, [column] if column and layer["style"] != "category" else [])
    if column:
        named = {row[column]: f"{row.get(label)}, {write(row[column])}" for row in placed if row[column] is not None}
        counted = Counter(row[column] for row in placed)
        yield stand_alone(f"{row.get(label)}, {write(row[column])}" for row in placed)
        yield from (Near("", f"{write(value)} ({times:,})") for value, times in counted.items())
        for word, value in (("alto", max(named)), ("bajo", min(named))):
            yield f"Lo más {word}: " + (
                named[value] if counted[value] == 1 else f"{write(value)}, en {counted[value]} lugares"
            )


def answer_pins(data, text, *, is_newest=False):
    """Yield the name, title, table and address of each question that a story cites."""
    for name, address, title in PIN.findall(text):
        if found := re.search(r"/(\w{10})/v(\d+)/", address):
            yield name, title, find_table(data, found[1], None if is_newest else found[2]), urlsplit(address)


def pick_figure(table, address):
    answer, wanted = ask(table, address.query), dict(parse_qsl(address.fragment))
    row = next(row for row in answer.rows if wanted.get("fila", str(row[0])) == str(row[0]))
    value = row[answer.names.index(wanted["columna"]) if "columna" in wanted else -1]
    return str(value) if wanted.get("columna") == "anio" else write(value)


def tell_story(data, text, *, is_newest=False):
    prose, figures = PIN.sub("", text), 0
    for name, title, table, address in answer_pins(data, text, is_newest=is_newest):
        if name.startswith("cifra"):
            value = pick_figure(table, address)
            prose, figures = prose.replace(f"[{name}]", value), figures + 1
            yield from (Near("", f"{value}: {title}"), Near("", f"{title}: {value}"))
        else:
            yield from say_answer(table, address.query)
    for line in re.sub(r"[*>#]|\[[^]]*\]", "", prose).splitlines():
        yield from quote_numbers(line)
    yield NotOpen(r"Se lee en \d+ minutos|afirma con estos datos \(\d+\)", "It measures the page, and no data.")


@figures_of("lab:rerun_story")
def tell_story_again(page, data):
    text = read_work(data, data.api("works", id=page.id)[0])["text"]
    yield from (*tell_story(data, text), *tell_story(data, text, is_newest=True))
    for is_newest, heading in ((False, "En la historia"), (True, "Con los datos nuevos")):
        for _name, _title, table, address in answer_pins(data, text, is_newest=is_newest):
            yield from (Near(str(row[0]), f"{heading}: {write(row[-1])}") for row in ask(table, address.query).rows)
    old, new = (
        [
            pick_figure(table, address) if name.startswith("cifra") else ask(table, address.query).rows
            for name, _title, table, address in answer_pins(data, text, is_newest=is_newest)
        ]
        for is_newest in (False, True)
    )
    same = sum(one == other for one, other in zip(old, new, strict=True))
    yield f"que cambian: {len(old) - same}. Siguen igual: {same}. Sin respuesta: 0"
    yield Label(r"de la versión \d+ a la \d+")


def tell_pilot(data, work):
    for ranking in data.api("rankings"):
        for topic in (one for one in ranking["topics"] if (work["topic"] or "").endswith(one["id"])):
            yield f"en el lugar {topic['place']} de {len(ranking['topics'])}"
    for evaluation in data.api("evaluations", urn=work["evaluation"]):
        scores = defaultdict(list)
        for evaluator in evaluation["evaluators"]:
            for one in evaluator["scores"]:
                scores[evaluator["sector"], one["criterion"]].append(one["score"])
        for (sector, number), given in scores.items():
            mean = (Decimal(sum(given)) / len(given)).quantize(Decimal("0.1"), ROUND_HALF_UP)
            most = evaluation["criteria"][number - 1]["most"]
            yield f"{SECTORS.get(sector, '')} (…{len(given)} calificaci…) {mean} / {most}"
