"""What happens to a plan of the demo once it is public, each thing by the action that people would use."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from io import BytesIO
from typing import Any

from django.conf import settings
from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils import translation
from PIL import Image, ImageDraw

from tequio.config import rooms
from tequio.config.telling import read_dates
from tequio.contributions import actions as contributions
from tequio.contributions.models import Contribution
from tequio.contributions.vocab import Purpose
from tequio.files.vocab import Consent, Licence
from tequio.gatherings import actions as gatherings
from tequio.kit import clock
from tequio.kit.actor import SYSTEM
from tequio.people import actions as people
from tequio.people.models import Institution
from tequio.people.queries import Officer, Visitor
from tequio.plans import actions as plans
from tequio.plans.models import ActionPlan, Commitment, Milestone
from tequio.questionnaires import actions as questionnaires
from tequio.tracking import actions as tracking
from tequio.tracking import queries as followed
from tequio.tracking.evaluations import actions as evaluations
from tequio.tracking.formats import actions as formats
from tequio.tracking.formats.models import FilledFormat, IndicatorFormat
from tequio.tracking.models import Assessment, Evidence, Period

# The addresses of organisations that nobody founded; the demo writes to none.
ADDRESS = "organizacion@sociedad.example"
# What rooms tell by themselves, each in its `demo.py`.
TELLERS = {what: tell for room in rooms.steps("demo") for what, tell in room.TELLERS.items()}


def read_day(text: str) -> date:
    """Read a day of a story: an ISO date, or how many days before or after today ("-12", "+9")."""
    return clock.now().date() + timedelta(days=int(text)) if text[0] in "+-" else date.fromisoformat(text)


class Living:
    """Lets the lines of a story happen, and remembers what later lines speak of."""

    def __init__(self, plan: ActionPlan, commitments: Sequence[Commitment], people_of: Mapping[str, Officer]) -> None:
        self.plan, self.place, self.people_of = plan, plan.jurisdiction, people_of
        self.commitments = commitments
        self.leaves = [list(one.milestones.order_by("order", "pk")) for one in commitments]
        self.said: dict[str, Contribution] = {}
        self.review = ""

    def enact_line(self, who: str, what: str, told: Mapping[str, Any], at: datetime) -> None:
        """Let one line happen. The line's second word names the method, or what a room tells in its `demo.py`."""
        by = {"actor": self.people_of[who] if who else Visitor(), "at": at}
        if what in TELLERS:
            with translation.override(settings.LANGUAGE_CODE):  # not the terminal's: what they write is kept
                TELLERS[what](self.plan, told, by)
            return
        step: Callable[..., None] = getattr(self, f"_{what}")
        step(told, by)

    def _find_institution(self, name: str) -> Institution:
        return Institution.objects.listed().get(jurisdiction=self.place, name=name)

    def _find_milestone(self, about: Sequence[int]) -> Milestone:
        return Milestone.objects.get(pk=self.leaves[about[0] - 1][about[1] - 1].pk)

    def _find_urn(self, about: Any) -> str:
        if about == "review":
            return self.review
        return self._find_milestone(about).urn if len(about) == 2 else self.commitments[about[0] - 1].urn

    # What people say.

    def _ask(self, told: Mapping[str, Any], who: dict[str, Any]) -> None:
        self.said[told["key"]], _token = contributions.submit_contribution(
            thing=self._find_urn(told["about"]),
            jurisdiction=self.place,
            kind=told["kind"],
            text=told["text"],
            name=told.get("name", ""),
            purpose=Purpose.REVIEW if told["about"] == "review" else Purpose.TALK,
            **who,
        )

    def _answer(self, told: Mapping[str, Any], who: dict[str, Any]) -> None:
        point = self.said[told["key"]].points.get()
        contributions.answer_point(point=point, ruling=told["ruling"], text=told["text"], **who)

    def _hide(self, told: Mapping[str, Any], who: dict[str, Any]) -> None:
        contributions.hide_contribution(contribution=self.said[told["key"]], reason=told["reason"], **who)

    def _review(self, told: Mapping[str, Any], who: dict[str, Any]) -> None:
        draft = plans.open_plan(jurisdiction=self.place, values=read_dates(told["plan"]), **who)
        plans.open_review(thing=draft, closes_on=read_day(told["closes_on"]), **who)
        self.review = draft.urn

    # Dates, sides, periods.

    def _move(self, told: Mapping[str, Any], who: dict[str, Any]) -> None:
        leaf = self._find_milestone(told["about"])
        end = date.fromisoformat(told["end"])
        plans.move_milestone(
            milestone=leaf, start=leaf.start, end=end, reason=told["reason"], reference=told["reference"], **who
        )

    def _shares(self, told: Mapping[str, Any], who: dict[str, Any]) -> None:
        leaves = self.leaves[told["commitment"] - 1]
        rows = [
            {
                "role": role,
                "name": name,
                "institution": self._find_institution(body),
                "jurisdiction": self.place.children.filter(name=name).first() or self.place,
                "milestones": [leaves[number - 1] for number in numbers],
                "minimum": minimum,
                "note": note,
            }
            for role, name, body, numbers, minimum, note in told["rows"]
        ]
        plans.save_shares(
            commitment=self.commitments[told["commitment"] - 1],
            rows=rows,
            revision=None,
            reason="Así se repartieron las tareas en la hoja de ruta.",
            **who,
        )

    def _roadmap(self, told: Mapping[str, Any], who: dict[str, Any]) -> None:
        commitment = self.commitments[told["commitment"] - 1]
        names = ("depth", "title", "objective", "start", "end")
        phases = [read_dates(dict(zip(names, row, strict=True))) for row in told["phases"]]
        reason = "La hoja de ruta se acordó antes de empezar."
        plans.save_roadmap(commitment=commitment, rows=phases, revision=None, reason=reason, **who)

    def _deliverables(self, told: Mapping[str, Any], who: dict[str, Any]) -> None:
        leaves = self.leaves[told["commitment"] - 1]
        rows = [
            {"milestone": leaves[number - 1], "title": title, "url": url, "step": "".join(step)}
            for number, title, url, *step in told["rows"]
        ]
        plans.save_deliverables(
            commitment=self.commitments[told["commitment"] - 1],
            rows=rows,
            revision=None,
            reason="Se publica lo que entregó cada paso.",
            **who,
        )

    def _evaluation(self, told: Mapping[str, Any], who: dict[str, Any]) -> None:
        made = evaluations.draft_evaluation(
            commitment=self.commitments[told["commitment"] - 1],
            values={"title": told["title"], "thing": told["thing"]}
            | {name: date.fromisoformat(told[name]) for name in ("starts_on", "ends_on")},
            criteria=[{"name": name, "explanation": why} for name, why in told["criteria"]],
            **who,
        )
        made = evaluations.WORKFLOW.publish(item=made, **who)
        for office, scores, comment in told["scores"]:
            given = {order: (score, "") for order, score in enumerate(scores, start=1)}
            officer = {"actor": self.people_of[office], "at": who["at"]}
            evaluations.score_evaluation(evaluation=made, scores=given, comment=comment, **officer)
        for sector, name, scores, comment in told["copied"]:
            given = {order: (score, "") for order, score in enumerate(scores, start=1)}
            evaluations.copy_scores(evaluation=made, sector=sector, name=name, scores=given, comment=comment, **who)
        evaluations.publish_evaluation(evaluation=made, findings=told["findings"], **who)

    def _assess(self, told: Mapping[str, Any], who: dict[str, Any]) -> None:
        tracking.assess_commitment(
            commitment=self.commitments[told["commitment"] - 1],
            track=told["track"],
            completion=told["completion"],
            explanation=told["explanation"],
            early_results=told.get("results", ""),
            source_url=told.get("url", ""),
            source_on=date.fromisoformat(told["on"]) if "on" in told else None,
            **who,
        )

    def _reply(self, told: Mapping[str, Any], who: dict[str, Any]) -> None:
        commitment = self.commitments[told["commitment"] - 1]
        said = Assessment.objects.filter(commitment=commitment, track=told["track"]).latest("pk")
        tracking.answer_assessment(assessment=said, words=told["text"], **who)

    def _periods(self, told: Mapping[str, Any], who: dict[str, Any]) -> None:
        spans = [followed.Span(name, *map(read_day, days)) for name, *days in told["spans"]]
        tracking.lay_periods(plan=self.plan, spans=spans, **who)

    def _report(self, told: Mapping[str, Any], who: dict[str, Any]) -> None:
        period = Period.objects.get(plan=self.plan, name=told["period"])
        body = who["actor"].institution_id
        owed = followed.owed_in(period, at=who["at"], institution=body)
        reasons = {row.milestone.public_id: told["otherwise"] for one in owed for row in one.rows_to_explain}
        tracking.send_report(period=period, reasons=reasons, summary=told["summary"], **who)

    def _close(self, told: Mapping[str, Any], who: dict[str, Any]) -> None:
        period = Period.objects.get(plan=self.plan, name=told["period"])
        tracking.close_period(period=period, reason=told["reason"], **who)

    # The indicator format.

    def _format(self, told: Mapping[str, Any], who: dict[str, Any]) -> None:
        made = formats.open_format(plan=self.plan, **who)
        for number, texts in told["wording"].items():
            axis = self.commitments[int(number) - 1]
            formats.word_questions(format=made, commitment=axis, texts=texts, **who)
        formats.propose_format(
            format=made,
            opens_on=self.place.day_of(who["at"]),
            closes_on=date.fromisoformat(told["closes_on"]),
            stated=told["stated"],
            length=told["length"],
            unit=told["unit"],
            target_session=told["session"],
            invited=[self._find_institution(name) for name in told["invited"]],
            **who,
        )

    def _observe(self, told: Mapping[str, Any], who: dict[str, Any]) -> None:
        self.said[told["key"]], _token = contributions.submit_contribution(
            thing=IndicatorFormat.objects.get(plan=self.plan).urn,
            jurisdiction=self.place,
            kind="comment",
            text=told["text"],
            purpose=Purpose.REVIEW,
            **who,
        )

    def _approve(self, told: Mapping[str, Any], who: dict[str, Any]) -> None:
        made = IndicatorFormat.objects.get(plan=self.plan)
        made = formats.approve_format(format=made, session=told["session"], **who)
        formats.ask_format(format=made, due_on=date.fromisoformat(told["due_on"]), label=told["label"], **who)

    def _fill(self, told: Mapping[str, Any], who: dict[str, Any]) -> None:
        filled = FilledFormat.objects.get(commitment=self.commitments[told["axis"] - 1])
        given = {
            code: questionnaires.Given(text=said) if isinstance(said, str) else questionnaires.Given(choices=said)
            for code, said in told["answers"].items()
        }
        questionnaires.save_answers(response=filled.response, given=given, **who)
        filled = formats.submit_format(filled=filled, **who)
        if not told["proof"]:
            return
        indicator, title, url = told["proof"]
        formats.prove_indicator(
            filled=filled,
            indicator=indicator,
            kind="link",
            title=title,
            credit=str(filled.institution),
            url=url,
            **who,
        )

    # Meetings and directories.

    def _gathering(self, told: Mapping[str, Any], who: dict[str, Any]) -> None:
        names = ("kind", "title", "precision", "venue", "purpose")
        values = {name: told[name] for name in names} | {
            "on": date.fromisoformat(told["on"]),
            "convener": self._find_institution(told["convener"]),
        }
        gathering = gatherings.WORKFLOW.draft(jurisdiction=self.place, values=values, **who)
        made = gatherings.report_gathering(
            gathering=gathering,
            summary=told["summary"],
            attendance=[{"sector": sector, "women": women, "men": men} for sector, women, men in told["attendance"]],
            moments=[{"title": title, "text": text} for title, text in told["moments"]],
            lessons=[{"kind": row[0], "text": row[1], "addressee": "".join(row[2:3])} for row in told["lessons"]],
            revision=gathering.revision,
            **who,
        )
        evaluations.link_gathering(commitment=self.commitments[told["commitment"] - 1], gathering=made, **who)
        lessons = list(made.lessons.order_by("order"))
        for lesson, row in zip(lessons, told["lessons"], strict=True):
            if row[2:]:
                owner, due_on = self._find_institution(row[2]), read_day(row[3])
                gatherings.assign_recommendation(lesson=lesson, owner=owner, due_on=due_on, **who)

    def _organisation(self, told: Mapping[str, Any], who: dict[str, Any]) -> None:
        about = {key: value for key, value in told.items() if key != "waits"}
        at = who["at"]
        made = people.register_organisation(
            jurisdiction=self.place, told=about, contact_email=ADDRESS, actor=Visitor(), at=at
        )
        token = people.write_organisation_link(organisation=made, actor=SYSTEM, at=at)
        made = people.confirm_organisation(organisation=made, token=token, actor=Visitor(), at=at)
        if not told.get("waits"):
            people.publish_organisation(organisation=made, **who)

    def _ally(self, told: Mapping[str, Any], who: dict[str, Any]) -> None:
        body = self._find_institution(told["institution"])
        kept = people.keep_ally(
            institution=body, unit=told["unit"], shares=told["shares"], interest=told["interest"], **who
        )
        people.publish_ally(ally=kept, is_public=True, **who)


