"""What an act begins with: what the session was, how it was called, its agenda, and who was there."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext

from tequio.forum.acts.papers import blocks
from tequio.forum.acts.papers.blocks import Block
from tequio.forum.acts.papers.counting import label_seats, name_seats, read_figures
from tequio.forum.acts.papers.phrases import begin_sentence, end_sentence, find_day, say_hour
from tequio.forum.floor.models import Attendee, Step
from tequio.forum.floor.queries import Floor
from tequio.forum.floor.queries.recount import tell_changes
from tequio.forum.floor.vocab import RECOUNTS, StepKind
from tequio.forum.queries.wording import fill_wording, word_body
from tequio.forum.sessions.models import Item, Session
from tequio.kit.days import spell_day
from tequio.kit.ordinal import write_ordinal


def tell_session(session: Session, declared: Step | None) -> list[Block]:
    """Return what a session was for, when and where; and, where it was opened, that its body met."""
    facts = blocks.make_facts(
        (pgettext("act", "Objective"), session.objective),
        (pgettext("act", "Called for"), begin_sentence(say_hour(session, session.starts_at, with_day=True))),
        (pgettext("act", "Place"), session.where),
        (pgettext("act", "Mode"), session.get_mode_display()),
        (pgettext("act", "Call"), _say_call(session)),
    )
    if declared is None or declared.kind != StepKind.OPENING:
        return [facts]
    sentence = _(
        "On %(day)s, in the place and manner stated, the members of the %(body)s met to hold its %(ordinal)s "
        "%(kind)s session, with this agenda."
    )
    said = {"day": spell_day(find_day(session)), "kind": session.get_kind_display().lower()}
    said |= {"body": word_body(session.body.name), "ordinal": write_ordinal(session.number, is_feminine=True)}
    return [facts, blocks.make_paragraph(fill_wording(sentence, said, "body"))]


def tell_agenda(items: Sequence[Item]) -> list[Block]:
    """Return the agenda, each sub-item below its point."""
    points = {one.pk: {"mark": f"{one.mark}.", "text": _say_point(one)} for one in items if not one.parent_id}
    parts: dict[int, list[Block]] = {key: [] for key in points}
    for one in items:
        if one.parent_id:
            parts[one.parent_id].append({"mark": f"{one.mark})", "text": _say_point(one), "parts": []})
    agenda = {"kind": "points", "points": [point | {"parts": parts[key]} for key, point in points.items()]}
    return [blocks.make_heading(pgettext("act", "Agenda"), "orden-del-dia"), agenda] if points else []


def _find_present(steps: Sequence[Step], declared: Step) -> dict[Attendee, Step]:
    """Return who was there at a step, each with the step of their arrival."""
    present: dict[Attendee, Step] = {}
    for step in steps:
        if step.place < declared.place and step.attendee:
            if step.kind == StepKind.ARRIVAL:
                present[step.attendee] = step
            elif step.kind == StepKind.DEPARTURE:
                present.pop(step.attendee, None)
    return present


def tell_quorum(session: Session, steps: Sequence[Step], declared: Step, basis: str = "") -> list[Block]:
    """Return the declaration that there was quorum, or none, with the list of who made it and who else was there."""
    frozen, labels, present = declared.frozen, label_seats(session), _find_present(steps, declared)
    figures = read_figures(frozen) | {"hour": say_hour(session, declared.when)}
    roll = _("The roll was called. Seats present: %(present)s of the %(seats)s that count")
    if figures["seats"] == len(labels):
        roll = _("The roll was called. Seats present: %(present)s of its %(seats)s")
    roll += "; " + ngettext("%(needed)s is required.", "%(needed)s are required.", frozen["needed"])
    if declared.kind == StepKind.OPENING:
        verdict = _("Therefore a legal quorum was declared, and the session was opened %(hour)s.")
    else:
        verdict = _("For lack of quorum, it was declared %(hour)s that the session is not held. Nothing was agreed.")
    if (frozen["present"] >= frozen["needed"]) != (declared.kind == StepKind.OPENING):
        verdict = _("The session was opened %(hour)s with a wrong count: there was no quorum at that moment.")
        if declared.kind == StepKind.NOT_HELD:
            verdict = _("By a wrong count, it was declared %(hour)s that the session is not held. Nothing was agreed.")
    rests = _("The quorum was counted on the basis of %(basis)s") % {"basis": end_sentence(basis)} if basis else ""
    by_key = {one.key: one for one in present}
    counted = {by_key[frozen["by"][seat]]: labels[seat] for seat in frozen["counted"]}
    others = [_describe_attendee(one, step) for one, step in present.items() if one not in counted]
    columns = [pgettext("act", "Name"), pgettext("act", "Post"), pgettext("act", "Institution"), pgettext("act", "As")]
    rows = [[seat, *_describe_attendee(one, present[one], with_institution=False)] for one, seat in counted.items()]
    return [
        blocks.make_heading(_("Attendance and quorum"), "quorum"),
        blocks.make_paragraph(f"{f'{roll} {verdict}' % figures} {rests}".strip()),
        *blocks.split_paragraphs(declared.text, "quote"),
        *blocks.make_table([pgettext("act", "Seat"), *columns], rows, (6, 4, 6, 4, 2)),
        *blocks.make_note(_("Seats that were absent"), name_seats(session, set(labels) - set(frozen["filled"]))),
        *([blocks.make_paragraph(_("These also attended, without counting for the quorum:"))] if others else []),
        *blocks.make_table(columns, others, (4, 5, 5, 3)),
    ]


def tell_recounts(floor: Floor) -> Iterator[Block]:
    """Yield each correction of the roll or of a count: why, and what stood before."""
    for step in floor.of_kind(*RECOUNTS):
        said = _("The roll call was corrected %(hour)s, for this reason:")
        if step.kind == StepKind.RETALLY:
            said = _("The count of a vote was corrected %(hour)s, for this reason:")
        yield blocks.make_paragraph(said % {"hour": say_hour(floor.session, step.when, with_day=True)})
        yield from blocks.split_paragraphs(step.text, "quote")
        yield from map(blocks.make_paragraph, tell_changes(floor, step))


def _describe_attendee(one: Attendee, arrival: Step, *, with_institution: bool = True) -> list[str]:
    capacity = one.get_capacity_display()
    if one.seat and not arrival.is_accredited:
        capacity = _("%(capacity)s, not yet accredited") % {"capacity": capacity}
    if arrival.is_remote:
        capacity = _("%(capacity)s, attending remotely") % {"capacity": capacity}
    return [one.name, one.title, one.institution if with_institution else "", capacity]


def _say_point(item: Item) -> str:
    return _("%(text)s (withdrawn from the agenda)") % {"text": item.text} if item.is_withdrawn else item.text


def _say_call(session: Session) -> str:
    said = []
    if session.called_at and not session.is_retold:
        said.append(_("Issued on %(day)s.") % {"day": spell_day(session.jurisdiction.day_of(session.called_at))})
    if session.short_notice:
        said.append(
            _("It gave less notice than the rules ask, for this reason: %(why)s") % {"why": session.short_notice}
        )
    if session.first_call:
        day = spell_day(session.jurisdiction.day_of(session.first_call.starts_at))
        return " ".join([_("Second call: the session called for %(day)s had no quorum.") % {"day": day}, *said])
    return " ".join([_("First call."), *said]) if said else ""
