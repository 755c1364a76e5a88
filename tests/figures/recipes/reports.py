"""Years, from the table of each; issued reports, from their signed text; the Partnership's forms."""

from __future__ import annotations

import re
from collections import Counter
from contextlib import suppress

from tests.figures.site import Label, Near, NotOpen, figures_of

LATE = ("late", "late-unreported")
MONTHS = "Enero Febrero Marzo Abril Mayo Junio Julio Agosto Septiembre Octubre Noviembre Diciembre".split()  # noqa: SIM905


def read_year(page, data, year):
    with suppress(FileNotFoundError):
        return data.csv(f"/{page.place}/anuario/{year}.csv")
    return []


def count(rows, kind, *standings):
    return sum(one["kind"] == kind and (not standings or one["standing"] in standings) for one in rows)


def tell_answer(rows):
    total, kept, claimed = (count(rows, "commitment", *one) for one in ((), ["verified"], ["claimed"]))
    late, unreported = (count(rows, "commitment", one) for one in LATE)
    older, unknown = count(rows, "earlier-commitment", *LATE), count(rows, "commitment", "unknown")
    yield from (f"{kept or claimed} de…{total} compromisos", f"sus {total} compromisos", f"los {total}")
    yield from (f"{late} cerr…el año con atraso", f"{late} va…atrasad", f"En {unreported}…venció sin informe")
    yield from (f"{claimed} se report", f"{claimed} se dice", f"De {unknown} no hay informes")
    yield f"otros {total - kept - claimed - late - unreported - unknown} no van"
    yield from (f"Con {older} más de años…: {late + unreported + older}", f"De años anteriores…: {older}")
    yield f"{count(rows, 'earlier-commitment') - older} compromiso…de años anteriores"


def tell_news(rows):
    failed = count(rows, "session", "no-quorum")
    yield from (f"{count(rows, 'plan')} plan…de acción", f"Se informó de {count(rows, 'gathering')} encuentro")
    yield from (f"Hubo {count(rows, 'session') - failed} sesi", f"{failed} sesi…quórum")
    yield from (f"{count(rows, 'consultation')} consulta", f"{count(rows, 'dataset')} conjunto")


def count_figures(rows, year):
    begun = sum(one["kind"] == "commitment" and one["on"].startswith(str(year)) for one in rows)
    return {
        "compromiso…empez": begun,
        "compromiso…cumplido": count(rows, "commitment", "verified"),
        "compromiso…con atraso": count(rows, "commitment", *LATE) + count(rows, "earlier-commitment", *LATE),
        "pasos que vencían": f"{count(rows, 'milestone', 'verified')} de {count(rows, 'milestone')}",
        "encuentro": count(rows, "gathering"),
        "conjunto": count(rows, "dataset"),
    }


@figures_of("reports:years")
def tell_years(page, data):
    for year in range(2015, data.today.year + 1):
        rows = read_year(page, data, year)
        yield from (Near(str(year), one) for one in (*tell_answer(rows), *tell_news(rows)))


@figures_of("reports:years", "reports:year")
def skip_caveats(page, data):
    yield NotOpen(
        r"En \d+ compromisos? se quitaron|Falta verificar \d+ pasos?",
        "The year's table lacks it; the place's page has it.",
    )


@figures_of("reports:year")
def tell_year(page, data):
    year = int(page.arguments["number"])
    rows, before = read_year(page, data, year), count_figures(read_year(page, data, year - 1), year - 1)
    yield from tell_answer(rows)
    for words, value in count_figures(rows, year).items():
        yield from (f"{value} {words}", f"{words}…{year - 1}: {before[words]}".replace("0 de 0", "0"))
    yield f"No venc…{year - 1}: {before['pasos que vencían']}".replace("0 de 0", "0")
    steps = Counter(one["standing"] for one in rows if one["kind"] == "milestone")
    yield from (f"Verificado: {steps['verified']}", f"sin revisar: {steps['claimed']}", f"atraso: {steps['late']}")
    yield f"con fecha aplazada: {steps['moved']}"
    yield f"Pasó su fecha, sin informe: {steps['late-unreported']}"
    yield NotOpen(
        r"(En progreso|Atorado|Incompleto|Sin empezar[^:]*): \d+", "The table tells lateness, not each status."
    )
    for number, name in enumerate(MONTHS, 1):
        yield from tell_month([one for one in rows if one["on"].startswith(f"{year}-{number:02}")], name)
    yield from (Near("No se sabe", one) for one in tell_news([one for one in rows if not one["on"]]))
    yield from (Near(one["title"], one["note"]) for one in rows if one["note"])
    came = [
        int(found[0])
        for one in rows
        if one["kind"] == "gathering" and (found := re.search(r"\d+", one["note"].replace(",", "")))
    ]
    yield f"en total: {sum(came):,}"
    yield NotOpen(r"en total: [\d,]+ a [\d,]+", "Some events had too few people to be told.")
    yield from (f"y {many - 4} más" for many in Counter(one["kind"] for one in rows).values())


def tell_month(rows, name):
    yield from (Near(name, one) for one in (*tell_news(rows), f"Empez… {count(rows, 'commitment')} compromiso"))
    yield f"Vencía… {count(rows, 'milestone')} paso"
    fates = {
        "verified": "verificad",
        "claimed": "por revisar",
        "late": "con atraso",
        "late-unreported": "…pas…su fecha",
    }
    for standing, words in (fates | {"moved": "aplazado", "open": "sin terminar", "unknown": "sin informe"}).items():
        yield f"{count(rows, 'milestone', standing)} {words}"


@figures_of("reports:report", "reports:version")
def read_issued(page, data):
    (row,) = (one for one in data.csv(f"/{page.place}/informes.csv") if one["report"].endswith(page.id))
    text = data.json(f"/{page.place}/informes/{page.id}/version/{page.arguments.get('number', row['version'])}.json")
    yield f"tenía {text['record_size']:,} anotaci"
    yield Label(r"/talleres/\S+")  # an address
    yield Label(r"CC BY\S* \d\.\d")
    for block in (one for part in text["parts"] for one in part["blocks"]):
        lines = "\n".join((block.get("text", ""), *block.get("lines", ()))).split("\n")
        yield from (one for one in lines if re.search(r"\d", one) and re.search(r"[^\W\d]", one))
        yield from (f"{value} {label}" for value, label in block.get("values", ()))
        yield from (Near(cells[0], cell) for cells in block.get("rows", ()) for cell in cells if isinstance(cell, str))


@figures_of("reports:partnership_form")
def skip_the_form(page, data):
    yield Label(r"(Sección|Section|fuente|secciones 1 y) \d|\b\d(\.\d)+\.? [¿A-Z]|acepta hasta 3")
    yield NotOpen(r"con respuesta: \d+\. Por llenar: \d+|[\d,]+ de [\d,]+ caracteres", "They measure the form itself.")
