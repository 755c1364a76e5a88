"""What no field of an imported document took: kept beside its draft, put into a section, set aside, put back."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from django.db import transaction
from django.db.models import Model
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Refused, require
from tequio.kit.text import tidy
from tequio.people.queries import names_person
from tequio.planreader.contacts import EMAIL, PHONE
from tequio.planreader.recognise import Reading
from tequio.plans import events, policies, queries, sections
from tequio.plans.actions.commitments import edit_section
from tequio.plans.actions.tree import remove_milestone, save_milestone
from tequio.plans.models import Commitment, Leftover, Milestone, Party
from tequio.plans.vocab import LONGEST_NAME, LeftoverState, ResourceKind
from tequio.record.actions import audit

NO_TITLE = "—"  # what the title of a draft is where its document has none
# What a row has from the words themselves and from where it stands; and what may stand below it.
_PLACE = frozenset(
    {"id", "public_id", "commitment", "section", "order", "objective", "group", "institution", "precision"}
    | {"title", "text", "name"}
)
_BELOW = ("posts", "means", "parties")


def keep_leftovers(reading: Reading, made: Sequence[Commitment], document: str) -> None:
    """Keep what no field took beside the drafts. Called inside confirm_document's transaction."""
    Leftover.objects.bulk_create(
        Leftover(commitment=commitment, document=document, line=one.line, text=one.text, likely=one.likely)
        for commitment, pieces in zip(made, queries.pieces_by_draft(reading), strict=True)
        for one in pieces
    )


@transaction.atomic
def place_leftover(
    *, leftover: Leftover, section: str, keeps_names: bool = False, reason: str = "", actor: Actor, at: datetime
) -> Leftover:
    """Add the words of a piece to a section of its commitment, below what stands there.

    A list gets a row for each line. Addresses, telephones and, unless it `keeps_names`, persons stay in the piece,
    which is private. Raises Refused if the section takes no words, if a party would be a person, and as
    edit_section does.
    """
    piece = _lock_leftover(leftover)
    require(policies.can_edit_commitment(actor, piece.commitment))
    if piece.state == LeftoverState.PLACED:
        raise Refused(None, _("This text has already been added: check it in its section."))
    labels = queries.sections_for_words(piece.commitment)
    if section not in labels:
        raise Refused("section", _("Loose text cannot be added to this section. Write in it directly."))
    listed = queries.words_list(section)
    is_party = listed is not None and listed.model is Party  # which is refused, instead of called “[nombre]”
    words = _words_to_add(piece.text, labels[section], keeps_names=keeps_names or is_party)
    piece.state, piece.section = LeftoverState.PLACED, section
    if column := queries.words_column(section):
        piece.added = words
        text = _add_words(getattr(piece.commitment, column), words, is_line=column == "title")
        _save_section(piece, values={column: text}, reason=reason, actor=actor, at=at)
    elif listed:
        before = _copy_rows(piece.commitment, listed)
        new = [_build_row(listed, line) for line in words.splitlines()]
        _save_section(piece, rows=[[*before, *new]], reason=reason, actor=actor, at=at)
        # An institution that the directory knows is called as it is there.
        piece.added = "\n".join(_words_of_rows(piece.commitment, listed)[len(before) :])
    else:
        piece.added = words
        piece.milestones.set(_add_milestones(piece.commitment, words, actor, at))
    piece.save()
    audit(events.LeftoverPlaced(**_name_subject(piece), section=section), actor=actor, at=at)
    return piece


@transaction.atomic
def set_leftover_aside(*, leftover: Leftover, actor: Actor, at: datetime) -> Leftover:
    """Say that a piece belongs nowhere: it stays, folded."""
    piece = _lock_leftover(leftover)
    require(policies.can_edit_commitment(actor, piece.commitment))
    if piece.state != LeftoverState.WAITING:
        return piece
    piece.state = LeftoverState.ASIDE
    piece.save()
    audit(events.LeftoverSetAside(**_name_subject(piece)), actor=actor, at=at)
    return piece


@transaction.atomic
def return_leftover(*, leftover: Leftover, reason: str = "", actor: Actor, at: datetime) -> bool:
    """Let a piece wait again, and take its words out of where they were put.

    Return False where somebody changed them there since: they stay. Raises Refused if a row holds more than them by
    now, and as edit_section does.
    """
    piece = _lock_leftover(leftover)
    require(policies.can_edit_commitment(actor, piece.commitment))
    if piece.state == LeftoverState.WAITING:
        return True
    is_out = piece.state != LeftoverState.PLACED or _take_out(piece, reason, actor, at)
    piece.state, piece.section, piece.added = LeftoverState.WAITING, "", ""
    piece.save()
    audit(events.LeftoverReturned(**_name_subject(piece)), actor=actor, at=at)
    return is_out


