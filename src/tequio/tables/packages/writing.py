"""A typed table as a Data Package of version 2: a plain CSV, and the descriptor that says how to read it."""

from __future__ import annotations

import json
import re
import zipfile
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from tequio.tables import engine
from tequio.tables.checked import DESCRIPTOR, Held
from tequio.tables.kinds.reading import Kind
from tequio.tables.kinds.words import fold_text
from tequio.tables.rules.schema import column_name
from tequio.tables.store import files
from tequio.tables.store.publishing import Stored, Version

PROFILE = "https://datapackage.org/profiles/2.0/datapackage.json"
_DIALECT = {"delimiter": ",", "lineTerminator": "\n", "quoteChar": '"', "doubleQuote": True, "skipInitialSpace": False}
_WORDS = ("title", "description", "unit", "rdfType")
_OF_TEXT = ("pattern", "enum", "minLength", "maxLength")
_OF_NUMBERS = ("minimum", "maximum")


def name_resource(written: str) -> str:
    """Return a name as the standard likes it: small letters of English, digits, and - _ ."""
    return re.sub(r"[^a-z0-9_]+", "-", fold_text(written)).strip("-")[:100] or "datos"


def place_table(name: str) -> str:
    """Return the path of the CSV, from the descriptor."""
    return f"data/{name}.csv"


def write_package(held: Held, version: Version, name: str, *, descriptor: Path, table: Path) -> None:
    """Write the two files of a package."""
    cells = ", ".join(map(_cell_sql, version.columns))
    rows = f"SELECT {cells} FROM read_parquet({engine.quote_text(str(version.parquet))})"
    held.table.connection.execute(f"COPY ({rows}) TO {engine.quote_text(str(table))} (FORMAT csv, HEADER)")
    resource = {
        "name": name,
        "type": "table",
        "path": place_table(name),
        "format": "csv",
        "mediatype": "text/csv",
        "encoding": "utf-8",
        "bytes": table.stat().st_size,
        "hash": f"sha256:{files.hash_file(table)}",
        "dialect": _DIALECT,
        "schema": _describe_version(held, version),
    }
    document = {"$schema": PROFILE, "name": name, **held.about, "resources": [resource]}
    descriptor.write_text(json.dumps(document, ensure_ascii=False, indent=2) + "\n", encoding="utf-8")


def write_zip(held: Held, version: Version, name: str, to: Path) -> None:
    """Write a package as one file."""
    descriptor, table = held.scratch / "package.json", held.scratch / "package.csv"
    write_package(held, version, name, descriptor=descriptor, table=table)
    with zipfile.ZipFile(to, "w", zipfile.ZIP_DEFLATED) as packed:
        packed.write(descriptor, DESCRIPTOR)
        packed.write(table, place_table(name))


def _cell_sql(column: Stored) -> str:
    """Return a value as the standard writes it by default: a T stands between a day and its hour."""
    name = engine.quote_name(column.name)
    return f"replace({name}::VARCHAR, ' ', 'T') AS {name}" if _name_type(column) == Kind.DATETIME else name


def _name_type(column: Stored) -> str:
    return str(Kind.STRING if column.type == "VARCHAR" else column.kind)


def _describe_version(held: Held, version: Version) -> dict[str, Any]:
    """Return the schema of what was written, with the words of the rules, and their constraints if none is broken."""
    document = held.schema.document if held.schema else {}
    said = {column_name(one["name"]): one for one in document.get("fields", ())}
    holds = not any(one.count for one in held.found.results) and said.keys() <= set(held.table.columns)
    units = {one.name: one.reading.unit for one in held.found.columns}
    fields = []
    for column in version.columns:
        given = said.get(column.name, {})
        field = {"name": column.name, "type": _name_type(column)}
        field |= {"unit": units[column.name]} if units.get(column.name) else {}
        field |= {word: given[word] for word in _WORDS if isinstance(given.get(word), str)}
        fields.append(field | (_keep_constraints(given, field["type"]) if holds and "tequio" not in given else {}))
    key = document.get("primaryKey") if holds else None
    keys = {"primaryKey": [*map(column_name, [key] if isinstance(key, str) else key)]} if key else {}
    return {"fields": fields, "missingValues": [""], **keys}


def _keep_constraints(given: Mapping[str, Any], type_: str) -> dict[str, Any]:
    """Return the constraints that mean the same of a value however it is written."""
    said = given.get("constraints", {})
    kept = {word: True for word in ("required", "unique") if said.get(word)}
    if type_ == Kind.STRING:
        kept |= {word: said[word] for word in _OF_TEXT if word in said}
    elif type_ in (Kind.INTEGER, Kind.NUMBER):
        kept |= {word: said[word] for word in _OF_NUMBERS if isinstance(said.get(word), int | float)}
    categories = {"categories": given["categories"]} if "categories" in given and type_ == Kind.STRING else {}
    return categories | ({"constraints": kept} if kept else {})
