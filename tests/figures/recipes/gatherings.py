"""Events, who came to them, and their working tables."""

from __future__ import annotations

from collections import Counter

from tests.figures.ranges import tell_heard
from tests.figures.site import Near, figures_of

SEXES = {"women": "Mujeres", "men": "Hombres", "other": "Otra identidad", "unsaid": "Sin desglose"}
LESSONS = {"achievement": "Logros", "challenge": "Desafíos", "learning": "Aprendizajes"}
LESSONS |= {"recommendation": "Recomendaciones"}


def count_people(met):
    return sum(row[sex] for row in met["attendance"] for sex in SEXES)


@figures_of("gatherings:gatherings")
def count_all(page, data):
    yield from (Near(one["title"], f"Personas: {count_people(one)}") for one in data.api("gatherings"))


@figures_of("gatherings:gathering", "gatherings:register")
def tell_gathering(page, data):
    met = data.json(f"/api/v1/gatherings/{page.id}")
    yield from (f"{count_people(met)} persona… particip", f"{count_people(met)} Personas asistentes")
    if terms := met["registration"]:
        yield from (f"Hay {terms['places']} lugares", f"Los {terms['places']} lugares están ocupados")
    for row in (*met["attendance"], {sex: sum(one[sex] for one in met["attendance"]) for sex in SEXES}):
        yield from (f"{words}: {row[sex]}" for sex, words in SEXES.items())
        yield f"En total: {sum(row[sex] for sex in SEXES)}"
    kinds = Counter(one["kind"] for one in data.api("lessons", gathering=met["urn"]))
    yield from (f"{words} {kinds[kind]}" for kind, words in LESSONS.items())
    yield from tell_heard(data, f"gatherings/{page.id}")


@figures_of("gatherings:table")
def tell_table(page, data):
    yield from tell_heard(data, f"gathering-tables/{page.id}")
