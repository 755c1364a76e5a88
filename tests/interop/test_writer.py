"""LibreOffice Writer opens our Word and OpenDocument files, and what it saves of either, as either, reads the same."""

from __future__ import annotations

from pathlib import Path

import pytest

from tequio.paper.manuscripts.reading import read_copy
from tequio.paper.manuscripts.to_docx import write_word_copy
from tequio.paper.manuscripts.to_odt import write_open_copy
from tequio.paper.tests.copies import GUIDE, track_changes
from tequio.paper.tests.shaped import SHAPED
from tests.programs import need, run

pytestmark = pytest.mark.slow


@pytest.mark.soak
def test_what_writer_saves_again_has_the_same_text_anchors_comments_and_changes(tmp_path: Path) -> None:
    need("libreoffice-writer-nogui")
    word = write_word_copy(GUIDE)
    files = {"word.docx": word, "open.odt": write_open_copy(GUIDE), "tracked.docx": track_changes(word)}
    for name, data in files.items():
        (tmp_path / name).write_bytes(data)

    for shape in ("docx", "odt"):
        saving = ("--convert-to", shape, "--outdir", "saved", *files)
        run("soffice", "--headless", *saving, folder=tmp_path, HOME=str(tmp_path))

        for name, data in files.items():
            ours, saved = read_copy(data), read_copy((tmp_path / "saved" / name).with_suffix(f".{shape}").read_bytes())
            assert [(one.style, one.text) for one in saved.after] == [(one.style, one.text) for one in ours.after]
            assert {(one.text, one.part, one.dated, one.is_resolved) for one in saved.comments} == {
                (one.text, one.part, one.dated, one.is_resolved) for one in ours.comments
            }
            assert (saved.edits, saved.label, saved.losses) == (ours.edits, GUIDE.label, {})
            assert ours.edits or saved.after[1:] == GUIDE.parts


@pytest.mark.soak
def test_what_writer_saves_again_has_the_same_shapes_notes_and_picture(tmp_path: Path) -> None:
    need("libreoffice-writer-nogui")
    files = {"word.docx": write_word_copy(SHAPED), "open.odt": write_open_copy(SHAPED)}
    for name, data in files.items():
        (tmp_path / name).write_bytes(data)

    for shape in ("docx", "odt"):
        saving = ("--convert-to", shape, "--outdir", "saved", *files)
        run("soffice", "--headless", *saving, folder=tmp_path, HOME=str(tmp_path))

        for name, data in files.items():
            ours = read_copy(data, is_rich=True)
            saved = read_copy((tmp_path / "saved" / name).with_suffix(f".{shape}").read_bytes(), is_rich=True)
            assert (saved.after, saved.pictures) == (ours.after, ours.pictures), f"{name} as {shape}"