def enact_story_line(line: Sequence[Any], living: Living) -> None:
    """Let one line of the story happen: a report, a piece of evidence, its review, or what `Living` knows."""
    day, who, what, *rest = line
    at = datetime.combine(read_day(day), datetime.min.time(), UTC) + timedelta(hours=17)
    if isinstance(rest[0], dict):
        living.enact_line(who, what, rest[0], at)
        return
    commitment, number, *rest = rest
    extra = rest.pop() if rest and isinstance(rest[-1], dict) else {}
    _act_on_milestone(living.leaves[commitment - 1][number - 1], what, rest, extra, living.people_of[who], at)


def _act_on_milestone(
    milestone: Milestone, what: str, rest: Sequence[str], extra: Mapping[str, str], actor: Officer, at: datetime
) -> None:
    value = Decimal(extra["value"]) if "value" in extra else None
    if what == "status":
        tracking.report_status(milestone=milestone, status=rest[0], note=rest[1], value=value, actor=actor, at=at)
    elif what == "evidence":
        drawing = _draw_street(int(extra["lamps"])) if "lamps" in extra else None
        tracking.submit_evidence(
            milestone=milestone,
            kind=rest[0],
            title=rest[1],
            credit=str(actor.office.institution),
            licence=Licence.CC_BY,
            upload=None if "url" in extra else drawing or _write_paper(rest[1], milestone, at.date()),
            consent=Consent.NOBODY if drawing else None,
            url=extra.get("url", ""),
            dated_on=at.date(),
            value=value,
            actor=actor,
            at=at,
        )
    else:
        piece = Evidence.objects.filter(milestone=milestone).latest("pk")
        decision = {"accept": "accepted", "return": "returned"}[what]
        tracking.review_evidence(
            evidence=piece, decision=decision, reason=rest[0], shows_personal_data=False, actor=actor, at=at
        )


def _write_paper(title: str, milestone: Milestone, day: date) -> SimpleUploadedFile:
    """Write the small document that stands for a piece of evidence in the demo."""
    body = f"{title}\n\nHito: {milestone.title}\nFecha: {day}\n\nDocumento de muestra: no es un documento oficial.\n"
    return SimpleUploadedFile(f"evidencia-{day}.txt", body.encode(), content_type="text/plain")


def _draw_street(lamps: int) -> SimpleUploadedFile:
    """Draw a street at night with some lamps lit, which stands for a photograph in the demo."""
    pen = ImageDraw.Draw(picture := Image.new("RGB", (640, 480), "#1b2636"))
    pen.rectangle((0, 390, 640, 480), "#443b32")
    for number in range(1, lamps + 1):
        x = 640 * number // (lamps + 1)
        pen.polygon([(x, 130), (x - 70, 420), (x + 70, 420)], "#7d6a3a")
        pen.rectangle((x - 3, 130, x + 3, 410), "#211c18")
        pen.ellipse((x - 16, 112, x + 16, 144), "#f0c064")
    picture.save(written := BytesIO(), "PNG")
    return SimpleUploadedFile(f"calle-{lamps}.png", written.getvalue(), "image/png")
