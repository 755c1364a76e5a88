"""The public record: the numbers of a sentence are those of its entry's bytes, and the log's those of its entries."""

from __future__ import annotations

import re
from contextlib import suppress
from functools import lru_cache

from tests.figures.site import Label, NotOpen, figures_of
from tests.figures.tables import quote_numbers


@lru_cache(maxsize=1)
def list_entries(data):
    return data.api("entries?limit=100")


def _list_numbers(value):
    """Yield what the data of a fact hold: their numbers, and how long their lists are."""
    if isinstance(value, dict | list):
        yield str(len(value))
        for one in value.values() if isinstance(value, dict) else value:
            yield from _list_numbers(one)
    else:
        yield from re.findall(r"\d+", str(value)) if len(str(value)) < 40 else ()


@figures_of("record:feed", "record:place", "record:history", "record:entry")
def tell_entries(page, data):
    yield Label(r"Anotación \d+ sobre este tema|P-\d{4}|[\d.]+:\d+/bitacora")
    yield NotOpen(r"^\d+ campos? reservados?", "The bytes mix the digests of withheld values with decoys.")
    for entry in list_entries(data):
        if entry["id"] == str(page.arguments.get("event_id", entry["id"])):
            stated = set(_list_numbers(entry["body"]["data"]))
            for said in quote_numbers(entry["sentence"]):
                if stated.issuperset(re.findall(r"\d+", said.phrase.split()[-1].replace(",", ""))):
                    yield said


@figures_of("*")
def count_witnesses(page, data):
    """Yield what any page may say of the signed logs that hold its entries."""
    yield Label(r"(Anotad|Registrad)\w+ con el número [\d,]+")
    with suppress(FileNotFoundError):
        size = int(next(iter(data.csv("/bitacora/checkpoint")[0].values())))  # its second line
        yield from (f"Anotaciones…: {size:,}", f"bitácora de {size:,} anotaciones")
        logs = {(one["log_size"], one["witnesses_seen"], one["witnesses"]) for one in list_entries(data)}
        for size, seen, witnesses in (one for one in logs if one[0]):
            yield from (f"{words} {size:,} anotaciones" for words in ("bitácora…de", "contiene tiene"))
            yield from (f"{words} {seen} de {witnesses}" for words in ("visto por", "Con testigos:", "la firmaron:"))


@figures_of("record:log", "record:checkpoint")
def name_log(page, data):
    for size in {one["log_size"] for one in list_entries(data)} & {int(page.arguments.get("size", 0))}:
        yield f"Anotaciones: {size:,}"
    yield Label(r"[\d.]+:\d+/bitacora|\(bastan? \d+\)")  # its name, and a rule
