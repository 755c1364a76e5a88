"""How the demo tells a session that took place, from its agenda to its signed act, by real actions."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime
from typing import Any
from zoneinfo import ZoneInfo

from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils.text import slugify

from tequio.formalities.correspondence.queries import find_by_number
from tequio.formalities.signing.actions import add_scan
from tequio.forum.acts import actions, queries
from tequio.forum.acts.papers import sheet
from tequio.forum.floor import actions as floor
from tequio.forum.floor.models import Vote
from tequio.forum.floor.queries import read_floor
from tequio.forum.models import Body, Holder
from tequio.forum.sessions import actions as sessions
from tequio.forum.sessions.models import Item, Paper
from tequio.gatherings.models import Gathering
from tequio.paper import typeset, writing
from tequio.plans.models import ActionPlan
from tequio.record import queries as record

Told = Mapping[str, Any]


class Retelling:
    """One session as it is written down after its last hour. Points are named as "IV c", all else by its key."""

    def __init__(self, plan: ActionPlan, told: Told, who: Told) -> None:
        self.plan, self.place, self.told = plan, plan.jurisdiction, told
        zone = ZoneInfo(self.place.time_zone)
        self.start, self.end = (datetime.fromisoformat(told[one]).replace(tzinfo=zone) for one in ("opened", "closed"))
        self.who = {**who, "at": self.end}
        self.body = Body.objects.get(jurisdiction=self.place, short_name=told["body"])
        values = told["session"] | {"starts_at": self.start}
        self.session = sessions.draft_session(body=self.body, values=values, with_waiting=False, **self.who)
        self.by = {"session": self.session, **self.who}
        self.noting: dict[str, Any] = self.by | {"when": self.start}
        self.items: dict[str, Item] = {one.mark: one for one in self.session.items.all()}
        self.papers: dict[str, Paper] = {}

    def write_agenda(self) -> None:
        """Add the sub-items and the papers, and make the session public."""
        for point, told in self.told["agenda"]:
            values = {"text": told["text"], "presenter": told.get("presenter", "")}
            if "gathering" in told:
                values["matter"] = Gathering.objects.get(jurisdiction=self.place, title=told["gathering"]).urn
            item = sessions.save_item(values=values, parent=self.items[point], **self.by)
            self.items[f"{point} {item.mark}"] = item
        for key, (point, title, named) in self.told["papers"].items():
            held = self.find_paper(**named) if named else {"upload": self.draw(title)}
            self.papers[key] = sessions.add_paper(title=title, item=self.items[point], **held, **self.by)
        sessions.retell_session(**self.by)

    def find_paper(self, letter: str = "", workshop: str = "", page: str = "", is_format: bool = False) -> Told:
        """Return what stands in the site already: a letter, a workshop's document, the format, a page by title."""
        if letter:
            return {"letter": find_by_number(self.place, letter).get()}
        if workshop:
            return {"url": Gathering.objects.get(title=workshop).address("gatherings:consolidated")}
        if is_format:
            return {"url": self.plan.formats.get().get_absolute_url()}
        found = record.resolve(record.feed(tenant=self.place.urn).values_list("subject", flat=True)).values()
        return {"url": next(one.url for one in found if one.title == page)}

    def call_roll(self) -> None:
        """Note who came, and declare quorum."""
        for key, told in self.told["attendance"].items():
            said = {"holder": self.find_holder(*told)} if isinstance(told, list) else told
            floor.note_arrival(**said, key=key, **self.noting)
        floor.open_session(**self.noting)

    def take_point(self, told: Told) -> None:
        """Note what a point brought: an intervention, a vote, a substitute, an agreement."""
        floor.take_item(item=self.items[told["point"]], **self.noting)
        if said := told.get("intervention"):
            attendee, axis = self.session.attendees.get(key=said["by"]), self.plan.commitments.get(title=said["about"])
            floor.keep_intervention(attendee=attendee, text=said["text"], about=axis.urn, **self.noting)
        vote = self.approve(**told["vote"]) if "vote" in told else None
        if tied := told.get("tie"):
            opened = floor.open_vote(question=tied["question"], method="totals", **self.noting)
            floor.close_vote(vote=Vote.objects.get(steps=opened), totals=tied["totals"], **self.noting)
        if seat := told.get("accredits"):
            floor.accredit_substitute(holder=self.find_holder(seat, "substitute"), vote=vote, **self.noting)
        if "agreement" in told:
            until = date.fromisoformat(told["observations_until"]) if "observations_until" in told else None
            papers = [self.papers[key] for key in told.get("papers", ())]
            values = {"text": told["agreement"], "observations_until": until}
            floor.take_agreement(values=values, vote=vote, papers=papers, **self.noting)

    def sign_act(self) -> None:
        """Let earlier agreements cite later ones, approve the act, close, and bring a sample of the signed sheet."""
        taken = {one.number: one for one in self.session.agreements.all()}
        for number, cited in self.told["cites"]:
            floor.correct_agreement(agreement=taken[number], cites=[taken[cited]], **self.noting)
        words = {self.items[point].public_id: text for point, text in self.told.get("narrative", {}).items()}
        actions.write_act(words=words | {"legal_basis": self.told["legal_basis"]}, **self.by)
        signers = [one.key for one in sheet.choose_signers(queries.find_act(self.session), read_floor(self.session))]
        actions.adjust_sheet(signers=signers, officers={"secretary": self.told["secretary"]}, **self.by)
        floor.take_item(item=self.session.items.get(kind="act"), **self.noting)
        self.approve(question="Acta de la presente sesión", purpose="act")
        floor.close_session(**self.by)
        if instrument := actions.freeze_act(**self.by).instrument:
            numbers = [one.order for one in instrument.signatories.all()]
            scan = self.draw("Hoja de firmas, sin firma alguna")
            add_scan(
                instrument=instrument,
                upload=scan,
                numbers=numbers,
                shows_personal_data=False,
                signed_on=self.end.date(),
                **self.who,
            )

    def leave_draft(self) -> None:
        """Write the narrative of some points, and close without a vote on the act."""
        words = {self.items[point].public_id: "\n".join(lines) for point, lines in self.told["draft"].items()}
        actions.write_act(words=words, is_rich=True, **self.by)
        floor.close_session(**self.by)

    def approve(self, **said: Any) -> Vote | None:
        """Approve something by unanimity."""
        vote = floor.open_vote(method="unanimity", **said, **self.noting).vote
        return floor.close_vote(vote=vote, **self.noting).vote if vote else None

    def find_holder(self, seat: str, capacity: str) -> Holder:
        """Return the newest who was named for a seat."""
        return Holder.objects.filter(seat__body=self.body, seat__label=seat, capacity=capacity).latest("pk")

    def draw(self, title: str) -> SimpleUploadedFile:
        """Make a page that stands for a document, and says so."""
        said = writing.Paragraph("Esta página es una muestra: ocupa el lugar del documento, que no se reproduce aquí.")
        paper = writing.Paper(f"Muestra: {title}", "es-mx", self.start.date().isoformat(), blocks=(said,))
        return SimpleUploadedFile(f"muestra-{slugify(title)[:40]}.pdf", typeset.pdf(paper))


def tell_session(plan: ActionPlan, told: Told, who: Told) -> None:
    """Write down a session that took place, and publish its act, unless that stays a `draft`."""
    retelling = Retelling(plan, told, who)
    retelling.write_agenda()
    retelling.call_roll()
    for point in told["course"]:
        retelling.take_point(point)
    if "draft" in told:
        retelling.leave_draft()
    else:
        retelling.sign_act()


TELLERS = {"held_session": tell_session}
