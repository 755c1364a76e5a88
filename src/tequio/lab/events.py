"""The facts of works of every kind. Words are cited by their SHA-256; the credit of an author never is."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.passing import PassedOn
from tequio.kit.shown import Shown, Text, at, just, tenant
from tequio.kit.topic import Topic

_TEXT = Text(says={name: name for name in ("kind", "title", "summary", "origin")})


class WorkDrafted(Trace):
    """A work was written down, or changed while it is private."""

    name = "lab.work-drafted"
    sentence = _("%(actor)s wrote a draft in the lab.")


class WorkDeleted(Trace):
    """A work that was never public was deleted."""

    name = "lab.work-deleted"
    sentence = _("%(actor)s deleted a draft in the lab.")


class WorkErased(Trace):
    """A withdrawn work that was kept lost its words and its credit, and cannot return."""

    name = "lab.work-erased"
    sentence = _("%(actor)s erased a withdrawn work.")


class WorkSent(Trace):
    """A work, or a correction of it, waits for review."""

    name = "lab.work-sent"
    sentence = _("%(actor)s sent a work for review.")


class WorkRecalled(Trace):
    """Whoever sent it took it back."""

    name = "lab.work-recalled"
    sentence = _("%(actor)s took a work back from review.")


class WorkReturned(Trace):
    """The coordination gave it back, with a private reason."""

    name = "lab.work-returned"
    sentence = _("%(actor)s returned a work to its author.")


class WorkPublished(Fact):
    """A work is public; `text` is the SHA-256 of its canonical JSON."""

    name = "lab.work-published"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s published a work of the lab.")
    shown = (
        Shown(
            "works", is_listed=True, text=_TEXT, says={"jurisdiction": tenant, "reason": just(""), "published_at": at}
        ),
    )

    text: str


class WorkCorrected(Fact):
    """A public work says something else, for the reason whose SHA-256 is `why`."""

    name = "lab.work-corrected"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s corrected a work of the lab.")
    shown = (Shown("works", text=_TEXT, cites={"reason": "why"}),)

    text: str
    why: str


class WorkWithdrawn(Fact):
    """A work left its list; of its page the title stays, with the reason."""

    name = "lab.work-withdrawn"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s withdrew a work of the lab.")
    shown = (Shown("works", is_listed=False),)

    why: str


class CreditErased(Fact):
    """A public work names nobody any more. Being a fact, it ends every page that was remembered with the name."""

    name = "lab.credit-erased"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s erased the credit of a work of the lab.")
    shown = ()


class WorkPassedOn(PassedOn):
    """A successor runs a programme, or answers for a pilot that was offered or adopted."""

    name = "lab.work-passed-on"
    shown = ()
