"""What the text of a plan or commitment says, where the API lists it, and which papers must hold its words."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from datetime import date
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

from tequio.kit import month
from tequio.kit.month import Precision
from tequio.kit.shown import Paper, Part, Text
from tequio.plans.vocab import FROZEN, TEXTS, AmendmentKind, Scheme, ShareRole

_Said = Mapping[str, Any]
_TEMPLATES = Path(__file__).resolve().parent / "data"
# The section of a form that asks for a text, where it is not called as the text is.
_SECTIONS = {"relevance": "values", "goal": "goals"}
# The words by which the rows of some lists are known.
_NAMED = {
    "baselines": "name",
    "risks": "text",
    "resources": "text",
    "objectives": "text",
    "groups": "title",
    "key_actions": "title",
    "milestones": "title",
}


class Caveat(NamedTuple):
    """How amendments may have made a commitment look better than it would: its headline says so."""

    dropped: int = 0  # milestones that were pending, and have not come back
    dropped_late: int = 0  # a part of those
    is_changed_late: bool = False  # anything else was amended while a milestone was late
    is_extended: bool = False  # by an amendment it ends later than was agreed first, so that less counts as late

    @property
    def code(self) -> str:
        """The same for programs."""
        return " ".join(f"{name}={int(value)}" for name, value in self._asdict().items() if value)


def read_caveat(amendments: Iterable[_Said]) -> Caveat:
    """Work out the caveat from what some amendments changed, the oldest first."""
    told, gone = list(amendments), dict[str, _Said]()
    for one in told:
        gone = {key: by for key, by in gone.items() if key not in one["added"]}
        gone |= dict.fromkeys(() if one["kind"] == AmendmentKind.SPLIT else one["pending"], one)
    of_steps = (one for one in told if one["kind"] != AmendmentKind.EXTEND)
    others = (one for one in of_steps if one["kind"] != AmendmentKind.DROP or one not in gone.values())
    late, is_extended = sum(key in by["late"] for key, by in gone.items()), any("was_due" in one for one in told)
    return Caveat(len(gone), late, any(one["late"] for one in others), is_extended)


def read_shape(text: _Said) -> dict[str, _Said]:
    """Return what of a commitment's text only an amendment changes: its key actions and milestones, by their urns."""
    parts = (*text["key_actions"], *text["milestones"])
    return {one["id"]: {name: one.get(name) for name in FROZEN} for one in parts}


def _begins_on(leaf: _Said, text: _Said) -> Any:
    """Return the first day of a milestone of a text, as Milestone.begins_on does."""
    return leaf["start"] or _find_key_action(leaf, text).get("start")


def find_last_day(leaf: _Said, text: _Said) -> Any:
    """Return the last day of a milestone of a text, as Milestone.ends_on does."""
    dated = leaf if leaf["end"] else _find_key_action(leaf, text)
    end, precision = dated.get("end"), dated.get("precision")
    if end and precision == Precision.MONTH:
        day = date.fromisoformat(end)
        return month.last_day(day.year, day.month).isoformat()
    return end


def _find_key_action(leaf: _Said, text: _Said) -> _Said:
    return next((one for one in text["key_actions"] if one["id"] == leaf["key_action"]), {})


def _describe_parties(text: _Said) -> list[dict[str, Any]]:
    said = ("section", "role", "name", "institution", "unit")
    return [{name: party[name] for name in said} for party in text["parties"]]


def _describe_shares(text: _Said) -> list[dict[str, Any]]:
    """Return what each party of a transversal commitment owes."""
    parties = [one for one in text.get("shares", ()) if one["role"] == ShareRole.PARTY]
    return [{"milestones": one["milestones"], "minimum": one["minimum"]} for one in parties]


def _list_areas(text: _Said) -> list[str]:
    return [one["code"] for one in text.get("classifications", ()) if one["scheme"] == Scheme.POLICY_AREA]


def _same_names(*names: str) -> dict[str, str]:
    return {name: name for name in names}


