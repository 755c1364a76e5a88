"""A reviewed act, told again by the actions with which a session is run."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from textwrap import shorten
from typing import Any

from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils.translation import gettext as _

from tequio.files.actions import keep_file
from tequio.files.vocab import CREDIT_LENGTH, Licence
from tequio.formalities.correspondence.models import Letter
from tequio.formalities.correspondence.queries import normalise_number
from tequio.forum.acts import actions as acts
from tequio.forum.floor import actions as floor
from tequio.forum.floor.models import Attendee, Vote
from tequio.forum.floor.vocab import Ballot, VoteMethod, VotePurpose
from tequio.forum.importing import queries
from tequio.forum.importing.actions._naming import (
    Row,
    end_with_day,
    list_known,
    take_holder,
    take_letter,
    take_substitute,
)
from tequio.forum.importing.models import BroughtAct
from tequio.forum.importing.vocab import Outcome
from tequio.forum.models import Holder
from tequio.forum.queries.wording import quote_sentences
from tequio.forum.sessions import actions as sessions
from tequio.forum.sessions.models import Item, Paper, Session
from tequio.forum.sessions.vocab import ItemKind
from tequio.forum.vocab import LONGEST_TITLE
from tequio.kit.policy import Refused
from tequio.paper.text import flat
from tequio.web.printouts import find_printout

_KINDS = {
    ItemKind.ROLL: r"(?:pase de )?lista|verificacion del? quorum",
    ItemKind.AGENDA: r".{0,40}aprobacion.{0,20}orden del dia",
    ItemKind.SPECIFIC: "asuntos especificos",
    ItemKind.GENERAL: "asuntos generales",
    ItemKind.ACT: r".{0,60}\bacta de (?:la presente|esta) sesion",
}


@contextmanager
def _blame_row(table: str, row: Row, fields: Mapping[str | None, str] | None = None) -> Iterator[None]:
    """Let a refusal say of which row it is."""
    try:
        yield
    except Refused as refusal:
        field = (fields or {}).get(refusal.field, refusal.field)
        raise Refused(f"{table}-{row['row']}-{field}", refusal.reason) from None


class Retelling:
    """One import. An act gives two hours: every step but the closing is noted at the first."""

    def __init__(self, brought: BroughtAct, values: Mapping[str, Any], by: Row) -> None:
        self.brought, self.values, self.by = brought, values, by
        starts_at = queries.place_hour(brought.body, values["on"], values["opens"])
        said = {name: values[name] for name in ("kind", "number", "venue", "on_implementation")} | {
            "starts_at": starts_at
        }
        self.session = sessions.draft_session(body=brought.body, values=said, with_skeleton=False, **by)
        self.noting = {"session": self.session, "when": starts_at, **by}
        self.items: dict[str, Item] = {}
        self.letters: dict[str, Letter] = {}
        self.papers: dict[int, Paper] = {}
        self.pages: dict[int, list[Paper]] = {}
        self.seated: dict[str, Attendee | None] = {}

    def tell(self, original: SimpleUploadedFile) -> Session:
        """Write all of it, and return the session."""
        self._write_agenda()
        self._write_papers()
        sessions.retell_session(session=self.session, **self.by)
        for row in self.values["people"]:
            with _blame_row("people", row):
                self._note_person(row)
        closes = self.values["closes"] or self.values["opens"]
        closing: dict[str, Any] = self.noting | {
            "when": queries.place_hour(self.brought.body, self.values["on"], closes)
        }
        if self.values["is_held"]:
            self._hold_session()
            floor.close_session(**closing)
        else:
            floor.declare_not_held(**closing)
        self._keep_original(original)
        self.session.refresh_from_db()
        return self.session

    def _write_agenda(self) -> None:
        for key, text in self.values["agenda"].items():
            parent = self.items[key.partition(".")[0]] if "." in key else None
            kinds = (kind for kind, words in _KINDS.items() if not parent and re.match(words, flat(text)))
            values = {"text": text, "kind": next(kinds, ItemKind.OTHER)}
            try:
                self.items[key] = sessions.save_item(session=self.session, values=values, parent=parent, **self.by)
            except Refused as refusal:
                raise Refused("agenda", refusal.reason) from None

    def _write_papers(self) -> None:
        for row in self.values["letters"]:
            with _blame_row("letters", row):
                self.letters[normalise_number(row["number"])] = take_letter(self.session, row, self.by)
        for row in self.values["agreements"]:
            with _blame_row("agreements", row):
                for number in row["letters"]:
                    self._annex_letter(self._find_letter("letters", number), number, self.items.get(row["point"]))
                self.pages[row["row"]] = [self._annex_page(url, row) for url in row.get("pages", "").split()]
        for row in self.values["letters"]:
            self._annex_letter(self._find_letter("number", row["number"]), row["number"], None)

    def _annex_page(self, url: str, row: Row) -> Paper:
        found = find_printout(url)
        if found is None:
            raise Refused(
                "pages", _("This is not a public page of this site that minutes can annex: %(url)s") % {"url": url}
            )
        title = shorten(found.title, LONGEST_TITLE, placeholder="…")
        said: Row = {"title": title, "url": found.url, "item": self.items.get(row["point"])}
        known = self.session.papers.filter(url=found.url).first()
        return known or sessions.add_paper(session=self.session, **said, **self.by)

    def _find_letter(self, field: str, number: str) -> Letter:
        letter = self.letters.get(normalise_number(number)) or list_known(self.session, number, self.by).first()
        if letter is None:
            words = _("The letter %(number)s is neither among those below nor in the register.")
            raise Refused(field, words % {"number": number})
        return letter

    def _annex_letter(self, letter: Letter, number: str, item: Item | None) -> None:
        if letter.pk not in self.papers:
            said: Row = {"title": _("Letter %(number)s") % {"number": number}, "letter": letter, "item": item}
            self.papers[letter.pk] = sessions.add_paper(session=self.session, **said, **self.by)

    def _note_person(self, row: Row) -> None:
        if ":" in row["who"]:
            self._note_holder(row, take_holder(self.session, row, self.by))
        else:
            floor.note_arrival(capacity=row["who"], title=row["title"], name=row["name"], **self.noting)

    def _note_holder(self, row: Row, holder: Holder) -> None:
        self.seated[row["who"]] = floor.note_arrival(holder=holder, **self.noting).attendee

    def _hold_session(self) -> None:
        floor.open_session(**self.noting)
        for row in self.values["agreements"]:
            item = self.items.get(row["point"])
            for remark in self._rows_of("remarks", row):
                with _blame_row("remarks", remark):
                    self._keep_remark(remark, item)
            with _blame_row("agreements", row, {"totals": "yes"}):
                vote = self._take_agreement(row, item)
            for substitute in self._rows_of("substitutes", row):
                with _blame_row("substitutes", substitute, {"vote": "agreement"}):
                    self._accredit_substitute(substitute, vote)
        if self.values["is_approved"]:
            item = next((one for one in self.items.values() if one.kind == ItemKind.ACT), None)
            self._count_vote(_("The minutes of this session are approved."), VotePurpose.ACT, item, None)

    def _rows_of(self, table: str, agreement: Row) -> list[Row]:
        return [one for one in self.values[table] if one["agreement"] == agreement["row"] + 1]

    def _keep_remark(self, row: Row, item: Item | None) -> None:
        if (attendee := self.seated.get(row["who"])) is None:
            raise Refused("who", _("Nobody is noted as present in this seat at that moment."))
        floor.keep_intervention(attendee=attendee, text=row["text"], item=item, **self.noting)

    def _take_agreement(self, row: Row, item: Item | None) -> Vote | None:
        """Note an agreement, and return the vote that approved it; one that failed is told as informative."""
        vote = None
        if row["outcome"] != Outcome.INFORMATIVE:
            purpose = VotePurpose.AGENDA if item and item.kind == ItemKind.AGENDA else VotePurpose.MATTER
            vote = self._count_vote(quote_sentences(row["text"]), purpose, item, row)
            if vote.is_approved == (row["outcome"] == Outcome.REJECTED):
                words = _("By the rule of this body these votes give the opposite result: “%(rule)s”.")
                raise Refused("outcome", words % {"rule": self.brought.body.get_majority_display()})
            vote = vote if vote.is_approved else None
        values = {name: row[name] for name in ("text", "responsible", "due_on", "observations_until")}
        papers = {self.papers[self._find_letter("letters", number).pk] for number in row["letters"]}
        papers.update(self.pages[row["row"]])
        floor.take_agreement(values=values | {"item": item}, vote=vote, papers=papers, **self.noting)
        return vote

    def _count_vote(self, question: str, purpose: str, item: Item | None, row: Row | None) -> Vote:
        totals = {name: row[name] or 0 for name in Ballot.values} if row and row["yes"] is not None else None
        casting = Ballot.NO if row and row["outcome"] == Outcome.REJECTED else Ballot.YES
        method = VoteMethod.TOTALS if totals else VoteMethod.UNANIMITY
        opened = floor.open_vote(question=question, method=method, purpose=purpose, item=item, **self.noting)
        floor.close_vote(vote=Vote.objects.get(steps=opened), totals=totals, casting=casting, **self.noting)
        return Vote.objects.get(steps=opened)

    def _accredit_substitute(self, row: Row, vote: Vote | None) -> None:
        letter = self._find_letter("letter", row["letter"]) if row["letter"] else None
        holder = take_substitute(self.session, row, letter, self.by)
        if holder.is_waiting:
            floor.accredit_substitute(holder=holder, vote=vote, **self.noting)
            holder.refresh_from_db()
            if not row["stays"]:
                end_with_day(self.session, holder, self.by)
        if row["came"]:
            self._note_holder(row, holder)

    def _keep_original(self, original: SimpleUploadedFile) -> None:
        file = keep_file(
            upload=original,
            title=str(self.session),
            credit=self.brought.body.name[:CREDIT_LENGTH],
            licence=Licence.OFFICIAL_TEXT,
            dated_on=self.values["on"],
            tenant=self.session.jurisdiction.urn,
            **self.by,
        )
        acts.keep_paper_act(session=self.session, file=file, legal_basis=self.values.get("legal_basis", ""), **self.by)
