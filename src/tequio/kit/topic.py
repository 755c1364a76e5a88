"""What public facts are about, in groups few enough to choose from."""

from __future__ import annotations

from enum import StrEnum


class Topic(StrEnum):
    """A group of the record's filter; its value stands in addresses, its words in record/vocab.py."""

    PROMISES = "promesas"
    DATES = "fechas"
    PROGRESS = "avances"
    EVIDENCE = "evidencias"
    ASSESSMENTS = "valoraciones"
    PARTICIPATION = "participacion"
    PEOPLE = "instituciones"
    RULES = "reglas"
