"""Indicator formats: open, word, propose, approve, ask."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date, datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.contributions import actions as contributions
from tequio.contributions import queries as said
from tequio.contributions.vocab import Purpose
from tequio.kit import text as words
from tequio.kit.actor import Actor
from tequio.kit.articles import fill_sentence
from tequio.kit.canonical import encode_document, hash_text
from tequio.kit.days import write_day
from tequio.kit.locking import lock_row
from tequio.kit.policy import Decision, Refused, require
from tequio.people.actions import Workflow
from tequio.people.models import Institution
from tequio.plans.models import ActionPlan, Commitment
from tequio.questionnaires import actions as questionnaires
from tequio.questionnaires import queries as asked
from tequio.questionnaires.models import Version
from tequio.record.actions import audit, record
from tequio.tracking.actions._telling import officer
from tequio.tracking.formats import policies, queries
from tequio.tracking.formats.events import FormatApproved, FormatAsked, FormatDeleted, FormatDrafted, FormatProposed
from tequio.tracking.formats.models import AxisWording, FilledFormat, IndicatorFormat, ObservationWindow
from tequio.tracking.formats.vocab import FormatState
from tequio.tracking.models import Period

LONGEST_LABEL = 80
# What an indicator of a document asks besides its number: an answer in words.
INFORMATION: dict[str, Any] = {
    "kind": "long",
    "text": "¿Qué información hay de este indicador?",
    "help": "Sin nombres de personas: son datos personales.",
    "max_length": 2000,
}


class FormatWorkflow(Workflow[IndicatorFormat]):
    """The life of a format up to its approval: it is published by being proposed."""

    model = IndicatorFormat
    drafted, deleted, published = FormatDrafted, FormatDeleted, FormatProposed

    def can_keep(self, actor: Actor, item: IndicatorFormat) -> Decision:
        return policies.can_manage_formats(actor, item.plan.jurisdiction_id)

    def can_delete(self, actor: Actor, item: IndicatorFormat) -> Decision:
        return policies.can_delete_format(actor, item)

    def lock(self, item: IndicatorFormat) -> IndicatorFormat:
        related = ("plan__jurisdiction", "questionnaire__jurisdiction", "version")
        return lock_row(IndicatorFormat.objects.select_related(*related), item.pk)

    def is_out(self, item: IndicatorFormat) -> bool:
        return item.stands

    def check_ready(self, item: IndicatorFormat, at: datetime) -> None:
        if obstacle := policies.find_wording_obstacle(item, queries.findings_of(item)):
            raise Refused(None, obstacle)

    def list_warnings(self, item: IndicatorFormat, step: str) -> Iterable[Any]:
        version = queries.visible_version(item) if step == "delete" else None
        return version.sections.all() if version else ()

    def check_unused(self, item: IndicatorFormat) -> None:
        """Spare the query: nothing rests on a format before it is proposed."""

    def fill(self, item: IndicatorFormat, values: Mapping[str, Any], at: datetime) -> None:
        item.proposal = values

    def describe_facts(self, item: IndicatorFormat) -> dict[str, Any]:
        return dict(item.proposal)

    def prepare(self, item: IndicatorFormat, step: str, actor: Actor, at: datetime) -> None:
        """Freeze its questions, and open it to observations."""
        if step != "publish":
            return
        if not item.proposal:
            raise Refused(None, _("Propose it to the members first."))
        item.proposal = {**item.proposal, "text": _freeze_questions(item, actor=actor, at=at).sha256}
        about: dict[str, Any] = {"thing": item.urn, "subject": item.plan.urn, "jurisdiction": item.jurisdiction}
        contributions.open_thread(**about, deadline=item.proposal["closes_on"], actor=actor, at=at)

    def publish_again(self, *, item: IndicatorFormat, values: Mapping[str, Any], actor: Actor, at: datetime) -> None:
        """Propose once more a locked format, with other days or other questions."""
        self.fill(item, values, at)
        self._release(item, "publish", actor, at)

    @transaction.atomic
    def delete(self, *, item: IndicatorFormat, actor: Actor, at: datetime) -> None:
        """Delete a format that nobody was shown, with its questions and the words of each axis."""
        super().delete(item=item, actor=actor, at=at)
        questionnaires.delete_questionnaire(questionnaire=item.questionnaire, actor=actor, at=at)


FORMAT_WORKFLOW = FormatWorkflow()


@transaction.atomic
def open_format(*, plan: ActionPlan, title: str = "", actor: Actor, at: datetime) -> IndicatorFormat:
    """Open the draft of a plan's indicator format with the six categories and eight indicators that come with it."""
    require(policies.can_manage_formats(actor, plan.jurisdiction))
    made = _create_format(plan, queries.standard_format(), title, actor=actor, at=at)
    audit(FormatDrafted(**made.envelope), actor=actor, at=at)
    return made