_LEAVES = Part(
    "milestones",
    "milestones",
    of="commitment",
    says={
        "number": "label",
        "title": "title",
        "key_action": "key_action",
        **_same_names("weight", "target", "unit"),
        "begins_on": _begins_on,
        "ends_on": find_last_day,
        "commitment": lambda _leaf, text: text["id"],
        "plan": lambda _leaf, text: text["plan"],
    },
    starts={
        "status": "not-started",
        "is_confirmed": False,
        "value": None,
        "accepted_value": 0,
        "note": "",
        "since": None,
        "began_at": None,
        "began_on": None,
        "finished_at": None,
        "finished_on": None,
        "evidence.submitted": 0,
        "evidence.accepted": 0,
        "evidence.returned": 0,
    },
    has_page=True,
)


_DROPPED = Part(
    "dropped-milestones",
    "dropped",
    of="commitment",
    says={**_same_names("title", "ends_on"), "commitment": lambda _leaf, text: text["id"]},
    has_page=True,
)


def _without_names(text: _Said) -> _Said:
    """Take out of a commitment's text the names of terms: a release may spell them otherwise."""
    terms = [{"scheme": one["scheme"], "code": one["code"]} for one in text["classifications"]]
    return {**text, "classifications": terms}


def _say_everything(text: _Said) -> dict[str, str]:
    """Return the words of a commitment that its editable files hold, by field."""
    words = {name: text.get(name) for name in ("title", "lede", *TEXTS)}
    for name, column in _NAMED.items():
        words |= {f"{name}.{n}.{column}": one[column] for n, one in enumerate(text.get(name, ()))}
    return {name: one for name, one in words.items() if one}


def _say_what_is_asked(text: _Said) -> dict[str, str]:
    """Return the words that the printed form holds: those that its template asks for, as the program knows it."""
    asked = _asked_sections(text["template"]["code"], text["template"]["version"])
    words = {name: text.get(name) for name in TEXTS if _SECTIONS.get(name, name) in asked}
    if "key_actions" in asked or "milestones" in asked:
        words |= {
            f"milestones.{n}.title": one["title"]
            for n, one in enumerate(text["milestones"])
            if "key_actions" in asked or not one["key_action"]
        }
    return {"title": text["title"]} | {name: one for name, one in words.items() if one}


def _say_in_plan(text: _Said) -> dict[str, str]:
    """Return the words of a commitment that its printed plan holds."""
    return {name: text[name] for name in ("title", "lede", "text") if text[name]}


@cache
def _asked_sections(template: str, version: int) -> frozenset[str]:
    """Return what a template asks; nothing of one that did not come with the program."""
    for path in _TEMPLATES.glob("*.json"):
        form = json.loads(path.read_text(encoding="utf-8"))
        if isinstance(form, dict) and (form["code"], form["version"]) == (template, version):
            return frozenset(one["key"] for one in form["sections"])
    return frozenset()


PLAN = Text(
    says={
        **_same_names("jurisdiction", "name", "ordinal", "start", "end", "precision", "forum", "version"),
        **_same_names("description", "reported_until", "reported_source"),
    },
    now="now",
)
COMMITMENT = Text(
    says={
        **_same_names("plan", "number", "title", "lede", "start", "end", "precision"),
        "sdgs": lambda text: [{"goal": one["goal"], "target": one["target"]} for one in text["sdgs"]],
        "parties": _describe_parties,
    },
    parts=(_LEAVES, _DROPPED),
    now="now",
    held=_without_names,
    papers=(
        Paper("{url}/ficha/", _say_what_is_asked),
        Paper("{url}/ficha.pdf", _say_what_is_asked),
        Paper("{url}/ficha.docx", _say_everything),
        Paper("{plan_url}/plan.xlsx", _say_everything),
        Paper("{plan_url}/plan.pdf", _say_in_plan),
    ),
    notes={
        "shares": _describe_shares,
        "areas": _list_areas,
        "caveat": lambda text: read_caveat(text.get("amendments", ())).code,
    },
)
