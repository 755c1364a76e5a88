"""The words of reading: kinds of columns, families of quality (R122), and the files of a version (C08)."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

# Of a version that becomes a workbook, and of its CSV.
MOST_WORKBOOK_CELLS, MOST_WORKBOOK_BYTES = 2_000_000, 100_000_000

XLSX, JSON, MARKED_CSV = "xlsx", "json", "excel.csv"

# By the types of Table Schema.
KINDS = {
    "string": pgettext_lazy("column", "Text"),
    "integer": pgettext_lazy("column", "Whole number"),
    "number": pgettext_lazy("column", "Number with decimals"),
    "date": pgettext_lazy("column", "Date"),
    "datetime": pgettext_lazy("column", "Date and time"),
    "boolean": pgettext_lazy("column", "Yes or no"),
}

# By tables.quality.Family: the question that each answers, and its name in the federal Lineamientos.
FAMILIES = {
    "intrinsic": (_("Are they free of errors?"), _("intrinsic quality")),
    "contextual": (_("Are they complete?"), _("contextual quality")),
    "accessibility": (_("Does the file open easily?"), _("quality of access")),
    "coherence": (_("Are they written consistently?"), _("quality of coherence")),
}

# What each file is called, and whom it serves.
FILES = {
    XLSX: ("Excel", _("To open in a spreadsheet, keeping accents and the leading zeros of codes.")),
    MARKED_CSV: (
        _("CSV for Excel"),
        _(
            "It is too large for a workbook. This file opens with its accents; Excel shows up to 1,048,576 rows. "
            "Import codes as text, or they lose their leading zeros."
        ),
    ),
    "csv": ("CSV", _("For any program: UTF-8, commas, dates as 2023-05-31.")),
    JSON: ("JSON", _("For pages and applications: a list with an object for each row.")),
    "parquet": ("Parquet", _("For Python, R and databases: the smallest, and each column keeps its type.")),
    "rows.parquet": (_("Numbers of the rows"), _("The number of each row in the uploaded file.")),
    "cells.parquet": (_("Cells without a value"), _("What was in the cells that could not be read.")),
}
# On a page, “CSV” is the file that is safe to open.
OFFERED = FILES | {
    MARKED_CSV: (
        "CSV",
        _(
            "It opens with its accents, and no text runs as a formula. Excel shows up to 1,048,576 rows. "
            "Import codes as text, or they lose their leading zeros."
        ),
    ),
    "csv": (
        _("Exact CSV"),
        _(
            "For programs and to verify its fingerprint: UTF-8, commas, dates as 2023-05-31. A spreadsheet would run "
            "the texts that begin as formulas do."
        ),
    ),
}
