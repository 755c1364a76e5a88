"""The words of uploads."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class Stage(models.TextChoices):
    """Where a file stands between its sender and a version."""

    RECEIVING = "receiving", pgettext_lazy("upload", "On its way")
    WAITING = "waiting", pgettext_lazy("upload", "Waiting for its turn")
    CHECKING = "checking", pgettext_lazy("upload", "Being checked")
    REFUSED = "refused", pgettext_lazy("upload", "It could not be read")
    UNDECIDED = "undecided", pgettext_lazy("upload", "It holds personal data")
    READY = "ready", pgettext_lazy("upload", "Checked")
    PUBLISHED = "published", pgettext_lazy("upload", "Published")
    CANCELLED = "cancelled", pgettext_lazy("upload", "Cancelled")
    REPLACED = "replaced", pgettext_lazy("upload", "Replaced by a later file")
    EXPIRED = "expired", pgettext_lazy("upload", "Left for too long")


AT_WORK = (Stage.WAITING, Stage.CHECKING)
ANSWERED = (Stage.REFUSED, Stage.UNDECIDED, Stage.READY)
OPEN = (*AT_WORK, *ANSWERED)
KEPT_DAYS = 14  # after its check, for which a delivered file is kept at most
MOST_TRIES = 2  # after so many checks that never ended, somebody has to ask for another
MANY_GONE = 0.1  # of the rows of the last version


class Step(models.TextChoices):
    """What a check is at: tables/store/preparing.py says each."""

    READING = "reading", _("Reading the file and checking every cell")
    SCREENING = "screening", _("Looking at personal data")
    WRITING = "writing", _("Preparing the files to download")
    COMPARING = "comparing", _("Comparing with the published version")


class Origin(models.TextChoices):
    """How a file came."""

    BROWSER = "browser", pgettext_lazy("upload", "From a browser")
    TOKEN = "token", pgettext_lazy("upload", "From a program")
    ADDRESS = "address", pgettext_lazy("upload", "Fetched from an address")


# The families of tables/quality.py, as the question that each answers.
FAMILIES = {
    "intrinsic": _("Is it free of errors?"),
    "contextual": _("Are its cells filled in?"),
    "accessibility": _("Does it open easily?"),
    "coherence": _("Is it written consistently?"),
}
_CHOOSE_SHEET = _("A dataset is one table: choose the right sheet below, or join the sheets in your file.")
# What to do about a finding whose sentence does not say it.
ADVICE = {
    "not-a-value": _(
        "Write in those cells what the others hold (a number, a date), or leave them empty. If you do not, their "
        "content is published in a separate file."
    ),
    "written-several-ways": _("Choose one spelling and use “Find and replace”, or each will be counted separately."),
    "rows-repeated": _("If they are the same record twice, delete the repeated rows."),
    "key-nearly": _("Sort your file by that column to find them, and correct or delete those rows."),
    "formula-in-cells": _("If it is only text, you may leave it. If you do not know who wrote it, look at it first."),
    "empty-column": _("Fill it in, or delete the column."),
    "short-rows": _("Check whether a separator is missing in those rows."),
    "merged-quantity": _(
        "Unmerge those cells and write each one's share in it. If the figure is a code or a year, repeat it in each."
    ),
    "sheets-not-read": _CHOOSE_SHEET,
    "table-goes-on": _("Join the sheets with the button above, or choose the one that you want to publish."),
    "other-tables-in-zip": _("Upload the table that you want by itself, outside the zip."),
}


UNATTENDED = _(
    "The file is kept, but the site is checking no files now. Do not send it again: ask whoever runs the site to run "
    "“tequio doctor”."
)