def _take_out(piece: Leftover, reason: str, actor: Actor, at: datetime) -> bool:
    """Take the words of a piece out of its section; return False where they no longer stand there."""
    if column := queries.words_column(piece.section):
        text = getattr(piece.commitment, column)
        gap = " " if column == "title" else "\n\n"
        before, found, after = f"{gap}{text}{gap}".rpartition(f"{gap}{piece.added}{gap}")
        if not found:
            return False
        left = gap.join(part for part in (before.strip(), after.strip()) if part)
        left = left or (NO_TITLE if column == "title" else "")
        _save_section(piece, values={column: left}, reason=reason, actor=actor, at=at)
        return True
    lines = piece.added.splitlines()
    if listed := queries.words_list(piece.section):
        # A list gives its rows new keys whenever it is saved: the last one with these words is the one that was added.
        gone: list[Any] = []
        for line in lines:
            rows = [row for row in sections.rows_of(piece.commitment, listed) if row not in gone]
            gone += [row for row in rows if getattr(row, queries.WORDS[listed.related]) == line][-1:]
        _refuse_if_more(gone)
        kept = [row for row in _copy_rows(piece.commitment, listed) if row["pk"] not in {one.pk for one in gone}]
        if gone:
            _save_section(piece, rows=[kept], reason=reason, actor=actor, at=at)
        return bool(gone)
    leaves = list(piece.milestones.filter(title__in=lines))
    _refuse_if_more(leaves)
    for leaf in leaves:
        remove_milestone(milestone=leaf, revision=None, actor=actor, at=at)
    return bool(leaves)


def _refuse_if_more(rows: Sequence[Model]) -> None:
    """Refuse to remove a row in which somebody wrote more than the words that were placed."""
    for row in rows:
        columns = [field for field in row._meta.concrete_fields if field.name not in _PLACE]
        is_more = any(
            getattr(row, one.attname) not in ("", None, ResourceKind.OTHER, one.get_default()) for one in columns
        )
        if is_more or any(getattr(row, name).exists() for name in _BELOW if hasattr(row, name)):
            raise Refused(
                None,
                _("“%(row)s” now holds more than this text. If it should go, remove it there.") % {"row": row},
            )


def _save_section(
    piece: Leftover,
    *,
    values: Mapping[str, Any] | None = None,
    rows: Sequence[Sequence[Mapping[str, Any]]] = (),
    reason: str,
    actor: Actor,
    at: datetime,
) -> None:
    held = piece.commitment
    edit_section(
        commitment=held,
        key=piece.section,
        values=values or {},
        rows=rows,
        revision=held.revision,
        reason=reason,
        actor=actor,
        at=at,
    )


def _add_milestones(commitment: Commitment, words: str, actor: Actor, at: datetime) -> list[Milestone]:
    """Add a milestone for each line, where the last one stands."""
    last = commitment.milestones.order_by("order", "pk").last()
    place = {"objective": last.objective, "group": last.group} if last else {}
    return [
        save_milestone(commitment=commitment, values={"title": line} | place, revision=None, actor=actor, at=at)
        for line in words.splitlines()
    ]


def _lock_leftover(leftover: Leftover) -> Leftover:
    rows = Leftover.objects.select_related("commitment__plan__jurisdiction", "commitment__template")
    return lock_row(rows, leftover.pk)


def _name_subject(piece: Leftover) -> dict[str, Any]:
    return {"tenant": piece.commitment.plan.jurisdiction.urn, "subject": piece.commitment.urn}


def _words_to_add(text: str, label: str, *, keeps_names: bool) -> str:
    """Return the words as a section takes them: without its heading, nor anybody's name, address or telephone."""
    lines = [line.strip() for line in text.splitlines() if line.strip()]
    if len(lines) > 1 and queries.is_heading_of(lines[0], label):
        lines = lines[1:]
    words = PHONE.sub("[teléfono]", EMAIL.sub("[correo]", "\n".join(lines)))
    return tidy(words if keeps_names else queries.leave_names_out(words))


def _add_words(text: str, words: str, *, is_line: bool) -> str:
    """Return a text with some words more, as a paragraph of their own; a title goes on in its line."""
    if is_line:
        return words if text == NO_TITLE else f"{text} {words}"
    return f"{text}\n\n{words}" if text else words


def _copy_rows(commitment: Commitment, listed: sections.Listed) -> list[dict[str, Any]]:
    """Return the rows of a list as edit_section takes them, so that they stay as they are."""
    rows = sections.rows_of(commitment, listed)
    return [{name: getattr(row, name) for name in (*listed.columns, "pk")} for row in rows]


def _words_of_rows(commitment: Commitment, listed: sections.Listed) -> list[str]:
    words = queries.WORDS[listed.related]
    fresh = reload_row(Commitment.objects, commitment.pk)
    return [getattr(row, words) for row in sections.rows_of(fresh, listed)]


def _build_row(listed: sections.Listed, line: str) -> dict[str, Any]:
    if listed.model is Party and names_person(line):
        raise Refused("section", _("This text names a person, and would become public: write the institution by hand."))
    if listed.model is Party and len(line) > LONGEST_NAME:
        raise Refused("section", _("This is longer than the name of an institution: write it by hand."))
    kind = {"kind": ResourceKind.OTHER} if listed.related == "resources" else {}
    return {queries.WORDS[listed.related]: line} | kind
