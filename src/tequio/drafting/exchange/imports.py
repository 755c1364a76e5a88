"""What a Word or OpenDocument file would bring: a new working copy, or what reviewers said. Nothing here is saved."""

from __future__ import annotations

import json
import textwrap
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cache
from hashlib import sha256
from typing import Any

from django.utils import translation
from django.utils.crypto import salted_hmac
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.contributions.vocab import LONGEST_TEXT, Kind
from tequio.drafting import difference, marks
from tequio.drafting.exchange import queries
from tequio.drafting.exchange.vocab import LANGUAGE, LOSSES, MOST_AT_ONCE, SIGNED, UNSAID, Said
from tequio.drafting.models import Document, Draft
from tequio.drafting.queries import issued_drafts, lines_of, working_copy
from tequio.drafting.shapes import find_picture
from tequio.drafting.vocab import LONGEST_DOCUMENT, LONGEST_PARAGRAPH, MOST_PARAGRAPHS, Line, Style
from tequio.files.queries import list_kept_pictures, read_pictures
from tequio.files.vocab import MOST_PICTURES
from tequio.kit.policy import Refused
from tequio.kit.text import fold, tidy
from tequio.paper.manuscripts.parts import PICTURE, TITLE, Comment, Copy, Edit, Part
from tequio.paper.manuscripts.shaping import match_pictures, rename_pictures
from tequio.paper.photos import draw_thumbnail


@dataclass(frozen=True)
class NewText:
    """The lines of a file, what they change in the working copy, and what to know before they replace it.

    `pictures` are those that the document does not have yet, by the reference that the lines give them.
    """

    lines: list[Line]
    changes: list[difference.Change]
    warnings: list[str]
    pictures: Mapping[str, bytes] = field(default_factory=dict, repr=False)


@dataclass
class Review:
    """What is new in a reviewer's copy of a draft, and what to know before it is published."""

    draft: Draft
    said: list[Said] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)


def read_text(document: Document, copy: Copy) -> NewText:
    """Read a file as the text of a document, with its tracked changes accepted. Raises Refused if it cannot be one."""
    old, copy = lines_of(working_copy(document)), _drop_damaged(_match_pictures(document, copy))
    lines = list(_anchor_parts(copy.after, old, set(document.paragraphs.values_list("public_id", flat=True))).values())
    if not lines:
        raise Refused("file", _("This file has no text. If its pages are pictures, bring the one that they came from."))
    if long := next((one for one in lines if len(one.text) > LONGEST_PARAGRAPH), None):
        said = _("The paragraph that begins “%(start)s…” has more than %(most)s characters: divide it.")
        raise Refused("file", said % {"start": long.text[:40], "most": f"{LONGEST_PARAGRAPH:,}"})
    warnings = [*_warn_of_text(document, copy, old), *_tell_losses(copy, LOSSES)]
    named = {picture.reference for one in lines if (picture := find_picture(one))}
    pictures = {name: image for name, image in copy.pictures.items() if name in named}
    return NewText(lines, list_changes(old, lines), warnings, pictures)


def list_changes(old: Sequence[Line], new: Sequence[Line]) -> list[difference.Change]:
    """Return what became of the paragraphs that did not stay as and where they were."""
    return [one for one in difference.compare(old, new) if one.kind != difference.SAME or one.is_moved]


def _match_pictures(document: Document, copy: Copy) -> Copy:
    """Give their own references to the pictures that the document has: as they were brought, or as they went out."""
    kept = list_kept_pictures(document.urn) if copy.pictures else []
    originals = {file.original_id: file.public_id for file in kept}
    known = {name: originals.get(sha256(image).hexdigest(), "") for name, image in copy.pictures.items()}
    others = {name: image for name, image in copy.pictures.items() if not known[name]}
    for file in kept:
        found = match_pictures(others, read_pictures({file.public_id: file})) if others else {}
        known, others = known | found, {name: image for name, image in others.items() if name not in found}
    names = {name: reference for name, reference in known.items() if reference}
    before, after = (
        tuple(replace(one, shaped=rename_pictures(one.shaped, names)) if one.style == PICTURE else one for one in found)
        for found in (copy.before, copy.after)
    )
    return replace(copy, before=before, after=after, pictures=others)


