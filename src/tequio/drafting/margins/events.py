"""The trace of a comment on a draft. Its public fact is stated by `contributions`."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


class CommentPlaced(Trace):
    """A contribution was set beside the draft that it speaks of."""

    name = "drafting.comment-placed"
    sentence = _("%(actor)s commented on draft %(number)s.")

    contribution: str
    number: int
