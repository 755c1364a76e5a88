"""Worlds for tests of this room, built by calling actions."""

from __future__ import annotations

from copy import deepcopy
from dataclasses import replace
from datetime import datetime
from functools import lru_cache
from pathlib import Path
from tempfile import TemporaryDirectory
from types import SimpleNamespace
from typing import Any

from tequio.catalogue.actions import draft_dataset, keep_version, publish_version
from tequio.catalogue.models import Dataset, Version
from tequio.catalogue.queries.copies import _SERVING, provide_database
from tequio.files import queries as files
from tequio.tables.store.preparing import Prepared, prepare_version

REQUESTS = """folio,fecha,tema,sexo,dias
A-001,2022-11-03,Obra pública,Mujer,9
A-002,2023-01-16,Salud,Hombre,12
A-003,2023-02-20,Salud,Mujer,4
A-004,2023-02-27,Obra pública,Mujer,20
A-005,2023-04-11,Educación,Hombre,7
A-006,2023-05-02,Salud,Mujer,
"""
PARKS = """parque,arboles,latitud,longitud
Alameda,310,25.68,-100.32
Fundidora,1200,25.67,-100.28
"""
DESCRIBED = {
    "title": "Solicitudes de información",
    "description": "Cada solicitud recibida, con su tema y los días que tardó la respuesta.",
    "unit": "Unidad de Transparencia",
    "by_sex": "yes",
}


def draft(world: SimpleNamespace, at: datetime, **more: Any) -> Dataset:
    """Describe a dataset of the liaison's institution."""
    return draft_dataset(institution=world.institutions.culture, values=DESCRIBED | more, actor=world.liaison, at=at)


def keep(world: SimpleNamespace, dataset: Dataset, at: datetime, text: str = REQUESTS) -> Version:
    """Make a version of a CSV, and leave it unpublished."""
    dataset.refresh_from_db()
    with TemporaryDirectory(dir=files.incoming_folder()) as folder:
        before = provide_database(dataset.current) if dataset.current else None
        if before:
            _SERVING.forget(before)  # a site compares in a child; here an earlier test may have it open
        prepared = _prepare_text(text, Path(folder), before) if before else _copy_first(text, Path(folder))
        return keep_version(dataset=dataset, prepared=prepared, actor=world.liaison, at=at)


def _prepare_text(text: str, folder: Path, before: Path | None = None) -> Prepared:
    (source := folder / "datos.csv").write_text(text, encoding="utf-8")
    return prepare_version(source, folder, before=before)


@lru_cache(maxsize=16)
def _prepare_first(text: str) -> tuple[Prepared, dict[str, bytes]]:
    """Let the engine make a first version once: most tests begin with one of a few tables."""
    with TemporaryDirectory() as folder:
        prepared = _prepare_text(text, Path(folder))
        return prepared, {one.name: one.read_bytes() for one in Path(folder).glob(f"{prepared.sha256}.*")}


def _copy_first(text: str, folder: Path) -> Prepared:
    prepared, made = _prepare_first(text)
    for name, content in made.items():
        (folder / name).write_bytes(content)
    return replace(deepcopy(prepared), folder=folder)


def publish(world: SimpleNamespace, dataset: Dataset, at: datetime, text: str = REQUESTS, note: str = "") -> Version:
    """Publish a CSV as the next version of a dataset."""
    version = publish_version(version=keep(world, dataset, at, text), note=note, actor=world.liaison, at=at)
    dataset.refresh_from_db()
    return version


def published(world: SimpleNamespace, at: datetime, text: str = REQUESTS, **more: Any) -> Dataset:
    """Describe a dataset and publish its first version."""
    return publish(world, draft(world, at, **more), at, text).dataset
