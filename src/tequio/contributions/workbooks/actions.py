"""A workbook comes in by stages: its rows are tried to the end and undone, shown, and saved once its office says so.

Each turn takes a few rows in a transaction of its own. Whatever ends the work between two turns loses nothing.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import datetime
from functools import partial
from typing import Any

from django.db import transaction
from django.utils.translation import get_language, override
from django.utils.translation import gettext as _

from tequio.contributions import actions as contributions
from tequio.contributions.actions import _locking
from tequio.contributions.matrix import actions as matrix
from tequio.contributions.matrix.queries import Row, points_by_key
from tequio.contributions.models import Point, Thread
from tequio.contributions.workbooks import imports, policies, queries
from tequio.contributions.workbooks.events import WorkbookBrought, WorkbookForgotten, WorkbookMoved, WorkbookRowErased
from tequio.contributions.workbooks.models import Fingerprint, Workbook, WorkbookRow
from tequio.contributions.workbooks.vocab import ROWS_AT_ONCE, Became, Cargo, Stage
from tequio.contributions.workbooks.words import read_code, read_day
from tequio.kit.actor import Actor
from tequio.kit.policy import Denied, Refused, require
from tequio.record.actions import audit

_Step = tuple[str, Callable[..., Any]]  # an action that lacks only who and when, and the column that asks for it
# The column of each field that an action may refuse.
_COLUMNS = {"answer": {"ruling": "ruling"}, "assignee": {"due_on": "due_on"}}


@transaction.atomic
def bring_workbook(
    *,
    thread: Thread,
    cargo: str,
    rows: Sequence[WorkbookRow],
    unchanged: int = 0,
    unread: Sequence[str] = (),
    actor: Actor,
    at: datetime,
) -> Workbook:
    """Keep the rows of a file that say something new, to be tried; nothing of them is public yet."""
    require(policies.can_bring(actor, thread, cargo))
    tenure = queries.find_tenure(_locking.as_officer(actor), at)
    if tenure is None:
        raise Denied(_("Sign in with your role to answer."))
    workbook = Workbook.objects.create(
        thread=thread,
        tenure=tenure,
        cargo=cargo,
        language=get_language() or "",
        unchanged=unchanged,
        unread=list(unread),
        brought_at=at,
    )
    for row in rows:
        row.workbook = workbook
    WorkbookRow.objects.bulk_create(rows, batch_size=500)
    audit(WorkbookBrought(**_name_workbook(workbook), cargo=cargo, rows=len(rows)), actor=actor, at=at)
    return workbook


@transaction.atomic
def advance_workbook(*, workbook: Workbook, actor: Actor, at: datetime) -> bool:
    """Try or save the next rows of a workbook, each whole or not at all; return whether more of them wait."""
    found = _lock_workbook(workbook)
    require(policies.can_go_on(actor, workbook))
    if found is None or not found.is_moving:
        return False
    is_trial = found.stage == Stage.TRYING
    waiting = found.rows.filter(became=Became.UNTRIED if is_trial else Became.GOOD)
    rows = list(waiting[:ROWS_AT_ONCE])
    with override(found.language):
        take = _take_answers if found.cargo == Cargo.ANSWERS else _take_contributions
        same = take(found, rows, actor, at)
    for row in rows:
        row.became = Became.REFUSED if row.faults else Became.GOOD if is_trial else Became.SAVED
        if row.faults or (found.cargo == Cargo.CONTRIBUTIONS and not is_trial):
            row.cells = {}
        row.save(update_fields=["became", "cells", "faults"])
    WorkbookRow.objects.filter(pk__in=[row.pk for row in same]).delete()
    found.unchanged += len(same)
    if not waiting.exists():
        found.stage = Stage.READY if is_trial else Stage.DONE
    found.save(update_fields=["stage", "unchanged"])
    audit(WorkbookMoved(**_name_workbook(found), stage=found.stage), actor=actor, at=at)
    return found.is_moving


@transaction.atomic
def confirm_workbook(*, workbook: Workbook, actor: Actor, at: datetime) -> None:
    """Let the good rows of a workbook be saved; once more changes nothing."""
    found = _lock_workbook(workbook)
    require(policies.can_go_on(actor, workbook))
    if found is None or found.stage != Stage.READY:
        return
    found.stage, found.confirmed_at = Stage.SAVING, at
    found.save(update_fields=["stage", "confirmed_at"])
    audit(WorkbookMoved(**_name_workbook(found), stage=found.stage), actor=actor, at=at)


@transaction.atomic
def discard_workbook(*, workbook: Workbook, actor: Actor, at: datetime) -> None:
    """Forget a workbook and stop the work on it; what was saved of it stays."""
    found = _lock_workbook(workbook)
    require(policies.can_discard(actor, workbook))
    if found is None:
        return
    audit(WorkbookForgotten(**_name_workbook(found)), actor=actor, at=at)
    found.delete()


@transaction.atomic
def erase_row(*, row: WorkbookRow, actor: Actor, at: datetime) -> None:
    """Delete one row that waits; the others go on."""
    found = _lock_workbook(row.workbook)
    require(policies.can_discard(actor, row.workbook))
    if found is None or not found.rows.filter(pk=row.pk).delete()[0]:
        return
    audit(WorkbookRowErased(**_name_workbook(found)), actor=actor, at=at)


def _lock_workbook(workbook: Workbook) -> Workbook | None:
    """Lock its thread, as everybody does who answers there, and return it as it stands now."""
    thread = _locking.lock_thread(workbook.thread)
    if found := Workbook.objects.filter(pk=workbook.pk).first():
        found.thread = thread
    return found


def _name_workbook(workbook: Workbook) -> dict[str, Any]:
    place = workbook.thread.jurisdiction.urn
    return {"tenant": place, "subject": place, "workbook": workbook.public_id}


def _take_answers(workbook: Workbook, rows: Sequence[WorkbookRow], actor: Actor, at: datetime) -> list[WorkbookRow]:
    """Do what some rows say of their points as these stand now; return those that change nothing."""
    thread, choices, same = workbook.thread, queries.Choices(workbook.thread), []
    points = points_by_key(thread, [row.key for row in rows])
    standing = queries.rows_by_key(thread, points, at=at)
    for row in rows:
        found = imports.compare_row(row, standing.get(row.key), choices)
        row.cells, row.faults = found.changes, found.faults
        if not row.faults and not row.cells:
            same.append(row)
        elif not row.faults:
            with _taking_whole(workbook, row):
                for column, step in _list_steps(points[row.key], standing[row.key], row.cells, choices):
                    # An institution gets one mail for all that it is assigned at one instant.
                    moment = workbook.confirmed_at if column == "assignee" else None
                    with _naming_cell(row, column, _COLUMNS.get(column, {})):
                        step(actor=actor, at=moment or at)
    return same


def _list_steps(point: Point, now: Row, changes: Mapping[str, str], choices: queries.Choices) -> Iterator[_Step]:
    after = {**queries.cells_of(now), **changes}
    these: dict[str, Any] = {"thread": choices.thread, "points": [point]}
    if changes.keys() & {"assignee", "due_on"}:
        body = choices.find_assignee(after["assignee"])
        yield "assignee", partial(matrix.assign_points, **these, institution=body, due_on=read_day(after["due_on"]))
    if changes.get("group"):
        yield "group", partial(matrix.group_points, **these, title=after["group"])
    elif "group" in changes:
        yield "group", partial(matrix.ungroup_points, **these)
    if changes.keys() & {"ruling", "answer"}:
        ruling = read_code("ruling", after["ruling"])
        yield "answer", partial(contributions.answer_point, point=point, ruling=ruling, text=after["answer"])
    if "outcome" in changes:
        outcome = choices.outcomes.find(after["outcome"])
        yield "outcome", partial(matrix.link_outcome, **these, outcome=outcome.urn if outcome else "")


def _take_contributions(
    workbook: Workbook, rows: Sequence[WorkbookRow], actor: Actor, at: datetime
) -> list[WorkbookRow]:
    """Write down what some rows say; return those that came in with another workbook meanwhile."""
    thread, choices = workbook.thread, queries.Choices(workbook.thread)
    taken = Fingerprint.objects.filter(thread=thread, digest__in=[row.key for row in rows])
    before = set(taken.values_list("digest", flat=True))
    for row in (one for one in rows if one.key not in before):
        said = row.cells
        passage = choices.passages.find(said["passage"]) if "passage" in said else None
        words: dict[str, Any] = {one: said.get(one, "") for one in ("text", "source", "name", "email")}
        with _taking_whole(workbook, row), _naming_cell(row, "text", {one: one for one in said}):
            contributions.enter_contribution(
                thing=thread.thing,
                jurisdiction=thread.jurisdiction,
                **words,
                kind=read_code("kind", said["kind"]),
                channel=read_code("channel", said["channel"]),
                passage=passage.urn if passage else "",
                said_on=read_day(said.get("said_on", "")),
                voice=queries.find_voice(thread, said.get("email", "")),
                actor=actor,
                at=at,
            )
            Fingerprint.objects.create(thread=thread, digest=row.key)
    # Erasure would not find the same words in another workbook that waits.
    others = WorkbookRow.objects.filter(workbook__thread=thread).exclude(workbook=workbook).exclude(became=Became.SAVED)
    others.filter(key__in=taken.values("digest")).delete()
    return [row for row in rows if row.key in before]


@contextmanager
def _taking_whole(workbook: Workbook, row: WorkbookRow) -> Iterator[None]:
    """Undo all that was done of a row that has a fault, and of one that is only tried."""
    with transaction.atomic():
        yield
        transaction.set_rollback(bool(row.faults) or workbook.stage == Stage.TRYING)


@contextmanager
def _naming_cell(row: WorkbookRow, column: str, columns: Mapping[str, str]) -> Iterator[None]:
    """Note what an action refuses beside the cell that asked for it: that of its field, or else `column`."""
    try:
        yield
    except Denied as denial:
        row.faults[column] = str(denial.reason)
    except Refused as refusal:
        row.faults[columns.get(refusal.field or "", column)] = str(refusal.reason)
