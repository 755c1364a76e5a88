"""The private traces of workbooks. Each row that is saved states its own public fact, as if it had been typed."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


class WorkbookBrought(Trace):
    """An office uploaded a workbook, of which so many rows say something new. Nothing of it is saved yet."""

    name = "contributions.workbook-brought"
    sentence = _("%(actor)s uploaded a workbook of answers or contributions.")

    workbook: str
    cargo: str
    rows: int


class WorkbookMoved(Trace):
    """A workbook came to another stage."""

    name = "contributions.workbook-moved"
    sentence = _("%(actor)s went on with a workbook of answers or contributions.")

    workbook: str
    stage: str


class WorkbookForgotten(Trace):
    """What a workbook said was deleted; what was saved of it stays."""

    name = "contributions.workbook-forgotten"
    sentence = _("%(actor)s discarded a workbook of answers or contributions.")

    workbook: str


class WorkbookRowErased(Trace):
    """A row that waited was deleted, because the person in it asked."""

    name = "contributions.workbook-row-erased"
    sentence = _("A row of a workbook was erased, because the person in it asked.")

    workbook: str
