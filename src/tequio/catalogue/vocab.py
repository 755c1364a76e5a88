"""The words of the catalogue (R120, R127, C07, C08; DCAT 3 for dataset, version, distribution and series)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.kit.figures import find_share, write_percent
from tequio.kit.language import choose_words

ALL_PLACES = "datos"  # where an address names its place; none may be called so
LONGEST_LINE = 250
DEFAULT_MOST_MB = 500
LARGEST_MOST_MB = 10_000
MOST_KEYWORDS, LONGEST_KEYWORD = 20, 60
# What people say of a dataset, beside its institution and its series; and of a column.
DESCRIBING = (
    "title", "description", "theme", "keywords", "licence", "frequency", "covers_from", "covers_to", "territory",
    "unit", "source", "by_sex", "sex_plan",
)  # fmt: skip
# Its public text has these only where they are said: a text that the record cited before keeps its bytes.
INCLUDING = ("has_gender_focus", "groups")
COLUMN_WORDS = ("title", "description", "unit", "role")


class State(models.TextChoices):
    """Where a dataset stands on its way to the public."""

    DRAFT = "draft", _("Draft")
    PUBLISHED = "published", _("Published")
    WITHDRAWN = "withdrawn", _("Withdrawn")


class Standing(models.TextChoices):
    """Where a version stands. One that was withdrawn keeps its files; of one that was erased only the hashes stay."""

    DRAFT = "draft", pgettext_lazy("version", "Not published yet")
    PUBLISHED = "published", pgettext_lazy("version", "Published")
    WITHDRAWN = "withdrawn", pgettext_lazy("version", "Withdrawn")
    ERASED = "erased", pgettext_lazy("version", "Erased")


class Frequency(models.TextChoices):
    """How often a dataset is brought up to date: codes of the European Union's table of frequencies."""

    DAILY = "daily", _("Every day")
    WEEKLY = "weekly", _("Every week")
    MONTHLY = "monthly", _("Every month")
    QUARTERLY = "quarterly", _("Every three months")
    HALF_YEARLY = "annual_2", _("Every six months")
    YEARLY = "annual", _("Every year")
    IRREGULAR = "irreg", _("When there is something new")
    NEVER = "never", _("It is not updated")


class Theme(models.TextChoices):
    """What a dataset is about: the data themes of DCAT-AP."""

    GOVERNMENT = "gove", _("Government and public sector")
    SOCIETY = "soci", _("Population and society")
    ECONOMY = "econ", _("Economy and finance")
    EDUCATION = "educ", _("Education, culture and sport")
    HEALTH = "heal", _("Health")
    JUSTICE = "just", _("Justice and public safety")
    ENVIRONMENT = "envi", _("Environment")
    REGIONS = "regi", _("Regions and cities")
    TRANSPORT = "tran", _("Transport")
    AGRICULTURE = "agri", _("Agriculture, fisheries and food")
    ENERGY = "ener", _("Energy")
    SCIENCE = "tech", _("Science and technology")
    INTERNATIONAL = "intr", _("International affairs")


class BySex(models.TextChoices):
    """R127: whether a dataset tells its people apart by sex. Empty until somebody answers."""

    YES = "yes", _("Disaggregated by sex")
    NO = "no", _("Not disaggregated by sex")
    NOT_OF_PEOPLE = "not-of-people", _("It is not about people")


class Shape(models.TextChoices):
    """The files that are stored of a version (docs/published-tables.md). Other formats are made of them."""

    PARQUET = "parquet", "Parquet"
    CSV = "csv", "CSV"
    ROWS = "rows.parquet", _("Numbers of the rows")
    CELLS = "cells.parquet", _("Cells without a value")


MEDIA_TYPES = dict.fromkeys(Shape, "application/vnd.apache.parquet") | {Shape.CSV: "text/csv"}


class Role(models.TextChoices):
    """What a column is for, beyond its kind."""

    KEY = "key", _("It tells the rows apart")
    SEX = "sex", _("Sex")
    LATITUDE = "latitude", _("Latitude")
    LONGITUDE = "longitude", _("Longitude")
    GEOMETRY = "geometry", _("Shape on the map")
    STATE = "inegi-state", _("INEGI's key of a state")
    MUNICIPALITY = "inegi-municipality", _("INEGI's key of a municipality")
    TOTAL = "total", _("It marks the rows that are totals")  # by its name and type: nobody gives or takes it


# A version has a map if its columns have all roles of one of these.
MAP_ROLES = ({Role.LATITUDE, Role.LONGITUDE}, {Role.GEOMETRY})


def choose_sentence(text: Mapping[str, str]) -> str:
    """Return what a report says in both languages, in the reader's."""
    return choose_words(text["es"], text["en"])


def tell_score(score: Mapping[str, Any]) -> dict[str, Any]:
    """Return a family of quality as a page says it. Where nothing was there to be counted it has no `points`."""
    share = find_share(score["good"], score["all"])
    points = None if share is None else score["points"]
    return {**score, "points": points, "percent": write_percent(share), "text": choose_sentence(score["text"])}
