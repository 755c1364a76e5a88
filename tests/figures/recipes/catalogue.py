"""Datasets from their own rows, and the catalogue's counts from its lists."""

from __future__ import annotations

import re
from collections import Counter
from datetime import date, timedelta
from decimal import Decimal
from functools import lru_cache
from itertools import count, pairwise

from tests.figures.site import Label, Near, NotOpen, days_between, figures_of, percent
from tests.figures.tables import NUMBERS, ask, quote_numbers, read_table, say_cells, spell, stand_alone, table_of
from tests.figures.tables import write_cell as write

FAMILIES = {
    "intrinsic": "libres de errores",
    "contextual": "completos",
    "accessibility": "sin problemas",
    "coherence": "de forma uniforme",
}
FACETS = {
    "theme": {
        "agri": "Agricultura…",
        "econ": "Economía…",
        "educ": "Educación…",
        "ener": "Energía",
        "envi": "Medio ambiente",
        "gove": "Gobierno y sector público",
        "heal": "Salud",
        "intr": "Asuntos internacionales",
        "just": "Justicia…",
        "regi": "Regiones y ciudades",
        "soci": "Población y sociedad",
        "tech": "Ciencia…",
        "tran": "Transporte",
    },
    "by_sex": {"yes": "Desagregado por sexo", "no": "Sin desagregar por sexo", "not-of-people": "No trata de personas"},
    "frequency": {
        "daily": "Cada día",
        "weekly": "Cada semana",
        "monthly": "Cada mes",
        "quarterly": "Cada tres meses",
        "annual": "Cada año",
        "annual_2": "Cada seis meses",
        "irreg": "Cuando hay novedades",
        "never": "No se actualiza",
    },
    "is_open": {True: "Licencia abierta", False: "Licencia no abierta"},
    "has_gender_focus": {True: "Con perspectiva de género"},
}
USES = {"views": "Visitas", "downloads": "Descargas", "queries": "Consultas", "calls": "Llamadas de programas"}
EXISTENCES = {"open": "Están abiertos", "closed": "Existen, falta abrirlos", "missing": "No existen"}
KEEPINGS = {
    "in-time": "Cumplido a tiempo",
    "late": "Cumplido con atraso",
    "pending": "Pendiente",
    "overdue": "Atrasado",
}


def of_place(page, data, name):
    """Return the rows of a list that belong to a page's place, or all of them."""
    places = {one["urn"] for one in data.api("jurisdictions") if page.place in ("", one["slug"])}
    return [one for one in data.api(name) if one["jurisdiction"] in places]


def list_datasets(page, data):
    return of_place(page, data, "datasets")


def name_institutions(data):
    return {one["urn"]: one["name"] for one in data.api("institutions")}


@figures_of("catalogue:*", "lab:choose_data")
def quote_descriptions(page, data):
    for one in list_datasets(page, data):
        yield from quote_numbers(one["description"])


@figures_of("catalogue:datasets", "catalogue:all_datasets", "catalogue:series", "catalogue:overdue")
def count_datasets(page, data):
    found = [one for one in list_datasets(page, data) if one["version"]]
    current = {one["id"]: data.api("dataset-versions", dataset=one["urn"], number=one["version"])[0] for one in found}
    if word := page.arguments.get("q"):
        found = [one for one in found if word in str([one, current[one["id"]]["columns"]]).lower()]
    late = [one for one in found if one["due_on"] and days_between(one["due_on"], data.today) > 0]
    names = name_institutions(data) | {one["urn"]: one["name"] for one in data.api("jurisdictions")}
    roles = [{column["role"] for column in one["columns"]} for one in (current[one["id"]] for one in found)]
    yield f"{len(found)} conjunto…de datos"
    yield from (f"{len(late)} conjunto…no se ha", f"Página 1 de {-(-len(found) // 20)}")
    yield NotOpen(r"^Ver \d+ más", "It counts the choices that are folded right below it.")
    yield f"Actualización atrasada {len(late)}"
    yield f"Sin atraso, o sin fecha para actualizarse {len(found) - len(late)}"
    yield f"Con mapa {sum('geometry' in one or {'latitude', 'longitude'} <= one for one in roles)}"
    for field, labels in (FACETS | {"institution": names, "jurisdiction": names}).items():
        counted = Counter(one[field] for one in found)
        yield from (f"{label} {counted[value]}" for value, label in labels.items() if counted[value])
    for one in found:
        yield Near(one["title"], f"{len(read_table(data, current[one['id']]['id']).rows):,} fila")
    for one in late:
        yield Near(one["title"], f"Días de atraso: {days_between(one['due_on'], data.today)}")


