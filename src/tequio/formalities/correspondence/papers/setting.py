"""A letter set as offices set one, in PDF and in Word: number, subject and day at the right, the signature centred."""

from __future__ import annotations

from dataclasses import asdict
from io import BytesIO
from pathlib import Path

import docx
from docx.enum.text import WD_ALIGN_PARAGRAPH
from docx.shared import Cm, Pt

from tequio.paper.typeset import draw_qr, fill_template, fit_arms
from tequio.paper.word import write_docx
from tequio.paper.writing import Paper, Paragraph

_TEMPLATE = Path(__file__).with_name("letter.typ")
# In Word, for each style: where it stands, whether it is bold, and the points above it.
_LOOKS = {
    "number": (WD_ALIGN_PARAGRAPH.RIGHT, True, 14),
    "reference": (WD_ALIGN_PARAGRAPH.RIGHT, False, 0),
    "addressee": (WD_ALIGN_PARAGRAPH.LEFT, True, 24),
    "plain": (WD_ALIGN_PARAGRAPH.JUSTIFY, False, 10),
    "closing": (WD_ALIGN_PARAGRAPH.CENTER, True, 24),
    "signature": (WD_ALIGN_PARAGRAPH.CENTER, True, 54),
    "note": (WD_ALIGN_PARAGRAPH.LEFT, False, 12),
}


def write_pdf(paper: Paper) -> bytes:
    """Return the bytes of a letter's PDF."""
    told, head = asdict(paper), paper.letterhead
    if head:
        told["letterhead"] |= {"arms": list(head.arms), "width": fit_arms(head.arms)[0] if head.arms else 0}
    return fill_template(_TEMPLATE, told | {"qr": draw_qr(paper.address, "svg").decode() if paper.address else ""})


def write_word(paper: Paper) -> bytes:
    """Return the bytes of a letter's Word file: that of every paper, with each paragraph put in its place."""
    document, held = docx.Document(BytesIO(write_docx(paper))), BytesIO()
    document.styles["Normal"].font.size = document.styles["Title"].font.size = Pt(11)
    document.styles["Title"].font.name = document.styles["Normal"].font.name
    styles = ["number", *(one.style for one in paper.blocks if isinstance(one, Paragraph))]
    for style, written in zip(styles, document.paragraphs, strict=True):
        side, is_bold, above = _LOOKS[style]
        # Word would stretch each short line of a list.
        written.alignment = WD_ALIGN_PARAGRAPH.LEFT if style == "plain" and "\n" in written.text else side
        shape = written.paragraph_format
        shape.space_before, shape.keep_with_next = Pt(above), style == "closing"
        shape.left_indent = Cm(7) if side == WD_ALIGN_PARAGRAPH.RIGHT else None
        for run in written.runs:
            run.bold = is_bold
    document.save(held)
    return held.getvalue()
