"""What a transparency format says of itself, for whoever must describe it as a dataset."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

from tequio.kit.text import fold
from tequio.tables import engine

_SEX = "(?i)mujer|hombre|^(femenino|masculino)$"
# By what is proposed: the name of the column that says it, its kind, and how it is taken from that column.
_COLUMNS = {
    "unit": (r"area(\(s\))? responsable(\(s\))? (que genera|de la informacion).*", "string", "mode({})"),
    "first_day": (r"fecha de inicio del periodo que se informa.*", "date", "max({})"),
    "last_day": (r"fecha de termino del periodo que se informa.*", "date", "max({})"),
    "sex": (r"(.*(->|›) )?sexo\b.*", "string", f"CASE WHEN regexp_matches(mode({{0}}), '{_SEX}') THEN mode({{0}}) END"),
}


def propose_description(
    opened: engine.Readable, columns: Sequence[Mapping[str, Any]], about: Mapping[str, str] | None
) -> dict[str, str]:
    """Return its head and, from the published columns, its unit, its last period and a sex; nothing of other files."""
    if about is None:
        return {}
    found = dict(about)
    with engine.read_database(opened) as connection:
        for key, (pattern, kind, taken) in _COLUMNS.items():
            for one in columns:
                if key not in found and one["kind"] == kind and re.fullmatch(pattern, fold(one["name"])):
                    asked = f"SELECT {taken.format(engine.quote_name(one['name']))} FROM data"
                    [(value,)] = connection.execute(asked).fetchall()
                    found |= {key: str(value)[:250]} if value else {}
    return found
