"""What a column is evidently for: its name says so, and all its values agree."""

from __future__ import annotations

import re
from collections.abc import Sequence

from tequio.kit.tongue import ngettext
from tequio.tables import engine
from tequio.tables.finding import Finding, warning
from tequio.tables.mexico import inegi
from tequio.tables.mexico.shape import words
from tequio.tables.totals.name import find_mark

KEY, TOTAL = "key", "total"
_KEY_NAMES = r"^(id|folio|clave|cve|cvegeo|codigo|expediente)\b|\b(id|folio)$"
_NEARLY = 0.05  # of the rows repeat the value of a column that was meant to tell them apart
_DEGREES = "bool_and(coalesce(abs(TRY_CAST({cell} AS DOUBLE)) <= %d, false)) FILTER ({cell} IS NOT NULL)"
_TEXT = "CAST({cell} AS VARCHAR)"
# Each role, the names that announce it, and the aggregate that proves it. The first column that fits takes it.
_ROLES = (
    ("latitude", r"^(lat|latitud|latitude)\b", _DEGREES % 90),
    ("longitude", r"^(lon|lng|long|longitud|longitude)\b", _DEGREES % 180),
    ("geometry", r"^(geometria|geometry|geom|geojson)\b", f"bool_and(contains({_TEXT}, '\"type\"'))"),
    ("sex", r"\b(sexo|sex|genero|gender)\b", "count(DISTINCT {cell}) BETWEEN 1 AND 9"),
    ("inegi-municipality", inegi.HEADER, f"bool_and(regexp_full_match({_TEXT}, '{inegi.MUNICIPALITY}'))"),
    (
        "inegi-state",
        rf"^(?!.*\b(mun|loc))(.*)({inegi.HEADER})",
        f"bool_and(regexp_full_match({_TEXT}, '{inegi.STATE}|[1-9]'))",
    ),
    (KEY, _KEY_NAMES, "count(DISTINCT {cell}) = count(*)"),
)
# A “género” may be of music, and a “longitud” of a road.
_SEXES = "bool_or(regexp_matches(lower(CAST({cell} AS VARCHAR)), '^(mujer|hombre|fem|masc|male|[fhm]$)'))"


def find_roles(database: engine.Readable, columns: Sequence[str]) -> dict[str, str]:
    """Return the role of each column of a version that has an evident one. The keys of totals (01000) tell nothing."""
    roles: dict[str, str] = {}
    with engine.read_database(database) as connection:
        parts = "data"
        if mark := find_mark(one[:2] for one in connection.execute("DESCRIBE data").fetchall()):
            roles[mark], parts = TOTAL, f"data WHERE {mark} IS NOT true"
        for role, called, proof in _ROLES:
            for name in (one for one in columns if one not in roles and re.search(called, words(one))):
                asked = f"{proof} AND {_SEXES}" if role == "sex" and "sex" not in words(name) else proof
                test = asked.replace("{cell}", engine.quote_name(name))
                if connection.execute(f"SELECT {test} FROM {'data' if role == KEY else parts}").fetchall()[0][0]:
                    roles[name] = role
                    break
    lone = {"latitude", "longitude"} if len({"latitude", "longitude"} & set(roles.values())) == 1 else set()
    return {name: role for name, role in roles.items() if role not in lone}


def find_repeated_key(database: engine.Readable, columns: Sequence[str]) -> list[Finding]:
    """Of a version without a key, warn of the first column that is called like one and nearly is."""
    says = ngettext(
        "Column “%(column)s” seems to tell the rows apart, but 1 row repeats the value of another.",
        "Column “%(column)s” seems to tell the rows apart, but %(n)s rows repeat the value of another.",
    )
    with engine.read_database(database) as connection:
        for name in (one for one in columns if re.search(_KEY_NAMES, words(one))):
            cell = engine.quote_name(name)
            ((filled, distinct),) = connection.execute(
                f"SELECT count({cell}), count(DISTINCT {cell}) FROM data"
            ).fetchall()
            if 0 < filled - distinct <= _NEARLY * filled:
                return [warning("key-nearly", says, column=name, count=filled - distinct)]
    return []
