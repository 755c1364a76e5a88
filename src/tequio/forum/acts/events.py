"""The facts of acts. Their words are cited by the SHA-256 of their canonical JSON, and of the PDF that is signed."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.kit.canonical import hash_text
from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Shown, Sources, Text, at, tenant
from tequio.kit.topic import Topic


def _list_attendance(text: Mapping[str, Any]) -> list[dict[str, Any]]:
    told = ("seat", "capacity", "title", "institution", "made_quorum")
    return [{name: one[name] for name in told} for one in text["attendance"]]


_TEXT = Text(
    says={
        "title": "title",
        "kind": "kind",
        "opened_at": lambda text: text["session"]["opened_at"],
        "closed_at": lambda text: text["session"]["closed_at"],
        "attendance": _list_attendance,
        "votes": lambda text: {one["id"]: one["closed_at"] for one in text["votes"]},
        "agreements": lambda text: sorted(one["id"] for one in text["agreements"]),
        "interventions": lambda text: sorted(hash_text(one["text"]) for one in text["interventions"]),
    }
)
_FROZEN: Sources = {"jurisdiction": tenant, "frozen_at": at, "session": "session", "sha256": "text"}


class ActWritten(Trace):
    """Somebody wrote in the free places of a draft."""

    name = "forum.act-written"
    sentence = _("%(actor)s edited the draft minutes of a session.")


class SheetAdjusted(Trace):
    """Somebody changed who stands on the signature sheet of a draft."""

    name = "forum.sheet-adjusted"
    sentence = _("%(actor)s changed who signs the minutes of a session.")


class ActFrozen(Fact):
    """An act is public and changes no more. `vote` approved it; the record of a session not held has none."""

    name = "forum.act-frozen"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s published the final minutes of a session.")
    shown = (Shown("acts", is_listed=True, says={**_FROZEN, "paper": "pdf"}, text=_TEXT),)

    session: str
    vote: str
    text: str
    pdf: str


class PaperActKept(Fact):
    """An act that was signed on paper is public: `original` is the SHA-256 of the file as it was received."""

    name = "forum.paper-act-kept"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s published minutes that were signed on paper.")
    shown = (Shown("acts", is_listed=True, says={**_FROZEN, "paper": "original"}, text=_TEXT),)

    session: str
    text: str
    original: str


class PaperActWithdrawn(Fact):
    """The wrong file was published as an act. It is taken down and `original` takes its place; its `text` says why."""

    name = "forum.paper-act-withdrawn"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s replaced the file of minutes that were signed on paper.")
    shown = (Shown("acts", says={"sha256": "text", "paper": "original"}, text=_TEXT),)

    text: str
    original: str
    replaces: str


class AddendumFrozen(Fact):
    """An addendum corrects an act, which stays as it was."""

    name = "forum.addendum-frozen"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s corrected the minutes of a session with addendum %(number)s.")
    shown = (
        Shown(
            "acts",
            says={
                "addenda.#": "number",
                "addenda.number={number}.sha256": "text",
                "addenda.number={number}.paper": "pdf",
            },
        ),
    )

    number: int
    text: str
    pdf: str
