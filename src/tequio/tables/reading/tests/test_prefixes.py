"""A shared text whose runs have a prefix of their own…"""

from __future__ import annotations

from contextlib import closing
from pathlib import Path
from zipfile import ZipFile

from tequio.tables.limits import DEFAULT
from tequio.tables.reading.package import Package
from tequio.tables.reading.stored import SharedTexts


def test_is_read_whole(tmp_path: Path) -> None:
    runs = "".join(f'<d:r xmlns:d="urn:x"><d:t>{one}</d:t></d:r>' for one in ("Cul", "tivo"))
    with ZipFile(tmp_path / "x", "w") as file:
        file.writestr("texts.xml", f'<sst xmlns="urn:x"><si>{runs}</si><si><t>Riego</t></si></sst>')

    with closing(Package(tmp_path / "x", DEFAULT)) as package:
        assert SharedTexts(package, "texts.xml").held == ["Cultivo", "Riego"]
