"""Calls: write, publish, correct, withdraw, extend, close, and correct the first day."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date, datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.consultations import events, policies, queries
from tequio.consultations.actions._locking import lock_call, name_call, take_words
from tequio.consultations.models import Consultation
from tequio.consultations.vocab import ANNOUNCED, LONGEST_TEXT, LONGEST_TITLE, MOST_DAYS, MOST_PEOPLE, Channel, State
from tequio.kit.actor import Actor
from tequio.kit.days import write_day
from tequio.kit.policy import Decision, Refused, no, require
from tequio.kit.reason import take_reason
from tequio.people.actions import Workflow
from tequio.questionnaires import actions as questionnaires
from tequio.questionnaires import queries as asked
from tequio.questionnaires import vocab as asking
from tequio.record.actions import record

FIELDS = (
    "title", "purpose", "audience", "channels", "directions", "opens_on", "closes_on", "questionnaire",
    "takes_proposals", "asks_groups", "population", "invited",
)  # fmt: skip
_UNFIT = _(
    "Choose one of this government's questionnaires that anybody may answer, is not closed and has no other "
    "consultation."
)


class CallWorkflow(Workflow[Consultation]):
    """The life of a call. It is withdrawn only while nobody has taken part; after that it is closed."""

    model = Consultation
    drafted, deleted = events.CallDrafted, events.CallDeleted
    published, corrected, withdrawn = events.CallPublished, events.CallCorrected, events.CallWithdrawn

    def can_keep(self, actor: Actor, item: Consultation) -> Decision:
        return policies.can_keep_consultations(actor, item.jurisdiction_id)

    def can_withdraw(self, actor: Actor, item: Consultation) -> Decision:
        allowed = super().can_withdraw(actor, item)
        if allowed and (item.is_concluded or queries.has_participation(item)):
            return no(_("People have taken part in it, so it stays: close it, and say why in its results."))
        return allowed

    def lock(self, item: Consultation) -> Consultation:
        return lock_call(item)

    def fill(self, item: Consultation, values: Mapping[str, Any], at: datetime) -> None:
        """Take any of FIELDS. A public one keeps its dates and its ways to take part."""
        for name in ANNOUNCED if item.is_public else ():
            if name in values and values[name] != getattr(item, name):
                raise Refused(name, _("A public consultation keeps this as it was announced."))
        _fill_call(item, values)
        if item.is_public:
            _check_ways(item)

    def hash_words(self, item: Consultation) -> str:
        return queries.write_text(item)[1]

    def describe_facts(self, item: Consultation) -> dict[str, Any]:
        return {"opens_on": item.opens_on, "closes_on": item.closes_on}

    def check_ready(self, item: Consultation, at: datetime) -> None:
        if item.closes_on < item.jurisdiction.day_of(at):
            raise Refused("closes_on", _("Its last day has passed: change its dates first."))
        _check_ways(item)
        survey = item.questionnaire
        if survey and (survey.state == asking.State.CLOSED or survey.audience != asking.Audience.ANYBODY):
            raise Refused("questionnaire", _UNFIT)

    def check_return(self, item: Consultation, at: datetime) -> None:
        """Let it return as it was, even if it is over."""

    def check_unused(self, item: Consultation) -> None:
        """Spare the queries: nothing rests on a call before it is public."""

    def list_warnings(self, item: Consultation, step: str) -> Iterable[Any]:
        if step != "publish":
            return ()
        said = _("It will be open from %(first)s to %(last)s. Any later change of these days is public.")
        draft = asked.version_in_draft(item.questionnaire) if item.questionnaire else None
        days = said % {"first": write_day(item.opens_on), "last": write_day(item.closes_on)}
        return [*(asked.warn_of_sensitive(draft) if draft else ()), days]

    def prepare(self, item: Consultation, step: str, actor: Actor, at: datetime) -> None:
        """Publish its questionnaire, if that is a draft; and let what was closed early return closed."""
        moves = [one for one in item.moves if "first_after" not in one]
        if step == "restore" and moves and moves[-1]["after"] <= moves[-1]["before"]:
            item.state = State.CLOSED
        survey = item.questionnaire if step == "publish" else None
        if survey and survey.state == asking.State.DRAFT and (version := asked.version_in_draft(survey)):
            item.save()  # first, so that its questionnaire goes out as a part of it
            questionnaires.publish_version(version=version, actor=actor, at=at)
            survey.refresh_from_db()


WORKFLOW = CallWorkflow()


@transaction.atomic
def extend_consultation(
    *, consultation: Consultation, closes_on: date, reason: str, actor: Actor, at: datetime
) -> Consultation:
    """Give a call a later last day, with a reason that is published; one that closed opens again."""
    call = lock_call(consultation)
    require(policies.can_extend_consultation(actor, call))
    before, today = call.closes_on, call.jurisdiction.day_of(at)
    if closes_on <= before or closes_on < today:
        raise Refused("closes_on", _("Choose a day after its present last day, and not in the past."))
    _note_move(call, closes_on, reason, today)
    _check_dates(call)
    call.state = State.PUBLIC
    call.save()  # first, so that its questionnaire goes out as a part of it
    if call.questionnaire and call.questionnaire.state == asking.State.CLOSED:
        questionnaires.reopen_questionnaire(questionnaire=call.questionnaire, actor=actor, at=at)
    text = queries.write_text(call)[1]
    record(events.CallExtended(**name_call(call), closed_on=before, closes_on=closes_on, text=text), actor=actor, at=at)
    return call


@transaction.atomic
def close_consultation(*, consultation: Consultation, reason: str, actor: Actor, at: datetime) -> Consultation:
    """End a call now, before its time, with a reason that is published."""
    call = lock_call(consultation)
    require(policies.can_close_consultation(actor, call, at))
    today = call.jurisdiction.day_of(at)
    _note_move(call, today, reason, today)
    call.opens_on, call.state = min(call.opens_on, today), State.CLOSED
    call.save()
    record(events.CallClosed(**name_call(call), text=queries.write_text(call)[1]), actor=actor, at=at)
    return call


@transaction.atomic
def correct_first_day(
    *, consultation: Consultation, opens_on: date, reason: str, actor: Actor, at: datetime
) -> Consultation:
    """Give a public call another first day; its page keeps both, with the reason. The same day changes nothing."""
    call = lock_call(consultation)
    require(policies.can_systematise(actor, call))
    if opens_on == call.opens_on:
        return call
    require(policies.can_correct_first_day(actor, call, at))
    earliest, latest = queries.find_first_days(call, at)
    if not earliest <= opens_on <= latest:
        said = _("Its first day can be any from %(first)s to %(last)s.")
        raise Refused("opens_on", said % {"first": write_day(earliest), "last": write_day(latest)})
    today = call.jurisdiction.day_of(at)
    _note_move(call, call.closes_on, reason, today, first_before=call.opens_on, first_after=opens_on)
    call.opens_on = opens_on
    _check_dates(call)
    return WORKFLOW.save_revision(call, reason, None, actor, at)


def _note_move(call: Consultation, day: date, reason: str, today: date, **first: date) -> None:
    days = {"on": today, "before": call.closes_on, "after": day, **first}
    call.moves.append({name: one.isoformat() for name, one in days.items()} | {"reason": take_reason(reason)})
    call.closes_on = day


def _fill_call(call: Consultation, values: Mapping[str, Any]) -> None:
    survey = values.get("questionnaire")
    if survey and not queries.offer_questionnaires(call.jurisdiction, call).filter(pk=survey.pk).exists():
        raise Refused("questionnaire", _UNFIT)
    for name in FIELDS:
        if name in values:
            setattr(call, name, values[name])
    call.title = " ".join(take_words("title", call.title, LONGEST_TITLE).split())
    call.purpose = take_words("purpose", call.purpose, LONGEST_TEXT)
    call.audience = take_words("audience", call.audience, LONGEST_TITLE)
    call.directions = take_words("directions", call.directions, LONGEST_TEXT, is_needed=False)
    if not call.channels or not set(call.channels) <= set(Channel.values):
        raise Refused("channels", _("Choose at least one channel."))
    call.channels = [code for code in Channel.values if code in call.channels]
    if call.population and call.population.jurisdiction_id != call.jurisdiction_id:
        raise Refused("population", _("Choose one from the list."))
    if call.invited is not None and not 0 < call.invited <= MOST_PEOPLE:
        raise Refused("invited", _("Write how many people were invited, or leave it empty."))
    _check_dates(call)


def _check_dates(call: Consultation) -> None:
    if not (call.opens_on and call.closes_on) or call.closes_on < call.opens_on:
        raise Refused("closes_on", _("The last day cannot be before the first."))
    if (call.closes_on - call.opens_on).days > MOST_DAYS:
        raise Refused("closes_on", _("A consultation lasts two years at most: check the year."))


def _check_ways(call: Consultation) -> None:
    if not (call.questionnaire or call.takes_proposals or call.directions):
        reason = _("Nobody could take part: choose a questionnaire, take proposals, or say where to go.")
        raise Refused("directions", reason)
