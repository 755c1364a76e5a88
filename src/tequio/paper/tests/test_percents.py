"""A cell that shows a percentage says it, so that nobody takes 50% for a half."""

from __future__ import annotations

from io import BytesIO

import openpyxl
import pytest

from tequio.paper import workbook


@pytest.mark.parametrize(("code", "text"), [("0%", "50%"), ("0.0 %", "50%"), ('0.0"%"', "0.5"), ("General", "0.5")])
def test_its_text_is_what_the_sheet_shows(code, text):
    book, body = openpyxl.Workbook(), BytesIO()
    book.active.cell(1, 1, 0.5).number_format = code
    book.save(body)

    assert workbook.read(body.getvalue()).sheets[0].rows[0].cells[0].text == text
