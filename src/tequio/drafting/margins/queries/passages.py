"""The paragraphs of drafts: laid out for reading, and named for those who only know their urns."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from itertools import groupby
from typing import NamedTuple

from django.db.models import OuterRef, QuerySet, Subquery
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.contributions.vocab import Passage
from tequio.drafting.models import Document, Draft, Wording
from tequio.drafting.queries import public_drafts
from tequio.drafting.showing import Cell, show_cells
from tequio.drafting.vocab import HEADINGS, Line
from tequio.files.models import File
from tequio.record import queries as record
from tequio.record.queries import Resolved
from tequio.web.richtext import Notes

_LABEL = 70  # characters of a paragraph that name it


@dataclass(frozen=True)
class Spot:
    """A paragraph on a page: its number in the draft, its own page, and how many comments stand beside it."""

    line: Line
    number: int
    url: str
    comments: int
    shown: Sequence[Cell] = (Cell(""),)

    @property
    def words(self) -> str:
        return self.shown[0].words

    @property
    def notes(self) -> str:
        return self.shown[0].notes

    @property
    def cells(self) -> list[str]:
        return self.line.text.split("\t")

    @property
    def count_words(self) -> str:
        count = self.comments
        return ngettext("%(n)s comment", "%(n)s comments", count) % {"n": f"{count:,}"} if count else ""


@dataclass(frozen=True)
class Block:
    """Paragraphs of one style that follow one another: a list, a table, a run of text."""

    style: str
    spots: list[Spot]

    @property
    def rows(self) -> list[tuple[Spot, list[Cell]]]:
        """Its paragraphs as the rows of a table, all as wide as the widest."""
        width = max(len(spot.cells) for spot in self.spots)
        return [(spot, [*spot.shown, *[Cell("")] * (width - len(spot.cells))]) for spot in self.spots]

    @property
    def is_heading(self) -> bool:
        return self.style in HEADINGS


def read_lines(drafts: Iterable[Draft]) -> dict[int, list[Line]]:
    """Return the texts of some drafts of one document, by their numbers; one query."""
    numbers = {draft.pk: draft.number for draft in drafts}
    found: dict[int, list[Line]] = {number: [] for number in numbers.values()}
    columns = ("draft", "style", "text", "paragraph__public_id", "shaped")
    for draft, *said in Wording.objects.filter(draft__in=numbers).values_list(*columns):
        found[numbers[draft]].append(Line(*said))
    return found


def paragraphs_url(document: Document) -> str:
    """Return what the addresses of its paragraphs begin with: thousands are not reversed one by one."""
    address = document.address("paragraph", document.public_id)
    return address.removesuffix(f"{document.public_id}/")


def lay_out(
    document: Document, lines: Sequence[Line], counts: Counter[str], pictures: Mapping[str, File] | None = None
) -> list[Block]:
    """Gather the paragraphs of a text in blocks, each with its count of comments."""
    below, notes = paragraphs_url(document), Notes()
    spots = [
        Spot(line, at, f"{below}{line.anchor}/", counts[line.anchor], show_cells(line, notes, pictures or {}))
        for at, line in enumerate(lines, start=1)
    ]
    return [Block(style, list(found)) for style, found in groupby(spots, key=lambda spot: spot.line.style)]


def document_named(thing: str) -> Document | None:
    """Return the public document that a urn names; no query for a urn of anything else."""
    prefix = record.urn("document", "")
    if not thing.startswith(prefix):
        return None
    public = Document.objects.filter(published_at__isnull=False).select_related("jurisdiction")
    return public.filter(public_id=thing.removeprefix(prefix)).first()


def find_comment_page(thing: str) -> str:
    """Say where a document takes comments: beside its own text."""
    document = document_named(thing)
    return document.get_absolute_url() if document else ""


def list_passages(thing: str) -> list[Passage]:
    """Return the paragraphs of a document's newest draft, and after them those that only earlier ones had."""
    if (document := document_named(thing)) is None:
        return []
    prefix, below = record.urn("paragraph", ""), paragraphs_url(document)
    rows = sorted(_name_paragraphs(Wording.objects.filter(draft__document=document)))
    return [Passage(prefix + one.anchor, one.label, f"{below}{one.anchor}/", one.text) for one in rows]


def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what the urns of paragraphs stand for, of those that some issued draft has."""
    prefix = record.urn("paragraph", "")
    asked = [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]
    if not asked:
        return {}
    rows = _name_paragraphs(Wording.objects.filter(paragraph__public_id__in=asked))
    documents = Document.objects.select_related("jurisdiction").in_bulk({row.document for row in rows})
    below = {key: paragraphs_url(one) for key, one in documents.items()}
    return {
        prefix + anchor: Resolved(label, f"{below[of]}{anchor}/", documents[of].jurisdiction.urn, documents[of].urn)
        for _at, anchor, label, _text, of in rows
    }


class _Named(NamedTuple):
    order: tuple[int, int]
    anchor: str
    label: str
    text: str
    document: int


def _name_paragraphs(wordings: QuerySet[Wording]) -> list[_Named]:
    """Name the paragraph of some wordings by the last issued draft that has it."""
    drafts = public_drafts().filter(document=OuterRef("draft__document"))
    found = wordings.filter(draft__issued_at__isnull=False, draft__is_withdrawn=False).order_by("draft__number")
    found = found.annotate(newest=Subquery(drafts.order_by("-number").values("number")[:1]))
    columns = ("paragraph__public_id", "draft__number", "position", "text", "newest", "draft__document")
    last = {row[0]: row for row in found.values_list(*columns)}
    present, gone = _("Paragraph %(n)s: %(words)s"), _("Paragraph %(n)s of draft %(draft)s, taken out: %(words)s")
    return [
        _Named(
            (-number, position),
            anchor,
            (present if number == newest else gone) % {"n": position, "draft": number, "words": shorten(text, _LABEL)},
            text,
            document,
        )
        for anchor, number, position, text, newest, document in last.values()
    ]


def shorten(text: str, most: int) -> str:
    """Return a text on one line; if it is too long, its first whole words and an ellipsis."""
    line = " ".join(text.split())
    return line if len(line) <= most else line[:most].rsplit(" ", 1)[0][: most - 1] + "…"
