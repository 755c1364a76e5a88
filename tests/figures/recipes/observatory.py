"""The observatory: everything is counted from its file of commitments and its list of sites."""

from __future__ import annotations

from collections import Counter

from tests.figures.site import Label, Near, NotOpen, figures_of

STATES = 32
KEPT, OWED = ("kept", "kept-late"), ("late", "failed")
FATES = {
    "kept": "Cumplido",
    "kept-late": "Cumplido con atraso",
    "claimed": "sin revisar",
    "open": "En curso",
    "late": "Atrasado o sin informe",
    "failed": "Quedó inconcluso",
    "unknown": "Sin dato",
}
STANDINGS = {
    "otherwise": "Dice otra cosa",
    "silent": "Dejó de responder",
    "slow": "Demasiado lento",
    "unverified": "No se pudo verificar",
    "still": "Sin movimiento",
    "sound": "Coincide",
    "waiting": "Por leer",
    "retired": "Ya no se lee",
}
DELAYS = {
    "Hasta un mes": (1, 30),
    "De uno a seis meses": (31, 182),
    "De seis meses": (183, 365),
    "Más de un año": (366, 10**6),
    "no se sabe cuánto": (0, 0),
}


def read_file(page, data, name="compromisos"):
    return data.csv(f"/{page.place}/observatorio/{name}.csv")


def count(rows, fates):
    return sum(one["fate"] in fates for one in rows)


def count_places(rows):
    return len({(one["site"], one["place"]) for one in rows})


def tell_sum(near, rows):
    said = f"Cumplidos: {count(rows, KEPT)} de {len(rows)}", f"inconclusos: {count(rows, OWED)}"
    return [Near(near, one) for one in (*said, f"desconocido: {len(rows)}")]


@figures_of("observatory:country")
def count_country(page, data):
    everything = read_file(page, data)
    of_sites = [one for one in everything if one["origin"] == "sitios"]
    rows = of_sites or [one for one in everything if one["origin"] == "historia"]
    yield f"{count(rows, KEPT)} de {len(rows)} compromiso"
    yield f"En {count_places(rows)} gobierno"
    yield f"{sum(one['is_proven'] == 'false' for one in rows)} compromiso…no se pud"
    yield from (f"{words}: {count(rows, [fate])}" for fate, words in FATES.items())
    for state in {one["state"] for one in rows}:
        within = [one for one in rows if one["state"] == state]
        yield from tell_sum(state, within)
        yield Near("/", f"{count(within, KEPT)}/{len(within)}")
    for words, (least, most) in DELAYS.items():
        yield f"{words}… {sum(one['fate'] == 'late' and least <= int(one['days_late']) <= most for one in rows)}"
    for column in ("goals", "areas"):
        for term in {term for one in rows for term in one[column].split("|")}:
            within = [one for one in rows if term in one[column].split("|")]
            near = f"{term}. " if term.isdecimal() else ": "  # the file has an area's code, and the page its name
            yield from (*tell_sum(near, within), Near(near, f"… {len(within)}"))
    ties = Counter(one["relation"] for one in read_file(page, data, "replicas"))
    yield from (f"replican: {ties['replicates']}", f"complementan: {ties['complements']}")
    unread = STATES - len({one["state"] for one in of_sites} - {""})
    yield from (Near(str(one), str(one)) for one in (unread, ties.total()))
    yield Label(r"más de 20,")
    yield NotOpen(r"^\d+$", "How many promises repeat rests on how alike their words are; its page lists them.")


@figures_of("observatory:commitments", "observatory:commitment", "observatory:source")
def tell_commitments(page, data):
    for one in read_file(page, data):
        is_own = one["url"].endswith(page.path)
        yield Near("" if is_own else one["title"], f"hacía {int(one['days_late']):,} día")
        yield Near("" if is_own else one["title"], f"fila {one['source_row']}")
        yield Near(one["title"], f"Fila: {one['source_row']}")
    yield Label(r"\b\d\d?\. [A-ZÁÉ]")  # a goal
    yield Label(r"^Página \d+ de \d+$")


@figures_of("observatory:ties")
def count_ties(page, data):
    ties = Counter(one["relation"] for one in read_file(page, data, "replicas"))
    yield from (f"{ties['replicates']} Prácticas que replican", f"{ties['complements']} Prácticas que complementan")


@figures_of("observatory:repeats")
def skip_repeats(page, data):
    yield NotOpen(r"en al menos \d+ planes", "It rests on how alike their words are; they are listed below it.")


@figures_of("observatory:sources", "observatory:source")
def count_sources(page, data):
    for source, rows in Counter(one["source"] for one in read_file(page, data) if one["source"]).items():
        yield from (Near(source, f"Compromisos: {rows}"), f"Compromisos ({rows})")
    yield NotOpen(r"Filas omitidas: \d+", "The workbook itself is not published, only the rows that were taken.")


@figures_of("observatory:sites")
def count_sites(page, data):
    found = Counter(one["standing"] for one in read_file(page, data, "sitios"))
    yield from (f"{found[standing]} {words}" for standing, words in STANDINGS.items())


@figures_of("observatory:site")
def count_copy(page, data):
    copy = data.json(f"{page.path}copia.json")
    yield from (f"Compromisos: {len(copy['commitments'])}", f"Gobiernos: {len(copy['places'])}")


@figures_of("observatory:absent")
def count_governments(page, data):
    rows = [one for one in read_file(page, data) if one["origin"] == "sitios"]
    for state in {one["state"] for one in rows}:
        yield Near(state, f"observados: {count_places(one for one in rows if one['state'] == state)}")


@figures_of("observatory:shared_lists", "observatory:partners")
def skip_what_is_kept_elsewhere(page, data):
    yield Label(r"tras \d+ días sin novedades")  # a rule
    yield NotOpen(r"que firmó este sitio: [\d,]+", "It is the size of the signed checkpoint that stands beside it.")
