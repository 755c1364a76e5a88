"""The words of working tables (R053, R054, R055)."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

# What a table tells besides its theme, in order, each with its heading.
TEXTS = {
    "inputs": _("What it started from"),
    "conclusions": _("Conclusions"),
    "proposals": _("What was proposed"),
    "wording": _("Agreed wording"),
}
LONGEST_TEXT = 6000  # what one paragraph of a document holds
MOST_TABLES = 40
