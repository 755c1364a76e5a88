"""Worlds for tests of this room, built by calling actions."""

from __future__ import annotations

from copy import deepcopy
from dataclasses import replace
from datetime import datetime
from pathlib import Path
from tempfile import TemporaryDirectory
from types import SimpleNamespace
from typing import Any

from tequio.catalogue.actions import draft_dataset, keep_version, publish_version
from tequio.catalogue.models import Dataset, Version
from tequio.catalogue.queries.copies import _SERVING, provide_database
from tequio.files import queries as files
from tequio.tables.store.preparing import USUAL, Asked, Prepared, prepare_version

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
_SMALL = 100_000  # letters of a table that is worth keeping in memory
_versions: dict[tuple[str, str], tuple[Prepared, dict[str, bytes]]] = {}


def draft(world: SimpleNamespace, at: datetime, **more: Any) -> Dataset:
    """Describe a dataset of the liaison's institution."""
    return draft_dataset(institution=world.institutions.culture, values=DESCRIBED | more, actor=world.liaison, at=at)


def keep(world: SimpleNamespace, dataset: Dataset, at: datetime, text: str = REQUESTS, asked: Asked = USUAL) -> Version:
    """Make a version of a CSV, and leave it unpublished."""
    dataset.refresh_from_db()
    with TemporaryDirectory(dir=files.incoming_folder()) as folder:
        before = provide_database(dataset.current) if dataset.current else None
        if before:
            _SERVING.forget(before)  # a site compares in a child; here an earlier test may have it open
        prepared = _copy_version(text, Path(folder), before, asked)
        return keep_version(dataset=dataset, prepared=prepared, actor=world.liaison, at=at)


def _copy_version(text: str, folder: Path, before: Path | None, asked: Asked) -> Prepared:
    """Let the engine make each version once: most tests have a few tables, one after the other."""
    key = (text, before.name if before else "")  # a database is named by its content
    if key not in _versions:
        with TemporaryDirectory() as apart:
            (source := Path(apart, "datos.csv")).write_text(text, encoding="utf-8")
            prepared = prepare_version(source, Path(apart), before=before, asked=asked)
            _versions[key] = prepared, {one.name: one.read_bytes() for one in Path(apart).glob(f"{prepared.sha256}.*")}
    prepared, made = _versions[key] if len(text) < _SMALL else _versions.pop(key)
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
