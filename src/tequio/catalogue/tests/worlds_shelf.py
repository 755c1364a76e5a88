"""Datasets that were corrected, withdrawn and erased."""

from __future__ import annotations

from datetime import date, datetime
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from django.test import Client

from tequio.catalogue import actions
from tequio.catalogue.erasure.actions import erase_version
from tequio.catalogue.tests import worlds
from tequio.people.tests import worlds as places


def rows(*values: object) -> str:
    """Return a small table with one row for each value."""
    return "taller,asistentes\n" + "".join(f"{one},{number}\n" for number, one in enumerate(values, start=10))


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a public dataset whose only version was erased."""
    dataset = worlds.published(world, at, rows("Danza", "Grabado"), title="Asistencia a talleres")
    reason = "Tenía datos personales."
    world.version_erased = erase_version(version=dataset.current, reason=reason, actor=world.liaison, at=at)


def take_back(world: SimpleNamespace, at: datetime) -> None:
    """Add a dataset with all that can happen to one, and another that was withdrawn."""
    by: dict[str, Any] = {"actor": world.liaison, "at": at}
    described = {"keywords": ["cine", "arte"], "series": "Foros", "covers_from": date(2022, 1, 1)}
    dataset = worlds.published(world, at, rows("Cine"), title="Funciones", **described)
    world.shelved_first = first = dataset.current
    second, third = (worlds.publish(world, dataset, at, rows("Cine", one), "Una más.") for one in ("Ópera", "Circo"))
    actions.change_dataset(dataset=dataset, values={"frequency": "monthly"}, reason="Será cada mes.", **by)
    actions.describe_columns(version=first, words={"asistentes": {"unit": "personas"}}, reason="Faltaba.", **by)
    actions.withdraw_version(version=third, reason="No hubo circo.", **by)
    dataset.refresh_from_db()
    world.shelved, world.shelved_column = dataset, first.columns.get(name="asistentes")
    world.shelved_csv = second.distributions.get(shape="csv").blob
    gone = worlds.published(world, at, rows("Teatro"), title="Temporada")
    world.dataset_withdrawn = actions.WORKFLOW.withdraw(item=gone, reason="Se repite en otro.", **by)


def keep_apart(settings: Any, folder: Path, at: datetime) -> SimpleNamespace:
    """Return a place whose files and copies stand in a folder; `by` is its liaison acting, `browser` hers."""
    settings.FILES_ROOT, settings.COPIES_ROOT = folder / "files", folder / "copies"
    settings.FILE_UPLOAD_TEMP_DIR = settings.FILES_ROOT / "tmp"
    world = places.nuevo_leon(at)
    world.by, world.browser = {"actor": world.liaison, "at": at}, Client()
    world.browser.force_login(world.liaison.user)
    return world
