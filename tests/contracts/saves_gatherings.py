"""The lines of `saves.py` that are of gatherings."""

from __future__ import annotations

from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

from tequio.gatherings import actions as gatherings
from tequio.gatherings.models import Gathering
from tequio.gatherings.tables import actions as working_tables
from tests.standing import AT


def _report_gathering(world: SimpleNamespace, by: dict[str, Any]) -> object:
    held = Gathering.objects.get(pk=world.gathering.pk)
    return gatherings.report_gathering(
        gathering=held,
        summary="Se revisó\r\ntodo. ",
        attendance=[{"sector": "government", "women": 5, "men": 3}, {"sector": "media"}],
        moments=[*held.moments.values("title", "text"), {"title": "", "text": ""}],
        lessons=list(held.lessons.values("pk", "kind", "text", "addressee")),
        revision=held.revision,
        reason=f"Otra razón: {by['at']}",
        **by,
    )


def _change_gathering(world: SimpleNamespace, by: dict[str, Any]) -> object:
    held = Gathering.objects.get(pk=world.gathering.pk)
    values, reason = {"title": " Otro título "}, f"Otra razón: {by['at']}"
    return gatherings.WORKFLOW.change(item=held, values=values, revision=held.revision, reason=reason, **by)


def _correct_lesson(world: SimpleNamespace, by: dict[str, Any]) -> object:
    values = {"kind": "learning", "text": " Otro texto ", "source": "Cierre"}
    return gatherings.correct_lesson(lesson=world.lesson_alone, values=values, reason=f"Otra razón: {by['at']}", **by)


SAVES_OF_GATHERINGS: dict[tuple[str, str], Callable[[SimpleNamespace, dict[str, Any]], object]] = {
    ("gatherings.gathering-corrected", "change_gathering"): _change_gathering,
    ("gatherings.gathering-corrected", "report_gathering"): _report_gathering,
    ("gatherings.lesson-corrected", "correct_lesson"): _correct_lesson,
    ("gatherings.table-corrected", "change_table"): lambda world, by: working_tables.change_table(
        table=world.work_table, values={"theme": " Agua  limpia"}, revision=0, reason=f"Otra razón: {by['at']}", **by
    ),
    ("gatherings.recommendation-assigned", "assign_recommendation"): lambda world, by: gatherings.assign_recommendation(
        lesson=world.lesson, owner=world.institutions.participation, due_on=AT.date(), **by
    ),
}
