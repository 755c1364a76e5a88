"""A Data Package that cannot be followed is refused, with the word that stands in the way."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from tequio.tables import checked
from tequio.tables.limits import Limits, Unreadable
from tequio.tables.packages import descriptor
from tequio.tables.packages.tests.test_packages import AREAS, judge_one, make_one, make_package, name_fields, read_table
from tequio.tables.reading.tests.makers import package_of


@pytest.mark.parametrize(
    ("content", "said", "words"),
    [
        (AREAS, {"dialect": {"headerRows": [0]}}, "“dialect.headerRows” is lacking"),
        (AREAS, {"dialect": {"headerRows": [1001]}}, "declares headerRows as [1001]"),
        (AREAS, {"dialect": {"lineTerminator": "|"}}, "declares lineTerminator"),
        (AREAS, {"dialect": 7}, "“t.dialect” is lacking"),
        (AREAS, {"name": 7}, "“resources.1.name” is lacking"),
        (AREAS, {"path": []}, "“t.path” is lacking"),
        (AREAS, {"path": [], "data": [1, 2]}, "“data” is lacking"),
        (AREAS, {"path": "t" * 300 + ".csv"}, "does not hold it"),
        (AREAS, {"path": ["t.csv"] * 2, "format": "xlsx"}, "declares path"),
        (AREAS, {"path": ["t.csv"] * 4}, "more than 100 bytes"),
        (b'"a"b,c\n', {}, "Row 1 is not written as the dialect"),
        (b"", {}, "has no rows"),
        (b"a,b,c\n", {}, "3 columns; at most 2"),
    ],
)
def test_a_resource_that_is_badly_declared(tmp_path: Path, content: bytes, said: dict[str, Any], words: str) -> None:
    terms = checked.Terms(limits=Limits(most_bytes=100, most_columns=2))
    (verdict,) = checked.check_files([make_one(tmp_path, content, **said)], terms)
    assert words in str(verdict.refusal)


def test_a_descriptor_that_is_too_long(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    path = make_package(tmp_path, [{}] * 1001, {})
    with pytest.raises(Unreadable, match="more than 1,?000 resources"):
        read_table(path)
    monkeypatch.setattr(descriptor, "MOST_DESCRIPTOR", 100)
    with pytest.raises(Unreadable, match="more than 100 bytes"):
        read_table(path)


def test_a_zip_with_a_wrong_descriptor_still_gives_the_file_that_is_asked_for(tmp_path: Path) -> None:
    for resources, words in ([{"path": "otra.csv"}], "does not hold it"), ([], "“resources” is lacking"):
        parts = {"datapackage.json": json.dumps({"resources": resources}), "t.csv": AREAS}
        path = package_of(tmp_path / "p.zip", parts)
        with pytest.raises(Unreadable, match=words):
            read_table(path)
    assert read_table(path, "t.csv")[1] == ["Obras", "01"]


def test_an_attachment_is_not_fetched_and_may_not_be_missing(tmp_path: Path) -> None:
    assert judge_one(make_one(tmp_path, b"", path=(tmp_path / "nota.pdf").as_uri())) == ["package-remote"]
    (verdict,) = checked.check_files([make_one(tmp_path, b"", path="nota.pdf")])
    assert "does not hold it" in str(verdict.refusal)


@pytest.mark.slow
def test_a_key_that_cannot_be_looked_up_is_an_error(tmp_path: Path) -> None:
    keys = [{"fields": ["clave"], "reference": {"resource": "t", "fields": one}} for one in (["a", "b"], ["folio"])]
    path = make_one(tmp_path, AREAS, schema={"fields": name_fields("nombre", "clave"), "foreignKeys": keys})
    told = " ".join(one.say() for one in checked.check_file(path).findings if one.code == "foreign-key-unchecked")
    assert "“foreignKeys.0” is lacking" in told
    assert "“folio” is not in the file" in told
