"""The barest and the dirtiest dataset that the forms accept."""

from __future__ import annotations

from datetime import date, datetime
from types import SimpleNamespace

from tequio.catalogue import actions
from tequio.catalogue.models import Dataset
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_shelf import rows

DIRTY = '</script><b>"Año" & \\ ]]> \uffff \u2028 🌮 {{ x }} %s'
WRITTEN = DIRTY.replace("\uffff", "\ufffd")


def publish_barest(world: SimpleNamespace, at: datetime) -> Dataset:
    """Publish one with a title, and a licence that has no address; its description went in a correction."""
    dataset = worlds.published(world, at, rows("Cine"), title="@id", licence="reserved")
    values = {"description": "", "unit": ""}
    return actions.change_dataset(dataset=dataset, values=values, reason="Sobraba.", actor=world.liaison, at=at)


def publish_dirtiest(world: SimpleNamespace, at: datetime) -> Dataset:
    """Publish one with markup in all its words, two versions, a series and a map."""
    said = dict.fromkeys(("title", "territory", "unit", "source", "series"), DIRTY.replace("\u2028 ", ""))
    more = {"description": f"{DIRTY}\r\n\x0b'''\t" + "x" * 6000, "keywords": [DIRTY, "_:b", "@type"]}
    dataset = worlds.published(world, at, rows("Circo"), covers_to=date(1, 1, 1), **said, **more)
    version = worlds.publish(world, dataset, at, worlds.PARKS, DIRTY)
    words = {"parque": dict.fromkeys(("title", "description", "unit"), DIRTY)}
    actions.describe_columns(version=version, words=words, reason="Faltaba.", actor=world.liaison, at=at)
    return dataset
