"""Many invented datasets, to try a catalogue of some size. They share a few tables, each of which is checked once."""

from __future__ import annotations

import shutil
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import Any

from tequio.catalogue.actions import draft_dataset, keep_version, publish_version
from tequio.catalogue.demo.datasets import Told
from tequio.catalogue.demo.requests import MUNICIPALITIES
from tequio.catalogue.demo.zones import write_zones
from tequio.catalogue.models import Dataset
from tequio.catalogue.vocab import BySex, Frequency, Theme
from tequio.files import queries as files
from tequio.people.models import Institution
from tequio.tables.store.preparing import Prepared, prepare_version

_SOURCE = "Conjunto inventado para probar el catálogo."
_MAPPED = "Inversión por zona"
# What they are about, and the column that counts it.
_SUBJECTS = {
    "Consultas médicas": (Theme.HEALTH, "consultas"),
    "Matrícula escolar": (Theme.EDUCATION, "estudiantes"),
    "Árboles plantados": (Theme.ENVIRONMENT, "arboles"),
    "Viajes en transporte público": (Theme.TRANSPORT, "viajes"),
    "Licencias de construcción": (Theme.REGIONS, "licencias"),
    "Denuncias recibidas": (Theme.JUSTICE, "denuncias"),
    "Empleos registrados": (Theme.ECONOMY, "empleos"),
    "Trámites en línea": (Theme.GOVERNMENT, "tramites"),
    "Apoyos alimentarios": (Theme.SOCIETY, "apoyos"),
    _MAPPED: (Theme.REGIONS, ""),
}


def fill_catalogue(plan: Any, told: Told, who: Told) -> None:
    """Publish invented datasets of its sample institutions until the place has `count`; `progress` hears of each."""
    place, chance = plan.jurisdiction, Random(1000)  # noqa: S311 (no secret)
    bodies = list(Institution.objects.listed().filter(jurisdiction=place, name__icontains="de muestra").order_by("pk"))
    made = Dataset.objects.filter(jurisdiction=place, source=_SOURCE).count()
    tables: dict[str, Prepared] = {}
    with TemporaryDirectory(dir=files.incoming_folder()) as folder:
        for number in range(made, told["count"]):
            subject = list(_SUBJECTS)[number % len(_SUBJECTS)]
            if subject not in tables:
                tables[subject] = _prepare_table(subject, Path(folder, str(number)))
            then = {**who, "at": who["at"] - timedelta(days=chance.randrange(1, 500))}
            dataset = draft_dataset(
                institution=chance.choice(bodies), values=_describe_sample(subject, number, chance), **then
            )
            lent = Path(shutil.copytree(tables[subject].folder, Path(folder, "lent")))
            version = keep_version(dataset=dataset, prepared=replace(tables[subject], folder=lent), **then)
            publish_version(version=version, **then)
            shutil.rmtree(lent)
            told["progress"](f"{place.name}: {dataset.title}", number + 1, told["count"])


def _describe_sample(subject: str, number: int, chance: Random) -> dict[str, Any]:
    municipality = chance.choice(list(MUNICIPALITIES))[1]
    return {
        "title": f"{subject} en {municipality} (muestra {number + 1})",
        "description": f"{subject} en {municipality}, con cifras inventadas para probar el catálogo.",
        "theme": _SUBJECTS[subject][0],
        "keywords": [subject.split()[0].lower(), municipality],
        "frequency": chance.choice((Frequency.MONTHLY, Frequency.YEARLY, Frequency.YEARLY, Frequency.IRREGULAR)),
        "territory": municipality,
        "by_sex": BySex.NOT_OF_PEOPLE,
        "source": _SOURCE,
    }


def _prepare_table(subject: str, folder: Path) -> Prepared:
    folder.mkdir()
    file, chance = folder / "datos", Random(subject)  # noqa: S311 (no secret)
    if subject == _MAPPED:
        write_zones(file)
    else:
        months = [f"{year}-{month:02}-01" for year in (2022, 2023) for month in range(1, 13)]
        rows = [
            f"{month},{zone},{chance.randrange(40, 900)}" for month in months for zone in ("Norte", "Centro", "Sur")
        ]
        file.write_text("\n".join([f"mes,zona,{_SUBJECTS[subject][1]}", *rows, ""]), encoding="utf-8")
    return prepare_version(file, folder)
