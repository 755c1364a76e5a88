"""A letter as a file. Its PDF is set as offices do: number, subject and day at the right, the signature centred."""

from __future__ import annotations

from dataclasses import asdict, replace
from pathlib import Path

from tequio.paper.typeset import describe_letterhead, draw_qr, fill_template
from tequio.paper.word import write_docx
from tequio.paper.writing import Block, Paper, Paragraph, Signatures

_TEMPLATE = Path(__file__).with_name("letter.typ")


def write_pdf(paper: Paper) -> bytes:
    """Return the bytes of a letter's PDF."""
    qr = draw_qr(paper.address, "svg").decode() if paper.address else ""
    head = describe_letterhead(paper.letterhead) if paper.letterhead else None
    return fill_template(_TEMPLATE, asdict(paper) | {"letterhead": head, "qr": qr})


def write_word(paper: Paper) -> bytes:
    """Return the bytes of a letter's Word file, which is set like that of every paper."""
    return write_docx(replace(paper, blocks=tuple(map(_draw_line_to_sign, paper.blocks))))


def _draw_line_to_sign(block: Block) -> Block:
    if isinstance(block, Paragraph) and block.style == "signature":
        post, _break, rest = block.text.partition("\n")
        return Signatures(((post, rest),))
    return block
