"""A few lines that read a version in a program. They hold its address and nothing that anybody wrote."""

from __future__ import annotations

from collections.abc import Sequence

from django.conf import settings
from django.urls import reverse

from tequio.catalogue.models import Column, Version
from tequio.catalogue.reading.queries.columns import name_type
from tequio.catalogue.reading.queries.versions import locate_file
from tequio.catalogue.vocab import Shape

_IN_R = {"integer": "numeric", "number": "numeric", "date": "Date", "boolean": "logical"}
MOST_LISTED = 30  # columns whose types a recipe names; of more, R reads all as text


def write_recipes(version: Version, columns: Sequence[Column]) -> dict[str, str]:
    """Return the addresses `csv` and `geojson`, and lines for `python`, `r` and `duckdb`; keys keep their zeros."""
    csv, parquet = (settings.BASE_URL + locate_file(version, one) for one in (Shape.CSV, Shape.PARQUET))
    listed = columns if len(columns) <= MOST_LISTED else ()
    classes = ", ".join(f'"{_IN_R.get(name_type(one), "character")}"' for one in listed) or '"character"'
    return {
        "csv": csv,
        "geojson": settings.BASE_URL + reverse("catalogue:geojson", args=version.address),
        "python": f'import pandas as pd\n\ndatos = pd.read_parquet("{parquet}")\nprint(datos.head())',
        "r": f'datos <- read.csv(\n  "{csv}",\n  encoding = "UTF-8", check.names = FALSE, na.strings = "",\n'
        f"  colClasses = c({classes})\n)\nhead(datos)",
        "duckdb": f"CREATE OR REPLACE VIEW datos AS\n  FROM read_parquet('{parquet}');\n\nFROM datos LIMIT 10;",
    }
