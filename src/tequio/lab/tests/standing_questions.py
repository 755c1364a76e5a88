"""A saved question in the standing world."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.lab.questions.models import SavedQuestion
from tequio.lab.tests import worlds


def build(world: SimpleNamespace, at: datetime) -> None:
    """Publish one that was clicked."""
    told = {"title": "¿Dónde hay más reportes?", "wish": "agrupar=municipio&medir=reportes.suma"}
    world.saved_question = worlds.publish(world, at, SavedQuestion, version=world.lab_version, **told)