@figures_of("catalogue:dataset_versions", "catalogue:versions")
def count_versions(page, data):
    versions = of_place(page, data, "dataset-versions")
    for one in (one for one in versions if one["dataset"].endswith(page.arguments.get("public_id", ""))):
        yield f"Filas: {one['rows']:,}"
        yield from tell_changes(data, one)
    yield Label(r"Versión: \d+")


def tell_changes(data, version):
    earlier = data.api("dataset-versions", dataset=version["dataset"], number=version["number"] - 1)
    if earlier and earlier[0]["is_shown"] and version["is_shown"]:
        tables = [read_table(data, one["id"]) for one in (earlier[0], version)]
        names = [one for one in tables[0].columns if one in tables[1].columns]
        old, new = (Counter(tuple(row[name] for name in names) for row in one.rows) for one in tables)
        yield from (f"Filas agregadas: {(new - old).total():,}", f"Filas quitadas: {(old - new).total():,}")


@figures_of("catalogue:dataset", "catalogue:version")
def describe_version(page, data):
    table = table_of(page, data)
    quality = data.json(table.version["url"].rstrip("/") + ".json").get("quality", {})
    filled = sum(len(table.filled(one)) for one in table.columns)
    yield f"{len(table.rows):,} fila…, publicada"
    yield from say_cells(table, table.rows[:5])
    yield from tell_changes(data, table.version)
    # The other three count what the check found: their counts are published, and its findings only in part.
    for one in quality.get("scores", ()):
        counts = (
            (filled, len(table.rows) * len(table.columns))
            if one["family"] == "contextual"
            else (one["good"], one["all"])
        )
        yield f"{FAMILIES[one['family']]}? {percent(*counts)}"
    findings = quality.get("findings", ())
    yield from (
        said for one in findings if one.get("text") for said in quote_numbers(one["text"]["es"].partition("»")[2])
    )
    yield f"Hay {sum(not one.get('text') for one in findings)} observaci"
    yield NotOpen(
        r"(Visitas|Descargas|Consultas|Llamadas de programas): [\d,]+", "Up to yesterday; the file has months."
    )


@figures_of("catalogue:dataset", "catalogue:version", "catalogue:dictionary")
def sketch_columns(page, data):
    return _sketch_columns(table_of(page, data))


@lru_cache(maxsize=64)
def _sketch_columns(table):
    said = []
    for name, column in table.columns.items():
        values = table.filled(name)
        counted = Counter(values)
        phrases = [f"{len(table.rows) - len(values):,} celda…vacía", f"{len(counted):,} valor"]
        if values and column["kind"] in (*NUMBERS, "date", "datetime"):
            phrases += _draw_histogram(counted, is_day=column["kind"] not in NUMBERS)
            said.append(stand_alone(f"{a} {b}" for a in spell(min(values)) for b in spell(max(values))))
            said.append(stand_alone(spell(values[0]) if len(counted) == 1 else ()))
        else:
            common = sorted(counted.items(), key=lambda one: (-one[1], one[0]))[:6]
            phrases += [f"{write(value).strip()[:80]}… {times:,}" for value, times in common]
            phrases.append(f"Todos los demás {len(values) - sum(times for _value, times in common):,}")
        said += [Near("", one) for one in phrases]
    return said


def _draw_histogram(counted, *, is_day):
    """Count the rows of each bar. There are at most 16, cut at round numbers, or at days, weeks and months."""
    if is_day:
        days = Counter()
        for value, times in counted.items():
            days[date.fromisoformat(value[:10])] += times
        counted = days
    least, most = min(counted), max(counted)
    starts, unit = (_cut_days(least, most), timedelta(1)) if is_day else _cut_numbers(least, most)
    spans = [(low, high - unit) for low, high in pairwise([least, *starts, most + unit])]
    bars = [(span, sum(times for one, times in counted.items() if span[0] <= one <= span[1])) for span in spans]
    for way in {write, write if is_day else str}:
        named = [(" – ".join(dict.fromkeys(map(way, span))), times) for span, times in bars]
        yield from (f"{name}{mark} {times:,}" for name, times in named for mark in (":", ""))
        name, times = max(named, key=lambda one: one[1])
        yield from (f"De {way(least)} a {way(most)}", f"La barra más alta es {name}, con {times:,}")


