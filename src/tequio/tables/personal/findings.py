"""What a scan suspects, said in words: personal-<kind>, with the column, how many cells, and rows. Never a value."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import replace
from typing import Any

from tequio.kit.tongue import Phrase, Says, ngettext
from tequio.kit.tongue import gettext_noop as _
from tequio.tables.finding import Example, Finding, error, note, warning
from tequio.tables.personal.decisions import Do
from tequio.tables.personal.suspicion import COMBINATION, STILL_ALONE, Coarsening, Confidence, Suspicion

COARSER = "personal-coarser"
_FOREIGN = ngettext(
    "Column “%(column)s”: 1 cell holds the %(key)s of a person.",
    "Column “%(column)s”: %(n)s cells hold the %(key)s of a person.",
)
_COMPANY = ngettext(
    "Column “%(column)s”: 1 cell holds the %(key)s of a company. It is not personal data.",
    "Column “%(column)s”: %(n)s cells hold the %(key)s of a company. They are not personal data.",
)
_KEYS = {"rut": "RUT", "nif": "DNI/NIE", "cuil": "CUIL/CUIT", "cui": "CUI (DPI)", "ruc": "RUC"}
SAYS: dict[str, Says] = {
    **dict.fromkeys(_KEYS, _FOREIGN),
    "document": ngettext(
        "Column “%(column)s”: 1 cell holds the number of an identity document.",
        "Column “%(column)s”: %(n)s cells hold the number of an identity document.",
    ),
    "birth": ngettext(
        "Column “%(column)s”: 1 cell holds a date of birth. Leave it out, or publish only the year.",
        "Column “%(column)s”: %(n)s cells hold a date of birth. Leave it out, or publish only the year.",
    ),
    COMBINATION: ngettext(
        "Together, the columns %(column)s single people out: 1 of %(total)s rows is like no other, so whoever knows "
        "that person can find the row without a name. Leave some out, make them coarser, or publish only counts.",
        "Together, the columns %(column)s single people out: %(n)s of %(total)s rows are like no other, so whoever "
        "knows one of those people can find their row without a name. Leave some out, make them coarser, or "
        "publish only counts.",
    ),
    STILL_ALONE: ngettext(
        "After your changes, the columns %(column)s still single out the person of 1 row. Leave out two of them, or "
        "publish only counts.",
        "After your changes, the columns %(column)s still single out the people of %(n)s rows. Leave out two of them, "
        "or publish only counts.",
    ),
    "curp": ngettext("Column “%(column)s”: 1 cell holds a CURP.", "Column “%(column)s”: %(n)s cells hold a CURP."),
    "rfc": ngettext(
        "Column “%(column)s”: 1 cell holds the RFC of a person.",
        "Column “%(column)s”: %(n)s cells hold the RFC of a person.",
    ),
    "clabe": ngettext(
        "Column “%(column)s”: 1 cell holds a bank account (CLABE).",
        "Column “%(column)s”: %(n)s cells hold a bank account (CLABE).",
    ),
    "ine": ngettext(
        "Column “%(column)s”: 1 cell holds a voter's key (clave de elector).",
        "Column “%(column)s”: %(n)s cells hold a voter's key (clave de elector).",
    ),
    "email": ngettext(
        "Column “%(column)s”: 1 cell holds an e-mail address.",
        "Column “%(column)s”: %(n)s cells hold an e-mail address.",
    ),
    "telephone": ngettext(
        "Column “%(column)s”: 1 cell holds a telephone number.",
        "Column “%(column)s”: %(n)s cells hold a telephone number.",
    ),
    "name": ngettext(
        "Column “%(column)s”: 1 cell looks like the name of a person.",
        "Column “%(column)s”: %(n)s cells look like the name of a person.",
    ),
    "address": ngettext(
        "Column “%(column)s”: 1 cell looks like an exact address.",
        "Column “%(column)s”: %(n)s cells look like an exact address.",
    ),
    "coordinates": ngettext(
        "Column “%(column)s”: 1 cell is a coordinate as exact as a house, in a table about people.",
        "Column “%(column)s”: %(n)s cells are coordinates as exact as a house, in a table about people.",
    ),
}
OFFICIAL: dict[str, Says] = {
    **dict.fromkeys(_KEYS, _COMPANY),
    "rfc-company": ngettext(
        "Column “%(column)s”: 1 cell holds the RFC of a company. It is not personal data.",
        "Column “%(column)s”: %(n)s cells hold the RFC of a company. They are not personal data.",
    ),
}
_ONE_IS_ENOUGH = ngettext(
    "After your changes, the columns %(column)s still single out the person of 1 row. Publish only counts, or leave "
    "out one of these, which is enough: %(enough)s.",
    "After your changes, the columns %(column)s still single out the people of %(n)s rows. Publish only counts, or "
    "leave out one of these, which is enough: %(enough)s.",
)
_CHANGES = {
    Do.BANDS: _("In ranges of ten: %(columns)s."),
    Do.MONTH: _("Only year and month: %(columns)s."),
    Do.YEAR: _("Only the year: %(columns)s."),
    Do.PREFIX: _("Only the first three digits: %(columns)s."),
    Do.MUNICIPALITY: _("Only the municipality: %(columns)s."),
    Do.STATE: _("Only the state: %(columns)s."),
    Do.DROP: _("To be left out: %(columns)s."),
    Do.KEEP: _("Unchanged: %(columns)s."),
}
_ENOUGH = _("%(changes)s Rows that would still be like no other: %(n)s of %(total)s.")
_NOT_ENOUGH = _(
    "This alone is not enough to publish. %(changes)s Rows that would still be like no other: %(n)s of %(total)s."
)
_ROW_KEY = _(
    "Column “%(column)s” looks like a folio or a row number. Whoever knows one finds the person, and their order gives "
    "back the order of the days. Leave it out too."
)
_OFFICIAL_CONTACT = ngettext(
    "Column “%(column)s”: 1 cell looks like contact data of an institution. See that it is nobody's own.",
    "Column “%(column)s”: %(n)s cells look like contact data of an institution. See that they are nobody's own.",
)
_UNCHECKED = ngettext(
    "Column “%(column)s”: 1 more cell has the same shape and was not checked: too many are different.",
    "Column “%(column)s”: %(n)s more cells have the same shape and were not checked: too many are different.",
)
_EMPTY = _("The name of column “%(column)s” announces personal data, and it is empty. Leave it out.")
_OTHER_SHAPE = _(
    "The name of column “%(column)s” announces personal data, and its cells have another shape. "
    "See that they are not coded: a code or a hash of personal data still points to the person."
)


def findings(suspicions: Iterable[Suspicion]) -> list[Finding]:
    """Return a finding for each suspicion: an error where it is certain, a warning where not, a note where official."""
    return [finding for one in suspicions for finding in _suspicion_findings(one)]


def _suspicion_findings(one: Suspicion) -> list[Finding]:
    code, at = f"personal-{one.kind}", [Example(row) for row in one.rows]
    key: dict[str, Any] = {"key": _KEYS[one.kind]} if one.kind in _KEYS else {}
    if one.together:  # told once, of all its columns
        if one.column != one.together[0]:
            return []
        one = replace(one, column=", ".join(one.together))
        key = {"enough": ", ".join(one.enough)} if one.enough else {}
        key["total"] = one.filled
    if not one.cells and not one.unchecked:
        says = _OTHER_SHAPE if one.filled else _EMPTY
        return [note("personal-header", says, column=one.column, count=one.filled, kind=one.kind)]
    if one.official:
        contact = OFFICIAL.get(one.kind, _OFFICIAL_CONTACT)
        return [note(f"{code}-official", contact, count=one.cells, column=one.column, at=at, **key)]
    found = []
    if one.cells:
        say = error if one.confidence is Confidence.CERTAIN else warning
        found.append(
            say(
                code,
                _ONE_IS_ENOUGH if one.enough else SAYS[one.kind],
                count=one.cells,
                column=one.column,
                at=at,
                confidence=str(one.confidence),
                proven=one.proven,
                percent=round(100 * one.share),
                **key,
            )
        )
    if one.unchecked:
        found.append(warning(f"{code}-unchecked", _UNCHECKED, count=one.unchecked, column=one.column))
    return found + list_coarsenings(one)


def list_kept_keys(first: Iterable[Suspicion], left: Collection[str]) -> list[Finding]:
    """Warn of each folio that is `left` in a table whose other columns were made coarser."""
    keys = dict.fromkeys(key for one in first for key in one.keys if key in left)
    return [warning("personal-row-key", _ROW_KEY, column=key) for key in keys]


def list_coarsenings(one: Suspicion) -> list[Finding]:
    """Say of each way to make a combination coarser how many rows it would leave alone."""
    return [
        note(
            COARSER,
            _NOT_ENOUGH if way.alone else _ENOUGH,
            count=way.alone,
            way=way.code,
            changed=", ".join(column for column, _do in way.changes),
            changes=_tell_changes(way, one.together),
            total=one.filled,
        )
        for way in one.coarsenings
    ]


def _tell_changes(way: Coarsening, together: Iterable[str]) -> Phrase:
    """Say what becomes of each column, also of those that stay as they are."""
    ways = dict.fromkeys(together, str(Do.KEEP)) | dict(way.changes)
    said = {
        str(do): Phrase(says, columns=", ".join(columns))
        for do, says in _CHANGES.items()
        if (columns := [column for column in ways if ways[column] == do])
    }
    return Phrase(" ".join(f"%({name})s" for name in said), **said)
