"""The results of a call: needs, quotations and conclusions, worked on in private and published together."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import datetime

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.consultations import checks, events, policies, queries
from tequio.consultations.actions._locking import lock_call, name_call, take_words
from tequio.consultations.models import Consultation, Need, Quotation, Reading
from tequio.consultations.vocab import (
    COUNTED,
    LONGEST_QUOTATION,
    LONGEST_TEXT,
    LONGEST_TITLE,
    MOST_NEEDS,
    MOST_PEOPLE,
    MOST_QUOTATIONS,
    Mechanism,
    State,
)
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.text import fold
from tequio.questionnaires import actions as questionnaires
from tequio.questionnaires.models import Answer
from tequio.questionnaires.vocab import CHOICES
from tequio.record.actions import audit, record

_CHOOSE = _("Choose one from the list.")


@transaction.atomic
def save_need(
    *,
    consultation: Consultation,
    need: Need | None = None,
    title: str,
    mechanism: str = Mechanism.CODED,
    stated: int | None = None,
    actor: Actor,
    at: datetime,
) -> Need:
    """Add a need, or change the given one, which keeps its mechanism. What was counted elsewhere has it `stated`."""
    call = lock_call(consultation)
    require(policies.can_systematise(actor, call))
    kept = _find_need(call, need) if need else Need(consultation=call, mechanism=mechanism)
    if not need and (mechanism not in Mechanism.values or mechanism == Mechanism.CHOSEN):
        raise Refused("mechanism", _CHOOSE)
    if kept.mechanism in COUNTED and stated is not None:
        raise Refused("stated", _("These mentions are counted here: leave this empty."))
    if kept.mechanism not in COUNTED and (stated is None or not 0 < stated <= MOST_PEOPLE):
        raise Refused("stated", _("Write how many people mentioned it."))
    kept.title, kept.stated = _take_title(title), stated
    alike = call.needs.filter(mechanism=kept.mechanism, question=kept.question).exclude(pk=kept.pk)
    if fold(kept.title) in {fold(one.title) for one in alike}:
        raise Refused("title", _("There is a need of that name, from the same source, already."))
    kept.save()
    _check_needs(call)
    audit(events.ResultsDrafted(**name_call(call), step="need", after={"need": kept.public_id}), actor=actor, at=at)
    return kept


@transaction.atomic
def remove_need(*, need: Need, into: Need | None = None, actor: Actor, at: datetime) -> None:
    """Remove a need; the answers in which it was found go `into` another one, if one is given."""
    call = lock_call(need.consultation)
    require(policies.can_systematise(actor, call))
    need = _find_need(call, need)
    if into:
        into = _find_need(call, into)
        if into == need or {need.mechanism, into.mechanism} != {Mechanism.CODED}:
            raise Refused("into", _CHOOSE)
        into.readings.add(*need.readings.values_list("pk", flat=True))
    trace = events.ResultsDrafted(**name_call(call), step="need", before={"need": need.public_id})
    need.delete()
    audit(trace, actor=actor, at=at)


@transaction.atomic
def count_options(*, consultation: Consultation, question: str, actor: Actor, at: datetime) -> list[Need]:
    """Make a need of each option of a question, by its code: to choose it is a mention. Once more changes nothing."""
    call = lock_call(consultation)
    require(policies.can_systematise(actor, call))
    if (asked := queries.list_questions(call, CHOICES).get(question)) is None:
        raise Refused("question", _CHOOSE)
    taken = set(call.needs.filter(question=question).values_list("option", flat=True))
    made = Need.objects.bulk_create(
        Need(consultation=call, title=label[:LONGEST_TITLE], mechanism=Mechanism.CHOSEN, question=question, option=code)
        for code, label in asked.labels.items()
        if code not in taken
    )
    if not made:
        return made
    _check_needs(call)
    audit(events.ResultsDrafted(**name_call(call), step="options", after={"question": question}), actor=actor, at=at)
    return made


@transaction.atomic
def code_answers(
    *,
    consultation: Consultation,
    found: Mapping[int, Collection[str]],
    dropped: Mapping[int, Collection[str]] | None = None,
    actor: Actor,
    at: datetime,
) -> int:
    """Mark open answers as read, by their keys, with the titles of the needs `found` in each; return how many.

    A title that is new becomes a need. Only what is `dropped` is taken from an answer, so two people who read at once
    undo nothing of each other. An answer that was erased or merged meanwhile is passed over.
    """
    call = lock_call(consultation)
    require(policies.can_systematise(actor, call))
    needs = {fold(one.title): one for one in call.needs.filter(mechanism=Mechanism.CODED)}
    keys = list(queries.open_answers(call).filter(pk__in=list(found)).values_list("pk", flat=True))
    Reading.objects.bulk_create([Reading(answer_id=key) for key in keys], ignore_conflicts=True)
    link, links = Reading.needs.through, []
    for reading in Reading.objects.filter(answer__in=keys):
        if gone := [needs[name] for name in map(fold, (dropped or {}).get(reading.answer_id, ())) if name in needs]:
            reading.needs.remove(*gone)
        for title in map(_take_title, found[reading.answer_id]):
            if fold(title) not in needs:
                needs[fold(title)] = call.needs.create(title=title)
            links.append(link(reading=reading, need=needs[fold(title)]))
    link.objects.bulk_create(links, ignore_conflicts=True)
    _check_needs(call)
    audit(events.ResultsDrafted(**name_call(call), step="coding", after={"answers": len(keys)}), actor=actor, at=at)
    return len(keys)


@transaction.atomic
def quote_answer(*, consultation: Consultation, answer: Answer, text: str, actor: Actor, at: datetime) -> Quotation:
    """Choose words of an open answer for the results, or change them; they are private until those are published.

    Words may be left out, and others added in square brackets. Raises Refused for what looks like personal data.
    """
    call = lock_call(consultation)
    require(policies.can_systematise(actor, call))
    if (said := queries.open_answers(call).select_related("response").filter(pk=answer.pk).first()) is None:
        raise Refused(None, _("This answer was erased, or merged into another."))
    text = take_words("text", text, LONGEST_QUOTATION)
    if personal := checks.find_personal(text, said.response.name):
        reason = _("This may tell who somebody is: “%(words)s”. Leave it out, or write […] in its place.")
        raise Refused("text", reason % {"words": "”, “".join(personal)})
    if (word := checks.find_invented(text, said.text)) is not None:
        reason = _("The answer does not say “%(word)s” there. Leave words out, and put what you add in [brackets].")
        raise Refused("text", reason % {"word": word or text})
    if call.quotations.exclude(answer=said).count() >= MOST_QUOTATIONS:
        raise Refused(
            None, _("Results have at most %(most)s quotations: remove one first.") % {"most": MOST_QUOTATIONS}
        )
    kept = call.quotations.filter(answer=said).first() or Quotation(consultation=call, answer=said)
    kept.text, kept.is_public = text, kept.is_public and kept.text == text
    kept.save()
    audit(events.ResultsDrafted(**name_call(call), step="quotation"), actor=actor, at=at)
    return kept


@transaction.atomic
def remove_quotation(*, quotation: Quotation, actor: Actor, at: datetime) -> None:
    """Take a quotation away, at once also from published results."""
    call = lock_call(quotation.consultation)
    require(policies.can_systematise(actor, call))
    call.quotations.filter(pk=quotation.pk).delete()
    audit(events.QuotationRemoved(**name_call(call)), actor=actor, at=at)


@transaction.atomic
def write_conclusions(
    *, consultation: Consultation, conclusions: str, decision: str, actor: Actor, at: datetime
) -> Consultation:
    """Keep what staff conclude and what was decided; private until the results are published."""
    call = lock_call(consultation)
    require(policies.can_systematise(actor, call))
    call.conclusions = take_words("conclusions", conclusions, LONGEST_TEXT, is_needed=False)
    call.decision = take_words("decision", decision, LONGEST_TEXT, is_needed=False)
    call.save()
    audit(events.ResultsDrafted(**name_call(call), step="conclusions"), actor=actor, at=at)
    return call


@transaction.atomic
def publish_results(
    *,
    consultation: Consultation,
    conclusions: str | None = None,
    decision: str | None = None,
    reason: str = "",
    actor: Actor,
    at: datetime,
) -> Consultation:
    """Freeze and publish what came of a call, and close its questionnaire; once more, with a reason that is published.

    Without `conclusions` or `decision`, those that were kept. Raises Refused while either is empty.
    """
    call = lock_call(consultation)
    require(policies.can_publish_results(actor, call, at))
    for name, words in (("conclusions", conclusions), ("decision", decision)):
        setattr(call, name, take_words(name, getattr(call, name) if words is None else words, LONGEST_TEXT))
    if call.questionnaire and call.questionnaire.is_open:
        call.questionnaire = questionnaires.close_questionnaire(questionnaire=call.questionnaire, actor=actor, at=at)
    results = queries.write_results(call)
    has_new_words = call.quotations.filter(is_public=False).update(is_public=True)
    before = {"rounded_to": results["rounded_to"]} | call.results  # older results do not say it
    if not has_new_words and before == results | {"reason": call.results.get("reason")}:
        return call
    call.results = results | {"reason": take_reason(reason) if call.is_concluded else ""}
    call.state, call.concluded_on = State.CONCLUDED, call.concluded_on or call.jurisdiction.day_of(at)
    call.save()
    fact = events.ResultsPublished(**name_call(call), needs=len(results["needs"]), text=queries.write_text(call)[1])
    record(fact, actor=actor, at=at)
    return call


def _find_need(call: Consultation, need: Need) -> Need:
    if (found := call.needs.filter(pk=need.pk).first()) is None:
        raise Refused(None, _("This need was removed."))
    return found


def _take_title(title: str) -> str:
    return " ".join(take_words("title", title, LONGEST_TITLE).split())


def _check_needs(call: Consultation) -> None:
    if call.needs.count() > MOST_NEEDS:
        raise Refused(None, _("Results have at most %(most)s needs: join some first.") % {"most": MOST_NEEDS})
