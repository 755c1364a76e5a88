"""Where things stand in a report: three figures first, photographs in chapters, proofs in an annex.

A draft's `layout` holds what people chose: the file of its `cover` (empty for none), the `places` of photographs as
chapter keys by file (empty for none), and the names of its first `figures`. All else is as usual.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from django.utils.translation import gettext as _

from tequio.reports.queries.passages import Chapter
from tequio.reports.vocab import FIRST_FIGURES

Block = dict[str, Any]
Layout = Mapping[str, Any]

ANNEX = "annexes"  # its key among the parts
_SPARES_IN_PART, _SPARES_IN_ALL = 2, 12  # that are printed unasked


class Placed(NamedTuple):
    """A photograph, the key of the chapter that tells it, and that of the one where it stands: usually, and now."""

    block: Block
    home: str
    usual: str
    now: str


class Offered(NamedTuple):
    """A figure that may open a report."""

    name: str
    value: str
    label: str
    rank: int


def place_photos(chapters: Sequence[Chapter], layout: Layout) -> dict[str, Placed]:
    """Return the photographs of some chapters by their files; one that is told twice stands once."""
    keys, found = {"", *(one.key for one in chapters)}, dict[str, Placed]()
    printed = Counter[str]()
    for chapter in chapters:
        told = [(one, False) for one in chapter.blocks if one["kind"] == "photo"]
        for block, is_spare in (*told, *((one, True) for one in chapter.spares)):
            if block["file"] in found:
                continue
            has_room = printed[chapter.key] < _SPARES_IN_PART and printed.total() < _SPARES_IN_ALL
            printed[chapter.key] += is_spare and has_room
            usual = chapter.key if has_room or not is_spare else ""
            chosen = layout.get("places", {}).get(block["file"])
            found[block["file"]] = Placed(block, chapter.key, usual, chosen if chosen in keys else usual)
    return found


def choose_cover(photos: Mapping[str, Placed], layout: Layout) -> Block | None:
    """Return the photograph of the cover: the chosen one, or else the first that is printed."""
    chosen = layout.get("cover")
    if chosen == "":
        return None
    found = photos.get(chosen or "") or next((one for one in photos.values() if one.now), None)
    return found.block if found else None


def offer_figures(chapters: Iterable[Chapter]) -> list[Offered]:
    """Return the figures that may open a report, the likeliest first."""
    found = (
        Offered(f"{one.key}:{key}", value, label, one.ranks[key])
        for one in chapters
        for key, (label, value) in sorted(one.figures.items(), key=lambda told: _find_place(one, told[1]))
        if key in one.ranks
    )
    return sorted(found, key=lambda one: -one.rank)


def _find_place(chapter: Chapter, figure: Sequence[str]) -> tuple[int, str]:
    """Figures keep the order in which they are shown, or else that of their labels: JSON keeps none of keys."""
    shown = [one for block in chapter.blocks for one in block.get("values", ())]
    label, value = figure
    return (shown.index([value, label]) if [value, label] in shown else len(shown)), label


def choose_first_figures(offered: Sequence[Offered], layout: Layout) -> list[Offered]:
    """Return the figures that open a report. Unasked, one alone does not."""
    chosen = [one for one in offered if one.name in layout.get("figures", ())]
    if chosen or layout.get("figures") == []:
        return chosen
    usual = [one for one in offered if one.rank] or list(offered)
    return usual[:FIRST_FIGURES] if len(usual) > 1 else []


def arrange_blocks(chapters: Sequence[Chapter], layout: Layout) -> tuple[list[Chapter], list[Block]]:
    """Return the chapters as they are printed, and the blocks of the annex; in the active language."""
    proofs = [proof for one in chapters for proof in one.proofs]
    titles = dict.fromkeys(one["title"] for one in sorted(proofs, key=lambda one: one["after"] is None))
    numbers = {title: number for number, title in enumerate(titles, start=1)}
    photos, first = place_photos(chapters, layout), choose_first_figures(offer_figures(chapters), layout)
    if cover := choose_cover(photos, layout):  # it is printed there, and not again
        photos[cover["file"]] = photos[cover["file"]]._replace(now="")
    arranged = []
    for one in chapters:
        lifted = [[figure.value, figure.label] for figure in first if figure.name.startswith(f"{one.key}:")]
        blocks = _lift_figures(_refer_to_annex(one, numbers), lifted)
        arranged.append(replace(one, blocks=_move_photos(one.key, blocks, photos)))
    return arranged, _join_proofs(proofs, numbers)


def write_first_figures(chapters: Sequence[Chapter], layout: Layout) -> list[Block]:
    """Return the row of figures that opens a report, if it has one."""
    values = [[one.value, one.label] for one in choose_first_figures(offer_figures(chapters), layout)]
    return [{"kind": "figures", "values": values}] if values else []


def _refer_to_annex(chapter: Chapter, numbers: Mapping[str, int]) -> list[Block]:
    blocks = list(chapter.blocks)
    for proof in chapter.proofs:
        if (after := proof["after"]) and (said := blocks[after - 1]).get("style") == "plain":
            reference = _("annex %(n)s") % {"n": numbers[proof["title"]]}
            if said["text"].endswith(".") and said is chapter.blocks[after - 1]:
                blocks[after - 1] = said | {"text": f"{said['text'][:-1]} ({reference})."}
    return blocks


def _lift_figures(blocks: Iterable[Block], lifted: Sequence[Sequence[str]]) -> list[Block]:
    """What opens the report is not shown again, and the rest of its row becomes a line."""
    kept = []
    for block in blocks:
        rest = [one for one in block.get("values", ()) if one not in lifted]
        if len(rest) == len(block.get("values", ())):
            kept.append(block)
        elif rest:
            said = " ".join(f"{label}: {value}." for value, label in rest)
            kept.append({"kind": "paragraph", "text": said, "style": "note"})
    return kept


def _move_photos(key: str, blocks: Sequence[Block], photos: Mapping[str, Placed]) -> list[Block]:
    """Those that come in stand beside the others, or else before the first heading or table."""
    kept = [
        one
        for one in blocks
        if one["kind"] != "photo" or (photos[one["file"]].block is one and photos[one["file"]].now == key)
    ]
    own = {one["file"]: at for at, one in enumerate(kept) if one["kind"] == "photo"}
    coming = [one.block for file, one in photos.items() if one.now == key and file not in own]
    breaks = (at for at, one in enumerate(kept) if one["kind"] in ("heading", "table"))
    at = max(own.values()) + 1 if own else next(breaks, len(kept))
    return [*kept[:at], *coming, *kept[at:]]


def _join_proofs(proofs: Sequence[Mapping[str, Any]], numbers: Mapping[str, int]) -> list[Block]:
    joined = {title: [{"kind": "heading", "text": f"{n}. {title}", "level": 1}] for title, n in numbers.items()}
    for proof in proofs:
        for block in proof["blocks"]:
            _append_block(joined[proof["title"]], block)
    return [block for own in joined.values() for block in own]


def _append_block(blocks: list[Block], block: Block) -> None:
    """A list or a table goes on where the last one ended, if they are alike."""
    last = blocks[-1]
    for name in ("lines", "rows"):
        if name in block and name in last and last | {name: []} == block | {name: []}:
            blocks[-1] = last | {name: [*last[name], *block[name]]}
            return
    blocks.append(block | {"level": block["level"] + 1} if block["kind"] == "heading" else block)
