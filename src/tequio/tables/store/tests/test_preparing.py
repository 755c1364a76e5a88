"""What a catalogue is told of a version's quality."""

from __future__ import annotations

from pathlib import Path

from tequio.tables.checked import Terms, hold_file
from tequio.tables.store.preparing import Asked, prepare_version
from tequio.tables.store.publishing import publish


def test_repeated_folios_are_told_and_an_unread_cell_is_no_value(tmp_path: Path) -> None:
    rows = [f"A-{min(number, 97)},{'pendiente' if number == 5 else number}" for number in range(100)]
    (file := tmp_path / "datos.csv").write_text("\n".join(["folio,dias", *rows]))

    told = prepare_version(file, tmp_path).quality

    (repeated,) = (one for one in told["findings"] if one["code"] == "key-nearly")
    assert "pero 2 filas repiten" in repeated["text"]["es"]
    assert [(one["good"], one["all"]) for one in told["scores"] if one["family"] == "contextual"] == [(199, 200)]


def test_everybody_is_told_the_quality_of_the_table_and_its_sender_also_what_was_mended(tmp_path: Path) -> None:
    rows = [f"{'SALUD' if n == 3 else 'Salud'},{'mujer' if n == 4 else 'Mujer'}, {n * n} ,Año {n}" for n in range(20)]
    text = "\n".join(["Informe anual,,,", ",,,", "tema,grupo,monto,nota", *rows, "Total,,2470,"])
    (file := tmp_path / "datos.csv").write_text(text, encoding="cp1252")

    made = prepare_version(file, tmp_path)

    mended = {"spaces-at-ends", "not-utf-8", "header-below-title", "totals-row"}
    assert mended <= {one["code"] for one in made.report["findings"]}
    assert [one["code"] for one in made.quality["findings"]] == ["written-several-ways"] * 2
    assert [one["points"] for one in made.quality["scores"]] == [100, 100, 100, 97]
    assert made.report["scores"] == made.quality["scores"]


def test_the_review_names_the_column_and_rows_of_what_a_spreadsheet_would_run(tmp_path: Path) -> None:
    notes = ["bien", "=1+1", "-5", "-", "@SUM(A1)", "-$1 ", "+A1", "-2+3", "a=b", "-3.5%", "---"]
    rows = [f"{note},{-n},x{n}" for n, note in enumerate(notes)]
    (file := tmp_path / "datos.csv").write_text("\n".join(["Informe,,", ",,", "nota,+/- saldo,-", *rows]))

    found = [one for one in prepare_version(file, tmp_path).report["findings"] if one["code"].startswith("formula")]

    assert [(one["code"], one["column"], [at["row"] for at in one["examples"]]) for one in found] == [
        ("formula-in-header", "+/- saldo", []),
        ("formula-in-cells", "nota", [5, 8, 10, 11]),
    ]


def test_text_loses_the_spaces_at_its_ends_and_that_is_neither_a_fault_nor_a_change(tmp_path: Path) -> None:
    (file := tmp_path / "datos.csv").write_text('folio,tema\nA1 ,Agua \nA2,Agua\nA3,"Luz\n"\nA4,Luz\n')
    with hold_file(file, Terms()) as held:
        before = publish(held.table, held.found, tmp_path / "before", source="")

    made = prepare_version(file, tmp_path, before=before.database, asked=Asked(key=["folio"]))

    assert made.find_file("csv").read_text().splitlines()[1:] == ["A1,Agua", "A2,Agua", "A3,Luz", "A4,Luz"]
    assert {(one["code"], one["severity"]) for one in made.report["findings"]} == {("spaces-at-ends", "note")}
    assert [one["points"] for one in made.quality["scores"]] == [100] * 4
    assert [made.changes[one] for one in ("key", "added", "removed", "changed")] == [["folio"], 0, 0, 0]
