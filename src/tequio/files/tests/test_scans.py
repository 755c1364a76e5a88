"""What cannot be examined counts as a scan, and what cannot be painted is refused."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest

from tequio.files.screening.scans import find_scans
from tequio.files.sniff import KINDS
from tequio.files.tests import scans
from tequio.paper.pdfpage import render_page


@pytest.mark.parametrize("name", ["scan.pdf", "pasted.docx"])
def test_a_scan_that_is_cut_short_is_still_one(name: str) -> None:
    content, kind = scans.SCANS[name](), KINDS[name.partition(".")[2]]

    for end in Random(1).sample(range(len(content)), 30):
        assert find_scans(kind, content[:end]), end


def test_a_page_that_does_not_exist_is_not_painted(tmp_path: Path) -> None:
    path = tmp_path / "scan.pdf"
    path.write_bytes(scans.draw("PDF"))

    with pytest.raises(ValueError, match="2"):
        render_page(path, 2, 100)
