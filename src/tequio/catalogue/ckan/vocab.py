"""The words and the limits of CKAN 2.11's Action API (docs.ckan.org/en/2.11/api), and what ours are called there."""

from __future__ import annotations

from tequio.catalogue.vocab import Theme
from tequio.files.vocab import Licence

# Clients choose their parameters by it.
CKAN_VERSION = "2.11.0"
MANUAL = "https://docs.ckan.org/en/2.11/"

# CKAN's own defaults. Whoever asks for more gets so many, as there.
PACKAGES, MOST_PACKAGES = 10, 1_000
RECORDS, MOST_RECORDS = 100, 32_000
MOST_GROUPS = 1_000
FACET_VALUES = 50
SHORTEST_TAG, LONGEST_NAME = 2, 100

MOST_BYTES = 100_000  # of a request
MOST_TERMS, MOST_DEPTH = 200, 20  # of a search
MOST_SWEEPS = 20  # its ranges and beginnings: each goes through every dataset
MOST_PIECES = 4  # answers of the engine that one page of records may take

# The resource of a dataset whose rows can be asked for.
TABLE = "csv"

GROUP_NAMES: dict[str, str] = {
    Theme.GOVERNMENT: "gobierno",
    Theme.SOCIETY: "poblacion",
    Theme.ECONOMY: "economia",
    Theme.EDUCATION: "educacion",
    Theme.HEALTH: "salud",
    Theme.JUSTICE: "seguridad",
    Theme.ENVIRONMENT: "medio-ambiente",
    Theme.REGIONS: "territorio",
    Theme.TRANSPORT: "transporte",
    Theme.AGRICULTURE: "agricultura",
    Theme.ENERGY: "energia",
    Theme.SCIENCE: "ciencia-y-tecnologia",
    Theme.INTERNATIONAL: "internacional",
}

# Of CKAN's register (ckan/model/license.py), so that a catalogue that harvests this one knows each.
LICENCE_IDS: dict[str, str] = {
    Licence.CC_BY: "cc-by",
    Licence.CC_BY_SA: "cc-by-sa",
    Licence.CC0: "cc-zero",
    Licence.LIBRE_USO_MX: "other-at",
    Licence.ODBL: "odc-odbl",
    Licence.OFFICIAL_TEXT: "other-pd",
    Licence.CC_BY_NC_SA: "cc-nc",
    Licence.RESERVED: "other-closed",
}

# DuckDB's types by PostgreSQL's names for them; any other is text.
FIELD_TYPES = {
    "TINYINT": "int4",
    "SMALLINT": "int4",
    "INTEGER": "int4",
    "BIGINT": "int8",
    "HUGEINT": "numeric",
    "DECIMAL": "numeric",
    "FLOAT": "float8",
    "DOUBLE": "float8",
    "BOOLEAN": "bool",
    "DATE": "date",
    "TIME": "time",
    "TIMESTAMP": "timestamp",
}
