"""A published chart in the standing world."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.lab.charts.models import Chart
from tequio.lab.tests import worlds


def build(world: SimpleNamespace, at: datetime) -> None:
    """Publish a chart of the lab's table."""
    told = {"title": "Dónde se reporta más", "reflection": "Faltan los municipios del sur.", "shape": "barras"}
    world.lab_chart = worlds.publish(
        world, at, Chart, version=world.lab_version, wish="agrupar=municipio&medir=reportes.suma", **told
    )
