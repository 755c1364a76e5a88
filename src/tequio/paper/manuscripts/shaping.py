"""The paragraphs of a rich flow in the notation of `richtext.py`, each picture with its caption and its credit."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from urllib.parse import unquote

from tequio.paper import richtext
from tequio.paper.manuscripts import parts
from tequio.paper.manuscripts.flow import CAPTION, CREDIT, Flow, Laid, Piece, lay_out, name_picture
from tequio.paper.manuscripts.parts import Part
from tequio.paper.photos import scale_photo
from tequio.paper.richtext import PictureLine, Run
from tequio.paper.writing import Photo

_LONGEST_CAPTION = 300  # letters; more are running text
_NUMBERED = r"(?:fig(?:ura|ure|\.)|foto(?:grafía)?|imagen|ilustración|gráfic[ao]|mapa|esquema|diagrama) ?\d+(?:\.\d+)*"
_TYPED = {
    CAPTION: re.compile(rf"{_NUMBERED} ?(?:[.:–—-](?!\d)|$)", re.IGNORECASE),
    CREDIT: re.compile(r"(?:fuente|foto(?:grafía)?|créditos?|source) ?:", re.IGNORECASE),
}
_OURS = re.compile(rf"{parts.BOOKMARK}|_desde_|_hasta_")  # bookmarks of paragraphs that went out by themselves
# What Word says of a picture by itself, and a file's name, describe nothing.
_GUESSED = re.compile(r"generad[ao] (?:automáticamente|por IA)|automatically generated|AI-generated|\.\w{3,4}$")


def list_paragraphs(flow: Flow, without: str) -> list[Laid]:
    """Return the paragraphs of a flow without one kind of change; what stands below a picture is part of it."""
    found: list[Laid] = []
    for laid in lay_out(flow.pieces, without):
        role = _find_role(laid, found[-1]) if found and _is_picture(found[-1]) else ""
        taken = {piece.kind for piece in found[-1].shown} if role else set()
        if role and not taken & {role, CREDIT}:
            _join_below(found[-1], laid, role)
        else:
            found.append(laid)
    return found


def _is_picture(laid: Laid) -> bool:
    return laid.end is not None and laid.end.value == parts.PICTURE


def _read_role(laid: Laid) -> str:
    return next((piece.value for _at, piece in laid.placed if piece.kind == "role"), "")


def _find_role(laid: Laid, picture: Laid) -> str:
    """Say whether a paragraph is a caption or a credit. One with a note or a link stays a paragraph, to keep them."""
    part = laid.part
    if part is None or part.style != parts.TEXT or any(one.footnote or one.address for one in list_cells(laid)[0]):
        return ""
    if (styled := _read_role(laid)) in _TYPED:
        return styled
    is_marked = any(piece.kind == "bookmark" and _OURS.match(piece.value) for _at, piece in laid.placed)
    is_free = not is_marked and _read_role(picture) != parts.PICTURE and len(part.text) <= _LONGEST_CAPTION
    return next((role for role, begins in _TYPED.items() if is_free and begins.match(part.text)), "")


def _join_below(picture: Laid, below: Laid, role: str) -> None:
    picture.placed += [(at + len(picture.words) + 1, piece) for at, piece in below.placed]
    picture.words += f" {below.words}"
    picture.shown.append(Piece(role, richtext.spell_words(_list_runs(below.shown)).strip()))


def shape_part(laid: Laid) -> Part | None:
    """Return a paragraph with its shape, if it has one."""
    part = laid.part
    if part is None:
        return None
    if part.style == parts.PICTURE:
        picture = _describe_picture(laid)
        return replace(part, text=picture.text, shaped=richtext.write_picture(picture))
    cells = list_cells(laid)
    if all(run == Run(run.text) for cell in cells for run in cell):
        return part
    shaped = "\t".join(richtext.write_runs(cell).strip() for cell in cells)
    return replace(part, text="\t".join(map(spell_cell, cells)), shaped=shaped)


def write_line(laid: Laid) -> str:
    """Return a picture, or the words of a paragraph, in the notation; a line break in them begins another line."""
    if _is_picture(laid):
        return richtext.write_picture(_describe_picture(laid))
    lines: list[list[Run]] = [[]]
    for run in list_cells(laid)[0]:
        first, *more = run.text.split("\n")
        lines[-1].append(replace(run, text=first))
        lines += [[replace(run, text=words)] for words in more]
    return "\n".join(richtext.write_runs(trim_runs(line)) for line in lines)


def list_cells(laid: Laid) -> list[tuple[Run, ...]]:
    """Return the runs of each cell; only a row has several."""
    is_row = laid.end is not None and laid.end.value == parts.ROW
    cells: list[list[Piece]] = [[Piece("words", laid.end.number if laid.end else "")]]
    for piece in laid.shown:
        if piece.value != "\t":
            cells[-1].append(piece)
        elif is_row:
            cells.append([])
    found = [trim_runs(_list_runs(cell)) for cell in cells]
    if laid.end and laid.end.value in parts.HEADINGS and all(one.bold for one in found[0] if one.text.strip()):
        return [richtext.tidy_runs(replace(one, bold=False) for one in found[0])]  # a heading is bold as it is
    return found


def _list_runs(pieces: Sequence[Piece]) -> Iterator[Run]:
    notes: defaultdict[int, list[Run]] = defaultdict(list)
    for piece in pieces:
        if piece.kind == "words" and piece.look.note:
            notes[piece.look.note].append(_make_run(piece))
    for piece in pieces:
        if piece.kind == "note":
            yield Run(footnote=trim_runs(notes[piece.look.note]))
        elif piece.kind == "words" and not piece.look.note:
            yield _make_run(piece)


def _make_run(piece: Piece) -> Run:
    look = piece.look
    return Run(piece.value, look.is_bold, look.is_italic, look.shift, look.address)


def _is_bare(run: Run) -> bool:
    """Say whether a link's words are its address: every paper makes a link of one."""
    return bool(run.address) and unquote(run.text).rstrip("/") == unquote(run.address).rstrip("/")


