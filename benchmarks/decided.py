"""The measured table has one person a row, with age, sex, municipality and day: it waits for a decision."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

from tequio.catalogue.actions import publish_version
from tequio.catalogue.tests import worlds
from tequio.catalogue.uploads.models import Upload
from tequio.catalogue.uploads.vocab import Stage
from tequio.kit.clock import now
from tequio.tables.store.preparing import Asked

_COLUMNS = ("fecha", "clave_municipio", "municipio", "sexo", "edad")
_DECISIONS = [{"column": one, "do": "keep", "because": "Son personas inventadas."} for one in _COLUMNS]
_SEEN = {one: {"combination": "possible"} for one in _COLUMNS}


def publish_table(actor: Any, dataset: Any, text: str) -> Any:
    """Publish a table as it is, and return its version."""
    version = worlds.keep(SimpleNamespace(liaison=actor), dataset, now(), text, Asked("", _DECISIONS, _SEEN))
    return publish_version(version=version, note="", actor=actor, at=now())


def leave_decisions(dataset: Any) -> None:
    """Leave an earlier upload, whose decisions the next ones take over."""
    Upload.objects.create(
        dataset=dataset, size=0, created_at=now(), stage=Stage.PUBLISHED, decisions=_DECISIONS, seen=_SEEN
    )
