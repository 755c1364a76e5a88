"""The words of questionnaires: what kinds of questions there are, and what states they pass through."""

from __future__ import annotations

import re
from collections.abc import Mapping

from django.db import models
from django.utils.translation import gettext_lazy as _


class Kind(models.TextChoices):
    """What a question takes as its answer."""

    SHORT = "short", _("Short text")
    LONG = "long", _("Long text")
    NUMBER = "number", _("Number")
    MONEY = "money", _("Amount of money")
    YES_NO = "yes-no", _("Yes or no")
    SINGLE = "single", _("One of several options")
    MULTIPLE = "multiple", _("Several options")
    DATE = "date", _("Day")
    MONTH = "month", _("Month")
    EVIDENCE = "evidence", _("File or link")
    RANKING = "ranking", _("Options put in order")
    MATRIX = "matrix", _("The same options for several rows")
    SCALE = "scale", _("A point on a scale")
    LOCATION = "location", _("A location")


class Audience(models.TextChoices):
    """Who may answer."""

    ANYBODY = "anybody", _("Anybody, without an account")
    OFFICES = "offices", _("Any role, once for its institution")
    ASKED = "asked", _("Only the institutions that are asked to")


class Naming(models.TextChoices):
    """Whether people give their name."""

    ANONYMOUS = "anonymous", _("Anonymous: no name is asked")
    OPTIONAL = "optional", _("With a name, if they wish")
    NAMED = "named", _("With their name")


NAME_LENGTH = 120
# No code of a question has a dot, so none takes the name of these fields.
ABOUT = "about.you"
NAME_FIELD = f"{ABOUT}-name"
TRAP = "your.website"

PAGE_QUESTIONS, PAGE_FIELDS = 20, 400  # on one page of a long form
WHOLE_FIELDS = 4000  # in a form on one page: Django takes 5,000 in a request

DEFAULT_MOST_PER_HOUR = 300  # responses that one address begins to one questionnaire: a full town hall
MOST_OF_BROWSER = 10  # of those, from one browser that is not handed to somebody else
MOST_SAVES = 1500  # of one response in an hour
LEAST_SECONDS, MOST_HASTY = 3, 5  # few people answer in less: one address that does so more often is a program
UNDO_MINUTES = 15  # in which whoever typed a sheet in may take it back
OWN_WORDS = 8  # two people do not write the same sentence of so many words


class Channel(models.TextChoices):
    """How an answer came."""

    WEB = "web", _("On the site")
    PAPER = "paper", _("On paper, typed in by staff")


class State(models.TextChoices):
    """Whether a questionnaire takes answers."""

    DRAFT = "draft", _("Draft")
    OPEN = "open", _("Open")
    CLOSED = "closed", _("Closed")


class ResponseState(models.TextChoices):
    """How far an answer is."""

    DRAFT = "draft", _("Not sent yet")
    SUBMITTED = "submitted", _("Sent")


class Op(models.TextChoices):
    """What a condition asks of an earlier answer."""

    IS = "is", _("is")
    IS_NOT = "is-not", _("is not")
    HAS = "has", _("includes")
    LT = "lt", _("is less than")
    LE = "le", _("is at most")
    GT = "gt", _("is more than")
    GE = "ge", _("is at least")
    ANSWERED = "answered", _("has an answer")


TEXTS = frozenset({Kind.SHORT, Kind.LONG})
NUMBERS = frozenset({Kind.NUMBER, Kind.MONEY})
CHOICES = frozenset({Kind.SINGLE, Kind.MULTIPLE})
DATES = frozenset({Kind.DATE, Kind.MONTH})
WITH_OPTIONS = CHOICES | {Kind.RANKING, Kind.MATRIX, Kind.SCALE}
OTHER = "other"  # the code of the option where one writes
# The options that nobody writes.
SITE_OPTIONS = {"yes": _("Yes"), "no": _("No"), OTHER: _("Other")}

SHORT_LENGTH, LONG_LENGTH = 240, 4000  # code points, where a question sets no limit of its own
OTHER_LENGTH = 240
MOST_OPTIONS = 60
MOST_ROWS = 40
MOST_POINTS = 11  # of a scale: from 0 to 10
USUAL_SCALE = (1, 5)
DEGREE_DECIMALS = 5  # about a metre
MOST_RULES, DEEPEST_CONDITION = 40, 6
MOST_LANGUAGES = 12
# Offered in a list, by their codes of ISO 639-1, 639-2 and 639-3. Any other, or a variant, is typed.
KNOWN_LANGUAGES = {
    "es": "Español",
    "nah": "Náhuatl",
    "yua": "Maya",
    "tzh": "Tseltal",
    "tzo": "Tsotsil",
    "zap": "Zapoteco",
    "ctu": "Ch’ol",
    "hus": "Huasteco",
    "tsz": "Purépecha",
    "hch": "Wixárika",
    "pei": "Chichimeco jonaz",
    "en": "English",
}
USUAL_LANGUAGE = {"code": "es", "name": "Español"}
LONGEST_TRANSLATION = 4000
MOST_DIGITS = 14  # before the decimal point
MOST_FIGURES = 15  # in all: SQLite keeps no more
MOST_DECIMALS = 4
MONEY_DECIMALS = 2

# Days for which a person's answers are kept: what a new questionnaire begins with, and what may be chosen.
RETENTION_DAYS, LEAST_RETENTION, MOST_RETENTION = 730, 30, 3650

# How long a question takes to answer: our own estimate, by which an invitation says "about 5 minutes".
USUAL_SECONDS = 20
SECONDS = {Kind.LONG: 90, Kind.EVIDENCE: 90, Kind.MATRIX: 60, Kind.RANKING: 45}
# The key, in an option or a row, of the codes of earlier versions that the results count with it.
JOINS = "joins"
PLACEHOLDER = re.compile(r"\{([a-z_]+)\}")
POINT = re.compile(r"(-?[0-9]{1,2}\.[0-9]+) (-?[0-9]{1,3}\.[0-9]+)")


def fill_placeholders(text: str, bindings: Mapping[str, str]) -> str:
    """Fill the placeholders that are bound; the rest stays as it is written, so that nobody loses it."""
    return PLACEHOLDER.sub(lambda found: str(bindings.get(found[1], found[0])), text)


# Without accents or capitals: origin, health, beliefs, political opinions and sexual life. A hint, never a verdict.
SENSITIVE_WORDS = re.compile(
    r"\b(indigena|indigenous|etni[ac]|ethnic|racial|raza\b|afro|pueblos? originario|color de piel"
    r"|discapacidad|disabilit|vih\b|hiv\b|sida\b|enfermedad|disease|padec|diabetes|cancer|embarazad|pregnan|adiccion"
    r"|estado de salud|salud mental|mental health|genetic|religio|creencia|vot(o|aste|aria|arias) por|vote[d]? for"
    r"|partido politico|political party|(afiliacion|preferencia|opinion) politica|sindica[lt]"
    r"|(orientacion|preferencia|vida) sexual|sexual orientation|identidad de genero|gender identity|lgbt|transgener"
    r"|homosexual|bisexual|lesbian|(situacion|estatus|condicion) migratori)"
)