def _cut_numbers(least, most):
    unit = Decimal(1).scaleb(most.as_tuple().exponent)
    low, high = int(least / unit), int(most / unit)
    step = next(n for power in count() for n in (10**power, 2 * 10**power, 5 * 10**power) if high // n - low // n < 16)
    return [one * unit for one in range((low // step + 1) * step, high + 1, step)], unit


def _cut_days(least, most):
    if (days := (most - least).days) < 56:
        step = 1 if days < 16 else 7
        return [least + timedelta(one) for one in range(step, days + 1, step)]
    low, high = (one.year * 12 + one.month - 1 for one in (least, most))
    step = next(n for n in (1, 3, 12, 24, 60, 120, 240, 600) if high // n - low // n < 16)
    return [date(one // 12, one % 12 + 1, 1) for one in range((low // step + 1) * step, high + 1, step)]


@figures_of("catalogue:explore", "lab:ask", "lab:make_chart")
def count_asked_rows(page, data):
    table, query = table_of(page, data), page.path.partition("?")[2]
    yield from say_counts(table, ask(table, query))


def say_counts(table, answer):
    yield f"{answer.found:,} de {len(table.rows):,} fila"
    yield f"{len(table.rows):,} fila…de la tabla"
    yield f"La respuesta tiene {len(answer.rows):,} fila"


@figures_of("catalogue:explore")
def explore_table(page, data):
    table, query = table_of(page, data), page.path.partition("?")[2]
    answer, tests = ask(table, query), re.findall(r"[^&]+\.es=[^&]+", query)
    yield from say_cells(table, [] if "agrupar" in query else table.rows[:50])
    for *key, rows, amount in answer.rows if len(answer.names) > 2 else ():
        yield Near(write(key[0]), f"Filas: {rows:,} {percent(rows, answer.found)}")
        yield Near(write(key[0]), f"{table.title(answer.names[-1])}…: {write(amount)}")
        yield from (f"{write(key[0])}: {write(amount)}", stand_alone([write(amount)]))
    yield Label(r"^\d\d/\d\d$")  # months of an axis
    # Beside the rows: how many have each value of a column, whatever is asked of that column itself.
    for name, column in table.columns.items():
        if column["kind"] == "date" or len(set(table.filled(name))) <= 60:
            others = [one for one in tests if not one.startswith(f"{name}.")]
            part = ".anio" * (column["kind"] == "date")
            for value, times in ask(table, "&".join([*others, f"agrupar={name}{part}"])).rows:
                yield from (Near("", f"{one} {n}") for one in spell(value) for n in (f"{times:,}", f"({times:,})"))


@figures_of("catalogue:row")
def show_row(page, data):
    table, number = table_of(page, data), int(page.arguments["row"])
    yield Label(rf"(^|\. )Fila {number}\b(?! de )")
    yield f"Fila {number} de {len(table.rows):,}"
    yield from (getattr(one, "phrase", one) for one in say_cells(table, [table.rows[number - 1]]))


@figures_of("catalogue:map")
def draw_map(page, data):
    table = table_of(page, data)
    placed = list_placed(table)
    yield f"{len(table.rows) - len(placed):,} fila…no aparece"
    yield f"las primeras 25 de {len(table.rows):,} filas"
    yield from say_map(table, placed, [name for name, one in table.columns.items() if one["kind"] in NUMBERS])


def list_placed(table):
    roles = {one["role"]: name for name, one in table.columns.items()}
    if "geometry" in roles:
        return [row for row in table.rows if row[roles["geometry"]]]
    ends = {roles.get("latitude"): 90, roles.get("longitude"): 180}
    return [row for row in table.rows if all(row.get(name) and abs(row[name]) <= end for name, end in ends.items())]


def say_map(table, placed, columns):
    """Yield the cells of a map's table, and every range of amounts with how many places lie in it."""
    yield Label(r"^[\d.,]+ km$")
    yield from say_cells(table, table.rows[:60])
    for name in columns:
        yield from say_cells(table, sorted(table.rows, key=lambda row: -(row[name] or 0))[:25])
    yield stand_alone(one for row in placed[:300] for one in row.values() if isinstance(one, str) and len(one) < 40)
    for name in columns:
        counted = sorted(Counter(row[name] for row in placed if row[name] is not None).items())
        yield stand_alone(_list_ranges(counted) if len(counted) <= 60 else ())


def _list_ranges(counted):
    for start, (low, _times) in enumerate(counted):
        places = 0
        for high, times in counted[start:]:
            places += times
            ends = dict.fromkeys(f"{one.normalize():,f}" for one in (low, high))
            yield f"{' a '.join(ends)} ({places:,})"


@figures_of("catalogue:attributes", "catalogue:line")
def name_standards(page, data):
    yield Label(r"(RFC|ISO) \d+")


@figures_of("catalogue:package")
def count_undescribed(page, data):
    yield f"{sum(not one['description'] for one in table_of(page, data).columns.values())} columna…no tiene"


@figures_of("catalogue:place_usage", "catalogue:usage")
def sum_use(page, data):
    rows = [
        one
        for one in data.csv(f"/{page.place}/datos/uso.csv")
        if one["dataset"].endswith(page.arguments.get("public_id", ""))
    ]
    for kind, label in USES.items():
        yield f"{sum(int(one[kind]) for one in rows):,} {label}"
        for key in ("title", "month"):
            for value in {one[key] for one in rows}:
                yield Near(write(value), f"{label}: {sum(int(one[kind]) for one in rows if one[key] == value):,}")


@figures_of("catalogue:inclusion")
def count_by_sex(page, data):
    found, names = list_datasets(page, data), name_institutions(data)
    whole = Counter(one["by_sex"] for one in found)
    yield f"desagregados por sexo: {whole['yes']} de {whole['yes'] + whole['no']}"
    yield f"no cuentan arriba: {whole['']}"
    for urn in {one["institution"] for one in found}:
        own = Counter(one["by_sex"] for one in found if one["institution"] == urn)
        counts = {"sobre personas": own["yes"] + own["no"], "desagregados por sexo": own["yes"]}
        counts |= {"no tratan de personas": own["not-of-people"], "no lo dicen": own[""]}
        yield from (Near(names[urn], f"{label}: {n}") for label, n in counts.items())


@figures_of("catalogue:inventory", "catalogue:inventory_sums")
def sum_holdings(page, data):
    found, names = of_place(page, data, "holdings"), name_institutions(data)
    for code, label in EXISTENCES.items():
        yield f"{sum(one['existence'] == code for one in found)} de {len(found)} {label}"
    for urn in {one["institution"] for one in found}:
        own = [one for one in found if one["institution"] == urn]
        rated = [one["quality"] for one in own if one["quality"]]
        counts = {label: sum(one["existence"] == code for one in own) for code, label in EXISTENCES.items()}
        counts |= {"En su inventario": len(own), "los calificados": f"{rated.count('poor')} de {len(rated)}"}
        yield from (Near(names[urn], f"{label}: {n}") for label, n in counts.items())


@figures_of("catalogue:appraisals", "catalogue:reviews", "catalogue:line", "catalogue:dataset", "catalogue:version")
def count_qualities(page, data):
    for one in of_place(page, data, "appraisals"):
        yield f"Cumple {sum(check['result'] == 'met' for check in one['checks'])} de {len(one['checks'])}"


@figures_of("catalogue:publication_plan", "catalogue:publication_plans")
def count_kept(page, data):
    for plan in of_place(page, data, "publication-plans"):
        if plan["id"] == page.arguments.get("public_id", plan["id"]):
            lines = data.csv(f"/{page.place}/planes-de-publicacion/{plan['id']}/conjuntos.csv")
            for code, label in KEEPINGS.items():
                n = sum(one["keeping"] == code for one in lines)
                yield from (f"{n} de {len(lines)} {label}", f"{label}: {n}")


@figures_of("catalogue:wanted", "catalogue:want", "catalogue:one_want")
def count_supports(page, data):
    for one in data.csv(f"/{page.place}/datos-que-faltan.csv"):
        if one["urn"].endswith(page.arguments.get("public_id", "")):
            yield Near("" if "public_id" in page.arguments else one["title"], f"{int(one['supports']):,} apoyo")
