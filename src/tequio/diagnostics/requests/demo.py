"""How the demo tells requests for information: invented ones, imported from a file as real ones are."""

from __future__ import annotations

import csv
from collections.abc import Iterator, Mapping
from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path
from random import Random
from tempfile import NamedTemporaryFile
from typing import Any

from tequio.diagnostics.requests import actions, intake
from tequio.diagnostics.requests.queries.counting import count_period
from tequio.diagnostics.requests.words import read_groups
from tequio.plans.models import ActionPlan

_Told = Mapping[str, Any]


def tell_requests(plan: ActionPlan, told: _Told, who: _Told) -> None:
    """Import invented requests, name some of the suggested topics, and publish a report with the staff."""
    place, (first, last) = plan.jurisdiction, map(date.fromisoformat, told["days"])
    with NamedTemporaryFile("w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows(_invent_rows(told, first, last))
        file.flush()
        intake.read_import(actions.open_import(jurisdiction=place, **who), Path(file.name), clock=lambda: who["at"])
    for name, titles in told["topics"].items():
        axes = [plan.commitments.get(title=title) for title in titles]
        actions.save_topic(
            jurisdiction=place, name=name, words=read_groups()[name], axes=axes, is_suggested=True, **who
        )
    counted = count_period(place, first, last)
    report = actions.save_report(jurisdiction=place, title=told["title"], caveat=told["caveat"], counted=counted, **who)
    keys = dict(report.tallies.values_list("institution__name", "institution"))
    actions.set_staff(report=report, staff={keys[name]: Decimal(count) for name, count in told["staff"].items()}, **who)
    actions.WORKFLOW.publish(item=report, **who)


def _invent_rows(told: _Told, first: date, last: date) -> Iterator[list[Any]]:
    yield ["Folio", "FechaSolicitud", "Dependencia", "TipoSolicitud", "DescripcionSolicitud"]
    chance = Random(first.year)  # noqa: S311
    for name, counts in told["asked"].items():
        groups = [group for group, count in counts.items() for _one in range(count)]
        for folio, group in enumerate(groups, start=1):
            day = first + timedelta(chance.randint(0, (last - first).days))
            kind = group if group == "Datos personales" else "Información pública"
            yield [
                folio,
                day,
                name,
                kind,
                f"Solicitud inventada sobre {chance.choice(read_groups().get(group, [group]))}",
            ]


TELLERS = {"information_requests": tell_requests}