def _drop_damaged(copy: Copy) -> Copy:
    """Leave only the words of the pictures that cannot be opened. Raises Refused for more than a document holds."""
    if sum(one.style == PICTURE for one in copy.after) > MOST_PICTURES:
        raise Refused(
            "file", _("A document holds up to %(most)s pictures: divide it in two.") % {"most": MOST_PICTURES}
        )
    after, losses = list(copy.after), Counter(copy.losses)
    is_whole = cache(lambda name: name not in copy.pictures or bool(draw_thumbnail(copy.pictures[name])))
    for at, one in enumerate(after):
        if (picture := find_picture(Line(one.style, "", shaped=one.shaped))) and not is_whole(picture.reference):
            after[at] = Part(Style.TEXT, f"{picture.text} {picture.credit}", one.anchor)
            losses["picture-not-read"] += 1
    return replace(copy, after=tuple(after), losses=losses)


def _anchor_parts(parts: Sequence[Part], old: Sequence[Line], known: set[str]) -> dict[int, Line]:
    """Return by their number the parts that are lines, without the title, each with the anchor that it continues.

    Word processors let a bookmark slip to the next paragraph: words that did not change are believed before it.
    """
    if len(parts) > MOST_PARAGRAPHS + 1 or sum(len(one.shaped or one.text) for one in parts[1:]) > LONGEST_DOCUMENT:
        said = _("A document holds up to %(most)s paragraphs and %(longest)s characters: divide it in two.")
        raise Refused("file", said % {"most": f"{MOST_PARAGRAPHS:,}", "longest": f"{LONGEST_DOCUMENT:,}"})
    found = {
        at: line
        for at, one in enumerate(parts)
        if at or one.style != TITLE
        for style in [Style.HEADING if one.style == TITLE else one.style]
        for line in marks.tidy_lines([Line(style, one.text, one.anchor, one.shaped)])
    }
    was, now = Counter(one.text for one in old), Counter(one.text for one in found.values())
    same = {one.text: one.anchor for one in old if was[one.text] == now[one.text] == 1}
    free = known - set(same.values())
    lines = [
        replace(one, anchor=same.get(one.text, one.anchor if one.anchor in free else "")) for one in found.values()
    ]
    return dict(zip(found, difference.align(old, lines), strict=True))


def _warn_of_text(document: Document, copy: Copy, old: Sequence[Line]) -> Iterator[str]:
    label = queries.read_label(copy.label)
    draft = issued_drafts(document).filter(number=label.number).first() if label.number else None
    if label.document and label.document != document.public_id:
        yield _("This file was downloaded from another document.")
    elif label.document and label.revision != document.revision and (not draft or lines_of(draft) != old):
        yield _("The working copy changed after this file was made. Bringing it undoes those changes.")
    if copy.after[0].style == TITLE and fold(copy.after[0].text) != fold(document.title):
        yield _("The title of the file, “%(title)s”, is left out: the document keeps its own.") % {
            "title": copy.after[0].text[:250]
        }
    if copy.edits:
        yield _("The file has tracked changes: they come in as if they were all accepted.")
    if copy.comments:
        yield _("The file has comments. They do not come in with the text: bring them by themselves.")


def _tell_losses(copy: Copy, words: Mapping[str, Any]) -> list[str]:
    return [f"{said}: {copy.losses[code]:,}" for code, said in words.items() if code in copy.losses]


def read_review(document: Document, copy: Copy) -> Review:
    """Read the comments and tracked changes of a file that are not here yet. Raises Refused if it has none at all."""
    label = queries.read_label(copy.label)
    if label.document and label.document != document.public_id:
        raise Refused("file", _("This file was downloaded from another document."))
    drafts = {one.number: one for one in issued_drafts(document)}
    review = Review(drafts.get(label.number or 0) or drafts[max(drafts)])
    old, copy = lines_of(review.draft), _match_pictures(document, copy)
    lines = _anchor_parts(copy.before, old, {one.anchor for one in old})
    untracked = sum(one.kind != difference.SAME for one in difference.compare(old, list(lines.values())))
    differs = _("Paragraphs that differ from the draft without tracked changes, and are not brought: %(n)s")
    review.warnings = [*([differs % {"n": untracked}] if untracked else []), *_tell_losses(copy, UNSAID)]
    if not (copy.comments or copy.edits):
        said = _("This file has no comments and no tracked changes. Ask for the copy that has them.")
        raise Refused("file", " ".join([said, *review.warnings[: bool(untracked)]]))
    with translation.override(LANGUAGE):
        found, ours = _Reading(document, copy, lines, {one.anchor: one.text for one in old}).read_all()
    known = queries.find_brought(document)
    fresh = [one for one in found if one.digest not in known]
    review.said = fresh[:MOST_AT_ONCE]
    review.warnings[:0] = _tell_left(ours + len(found) - len(fresh), len(fresh) - len(review.said))
    return review


