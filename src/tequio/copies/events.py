"""What happens to the copy of a link. The record has its hash, and those of its address and of each reason."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Shown, first_file, just, public_file, tenant
from tequio.kit.topic import Topic

_LIST = "link-copies"


def _show_decision(state: str) -> tuple[Shown, ...]:
    return (Shown(_LIST, says={"state": just(state), "is_shown": just(state == "kept")}, cites={"reason": "why"}),)


class LinksNoticed(Trace):
    """Links that have no copy were put in line."""

    name = "copies.links-noticed"
    sentence = _("%(actor)s put links in line to be copied.")

    count: int


class CopyTended(Trace):
    """Something was done about a copy that is no public news; `step` says what."""

    name = "copies.copy-tended"
    sentence = _("%(actor)s saw to the copy of a link.")

    step: str


class LinkCopyPublished(Fact):
    """What cites a link is public, and so is the hash of its copy. `why` cites the reason of its `state`, if any."""

    name = "copies.copy-published"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s recorded the copy of a link.")
    shown = (
        Shown(
            _LIST,
            is_listed=True,
            says={
                **{name: name for name in ("state", "taken_on", "lost_on")},
                "is_shown": lambda body: body["data"]["state"] == "kept",
                "sha256": first_file,
                "jurisdiction": tenant,
            },
            cites={"original": "original", "reason": "why"},
            files={"file": public_file},
        ),
    )

    original: str
    state: str
    taken_on: date | None
    lost_on: date | None
    why: str


class LinkCopyUnlisted(Fact):
    """Nothing public cites a link any more, and its copy left the public too."""

    name = "copies.copy-unlisted"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s stopped showing the copy of a link that is no longer cited.")
    shown = (Shown(_LIST, is_listed=False),)


class LinkCopyWithdrawn(Fact):
    """A copy is kept, and not shown."""

    name = "copies.copy-withdrawn"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s withdrew the copy of a link.")
    shown = _show_decision("withdrawn")

    why: str


class LinkCopyRestored(Fact):
    """A withdrawn copy is shown again."""

    name = "copies.copy-restored"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s showed the copy of a link again.")
    shown = _show_decision("kept")

    why: str


class LinkCopyErased(Fact):
    """The bytes of a copy are gone; its hash stays."""

    name = "copies.copy-erased"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s erased the copy of a link.")
    shown = _show_decision("erased")

    why: str


class OriginalLost(Fact):
    """For several days a link did not lead to what was copied."""

    name = "copies.original-lost"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s found that a link no longer leads to what was copied.")
    shown = (Shown(_LIST, says={"lost_on": "lost_on"}),)

    lost_on: date


class OriginalFound(Fact):
    """A link that was lost works again."""

    name = "copies.original-found"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s found that a link works again.")
    shown = (Shown(_LIST, says={"lost_on": just(None)}),)
