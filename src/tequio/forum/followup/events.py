"""The facts of following agreements."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any, ClassVar

from django.utils.translation import gettext_lazy as _

from tequio.forum.followup.vocab import NoteKind
from tequio.kit.event import Fact
from tequio.kit.shown import Shown, at, tenant
from tequio.kit.topic import Topic

_SAID = ("agreement", "kind", "seat", "on", "is_late")


class AgreementFollowed(Fact):
    """Something was said of an agreement, which is in `state` afterwards; `text` and `proof` are SHA-256."""

    name = "forum.agreement-followed"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s followed up agreement %(number)s of a session: %(kind)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = {"kind": dict(NoteKind.choices)}
    shown = (
        Shown("agreements", key={"urn": "agreement"}, says={"state": "state"}),
        Shown(
            "agreement_notes",
            key={"urn": "note"},
            says={"jurisdiction": tenant, "noted_at": at, **{name: name for name in _SAID}},
            cites={"text": "text", "proof": "proof"},
            is_listed=True,
        ),
    )

    agreement: str
    number: int
    note: str
    kind: str
    state: str
    seat: str | None
    on: date | None
    is_late: bool
    text: str
    proof: str


class AgreementNoteCorrected(Fact):
    """A note on an agreement has other words or another link; they and the reason by SHA-256."""

    name = "forum.agreement-note-corrected"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s corrected a note on agreement %(number)s of a session.")
    shown = (Shown("agreement_notes", key={"urn": "note"}, cites={"text": "text", "proof": "proof", "reason": "why"}),)

    number: int
    note: str
    text: str
    proof: str
    why: str
