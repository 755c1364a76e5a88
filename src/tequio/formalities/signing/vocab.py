"""The words of signing (R076, X12), and its limits."""

from __future__ import annotations

from datetime import timedelta

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

LONGEST_TITLE, LONGEST_LINE, LONGEST_NAME = 500, 250, 200
MOST_LINES = 500
MOST_KEY_BYTES = 100 * 1024  # an e.firma's files have under 2 KB each
MOST_ADDED = 2 * 1024 * 1024  # bytes that another program may append with one signature
MOST_TRIES = 20  # keys, or signed PDF, that one account may send in an hour
FRESH_FOR = timedelta(minutes=2)  # a second factor


class InstrumentState(models.TextChoices):
    """How a frozen document stands."""

    OPEN = "open", _("Waiting for signatures")
    COMPLETE = "complete", _("Signing ended")
    VOID = "void", pgettext_lazy("document to sign", "Void")


class LineState(models.TextChoices):
    """What became of a line of the sheet."""

    WAITING = "waiting", _("Has not signed yet")
    PLATFORM = "platform", _("Signed here, with two-step verification")
    PADES = "pades", _("Signed with a certificate")
    SCAN = "scan", _("Signed by hand, on paper")
    DECLINED = "declined", _("Declined to sign")
    UNSIGNED = "unsigned", _("Did not sign")


SIGNED = frozenset({LineState.PLATFORM, LineState.PADES, LineState.SCAN})
# What somebody only said of a line. A signature by two steps or by certificate proves itself, and is never taken off.
NOTED = frozenset({LineState.SCAN, LineState.DECLINED, LineState.UNSIGNED})


class Match(models.TextChoices):
    """What a PDF that somebody holds is to an instrument."""

    FROZEN = "frozen", _("It is an exact copy of the document that was sent for signature.")
    SIGNED = "signed", _("It is an exact copy of the signed document, with all the signatures by certificate.")
    EARLIER = "earlier", _("It is an exact copy of the signed document, but it lacks later signatures.")
    SCAN = "scan", _("It is the scan of the signatures on paper that this site keeps.")
    REMOVED = "removed", _("It is a scan that was taken down. Do not rely on it: the signature sheet says why.")
    EXTENDED = "extended", _("It begins like this document, but what follows was changed or added. Do not rely on it.")
    OTHER = "other", _("It is not this document: the file differs in at least one detail.")
