"""The course of a session in an act: each step that stands, in its order, below the point that it belongs to."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import dropwhile

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from tequio.forum.acts.papers import blocks, votes
from tequio.forum.acts.papers.annexes import Annexes
from tequio.forum.acts.papers.blocks import Block
from tequio.forum.acts.papers.phrases import begin_sentence, end_sentence, say_hour, word_attendee
from tequio.forum.floor.models import Agreement, Step, Vote
from tequio.forum.floor.vocab import AgreementKind, StepKind, VotePurpose
from tequio.forum.queries.wording import fill_wording, word_seat
from tequio.forum.sessions.models import Item, Paper, Session
from tequio.forum.sessions.vocab import ItemKind, SessionState
from tequio.kit.days import spell_day

_OF_A_POINT = (StepKind.ITEM, StepKind.INTERVENTION, StepKind.RESULT, StepKind.AGREEMENT, StepKind.ACCREDITATION)


class Course:
    """Tells the steps after the opening, and on its way numbers the annexes. `approved` papers are annexed too."""

    def __init__(
        self, session: Session, items: Sequence[Item], words: Mapping[str, str], approved: Sequence[Paper] = ()
    ) -> None:
        self.session, self.words, self.annexes = session, words, Annexes()
        self.items = {one.pk: one for one in items}
        self.reached: set[int] = set()
        self.present: Item | None = None
        self.approved = list(approved)
        self.agreements: list[blocks.Run] = []
        self.last_vote: int | None = None

    def tell_steps(self, steps: Sequence[Step]) -> list[Block]:
        """Return what happened, then the points of which only a narrative tells, and those that were not reached."""
        said: list[Block] = []
        for one in self.items.values():
            if one.kind == ItemKind.ROLL:
                said += [*self._enter_item(one), blocks.make_paragraph(_("It was dealt with as stated above."))]
        for step in dropwhile(lambda one: one.kind != StepKind.OPENING, steps):
            told = self._tell_step(step)
            if step.kind in _OF_A_POINT and (item := self._find_item(step)):
                said += self._enter_item(item)
            said += told
        for one in self.items.values():
            if one.pk not in self.reached and one.public_id in self.words:
                said += self._enter_item(one)
        said = list(self._fill_points(said))
        left = [one.cite for one in self.items.values() if one.pk not in self.reached and not one.is_withdrawn]
        if left and self.session.state == SessionState.CLOSED and not self.session.is_retold:
            said += blocks.make_note(_("Points of which nothing is noted"), left)
        return said

    def offer_unreached(self) -> list[Block]:
        """Return a free place for each point of which nothing is noted."""
        said: list[Block] = []
        for one in self.items.values():
            if one.pk not in self.reached and not one.is_withdrawn:
                said += self._enter_item(one)
        return said

    def _fill_points(self, said: list[Block]) -> Iterator[Block]:
        """Leave no point as a bare heading, but one whose sub-items follow."""
        parents = {f"punto-{one.parent.public_id}" for one in self.items.values() if one.parent}
        for at, part in enumerate(said):
            yield part
            if not blocks.is_blank(part) or said[at - 1]["kind"] != "heading" or said[at - 1]["anchor"] in parents:
                continue
            if all(one["kind"] == "heading" for one in said[at + 1 : at + 2]):
                yield blocks.make_paragraph(_("This point was taken up."))

    def _find_item(self, step: Step) -> Item | None:
        about = step.agreement or step.vote or step
        return self.items.get(about.item_id or 0)

    def _enter_item(self, item: Item) -> Iterator[Block]:
        if item == self.present:
            return
        if item.parent and item.parent_id not in self.reached:
            yield from self._enter_item(item.parent)
        self.present, title = item, begin_sentence(item.cite)
        if item.pk in self.reached:
            yield blocks.make_paragraph(blocks.make_strong(_("%(cite)s, taken up again.") % {"cite": title}))
            return
        self.reached.add(item.pk)
        yield blocks.make_heading(f"{title}. {' '.join(item.text.split())}", f"punto-{item.public_id}", 2)
        yield from blocks.make_note(pgettext("act", "Presented by"), [item.presenter])
        yield blocks.make_narrative(item.public_id, self.words.get(item.public_id, ""), 2)

    def _tell_step(self, step: Step) -> list[Block]:
        if step.kind == StepKind.RESULT and step.vote:
            self.last_vote = step.vote.pk
            return [*votes.tell_vote(self.session, step.vote), *self._annex_approved(step.vote)]
        if step.kind == StepKind.AGREEMENT and step.agreement:
            return self._tell_agreement(step.agreement)
        if step.kind == StepKind.ACCREDITATION:
            return self._tell_accreditation(step)
        # Of a session that was written down afterwards, only the first and the last hour are known.
        is_untimed = self.session.is_retold or step.before
        hour = pgettext("act", "during the session") if is_untimed else say_hour(self.session, step.when)
        said = {"hour": hour, "cite": step.item.cite if step.item else ""}
        if step.attendee:
            said |= {"who": word_attendee(step.attendee), "capacity": step.attendee.get_capacity_display().lower()}
            sentence = fill_wording(_say_of_attendee(step), said, "who")
        else:
            sentence = self._say_of_session(step) % said
        if not sentence:
            return []
        quoted = blocks.split_paragraphs(step.text, "quote")
        return [blocks.make_paragraph(begin_sentence(sentence)), *quoted, *self._tell_more(step)]

    def _say_of_session(self, step: Step) -> str:
        return {
            StepKind.SUSPENSION: _("%(hour)s the session was suspended."),
            StepKind.RESUMPTION: _("%(hour)s the session was resumed."),
            StepKind.SUCCESSION: _("%(hour)s a seat passed to a successor:"),
        }.get(StepKind(step.kind), "")

    def _tell_more(self, step: Step) -> list[Block]:
        if step.resumes_at:
            return blocks.make_note(_("To be resumed"), [say_hour(self.session, step.resumes_at)])
        return votes.note_quorum(step.frozen) if step.kind in (StepKind.RESUMPTION, StepKind.SUCCESSION) else []

    def _tell_accreditation(self, step: Step) -> list[Block]:
        if (holder := step.holder) is None:
            return []
        who = ", ".join(filter(None, (holder.name, holder.title)))
        sentence = _("%(who)s was accredited as the substitute in the %(seat)s.")
        named = {"who": who.removesuffix("."), "seat": word_seat(holder.seat.label)}
        said = [blocks.make_paragraph(begin_sentence(fill_wording(sentence, named, "seat", "who")))]
        if holder.letter:
            annex = self.annexes.name_letter(holder.letter, self._find_item(step) or self.present)
            said += blocks.make_note(pgettext("act", "Named by"), [annex.link])
        return said

    def _annex_approved(self, vote: Vote) -> list[Block]:
        if not vote.is_approved or vote.purpose != VotePurpose.MATTER:
            return []
        item, papers = self.items.get(vote.item_id or 0), [one for one in self.approved if one.item_id == vote.item_id]
        self.approved = [one for one in self.approved if one not in papers]
        return blocks.make_note(pgettext("act", "Annexed"), [self.annexes.name_paper(one, item).link for one in papers])

    def _tell_agreement(self, agreement: Agreement) -> list[Block]:
        """State an agreement; its vote is named only where another was taken in between."""
        item, vote, anchor = self.items.get(agreement.item_id or 0), agreement.vote, _anchor_agreement(agreement)
        first, *rest = blocks.split_paragraphs(agreement.text, "agreement") or [blocks.make_paragraph()]
        lead = blocks.make_strong(_("Agreement %(ordinal)s.") % {"ordinal": agreement.ordinal} + " ")
        said = [blocks.make_paragraph(lead, *first["runs"], style="agreement", anchor=anchor), *rest]
        self.agreements.append(blocks.make_link(agreement.ordinal, anchor))
        if agreement.kind == AgreementKind.INFORMATIVE:
            said.append(
                blocks.make_paragraph(end_sentence(begin_sentence(_("for information, without a vote"))), style="note")
            )
        is_apart = vote is not None and (vote.pk != self.last_vote or vote.item_id != agreement.item_id)
        voted = [f"«{' '.join(vote.question.split())}», {votes.say_result(vote)}"] if vote and is_apart else []
        annexed = [self.annexes.name_paper(one, item).link for one in agreement.papers.all()]
        due, until = (spell_day(one) if one else "" for one in (agreement.due_on, agreement.observations_until))
        for term, parts in (
            (pgettext("act", "Taken"), voted),
            (pgettext("act", "It cites"), map(self._cite_agreement, agreement.cites.all())),
            (pgettext("act", "Responsible"), [agreement.responsible.name if agreement.responsible else ""]),
            (pgettext("act", "Due"), [due]),
            (_("Observations are received until"), [until]),
            (pgettext("act", "Annexed"), annexed),
        ):
            said += blocks.make_note(term, parts)
        return said

    def _cite_agreement(self, cited: Agreement) -> str | blocks.Run:
        name = _("agreement %(ordinal)s") % {"ordinal": cited.ordinal}
        if cited.session_id == self.session.pk:
            return blocks.make_link(name, _anchor_agreement(cited))
        said = {"agreement": name, "session": cited.session}
        other = "" if cited.session.body_id == self.session.body_id else f" ({cited.session.body})"
        return _("%(agreement)s of the %(session)s") % said + other


def _say_of_attendee(step: Step) -> str:
    if step.kind == StepKind.ARRIVAL:
        if step.is_remote:
            return _("%(hour)s %(who)s joined remotely, as: %(capacity)s.")
        return _("%(hour)s %(who)s arrived, as: %(capacity)s.")
    return {
        StepKind.DEPARTURE: _("%(hour)s %(who)s left."),
        StepKind.RECUSAL: _("%(who)s stood aside from this point of the agenda, and has no vote in it: %(cite)s."),
        StepKind.INTERVENTION: _("%(who)s took the floor and stated:"),
    }.get(StepKind(step.kind), "")


def _anchor_agreement(agreement: Agreement) -> str:
    return f"acuerdo-{agreement.number}"
