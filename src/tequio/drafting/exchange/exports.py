"""A draft as a Word file, an OpenDocument text or a PDF, with what people said of it and what they were answered."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import groupby

from django.utils import translation
from django.utils.translation import gettext as _

from tequio.contributions.models import Answer, Contribution, Point
from tequio.drafting.exchange.queries import write_label
from tequio.drafting.exchange.vocab import LANGUAGE, MOST_IN_FILE, SIGN
from tequio.drafting.margins import queries as margins
from tequio.drafting.margins.queries import Comment
from tequio.drafting.models import Draft
from tequio.drafting.queries import find_pictures, issued_drafts, lines_of
from tequio.drafting.shapes import find_picture
from tequio.drafting.vocab import HEADINGS, Line, Style
from tequio.files.queries import read_pictures
from tequio.kit.articles import fill_sentence
from tequio.kit.days import write_day
from tequio.paper import typeset, writing
from tequio.paper.manuscripts.parts import Manuscript, Note, Part
from tequio.paper.manuscripts.to_docx import write_word_copy
from tequio.paper.manuscripts.to_odt import write_open_copy
from tequio.paper.richtext import escape_text
from tequio.people.queries import make_letterhead

_OPENING = 90  # characters of a paragraph that name it in the annex


@dataclass(frozen=True)
class _Edition:
    """What all three files say."""

    draft: Draft
    lines: list[Line]
    comments: list[Comment]
    legend: str
    address: str
    pictures: Mapping[str, bytes]

    @property
    def title(self) -> str:
        return self.draft.title or self.draft.document.title


def write_file(draft: Draft, shape: str, *, with_comments: bool, address: str, at: datetime) -> bytes:
    """Return a draft as "docx", "odt" or "pdf", in the document's language whoever asks; `address` is its page.

    The PDF of a final version always has its comments; nothing has one that was hidden or withdrawn.
    """
    comments: list[Comment] = []
    with translation.override(LANGUAGE):
        legend = _write_legend(draft)
        if draft.document.is_public and (with_comments or (draft.is_final and shape == "pdf")):
            found = margins.read_margins(draft, list(issued_drafts(draft.document)))
            shown = [note for note in found.notes if note.is_shown]
            comments = margins.join_comments(found, shown[:MOST_IN_FILE])
            if len(shown) > MOST_IN_FILE:
                said = _("This file has the first %(some)s of %(all)s contributions. The matrix has them all.")
                legend += "\n" + said % {"some": f"{MOST_IN_FILE:,}", "all": f"{len(shown):,}"}
        lines = lines_of(draft)
        pictures = read_pictures(find_pictures(draft.document, lines, is_public=draft.is_issued))
        edition = _Edition(draft, lines, comments, legend, address, pictures)
        if shape == "pdf":
            return typeset.pdf(_build_paper(edition, draft.issued_at or at))
        return (write_word_copy if shape == "docx" else write_open_copy)(_build_manuscript(edition))


def _write_legend(draft: Draft) -> str:
    document = draft.document
    told = [
        draft.label,
        write_day(document.jurisdiction.day_of(draft.issued_at)) if draft.issued_at else _("Private"),
    ]
    told += sorted(one.name for one in document.authors.all())
    if draft.approved_by:
        told.append(_("Approved by: %(body)s") % {"body": draft.approved_by})
    return " · ".join([*told, *([f"ISBN {document.isbn}"] if document.isbn and draft.is_final else [])])


def _build_manuscript(edition: _Edition) -> Manuscript:
    return Manuscript(
        edition.title,
        LANGUAGE,
        tuple(Part(one.style, one.text, one.anchor, one.shaped) for one in edition.lines),
        f"{edition.legend}\n{edition.address}",
        write_label(edition.draft),
        tuple(map(_build_note, edition.comments)),
        edition.pictures,
        make_letterhead(edition.draft.document.jurisdiction),
    )


def _build_note(comment: Comment) -> Note:
    said = comment.contribution
    sign = SIGN.format(said.public_id)
    replies = tuple(
        Note(_name_answerer(answer), _write_time(said, answer.at), f"{_tell_answer(said, point, answer)}\n{sign}")
        for point, answer in _list_answers(said)
    )
    text = "\n".join(filter(None, (said.text, _tell_passage(comment) if comment.fate else "", sign)))
    when = _write_time(said, said.submitted_at)
    return Note(_name_speaker(said), when, text, comment.anchor, comment.quote, replies=replies)


def _list_answers(said: Contribution) -> Iterator[tuple[Point, Answer]]:
    """Yield each point that has an answer, with the newest."""
    for point in said.points.all():
        if answers := point.answers.all():
            yield point, answers[0]


def _name_speaker(said: Contribution) -> str:
    who = said.office.full_title if said.office else said.name
    where = said.source or ("" if said.is_from_web else said.get_channel_display())
    return " · ".join(filter(None, (said.get_kind_display(), who or _("Somebody"), where)))


def _name_answerer(answer: Answer) -> str:
    return fill_sentence(_("Answer of %(institution)s"), {"institution": answer.office.institution.name})


def _tell_answer(said: Contribution, point: Point, answer: Answer) -> str:
    about = f"«{point.text}»\n" if point.text and len(said.points.all()) > 1 else ""
    return f"{about}{answer.ruling_words}. {answer.text}"


def _tell_passage(comment: Comment) -> str:
    """Say which words of which draft it was about, and what became of them."""
    told = _("Draft %(number)s") % {"number": comment.number} + (f": «{comment.quote}»" if comment.quote else "")
    return f"{told} ({comment.fate_words})" if comment.fate and comment.quote else told


def _write_time(said: Contribution, at: datetime) -> str:
    """Give the day alone, as the site does."""
    return f"{said.thread.jurisdiction.day_of(at)}T12:00:00"


def _build_paper(edition: _Edition, at: datetime) -> writing.Paper:
    place = edition.draft.document.jurisdiction
    return writing.Paper(
        title=edition.title,
        language=LANGUAGE,
        dated=place.day_of(at).isoformat(),
        header=f"{place.name} · {edition.draft.label}",
        footer=edition.title,
        blocks=(
            writing.Paragraph(edition.legend, "note"),
            *_lay_text(edition.lines, edition.pictures),
            *_lay_annex(edition),
        ),
        address=edition.address,
        letterhead=make_letterhead(place),
    )


def _lay_text(lines: Sequence[Line], pictures: Mapping[str, bytes]) -> Iterator[writing.Block]:
    has_heading = False  # an accessible PDF skips no level
    for style, run in groupby(enumerate(lines, start=1), lambda one: one[1].style):
        numbered = dict(run)
        is_rich = any(one.shaped for one in numbered.values())
        texts = {n: _write_shaped(one) if is_rich else one.text for n, one in numbered.items()}
        if style in HEADINGS:
            has_heading = has_heading or style == Style.HEADING
            level = max(HEADINGS.index(style) + has_heading, 1)
            yield from (writing.Heading(text, level, is_rich) for text in texts.values())
        elif style in (Style.ITEM, Style.STEP):
            yield writing.Items(tuple(texts.values()), style == Style.STEP, min(texts), is_rich)
        elif style == Style.ROW:
            first, *more = texts
            yield _lay_table([numbered[first].text, *(texts[n] for n in more)], is_rich=is_rich)
        elif style == Style.PICTURE:
            yield from (_lay_picture(one, pictures) for one in numbered.values())
        else:
            opening, look = (f"{Style.EXERCISE.label}. ", "aside") if style == Style.EXERCISE else ("", "plain")
            yield from (writing.Paragraph(opening + text, look, n, is_rich=is_rich) for n, text in texts.items())


def _write_shaped(line: Line) -> str:
    return line.shaped or "\t".join(map(escape_text, line.text.split("\t")))


def _lay_table(texts: Sequence[str], *, is_rich: bool) -> writing.Table:
    """Its header is plain, with any footnote in brackets: it is repeated on each page."""
    columns = max(text.count("\t") for text in texts) + 1
    head, *rows = (tuple((text.split("\t") + [""] * columns)[:columns]) for text in texts)
    return writing.Table(head, tuple(rows), is_rich=is_rich)


def _lay_picture(line: Line, pictures: Mapping[str, bytes]) -> writing.Block:
    if (picture := find_picture(line)) and picture.reference in pictures:
        return writing.Photo(pictures[picture.reference], picture.text, picture.text, picture.credit)
    return writing.Paragraph(f"[{line.text}]", "note")


def _lay_annex(edition: _Edition) -> Iterator[writing.Block]:
    """Tell the comments in the order of the text, below the first words of their paragraph, each with its answers."""
    if edition.comments:
        yield writing.Heading(_("Comments and answers"))
    for position, comments in groupby(sorted(edition.comments, key=_find_position), _find_position):
        text = " · ".join(edition.lines[position - 1].text.split("\t")) if position else ""
        name = _("Paragraph %(n)s: %(words)s") % {"n": position, "words": margins.shorten(text, _OPENING)}
        yield writing.Heading(name if position else _("On the whole document, or on passages that it no longer has"), 2)
        for comment in comments:
            yield from _lay_comment(comment)


def _find_position(comment: Comment) -> int:
    return comment.position or 0


def _lay_comment(comment: Comment) -> Iterator[writing.Block]:
    said = comment.contribution
    day = said.thread.jurisdiction.day_of(said.submitted_at)
    told = (_name_speaker(said), write_day(day), said.public_id, _tell_passage(comment))
    yield writing.Paragraph(" · ".join(told), "note")
    yield writing.Paragraph(said.text)
    for point, answer in _list_answers(said):
        yield writing.Paragraph(f"{_name_answerer(answer)}\n{_tell_answer(said, point, answer)}", "aside")
    if not said.is_answered:
        yield writing.Paragraph(_("It still waits for an answer."), "aside")
