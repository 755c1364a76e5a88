"""An act, assembled from what happened: for people its `blocks`, and beside them the same facts for programs."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from tequio.files.models import File
from tequio.forum.acts import queries
from tequio.forum.acts.models import Act
from tequio.forum.acts.papers import annexes, blocks, opening, sheet, votes
from tequio.forum.acts.papers.blocks import Block
from tequio.forum.acts.papers.counting import read_figures
from tequio.forum.acts.papers.course import Course
from tequio.forum.acts.papers.grounds import Grounds, find_grounds
from tequio.forum.acts.papers.officers import Officers, find_officers, word_officers
from tequio.forum.acts.papers.phrases import end_sentence, find_day, name_attendee, say_hour, spell_session
from tequio.forum.acts.queries.approval import Approval
from tequio.forum.acts.vocab import CLOSING, LEGAL_BASIS, OPENING, QUORUM_BASIS, SHAPE, UNANNEXED, VOTES_BASIS, ActKind
from tequio.forum.floor.models import Agreement, Step
from tequio.forum.floor.queries import Floor, read_floor
from tequio.forum.floor.vocab import StepKind
from tequio.forum.queries.wording import fill_wording, spell_count, word_body
from tequio.forum.sessions.models import Item
from tequio.forum.sessions.vocab import SessionState
from tequio.kit.days import spell_day
from tequio.kit.event import json_value


@dataclass(frozen=True)
class Draft:
    """What an act would be if it were frozen now."""

    document: dict[str, Any]
    approval: Approval
    annexes: Sequence[annexes.Annex]
    lines: Sequence[sheet.Line]
    officers: Officers = field(default_factory=Officers)
    pictures: Mapping[str, File] = field(default_factory=dict)  # of its narrative, the private ones too

    @property
    def searched(self) -> str:
        """What the act is found by."""
        said = (one["text"] for name in ("agenda", "agreements") for one in self.document[name])
        return "\n".join([self.document["session"]["objective"], *said])


def assemble_act(act: Act, *, legal_basis: str = "", with_blanks: bool = False) -> Draft:
    """Assemble an act in the language of the place, whoever asks. The same session makes the same document.

    The extract of an act on paper has none of the draft's words: only the `legal_basis` that was read in that paper.
    `with_blanks`, it has the free places in which nothing is written yet, and does not say so: for a file to edit.
    """
    session, floor, approval = act.session, read_floor(act.session), queries.find_approval(act)
    steps, items = queries.complete_steps(floor), queries.list_agenda(session)
    declared = floor.opening
    is_own, is_held = act.kind != ActKind.PAPER, session.state != SessionState.NOT_HELD
    words = act.words if is_own else {LEGAL_BASIS: legal_basis}
    approved = queries.list_approved_papers(session) if is_own and is_held else []
    approved = [one for one in approved if one.public_id not in words.get(UNANNEXED, "").split()]
    pictures = queries.find_pictures(act, is_public=False) if is_own else {}
    with translation.override(settings.LANGUAGE_CODE):
        officers, grounds = find_officers(act, floor), find_grounds(session) if is_own else Grounds()
        course, lines = Course(session, items, words, approved), sheet.list_lines(act, floor, officers)
        told = course.tell_steps(steps, approval.vote if approval.is_given else None)
        annexed = list(course.annexes.found.values())
        said = _word_beginning(act, floor, items, officers, words.get(QUORUM_BASIS) or grounds.quorum)
        if is_held:
            said += [blocks.make_heading(_("Course of the session"), "desarrollo")]
            said += [blocks.make_narrative(OPENING, words.get(OPENING, ""))]
            said += told if with_blanks else course.fill_points(told, is_extract=not is_own)
        has_votes = any(one.kind == StepKind.RESULT for one in steps)
        said += _word_basis(words.get(LEGAL_BASIS, ""), (words.get(VOTES_BASIS) or grounds.votes) * has_votes)
        said += [
            *_tell_ending(act, course),
            *annexes.write_index(annexed),
            *_write_sheet(act, lines, officers),
        ]
        document = _name_document(act) | _describe_floor(steps, items, declared, course)
        document |= officers.public_data if is_own else {}
        document |= {
            "approved_by": approval.vote.urn if approval.vote and approval.is_given else None,
            "legal_basis": words.get(LEGAL_BASIS, ""),
            "annexes": [one.public_data for one in annexed],
            "signatories": [one.public_data for one in lines],
            "blocks": [one for one in said if with_blanks or not blocks.is_blank(one)],
            "pictures": {name: one.public_copy_id for name, one in pictures.items()},
        }
    return Draft(document, approval, annexed, lines, officers, pictures)


def _word_beginning(act: Act, floor: Floor, items: Sequence[Item], officers: Officers, basis: str) -> list[Block]:
    session, declared = act.session, floor.opening
    roll = opening.tell_quorum(session, floor.steps, declared, basis) if declared else []
    if act.kind != ActKind.PAPER:
        roll[1:1] = word_officers(officers, is_held=session.state != SessionState.NOT_HELD)
    return [*opening.tell_session(session, declared), *opening.tell_agenda(items), *roll, *opening.tell_recounts(floor)]


def _name_document(act: Act) -> dict[str, Any]:
    session, day = act.session, find_day(act.session)
    title = _("Minutes of the %(session)s")
    if session.state == SessionState.NOT_HELD:
        title = _("Record that the %(session)s was not held")
    told = ("number", "kind", "objective", "mode", "where", "starts_at", "opened_at", "closed_at")
    return {
        "type": "act",
        "shape": SHAPE,
        "id": act.urn,
        "kind": str(act.kind),
        "language": settings.LANGUAGE_CODE,
        "title": title % {"session": session.name},
        "body": session.body.name,
        "dated": day.isoformat(),
        "address": f"{settings.BASE_URL}{act.get_absolute_url()}",
        "footer": _("Minutes %(id)s · session of %(day)s") % {"id": act.public_id, "day": spell_day(day)},
        "jurisdiction": act.jurisdiction.urn,
        "session": {"id": session.urn, "body": session.body.urn, "time_zone": act.jurisdiction.time_zone}
        | {name: json_value(getattr(session, name)) for name in told},
        "original_sha256": act.original.original_id if act.original else None,
    }


def _describe_floor(steps: Sequence[Step], items: Sequence[Item], declared: Step | None, course: Course) -> Block:
    came = dict.fromkeys(one.attendee for one in steps if one.kind == StepKind.ARRIVAL and one.attendee)
    counted = {declared.frozen["by"][seat] for seat in declared.frozen["counted"]} if declared else set()
    return {
        "agenda": [{"id": one.public_id, "cite": one.cite, "text": one.text} for one in items],
        "quorum": read_figures(declared.frozen) if declared else None,
        "attendance": [
            {name: getattr(one, name) for name in ("name", "title", "institution", "capacity", "seat")}
            | {"made_quorum": one.key in counted}
            for one in came
        ],
        "interventions": [
            {"by": name_attendee(one.attendee) if one.attendee else "", "text": one.text, "about": one.about}
            for one in steps
            if one.kind == StepKind.INTERVENTION
        ],
        "votes": [votes.describe_vote(one.vote) for one in steps if one.kind == StepKind.RESULT and one.vote],
        "agreements": [
            _describe_agreement(one.agreement, course)
            for one in steps
            if one.kind == StepKind.AGREEMENT and one.agreement
        ],
    }


def _describe_agreement(agreement: Agreement, course: Course) -> dict[str, Any]:
    item = course.items.get(agreement.item_id or 0)
    told = ("number", "ordinal", "kind", "text", "due_on", "observations_until")
    return {name: json_value(getattr(agreement, name)) for name in told} | {
        "id": agreement.urn,
        "item": item.public_id if item else None,
        "vote": agreement.vote.urn if agreement.vote else None,
        "cites": [one.urn for one in agreement.cites.all()],
        "annexes": [course.annexes.name_paper(one, item).number for one in agreement.papers.all()],
        "responsible": agreement.responsible.urn if agreement.responsible else None,
    }


def _word_basis(basis: str, of_votes: str) -> list[Block]:
    said = [
        part
        for sentence, words in (
            (_("The foregoing, on the basis of %(basis)s"), basis),
            (_("The votes were taken on the basis of %(basis)s"), of_votes),
        )
        if words
        for part in blocks.split_paragraphs(sentence % {"basis": end_sentence(words)})
    ]
    return [blocks.make_heading(pgettext("act", "Legal basis"), "fundamento"), *said] if said else []


def _count_agreements(course: Course) -> Block:
    if not course.agreements:
        return blocks.make_paragraph(_("No agreement was taken."), anchor="acuerdos")
    named = [run for one in course.agreements for run in (", ", one)][1:]
    if len(named) == 1:
        return blocks.make_paragraph(course.agreements[0] | {"text": _("One agreement was taken.")}, anchor="acuerdos")
    named[-2] = " " + _("and") + " "
    lead = _("%(count)s agreements were taken:") % {"count": spell_count(len(course.agreements))}
    return blocks.make_paragraph(f"{lead} ", *named, ".", anchor="acuerdos")


def _tell_ending(act: Act, course: Course) -> list[Block]:
    session, words = act.session, course.words
    said = [blocks.make_heading(pgettext("act", "Closing"), "cierre")]
    if session.state == SessionState.NOT_HELD:
        said += [blocks.make_narrative(place, words.get(place, "")) for place in (OPENING, CLOSING)]
        return [*said, blocks.make_paragraph(_("This record is drawn up for all due purposes, and signed below."))]
    said += [_count_agreements(course), blocks.make_narrative(CLOSING, words.get(CLOSING, ""))]
    if session.closed_at:
        closed = _("The session was closed %(hour)s. Those who took part sign below.")
        said += [blocks.make_paragraph(closed % {"hour": say_hour(session, session.closed_at, with_day=True)})]
    else:
        said += [blocks.make_paragraph(_("The closing hour is written here when the session is closed."))]
    return said


def _write_sheet(act: Act, lines: Sequence[sheet.Line], officers: Officers) -> list[Block]:
    if act.kind == ActKind.PAPER:
        return []
    session = act.session
    belongs = _("This sheet is part of minutes %(id)s, of the session that the %(body)s held on %(day)s.")
    if act.kind == ActKind.NOT_HELD:
        belongs = _("This sheet is part of record %(id)s, of the session that the %(body)s called for %(day)s.")
    said = {"id": act.public_id, "body": word_body(session.body.name), "day": spell_day(find_day(session))}
    heading = _("Signature sheet of the %(session)s") % {"session": spell_session(session)}
    rows = [one.public_data | {"title": officers.add_roles(one.title, one.attendee)} for one in lines]
    return sheet.write_sheet(heading, fill_wording(belongs, said, "body"), rows)
