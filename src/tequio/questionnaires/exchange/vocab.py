"""The words of XLSForm (xlsform.org, and the aliases that pyxform 4.5 accepts), and how much of a file is read.

What the standard cannot say stands in columns of our own, which its tools pass over.
"""

from __future__ import annotations

from tequio.questionnaires.vocab import Kind, Op

SURVEY, CHOICES, SETTINGS = "survey", "choices", "settings"
NOTES = "tequio"  # the sheet on which an exported form explains itself

OWN_CODE = "tequio_code"  # where the code is no name in XML, or another row has it
OWN_KIND = "tequio_kind"  # where one type stands for several kinds
OWN_UNIT, OWN_DECIMALS, OWN_PLACES = "tequio_unit", "tequio_decimals", "tequio_places"
OWN_STAND_INS = "tequio_untranslated"  # the cells that only stand in for words that nobody wrote: label:en
OWN_SETTINGS = ("purpose", "audience", "naming", "is_public", "asks_profile", "shows_results", "retention_days")
FILLER = "filler"  # the kind of a note that keeps a group from being empty
# Keeps ODK from reading "${" and "instance(" in a label as formulas; nobody sees it.
JOINER = "\u2060"

COLUMN_ALIASES = {
    "caption": "label",
    "command": "type",
    "tag": "name",
    "value": "name",
    "relevance": "relevant",
    "bind::relevant": "relevant",
    "bind::required": "required",
    "bind::constraint": "constraint",
    "control::appearance": "appearance",
    "body::appearance": "appearance",
    "title": "form_title",
    "id_string": "form_id",
}
# What Kobo keeps for its own editor, and what names a form on its server: nothing that is asked.
BOOKKEEPING = frozenset({"$kuid", "$autoname", "$autovalue", "$given_name", "form_id", "version"})
YES_WORDS, NO_WORDS = frozenset({"yes", "true", "true()", "si"}), frozenset({"", "no", "false", "false()"})

TYPES = {
    "text": Kind.SHORT,
    "string": Kind.SHORT,
    "integer": Kind.NUMBER,
    "int": Kind.NUMBER,
    "decimal": Kind.NUMBER,
    "range": Kind.SCALE,
    "date": Kind.DATE,
    "geopoint": Kind.LOCATION,
    "gps": Kind.LOCATION,
    "location": Kind.LOCATION,
    "file": Kind.EVIDENCE,
}
# Types that we lack, and the nearest kind.
NEAR_TYPES = {
    **dict.fromkeys(("time", "datetime", "date time", "barcode", "phone number"), Kind.SHORT),
    **dict.fromkeys(("image", "photo", "audio", "video"), Kind.EVIDENCE),
    **dict.fromkeys(("geotrace", "geoshape"), Kind.LOCATION),
    **dict.fromkeys(("acknowledge", "trigger"), Kind.YES_NO),
}
SELECTS = {
    **dict.fromkeys(("select one", "select1", "select one from"), Kind.SINGLE),
    **dict.fromkeys(("select multiple", "select all that apply", "select all that apply from"), Kind.MULTIPLE),
    **dict.fromkeys(("select one from file", "select multiple from file", "select one external"), Kind.SHORT),
    "rank": Kind.RANKING,
}
METADATA = frozenset(
    {"start", "end", "today", "deviceid", "imei", "phonenumber", "username", "email", "audit", "simserial"}
    | {"subscriberid", "start-geopoint", "background-audio", "background-geopoint"}
)
SIGNS = {Op.IS: "=", Op.IS_NOT: "!=", Op.LT: "<", Op.LE: "<=", Op.GT: ">", Op.GE: ">="}
# As pyxform fills them in; xlsform.org says that a range starts at 0.
USUAL_RANGE = {"start": "1", "end": "10", "step": "1"}

MOST_BYTES = 2_000_000
MOST_LINES = {SURVEY: 5_000, CHOICES: 30_000, SETTINGS: 50}
MOST_QUESTIONS = 500  # and as many sections
MOST_CHARACTERS = 4_000_000  # of all cells; and of all words, once each question has its copy of a list
MOST_NESTING = 20  # of groups, and of brackets