@transaction.atomic
def adopt_formats(
    *, plan: ActionPlan, mended: Mapping[str, str] | None = None, actor: Actor, at: datetime
) -> IndicatorFormat:
    """Open a draft that asks each axis what the format that came with its document asked.

    The numbers of the standard format stay, so that axes compare; beside them each indicator takes an answer in words,
    to the question of the document. `mended` gives other words by queries.Brought.key. Raises Refused beside the
    question that names an institution which is not its axis' own (X07), and where no document brought anything.
    """
    require(policies.can_manage_formats(actor, plan.jurisdiction))
    content = queries.standard_format()
    brought = queries.brought_questions(plan, content["sections"])
    if not brought:
        raise Refused(None, _("No imported document brought a format to this plan."))
    codes = {one.code for one in brought}
    for section in content["sections"]:
        code = f"{section['code']}-{queries.INFORMATION}"
        if code in codes:
            section["questions"].append(INFORMATION | {"code": code})
    made = _create_format(plan, content, "", actor=actor, at=at)
    own = queries.institutions_of_axes({one.axis for one in brought})
    bodies = queries.bodies_of(plan.jurisdiction)
    for one in brought:
        text = words.tidy((mended or {}).get(one.key, one.text))
        names = queries.foreign_names(text, own.get(one.axis.pk), bodies)
        if names or (one.foreign and words.fold(one.foreign) in words.fold(text)):
            wrong = _("This names %(name)s, which is not the institution of this axis. Write {institution} instead.")
            raise Refused(one.key, fill_sentence(wrong, {"name": names[0] if names else one.foreign}))
        AxisWording.objects.create(format=made, commitment=one.axis, code=one.code, text=text)
    audit(FormatDrafted(**made.envelope, after={"wordings": len(brought)}), actor=actor, at=at)
    return made


@transaction.atomic
def word_questions(
    *, format: IndicatorFormat, commitment: Commitment, texts: Mapping[str, str], actor: Actor, at: datetime
) -> None:
    """Ask some questions in the words of an axis, by their codes; an empty text goes back to the common words.

    Raises Refused beside a question that names an institution which is not the axis' own.
    """
    format = FORMAT_WORKFLOW.lock(format)
    require(policies.can_word_format(actor, format))
    if commitment.plan_id != format.plan_id:
        raise Refused(None, _("Choose an axis of the same plan."))
    own = queries.institutions_of_axes([commitment]).get(commitment.pk)
    bodies = queries.bodies_of(format.plan.jurisdiction)
    for code, typed in texts.items():
        text = words.tidy(typed)
        if names := queries.foreign_names(text, own, bodies):
            wrong = _("This names %(name)s, which is not the institution of this axis. Write {institution} instead.")
            raise Refused(code, fill_sentence(wrong, {"name": names[0]}))
        kept = AxisWording.objects.filter(format=format, commitment=commitment, code=code)
        if not text:
            kept.delete()
        elif not kept.update(text=text):
            AxisWording.objects.create(format=format, commitment=commitment, code=code, text=text)
    audit(FormatDrafted(**format.envelope, after={"axis": commitment.urn}), actor=actor, at=at)


@transaction.atomic
def propose_format(
    *,
    format: IndicatorFormat,
    opens_on: date,
    closes_on: date,
    stated: str = "",
    length: int | None = None,
    unit: str = "",
    target_session: str = "",
    invited: Iterable[Institution] = (),
    actor: Actor,
    at: datetime,
) -> ObservationWindow:
    """Send a format to the members, who observe it until a day.

    The day counts as it is given, whatever length was stated beside it; what comes later is kept and marked late.
    The same proposal once more changes nothing.
    Raises Refused where a question names an institution that is not its axis' own.
    """
    format = FORMAT_WORKFLOW.lock(format)
    require(policies.can_word_format(actor, format))
    if closes_on < opens_on:
        raise Refused("closes_on", _("It cannot close before it opens."))
    told = {"opens_on": opens_on, "closes_on": closes_on, "length": length, "unit": unit if length else ""}
    told |= {"stated": words.tidy(stated), "target_session": words.tidy(target_session)}
    members, last = set(invited), queries.window_of(format) if format.stands else None
    is_same = last and all(getattr(last, name) == told[name] for name in told) and set(last.invited.all()) == members
    if last and is_same and asked.version_in_draft(format.questionnaire) is None:
        return last
    window = ObservationWindow.objects.create(format=format, **told, office=officer(actor).office, at=at)
    window.invited.add(*members)
    values = {"opens_on": opens_on, "closes_on": closes_on, "members": len(members)}
    if format.stands:
        FORMAT_WORKFLOW.publish_again(item=format, values=values, actor=actor, at=at)
    else:
        window.format = FORMAT_WORKFLOW.publish(item=format, values=values, actor=actor, at=at)
    return window


