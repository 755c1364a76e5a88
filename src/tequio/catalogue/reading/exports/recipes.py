"""A few lines that read a version in a program. They hold its address and nothing that anybody wrote."""

from __future__ import annotations

import re
import textwrap
from collections.abc import Sequence
from itertools import groupby

from django.conf import settings
from django.urls import reverse

from tequio.catalogue.models import Column, Version
from tequio.catalogue.reading.queries.columns import name_type
from tequio.catalogue.reading.queries.versions import locate_file
from tequio.catalogue.vocab import Shape

_IN_R = {"integer": "numeric", "number": "numeric", "date": "Date", "boolean": "logical"}
_NUMBER = re.compile(r"\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:[ed][-+]?\d+)?\s*", re.IGNORECASE)
_MOST_REPEATED = 2


def write_recipes(version: Version, columns: Sequence[Column]) -> dict[str, str | bool]:
    """Return the addresses `csv` and `geojson`, and lines for `python`, `r` and `duckdb`; keys keep their zeros.

    `opens_in_place` says whether GDAL reads the CSV rightly. It refuses a single column, and takes a header with a
    number in it, such as a year, for a row.
    """
    csv, parquet = (settings.BASE_URL + locate_file(version, one) for one in (Shape.CSV, Shape.PARQUET))
    return {
        "csv": csv,
        "opens_in_place": len(columns) > 1 and not any(_NUMBER.fullmatch(one.name) for one in columns),
        "geojson": settings.BASE_URL + reverse("catalogue:geojson", args=version.address),
        # With threads, pyarrow may hang when Python ends: github.com/apache/arrow/issues/50482
        "python": f'import pandas as pd\n\ndatos = pd.read_parquet("{parquet}", use_threads=False)\n'
        "print(datos.head())",
        # Of a single column, a blank line is a row without a value.
        "r": f'datos <- read.csv(\n  "{csv}",\n  encoding = "UTF-8", check.names = FALSE, na.strings = "",\n'
        f"  blank.lines.skip = FALSE,\n{_list_classes(columns)}\n)\nhead(datos)",
        "duckdb": f"CREATE OR REPLACE VIEW datos AS\n  FROM read_parquet('{parquet}');\n\nFROM datos LIMIT 10;",
    }


def _list_classes(columns: Sequence[Column]) -> str:
    """Name the class of each column for R, in short lines: its console cuts a long one."""
    said: list[str] = []
    for name, same in groupby(_IN_R.get(name_type(one), "character") for one in columns):
        times = len(list(same))
        said += [f'rep("{name}", {times})'] if times > _MOST_REPEATED else [f'"{name}"'] * times
    return textwrap.fill(f"colClasses = c({', '.join(said)})", initial_indent="  ", subsequent_indent="    ")
