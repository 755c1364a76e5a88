"""Forms for the tests of XLSForm: workbooks from a few lines of text, and whole questionnaires by the throw of dice."""

from __future__ import annotations

from io import BytesIO
from random import Random
from typing import Any

from openpyxl import Workbook

from tequio.questionnaires.conditions import OPS
from tequio.questionnaires.vocab import Kind

_WORDS = (
    "¿Cuántas personas?",
    "Sí",
    "No",
    "3",
    "007",
    "1.50",
    "=1+1",
    "-x",
    "TRUE",
    "2024-01-01",
    "_x0041_",
    "{institution}",
    "Dos\nlíneas",
    "dos  blancos",
    "<b>&amp;</b>",
    "US${precio}",
    "instance('x')/root",
    "l'été",
    "“a” ‘b’ \"c\" 'd'",
    "ñ 🌽",
)
_CODES = ("a", "A", "1", "2-b", "meta", "data", "a_other", "a_note", "a_a", "name", "and", "yes", "no", "x-y", "z" * 60)
_LANGUAGES = [("es", "Español"), ("nah", "Náhuatl (Huasteca)"), ("en-US", "English")]


def workbook(**sheets: str) -> bytes:
    """A workbook whose sheets are written as lines, with | between the cells."""
    book = Workbook(write_only=True)
    for name, text in sheets.items():
        page = book.create_sheet(name)
        for line in text.strip().split("\n"):
            page.append([cell.strip() or None for cell in line.split("|")])
    held = BytesIO()
    book.save(held)
    return held.getvalue()


def throw_form(dice: Random) -> dict[str, Any]:
    """The arguments of `open_questionnaire`: every kind, awkward words and codes, conditions and languages."""
    languages = [{"code": code, "name": name} for code, name in dice.sample(_LANGUAGES, dice.randint(0, 3))]
    later = [one["code"] for one in languages[1:]]
    for one in languages[1:]:
        one |= {"title": _maybe(dice), "purpose": _maybe(dice)}
    codes, earlier, sections = dice.sample(_CODES, len(_CODES)), [], []
    for code in dice.sample(_CODES, dice.randint(1, 4)):
        section = {"code": code, "title": dice.choice(_WORDS), "heading": dice.choice(["", "", "Eje 1", "Eje 2"])}
        section |= {"help": _maybe(dice), "shown_if": _throw_tree(dice, earlier), "questions": []}
        section["translations"] = {one: {key: _maybe(dice) for key in ("title", "heading", "help")} for one in later}
        for _question in range(dice.randint(0 if earlier else 1, 3)):
            asked = _throw_question(dice, later) | {"code": codes.pop(), "shown_if": _throw_tree(dice, earlier)}
            section["questions"].append(asked)
            earlier.append(asked)
        sections.append(section)
    values = {"title": dice.choice(_WORDS), "purpose": _maybe(dice), "retention_days": dice.randint(30, 900)}
    values |= {"audience": dice.choice(["anybody", "offices", "asked"]), "naming": dice.choice(["named", "anonymous"])}
    values |= {name: dice.random() < 0.5 for name in ("is_public", "asks_profile", "shows_results")}
    return {"values": values, "languages": languages, "sections": sections}


def _maybe(dice: Random) -> str:
    return dice.choice(_WORDS) if dice.random() < 0.5 else ""


def _throw_options(dice: Random, codes: Any) -> list[dict[str, str]]:
    return [{"code": str(code), "label": dice.choice(_WORDS)} for code in codes]


def _throw_question(dice: Random, later: list[str]) -> dict[str, Any]:
    kind = dice.choice(Kind.values)
    asked: dict[str, Any] = {"kind": kind, "text": dice.choice(_WORDS), "help": _maybe(dice), "options": [], "rows": []}
    asked["is_required"] = dice.random() < 0.5
    if kind in ("short", "long"):
        asked["max_length"] = dice.choice([None, 1, 5000])
    elif kind in ("number", "money"):
        asked |= {"minimum": dice.choice([None, 0, "-2.5"]), "maximum": dice.choice([None, 0, "99999999999.9999"])}
        asked |= {"unit": dice.choice(["", "%", "m (lineales)"]), "decimals": dice.randint(0, 4)}
    elif kind == "scale":
        points = range(start := dice.choice([-2, 0, 1]), start + dice.randint(2, 11))
        asked |= {"minimum": points[0], "maximum": points[-1]}
        asked["options"] = _throw_options(dice, sorted(dice.sample(points, dice.randint(0, 2))))
    elif kind in ("single", "multiple", "ranking", "matrix"):
        codes = dice.choice([("yes", "no"), dice.sample((*_CODES, "año", "it's"), dice.randint(2, 4))])
        asked |= {
            "options": _throw_options(dice, codes),
            "has_other": kind in ("single", "multiple") and dice.random() < 0.5,
        }
        asked["rows"] = _throw_options(dice, dice.sample(_CODES, dice.randint(1, 3))) if kind == "matrix" else []
        asked["maximum"] = dice.choice([None, 2]) if kind == "ranking" else None
    parts = {name: [one["code"] for one in asked[name]] for name in ("options", "rows")}
    parts["options"] += ["yes", "no", "other"]
    asked["translations"] = {
        language: {"text": _maybe(dice), "help": _maybe(dice)}
        | {name: {code: _maybe(dice) for code in codes} for name, codes in parts.items()}
        for language in later
    }
    return asked


def _throw_tree(dice: Random, earlier: list[dict[str, Any]], room: int = 3) -> dict[str, Any]:
    if not earlier or (room == 3 and dice.random() < 0.3):
        return {}
    shape = dice.choice(["leaf", "leaf", "not", "all", "any"]) if room else "leaf"
    if shape == "not":
        return {"not": _throw_tree(dice, earlier, room - 1)}
    if shape != "leaf":
        return {shape: [_throw_tree(dice, earlier, room - 1) for _rule in range(dice.randint(1, 3))]}
    asked = dice.choice(earlier)
    offered = [one["code"] for one in asked["options"]] + ["other"] * asked.get("has_other", False)
    values = {
        "short": _WORDS,
        "long": _WORDS,
        "yes-no": ["yes", "no"],
        "date": ["2024-02-01"],
        "month": ["2024-01"],
        "scale": [asked.get("minimum"), asked.get("maximum")],
        "matrix": [f"{row['code']}:{code}" for row in asked["rows"] for code in offered],
    }.get(asked["kind"], offered or ["0", "-3.25"])
    return {"code": asked["code"], "op": dice.choice(OPS[asked["kind"]]), "value": dice.choice(values)}