@transaction.atomic
def approve_format(*, format: IndicatorFormat, session: str, actor: Actor, at: datetime) -> IndicatorFormat:
    """Put a proposed format in force, as a session approved it; nothing in it changes after.

    Raises Denied while an observation waits for its answer, Refused before the window is over or without a session.
    """
    thread = said.thread_about(format.urn, Purpose.REVIEW)
    if thread is not None and thread.is_open:
        contributions.close_thread(thread=thread, actor=actor, at=at)
    format = FORMAT_WORKFLOW.lock(format)
    require(policies.can_word_format(actor, format))
    window = queries.window_of(format)
    if format.state != FormatState.PROPOSED or window is None:
        raise Refused(None, _("Propose it to the members first."))
    if not window.is_over(on=format.plan.jurisdiction.day_of(at)):
        raise Refused(
            None, _("Its members may still comment on it until %(day)s.") % {"day": write_day(window.closes_on)}
        )
    if not words.tidy(session):
        raise Refused("session", _("Name the session that approved it."))
    FORMAT_WORKFLOW.check_ready(format, at)
    format.version = _freeze_questions(format, actor=actor, at=at)
    format.wording_sha256 = encode_document(queries.list_wordings(format.wordings.select_related("commitment")))[1]
    format.state, format.approved_in, format.approved_at = FormatState.APPROVED, words.tidy(session), at
    format.save()
    fact = FormatApproved(
        **format.envelope,
        text=format.version.sha256,
        wording=format.wording_sha256,
        session=hash_text(format.approved_in),
    )
    record(fact, actor=actor, at=at)
    return format


@transaction.atomic
def ask_format(
    *,
    format: IndicatorFormat,
    due_on: date,
    period: Period | None = None,
    label: str = "",
    axes: Iterable[Commitment] | None = None,
    actor: Actor,
    at: datetime,
) -> list[FilledFormat]:
    """Ask the institution of each axis to fill the format by a day, for a period of the plan or another label.

    Raises Refused if an axis has no institution, or was asked for the same period already.
    """
    format = FORMAT_WORKFLOW.lock(format)
    require(policies.can_manage_formats(actor, format.plan.jurisdiction))
    version = format.version
    if version is None:
        raise Refused(None, _("It is not in force yet."))
    label = period.name if period else words.tidy(label)
    if not label or words.length(label) > LONGEST_LABEL:
        raise Refused("label", _("Choose a period, or name it in a few words."))
    listed = queries.axes_of(format.plan) if axes is None else list(axes)
    own, worded = queries.institutions_of_axes(listed), queries.wording_of(format)
    if FilledFormat.objects.filter(format=format, label=label, commitment__in=listed).exists():
        raise Refused("label", _("It was already asked for this period."))
    made = []
    for axis in listed:
        body = own.get(axis.pk)
        if body is None:
            raise Refused("axes", _("“%(axis)s” has no institution: name who is responsible first.") % {"axis": axis})
        response, _token = questionnaires.start_response(
            version=version,
            institution=body,
            bindings=queries.bindings_of(body),
            wording=worded.get(axis.pk, {}),
            actor=actor,
            at=at,
        )
        one = FilledFormat(format=format, commitment=axis, institution=body, period=period, label=label, due_on=due_on)
        one.response = response
        one.save()
        made.append(one)
    if not made:
        raise Refused("axes", _("Choose at least one axis."))
    fact = FormatAsked(**format.envelope, axes=len(made), due_on=due_on, period=period.urn if period else None)
    record(fact, actor=actor, at=at)
    return made


def _create_format(
    plan: ActionPlan, content: Mapping[str, Any], title: str, *, actor: Actor, at: datetime
) -> IndicatorFormat:
    values = {"title": words.tidy(title) or content["title"], "purpose": content["purpose"]}
    questionnaire = questionnaires.open_questionnaire(
        jurisdiction=plan.jurisdiction,
        values=values | {"audience": "asked", "is_public": True},
        sections=content["sections"],
        actor=actor,
        at=at,
    )
    return IndicatorFormat.objects.create(plan=plan, questionnaire=questionnaire)


def _freeze_questions(format: IndicatorFormat, *, actor: Actor, at: datetime) -> Version:
    """Publish what is being written of its questions, or return what was published last."""
    draft = asked.version_in_draft(format.questionnaire)
    if draft is not None:
        return questionnaires.publish_version(version=draft, actor=actor, at=at)
    version = asked.version_in_force(format.questionnaire)
    if version is None:
        raise Refused(None, _("It has no questions yet: add one first."))
    return version
