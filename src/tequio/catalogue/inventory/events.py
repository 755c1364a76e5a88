"""The facts of a place's lines and of wanted data. Words are cited by their SHA-256; a stranger's never here."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from functools import partial
from typing import Any, ClassVar

from django.utils.translation import gettext_lazy as _

from tequio.catalogue.inventory.vocab import Outcome
from tequio.kit.event import Fact, Trace
from tequio.kit.passing import PassedOn
from tequio.kit.shown import Body, Shown, Text, day, just, tenant
from tequio.kit.topic import Topic

# By kind of line: its list in the API, and what its text says.
_LISTS = {
    "holding": ("holdings", ("title", "institution", "description", "exists", "format", "quality", "dataset")),
    "appraisal": ("appraisals", ("version", "institution", "checks")),
    "attribute": ("attributes", ("title", "definition", "is_mandatory", "norm")),
    "need": ("needs", ("title", "medium", "users", "priority", "solution")),
    "strategy": ("strategies", ("scope", "participants", "infrastructure", "institution")),
    "phase": ("phases", ("title", "description", "starts_on", "ends_on", "institution")),
}
_LABELS: Mapping[str, Mapping[str, Any]] = {
    "kind": {
        "holding": _("a line of the inventory of data"),
        "appraisal": _("a review of the quality of a dataset"),
        "attribute": _("an attribute of open data"),
        "need": _("a need of infrastructure"),
        "strategy": _("the strategy of the repository"),
        "phase": _("a phase of the strategy of the repository"),
    },
    "outcome": dict(Outcome.choices),
}


def _is_of_kind(kind: str, body: Body) -> bool:
    return bool(body["data"]["kind"] == kind)


def _show_each(*, has_text: bool = True, **how: Any) -> tuple[Shown, ...]:
    return tuple(
        Shown(
            where,
            when=partial(_is_of_kind, kind),
            text=Text(says={name: name for name in told}) if has_text else None,
            **how,
        )
        for kind, (where, told) in _LISTS.items()
    )


class LineDrafted(Trace):
    """Somebody wrote down a line, or changed one that is not public yet."""

    name = "catalogue.line-drafted"
    sentence = _("%(actor)s wrote a draft about opening data.")


class LinesDrafted(Trace):
    """Many lines were written down at once: those of a spreadsheet, or the default attributes."""

    name = "catalogue.lines-drafted"
    sentence = _("%(actor)s wrote %(lines)s drafts about opening data.")

    kind: str
    lines: int


class DraftsSettled(Trace):
    """Many drafts were published or deleted at once."""

    name = "catalogue.drafts-settled"
    sentence = _("%(actor)s published or deleted %(lines)s drafts at once.")

    lines: int


class LineDeleted(Trace):
    """A line that was never public was deleted."""

    name = "catalogue.line-deleted"
    sentence = _("%(actor)s deleted a draft about opening data.")


class LinePublished(Fact):
    """A line is public; `text` is the SHA-256 of its canonical JSON."""

    name = "catalogue.line-published"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s published %(kind)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = _LABELS
    shown = _show_each(is_listed=True, says={"jurisdiction": tenant, "reason": just("")})

    kind: str
    text: str


class LineCorrected(Fact):
    """A public line was corrected; `why` is the SHA-256 of the reason, which is published beside it."""

    name = "catalogue.line-corrected"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s corrected %(kind)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = _LABELS
    shown = _show_each(cites={"reason": "why"})

    kind: str
    text: str
    why: str


class LineWithdrawn(Fact):
    """A line left its list; its page stays, with the reason that `why` is the SHA-256 of."""

    name = "catalogue.line-withdrawn"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s withdrew %(kind)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = _LABELS
    shown = _show_each(has_text=False, is_listed=False)

    kind: str
    why: str


class WantOpened(Fact):
    """Some data are wanted: by whoever wrote a `contribution`, or by a `holding`."""

    name = "catalogue.want-opened"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s said that some data are missing.")
    shown = (
        Shown(
            "wants",
            is_listed=True,
            says={
                **{name: name for name in ("institution", "holding", "contribution")},
                **dict.fromkeys(("outcome", "answer"), just("")),
                **dict.fromkeys(("promised_on", "dataset"), just(None)),
                "asked_on": day,
                "jurisdiction": tenant,
            },
        ),
    )

    institution: str | None
    holding: str | None = None
    contribution: str | None = None


class WantAddressed(Fact):
    """Another institution answers for some wanted data."""

    name = "catalogue.want-addressed"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s passed a request for data to %(institution)s.")
    shown = (Shown("wants", says={"institution": "institution"}),)

    institution: str


class WantAnswered(Fact):
    """An office said what becomes of some wanted data; `answer` is the SHA-256 of its words."""

    name = "catalogue.want-answered"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s answered a request for data: %(outcome)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = _LABELS
    shown = (
        Shown(
            "wants",
            says={"outcome": "outcome", "promised_on": "promised_on", "dataset": "dataset"},
            cites={"answer": "answer"},
        ),
    )

    outcome: str
    promised_on: date | None
    dataset: str | None
    answer: str


class SupportCounted(Trace):
    """Somebody supported some wanted data, or took that back. It names no office and no account."""

    name = "catalogue.support-counted"
    sentence = _("%(actor)s supported a request for data, or took that back.")

    is_given: bool


class LinePassedOn(PassedOn):
    """A public line names the successor of its institution."""

    name = "catalogue.line-passed-on"
    shown = _show_each(cites={"reason": "why"})

    kind: str
    text: str
    why: str


class WantPassedOn(PassedOn):
    """A successor answers for some wanted data, and owes what was promised."""

    name = "catalogue.want-passed-on"
    sentence = _("%(actor)s passed a request for data from %(ended)s to its successor, %(successor)s.")
    shown = (Shown("wants", says={"institution": "successor"}),)
