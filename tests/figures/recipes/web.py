"""What every list says of itself, and the page of components, whose figures are samples."""

from __future__ import annotations

from contextlib import suppress

from tests.figures.site import Label, NotOpen, figures_of


@figures_of("*")
def count_rows(page, data):
    path, mark, query = page.path.partition("?")
    with suppress(FileNotFoundError):
        yield f"{len(data.csv((path.rstrip('/') or '/') + '.csv' + mark + query)):,} resultado"


@figures_of("web:gallery", "web:sample-home", "web:sample-commitment", "web:sample-desk", "portal:api")
def skip_samples(page, data):
    yield Label(r".+")


@figures_of("web:plain")
def measure_own_words(page, data):
    yield Label(r"pasa de 30 palabras. Un texto de menos de 30|hasta 100,000 caracteres")
    yield NotOpen(r"[\d.]+ de 100|[\d,]+ (mensajes|palabras)", "It measures the program's own words.")
