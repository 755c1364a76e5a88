"""Datasets of the demo, each led along the opening route as far as its line says."""

from __future__ import annotations

import shutil
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from datetime import date, timedelta
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from stdnum.mx import curp

from tequio.catalogue.actions import describe_columns, draft_dataset, keep_version, publish_version
from tequio.catalogue.demo.requests import write_requests
from tequio.catalogue.demo.town import write_mains, write_neighbourhoods, write_tanks
from tequio.catalogue.demo.zones import write_lamps, write_lanes, write_zones
from tequio.catalogue.models import Dataset, Version
from tequio.catalogue.queries.copies import provide_database
from tequio.catalogue.route import actions as route
from tequio.catalogue.route.models import RouteStep
from tequio.catalogue.uploads.actions import begin_check, hand_in_file, keep_check
from tequio.files import queries as files
from tequio.kit.actor import SYSTEM
from tequio.people.models import Institution
from tequio.tables.limits import SPARING
from tequio.tables.store.apart import Outcome
from tequio.tables.store.files import hash_file
from tequio.tables.store.preparing import Undecided, prepare_version

Told = Mapping[str, Any]
_ONE_THREAD = replace(SPARING, threads=1)  # for tables of this size, a second one only adds work
_OF_THE_STORY = ("institution", "columns", "versions", "until")


def tell_dataset(plan: Any, told: Told, who: Told) -> None:
    """Describe a dataset and publish its versions, a week apart; with `until`, leave it at that step."""
    values = {name: value for name, value in told.items() if name not in _OF_THE_STORY}
    values |= {name: date.fromisoformat(told[name]) for name in ("covers_from", "covers_to") if name in told}
    dataset = draft_dataset(institution=find_institution(plan, told, who), values=values, **who)
    for number, brought in enumerate(told.get("versions", ())):
        then = {**who, "at": who["at"] + timedelta(weeks=number)}
        with _write_file(brought) as file:
            version = (_hand_in if "until" in told else _keep_file)(dataset, file, then)
        if version and "columns" in told:
            describe_columns(version=version, words=told["columns"], **then)
        if version and "until" not in told:
            dataset = publish_version(version=version, note=brought.get("note", ""), **then).dataset
    if told.get("until") == "published":
        for step in RouteStep.objects.filter(jurisdiction=plan.jurisdiction):
            route.tick_step(dataset=dataset, code=step.code, **who)


def tell_step(plan: Any, told: Told, who: Told) -> None:
    """Give the opening route of a place a step of its own."""
    route.save_step(jurisdiction=plan.jurisdiction, values=told, **who)


def find_institution(plan: Any, told: Told, who: Told) -> Institution:
    """Return the institution that a line names, or else that of whoever acts."""
    if "institution" in told:
        return Institution.objects.listed().get(jurisdiction=plan.jurisdiction, name=told["institution"])
    return Institution.objects.listed().get(pk=who["actor"].institution_id)


def _write_grants(to: Path) -> None:
    """Write a table that the route must stop. Its CURP are well formed, and of nobody."""
    begun = [f"XEXX{year}0101MNEXXX0" for year in range(70, 82)]
    rows = [
        f"{one}{curp.calc_check_digit(one)},{('Danza', 'Teatro')[n % 2]},{20_000 + n * 500}"
        for n, one in enumerate(begun)
    ]
    to.write_text("\n".join(["curp,disciplina,monto", *rows, ""]), encoding="utf-8")


_INVENTED = {
    "requests": write_requests,
    "zones": write_zones,
    "lamps": write_lamps,
    "lanes": write_lanes,
    "neighbourhoods": write_neighbourhoods,
    "mains": write_mains,
    "tanks": write_tanks,
    "grants": _write_grants,
}


@contextmanager
def _write_file(brought: Told) -> Iterator[Path]:
    with TemporaryDirectory(dir=files.incoming_folder()) as folder:
        file = Path(folder, "datos")
        if "invent" in brought:
            _INVENTED[brought["invent"]](file)
        else:
            file.write_text("\n".join([*brought["table"], ""]), encoding="utf-8")
        yield file


def _keep_file(dataset: Dataset, file: Path, who: Told) -> Version | None:
    before = provide_database(dataset.current) if dataset.current else None
    made = prepare_version(file, file.parent, before=before, limits=_ONE_THREAD)
    return keep_version(dataset=dataset, prepared=made, **who)


def _hand_in(dataset: Dataset, file: Path, who: Told) -> Version | None:
    copy = Path(shutil.copy(file, file.with_name("copia")))
    upload = hand_in_file(dataset=dataset, path=file, sha256=hash_file(file), name=f"{dataset.slug}.csv", **who)
    # As its job does, but in this process: the file is ours, and another process takes longer than the check.
    by = {**who, "actor": SYSTEM}
    upload = begin_check(upload=upload, **by) or upload
    try:
        made = prepare_version(copy, file.parent, limits=_ONE_THREAD)
        outcome = Outcome(made.report, made)
    except Undecided as undecided:
        outcome = Outcome(undecided.report)
    keep_check(upload=upload, outcome=outcome, **by)
    upload.refresh_from_db()
    return upload.version