def trim_runs(runs: Iterable[Run]) -> tuple[Run, ...]:
    """Return tidy runs without blanks at either end."""
    found = list(richtext.tidy_runs(runs))
    if any(map(_is_bare, found)):
        found = list(richtext.tidy_runs(replace(one, address="") if _is_bare(one) else one for one in found))
    if found:
        found[0] = replace(found[0], text=found[0].text.lstrip())
        found[-1] = replace(found[-1], text=found[-1].text.rstrip())
    return tuple(one for one in found if one.text or one.footnote)


def spell_cell(runs: Sequence[Run]) -> str:
    """Return runs as plain words, and after them each footnote: calling one never parts the words of a quote."""
    notes = (f"[{richtext.spell_words(run.footnote)}]" for run in runs if run.footnote)
    return " ".join([richtext.spell_words(run for run in runs if not run.footnote), *notes]).strip()


def _describe_picture(laid: Laid) -> PictureLine:
    """Its text is its caption, and after it what else the file says for those who cannot see it."""
    said = {piece.kind: piece.value for piece in laid.shown}
    caption, alt = said.get(CAPTION, ""), said.get("words", "")
    is_ours = caption and _read_role(laid) == parts.PICTURE  # it went out with its caption twice
    is_idle = is_ours or _GUESSED.search(alt) or alt in caption or alt == said.get(CREDIT)
    text = " ".join(filter(None, (caption, "" if is_idle else alt)))
    return PictureLine(text, said.get("picture", ""), said.get(CREDIT, ""))


def match_pictures(brought: Mapping[str, bytes], kept: Mapping[str, bytes]) -> dict[str, str]:
    """Return the references of `kept` pictures by those of the `brought` ones that are they, as they went out."""
    found: dict[str, str] = {}
    for reference, image in kept.items():
        if len(found) < len(brought):
            names = (name_picture(image), name_picture(scale_photo(Photo(image, "", "", ""))))
            found |= {name: reference for name in names if name in brought}
    return found


def rename_pictures(text: str, references: Mapping[str, str]) -> str:
    """Return lines of the notation in which some pictures have another reference."""
    lines = text.split("\n")
    for at, line in enumerate(lines):
        if (picture := richtext.parse_picture(line)) and picture.reference in references:
            lines[at] = richtext.write_picture(replace(picture, reference=references[picture.reference]))
    return "\n".join(lines)
