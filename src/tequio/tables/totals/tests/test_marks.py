"""Totals that stay in a version…"""

from __future__ import annotations

from pathlib import Path

import pytest

from tequio.tables.store.preparing import Asked, Prepared, prepare_version

STATE = "cvegeo,municipio,casos\n06000,Estatal,60\n06001,Armería,10\n06002,Colima,20\n06003,Comala,30\n"


def prepare(folder: Path, text: str, asked: Asked | None = None) -> tuple[Prepared, list[str]]:
    (file := folder / "datos.csv").write_text(text, encoding="utf-8")
    made = prepare_version(file, folder, asked=asked or Asked())
    return made, made.find_file("csv").read_text(encoding="utf-8-sig").splitlines()


@pytest.mark.slow
def test_are_marked_by_a_column_that_is_explained_and_is_added_once(tmp_path: Path) -> None:
    made, lines = prepare(tmp_path, STATE)

    assert lines[:3] == ["cvegeo,municipio,casos,es_total", "06000,Estatal,60,true", "06001,Armería,10,false"]
    assert [one["role"] for one in made.columns] == ["inegi-municipality", "", "", "total"]
    assert "subtotales" in made.columns[-1]["description"]
    assert [one["count"] for one in made.quality["findings"] if one["code"] == "totals-marked"] == [1]
    assert prepare(tmp_path, "\n".join(lines))[1] == lines


@pytest.mark.slow
def test_are_marked_under_another_name_if_that_is_taken_and_also_where_a_column_is_left_out(tmp_path: Path) -> None:
    text = "Es_Total,municipio,casos,nota\nd,Estatal,60,x\na,Armería,10,y\nb,Colima,20,z\nc,Comala,30,w\n"

    made, lines = prepare(tmp_path, text, Asked(decisions=[{"column": "nota", "do": "drop"}]))

    assert (lines[0], lines[-1]) == ("Es_Total,municipio,casos,es_total_2", "d,Estatal,60,true")
    assert (made.columns[-1]["role"], made.quality["treatment"]["dropped"]) == ("total", 1)
