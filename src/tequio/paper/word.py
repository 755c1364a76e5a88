"""A paper as a Word file that people go on working with: real headings, tables whose header repeats, a letterhead.

The letterhead is a Word file of its own, of the office that signs; wherever it says {{ header }} and {{ footer }} (and
{{ title }}), the words of the paper are put. Without one, ours is used.
"""

from __future__ import annotations

from tequio.paper.writing import Paper


def write_docx(paper: Paper, letterhead: bytes | None = None) -> bytes:
    """Return the bytes of a paper's Word file; the same paper makes the same bytes."""
    from tequio.paper.editable.word_file import fill_letterhead

    return fill_letterhead(paper, letterhead)
