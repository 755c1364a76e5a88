"""What version 2 of Table Schema adds."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from tequio.tables import checked
from tequio.tables.rules import schema

TABLE = 'n,color,día\n"1,000",rojo,01/02/2024\n0,-,02/02/2024\n-99,gris,03/02/2024\n0,rojo,02/02/2024\n'


def test_each_new_word_counts_what_breaks_it(tmp_path: Path) -> None:
    (tmp_path / "x.csv").write_text(TABLE)
    number = {"type": "integer", "groupChar": ",", "missingValues": [{"value": "-99", "label": "No contestó"}]}
    day = {"type": "date", "format": "%d/%m/%Y", "constraints": {"exclusiveMaximum": "03/02/2024"}}
    fields = [
        {
            "name": "n",
            **number,
            "constraints": {"exclusiveMinimum": 0, "minimum": 0, "maximum": "1,000", "enum": [0, 1000]},
        },
        {"name": "color", "categories": [{"value": "rojo", "label": "Rojo"}]},
        {"name": "día", **day},
    ]
    rules = schema.parse({"fields": fields, "missingValues": ["", "-"], "uniqueKeys": [["n", "día"], ["n", "color"]]})

    found = checked.check_file(tmp_path / "x.csv", checked.Terms(rules))

    assert {one.rule.name: one.count for one in found.results if one.count} == {
        "n.exclusiveMinimum": 2,
        "color.categories": 1,
        "día.exclusiveMaximum": 1,
        "uniqueKeys.0": 1,
    }
    assert any("(> 0)" in one.say() for one in found.findings)


@pytest.mark.parametrize(
    ("match", "columns", "codes"),
    [
        (None, "bac", []),
        (None, "a", ["column-lacking"]),
        ("exact", "ab", []),
        ("exact", "ba", ["column-order"]),
        ("equal", "ba", []),
        (["equal"], "ac", ["column-lacking", "column-extra"]),
        ("superset", "b", []),
        ("superset", "bc", ["column-extra"]),
        ("partial", "bc", []),
        ("partial", "c", ["column-lacking", "column-lacking"]),
    ],
)
def test_columns_are_matched_as_the_rules_say(match: Any, columns: str, codes: list[str]) -> None:
    rules = schema.parse({"fields": [{"name": "a"}, {"name": "b"}], **({"fieldsMatch": match} if match else {})})

    assert [one.code for one in rules.match_columns(list(columns))] == codes


@pytest.mark.parametrize(
    "field",
    [
        {"type": []},
        {"type": "number", "decimalChar": 1},
        {"type": "number", "constraints": {"minimum": "mucho"}},
        {"type": "date", "constraints": {"exclusiveMinimum": "ayer"}},
        {"constraints": {"minLength": "x"}},
        {"categories": [{"label": "x"}]},
        {"tequio": {"order": "ydm"}},
    ],
    ids=str,
)
def test_a_field_that_cannot_be_followed_is_refused(field: dict[str, Any]) -> None:
    with pytest.raises(schema.BadRules):
        schema.parse({"fields": [{"name": "a", **field}]})
