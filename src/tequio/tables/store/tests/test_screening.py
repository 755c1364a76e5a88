"""People who can be singled out are counted again after the treatment."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from tequio.tables import checked
from tequio.tables.personal import findings
from tequio.tables.store import screening

# Two of each sex and decade in each neighbourhood; and in row 26, the only man in his forties in Zona C.
ROWS = [
    (decade + step + more, sex, zone)
    for more, zone in enumerate(("Zona A", "Zona B"))
    for decade in (20, 30, 40)
    for sex in ("Mujer", "Hombre")
    for step in (1, 5)
] + [(47, "Hombre", "Zona C")]
AGES = "edad,sexo,colonia,diagnostico\n" + "".join(f"{age},{sex},{zone},Asma\n" for age, sex, zone in ROWS)
BANDS = {"column": "edad", "do": "bands", "width": 10}
REASONS = [{"column": one, "do": "keep", "because": "La ley manda publicarlo."} for one in ("sexo", "colonia")]


def screen(folder: Path, text: str, *decisions: Any, before: screening.Screened | None = None) -> screening.Screened:
    """Treat a table as somebody decides who has read its first report, or the one `before`."""
    (file := folder / "datos.csv").write_text(text, encoding="utf-8")
    with checked.hold_file(file) as held:
        seen: dict[str, dict[str, str]] = {}
        for one in before.suspicions if before else held.found.suspicions:
            seen.setdefault(one.column, {})[one.kind] = str(one.confidence)
        return screening.treat_table(held, screening.select_decisions(held, decisions, seen), seen)


@pytest.mark.slow
def test_ranges_of_age_leave_it_open_until_the_advice_is_taken(tmp_path: Path) -> None:
    left = screen(tmp_path, AGES, BANDS).open

    assert [(one.column, one.cells, one.rows) for one in left] == [
        (one, 1, (26,)) for one in ("edad", "sexo", "colonia")
    ]
    assert [(one.code, one.values["enough"]) for one in findings.findings(left)] == [
        ("personal-still-alone", "colonia")
    ]
    assert not screen(tmp_path, AGES, BANDS, {"column": "colonia", "do": "drop"}).open
    assert not screen(tmp_path, AGES, BANDS, {"do": "aggregate", "by": ["edad", "colonia"]}).open
    assert not screen(tmp_path, AGES.replace("Zona C", "Zona B"), BANDS).open


@pytest.mark.slow
def test_no_other_change_is_believed_either(tmp_path: Path) -> None:
    births = "fecha_nacimiento,sexo,colonia\n" + "".join(
        f"{2020 - age}-03-14,{sex},{zone}\n" for age, sex, zone in ROWS
    )
    codes = AGES.replace("colonia", "cp").replace("Zona A", "64000").replace("Zona B", "64100")
    prefix = {"column": "cp", "do": "prefix", "digits": 3}

    assert screen(tmp_path, births, {"column": "fecha_nacimiento", "do": "year"}).open
    assert screen(tmp_path, codes.replace("Zona C", "66200"), BANDS, prefix).open
    assert screen(tmp_path, AGES, {"column": "edad", "do": "drop"}).open


def test_a_reason_counts_only_from_whoever_has_read_that_rows_are_still_alone(tmp_path: Path) -> None:
    first = screen(tmp_path, AGES, BANDS, *REASONS)

    assert first.open
    assert screen(tmp_path, AGES, BANDS, before=first).open
    assert not screen(tmp_path, AGES, BANDS, *REASONS, before=first).open


@pytest.mark.slow
@pytest.mark.parametrize(("more", "counts"), [("", []), ("21,Mujer,Zona A,Asma\n", [1])])
def test_only_rows_that_came_alike_are_repeated(tmp_path: Path, more: str, counts: list[int]) -> None:
    found = screen(tmp_path, AGES + more, BANDS, {"column": "colonia", "do": "drop"}).found

    assert [one.count for one in found.findings if one.code == "rows-repeated"] == counts
