"""The course of a session in an act: each step that stands, in its order, below the point that it belongs to."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import dropwhile

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from tequio.forum.acts.papers import blocks, votes
from tequio.forum.acts.papers.annexes import Annexes, note_annexed
from tequio.forum.acts.papers.blocks import Block
from tequio.forum.acts.papers.phrases import begin_sentence, close_apposition, end_sentence, say_hour, word_attendee
from tequio.forum.floor.models import Agreement, Step, Vote
from tequio.forum.floor.queries import Floor
from tequio.forum.floor.vocab import AgreementKind, StepKind, VotePurpose
from tequio.forum.models import Holder
from tequio.forum.queries.wording import fill_with_seat, fill_wording, find_article
from tequio.forum.sessions.models import Item, Paper, Session
from tequio.forum.sessions.vocab import ItemKind
from tequio.kit.days import spell_day
from tequio.people.vocab import Sex

_OF_A_POINT = (StepKind.ITEM, StepKind.INTERVENTION, StepKind.RESULT, StepKind.AGREEMENT, StepKind.ACCREDITATION)


class Course:
    """Tells the steps after the opening, and on its way numbers the annexes. `approved` papers are annexed too."""

    def __init__(
        self, session: Session, items: Sequence[Item], words: Mapping[str, str], approved: Sequence[Paper] = ()
    ) -> None:
        self.session, self.words, self.annexes = session, words, Annexes()
        self.items = {one.pk: one for one in items}
        self.reached: set[int] = set()
        self.taken: set[int] = set()  # those of them that a step names
        self.told: set[int] = set()  # the points below which something of their own stands
        self.present: Item | None = None
        self.approved = list(approved)
        self.agreements: list[blocks.Run] = []
        self.last_vote: int | None = None
        self.steps: list[Step] = []

    def tell_steps(self, steps: Sequence[Step], approval: Vote | None = None) -> list[Block]:
        """Return what happened, with every point of the agenda. `approval` is the vote that approved this act."""
        self.steps = list(steps)
        said: list[Block] = []
        for one in self.items.values():
            if one.kind == ItemKind.ROLL:
                said += self._put_below(one, [blocks.make_paragraph(_("It was dealt with as stated above."))])
        signing = next((one for one in self.items.values() if one.kind == ItemKind.ACT), None)
        for step in dropwhile(lambda one: one.kind != StepKind.OPENING, steps):
            if approval and step.kind == StepKind.RESULT and step.vote_id == approval.pk:
                self.last_vote = approval.pk
                said += self._put_below(signing, votes.tell_approval(self.session, approval))
            elif step.kind in _OF_A_POINT:
                said += self._put_below(self._find_item(step), self._tell_step(step))
            else:
                said += self._tell_step(step)
        if approval and approval.session_id != self.session.pk:
            said += self._put_below(signing, votes.tell_approval(self.session, approval))
        self.taken = set(self.reached)
        return self._add_unreached(said)

    def fill_points(self, said: Sequence[Block], *, is_extract: bool) -> Iterator[Block]:
        """Say below each point of which nothing is noted or written that this is so; not if its sub-items follow."""
        parents = {one.parent_id for one in self.items.values()}
        bare = {one.public_id: one for one in self.items.values() if one.pk not in self.told | parents}
        for part in said:
            yield part
            if blocks.is_blank(part) and (item := bare.get(part["place"])):
                yield blocks.make_paragraph(_("See the signed minutes.") if is_extract else self._say_of_bare(item))

    def _say_of_bare(self, item: Item) -> str:
        if item.kind == ItemKind.GENERAL:
            return _("No general matters were noted.")
        if item.kind == ItemKind.ACT:
            return _("These minutes are still to be approved.")
        return (
            _("No interventions were noted.")
            if item.pk in self.taken
            else _("It is not on record that it was taken up.")
        )

    def _put_below(self, item: Item | None, told: list[Block]) -> list[Block]:
        said = [*(self._enter_item(item) if item else ()), *told]
        if told and self.present:
            self.told.add(self.present.pk)
        return said

    def _add_unreached(self, said: list[Block]) -> list[Block]:
        """Put each point that no step names after all that stand before it in the agenda."""
        at = 0
        for one in self.items.values():
            if one.pk not in self.reached:
                self.present = None
                said[at:at] = self._enter_item(one)
            headings = [n for n, part in enumerate(said) if part["kind"] == "heading"]
            own = next(n for n in headings if said[n]["anchor"] == _anchor_item(one))
            at = max(at, next((n for n in headings if n > own), len(said)))
        return said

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
        yield blocks.make_heading(f"{title}. {' '.join(item.text.split())}", _anchor_item(item), 2)
        if item.is_withdrawn:
            yield blocks.make_paragraph(_("It was withdrawn from the agenda."))
        else:
            yield from blocks.make_note(pgettext("act", "Presented by"), [item.presenter])
        if not item.is_withdrawn or self.words.get(item.public_id):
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
            sentence = fill_wording(close_apposition(_say_of_attendee(step), step.attendee.name), said, "who")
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
        sentence = fill_with_seat(
            close_apposition(_say_accredited(holder), holder.name), {"who": who}, holder.seat, "who"
        )
        sentence = end_sentence(begin_sentence(sentence).removesuffix("."))
        if self._adds_to_quorum(step):
            sentence += " " + _("From that moment on, this person counted for the quorum.")
        said = [blocks.make_paragraph(sentence)]
        if holder.letter:
            annex = self.annexes.name_letter(holder.letter, self._find_item(step) or self.present)
            said += blocks.make_note(pgettext("act", "Named by"), [annex.link])
        return said

    def _adds_to_quorum(self, step: Step) -> bool:
        floor, at = Floor(self.session), self.steps.index(step)
        before, after = (floor.go_back(self.steps[:end], step).quorum_for(None).present for end in (at, at + 1))
        return after > before

    def _annex_approved(self, vote: Vote) -> list[Block]:
        if not vote.is_approved or vote.purpose != VotePurpose.MATTER:
            return []
        item, papers = self.items.get(vote.item_id or 0), [one for one in self.approved if one.item_id == vote.item_id]
        self.approved = [one for one in self.approved if one not in papers]
        return note_annexed([self.annexes.name_paper(one, item) for one in papers])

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
        voted = [f"«{' '.join(vote.question.split())}» {votes.say_result(vote)}"] if vote and is_apart else []
        due = spell_day(agreement.due_on) if agreement.due_on else ""
        for term, parts in (
            (pgettext("act", "Taken"), voted),
            (pgettext("act", "It cites"), map(self._cite_agreement, agreement.cites.all())),
            (pgettext("act", "Responsible"), [agreement.responsible.name if agreement.responsible else ""]),
            (pgettext("act", "Due"), [due]),
        ):
            said += blocks.make_note(term, parts)
        if until := agreement.observations_until:
            received = _("Observations are received until %(day)s.") % {"day": spell_day(until)}
            said.append(blocks.make_paragraph(received, style="note"))
        return said + note_annexed([self.annexes.name_paper(one, item) for one in agreement.papers.all()])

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


def _say_accredited(holder: Holder) -> str:
    """Choose the sentence that agrees with the article of a post, or with the sex that was given with a name."""
    article = (
        {Sex.WOMEN.value: "la", Sex.MEN.value: "el"}.get(holder.sex, "") if holder.name else find_article(holder.title)
    )
    if article == "el":
        return pgettext("man", "%(who)s was accredited as the substitute in the %(seat)s.")
    if article:
        return pgettext("woman", "%(who)s was accredited as the substitute in the %(seat)s.")
    return _("%(who)s was accredited as the substitute in the %(seat)s.")


def _anchor_item(item: Item) -> str:
    return f"punto-{item.public_id}"


def _anchor_agreement(agreement: Agreement) -> str:
    return f"acuerdo-{agreement.number}"