def _tell_left(known: int, later: int) -> Iterator[str]:
    if known:
        yield ngettext(
            "%(n)s comment or change is here already, and is not brought again.",
            "%(n)s comments or changes are here already, and are not brought again.",
            known,
        ) % {"n": known}
    if later:
        said = _("Up to %(most)s come in at once. Bring the same file again for the rest: %(n)s")
        yield said % {"most": MOST_AT_ONCE, "n": later}


@dataclass
class _Reading:
    """A file held against its draft: `lines` are its parts with their anchors, `texts` the draft's own words."""

    document: Document
    copy: Copy
    lines: Mapping[int, Line]
    texts: Mapping[str, str]
    seen: Counter[str] = field(default_factory=Counter)

    def read_all(self) -> tuple[list[Said], int]:
        """Return all that reviewers said, in the order of the text; and how many comments were our own."""
        comments = self.copy.comments
        own = queries.find_own(self.document, {one for each in comments for one in SIGNED.findall(each.text)})
        placed: list[tuple[tuple[int, int, int], Said]] = []
        ours = 0
        for number, comment in enumerate(comments):
            ends = [sign.end() for sign in SIGNED.finditer(comment.text) if sign[1] in own]
            # What somebody typed below one of ours is theirs.
            words = tidy(comment.text[ends[-1] :] if ends else comment.text)
            ours += bool(ends and not words)
            order = (
                comment.part or 0,
                number if comment.parent is None else comment.parent,
                comment.parent is not None,
            )
            placed += [(order, one) for one in self._read_comment(comment, words, is_reply=bool(ends))]
        for edit in self.copy.edits:
            placed += [((edit.part or 0, len(comments), 0), one) for one in self._read_edit(edit)]
        return [one for _order, one in sorted(placed, key=lambda pair: pair[0])], ours

    def _read_comment(self, comment: Comment, words: str, *, is_reply: bool) -> Iterator[Said]:
        if not words:
            return
        digest = self._make_digest(comment.part, comment.dated, words)
        if is_reply or comment.parent is not None:
            words = _("In reply to another comment on this passage: %(words)s") % {"words": words}
        place = self._find_passage(comment.part, comment.quote)
        yield from _cut_long(Said(digest, Kind.COMMENT, words, comment.voice, *place, comment.is_resolved))

    def _read_edit(self, edit: Edit) -> Iterator[Said]:
        digest = self._make_digest(edit.part, edit.dated, f"{edit.lead}\n{edit.old}\n→ {edit.new}")
        anchor, quote = self._find_passage(edit.part, edit.old or edit.lead)
        is_whole = bool(anchor) and fold(edit.old) == fold(self.texts[anchor])
        words = tidy(_word_proposal(edit, is_whole=is_whole, is_placed=bool(anchor)))
        yield from _cut_long(Said(digest, Kind.PROPOSAL, words, edit.voice, anchor, quote))

    def _find_passage(self, part: int | None, quote: str) -> tuple[str, str]:
        line = self.lines.get(-1 if part is None else part)
        if line is None or not line.anchor:
            return "", ""
        return line.anchor, difference.find_quote(quote, self.texts[line.anchor])

    def _make_digest(self, part: int | None, dated: str, words: str) -> str:
        """Tell one from all others by its paragraph, its minute and its words, and never by who wrote it."""
        beside = "" if part is None else self.copy.before[part].text[:200]
        told = json.dumps([self.document.public_id, beside.split(), dated, words.split()])
        self.seen[told] += 1
        return salted_hmac("drafting.intake", f"{told} {self.seen[told]}", algorithm="sha256").hexdigest()[:40]


def _word_proposal(edit: Edit, *, is_whole: bool, is_placed: bool) -> str:
    """Say a tracked change as its author would."""
    if edit.is_paragraph:
        said = _("Add after this paragraph: “%(new)s”") if is_placed else _("Add this text: “%(new)s”")
    elif edit.old and edit.new:
        said = _("Change “%(old)s” to “%(new)s”.")
    elif edit.old:
        said = _("Take out this paragraph.") if is_whole else _("Take out “%(old)s”.")
    else:
        said = _("Add “%(new)s” after “%(lead)s”.") if edit.lead else _("Add “%(new)s” at the beginning.")
    return said % {"old": " ".join(edit.old.split()), "new": edit.new, "lead": edit.lead}


def _cut_long(said: Said) -> Iterator[Said]:
    """Yield it whole, or in numbered parts where one contribution cannot hold it: no word is lost."""
    if len(said.text) <= LONGEST_TEXT:
        yield said
        return
    pieces = textwrap.wrap(said.text, LONGEST_TEXT - 20, replace_whitespace=False, break_on_hyphens=False)
    for number, piece in enumerate(pieces, start=1):
        yield replace(said, digest=f"{said.digest}-{number}", text=f"({number}/{len(pieces)}) {piece}")
