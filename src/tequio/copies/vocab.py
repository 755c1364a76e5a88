"""The words of the copies of links (R052, X09)."""

from __future__ import annotations

from datetime import timedelta

from django.db import models
from django.utils.translation import gettext_lazy as _

LONGEST_ADDRESS = 500
# How long after each failed try the next one comes. After the last, somebody has to ask for it.
RETRIES = (timedelta(minutes=15), timedelta(hours=3), timedelta(days=1), timedelta(days=3), timedelta(days=7))
# A copy that could not be made stands so long on the desk of whoever handed in its link.
ON_THE_DESK = timedelta(days=14)


class CopyState(models.TextChoices):
    """How the copy of a link stands."""

    WAITING = "waiting", _("Copy on its way")
    FAILED = "failed", _("No copy could be made")
    HELD = "held", _("Copy under review")
    KEPT = "kept", _("Copy kept")
    WITHDRAWN = "withdrawn", _("Copy withdrawn")
    ERASED = "erased", _("Copy erased")


UNMADE = (CopyState.WAITING, CopyState.FAILED)
# What the record tells of, while what cites it is public.
LISTED = (CopyState.KEPT, CopyState.WITHDRAWN, CopyState.ERASED)
# What the coordination may make of a copy, by how it stands.
DECISIONS: dict[str, tuple[CopyState, ...]] = {
    CopyState.HELD: LISTED,
    CopyState.KEPT: (CopyState.WITHDRAWN, CopyState.ERASED),
    CopyState.WITHDRAWN: (CopyState.KEPT, CopyState.ERASED),
}

# Why no copy was made, by the words of kit/crawl.py, and what to do.
TROUBLES = {
    "private": _("The address is inside a private network. Use one that anybody can open."),
    "secret": _("The address holds a user name or a password. Use one that needs none."),
    "closed": _("The site asks to sign in, or lets no robot in. Use an address that is open to everybody."),
    "robots": _("The site forbids robots to copy it. Ask whoever runs it to allow TequioCopy in its robots.txt."),
    "certificate": _("The site's security certificate is not valid. Tell whoever runs it."),
    "large": _("It is too large to be copied. Link to a smaller part."),
    "empty": _("The page shows almost nothing without its programs. Link to the document itself."),
    **dict.fromkeys(("kind", "unreadable"), _("It is no page, document or picture that we can read and clean.")),
    **dict.fromkeys(("unknown", "missing", "scheme", "loop"), _("The address leads nowhere. Check how it is written.")),
    **dict.fromkeys(
        ("silent", "slow", "broken", "busy"), _("The site did not answer, or was busy. Check that it opens.")
    ),
}
# Another try would find the same.
LASTING = frozenset({"private", "secret", "robots", "large", "empty", "kind", "scheme"})
# Nobody answered: it may be this installation that has no network.
UNANSWERED = frozenset({"unknown", "silent"})
# The original is not there; "other": something else is, such as a parked page.
LOSSES = UNANSWERED | {"missing", "broken", "certificate", "loop", "other"}
