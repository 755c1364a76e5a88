"""Answering: as it goes and sent once, or whole in one call."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.files import actions as files
from tequio.files.queries import examine_first
from tequio.files.vocab import Licence
from tequio.kit import secret
from tequio.kit import text as words
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.canonical import encode_document
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.people.actions import count_sensitive
from tequio.people.events import DraftInherited
from tequio.people.models import Institution
from tequio.people.policies import can_manage_institutions
from tequio.people.queries import Officer, Visitor, read_profile
from tequio.questionnaires import checks, document, languages, policies, queries
from tequio.questionnaires.actions._likeness import take_fingerprint
from tequio.questionnaires.events import ResponseReceived, ResponseSaved, ResponseSubmitted, SheetTakenBack
from tequio.questionnaires.models import Answer, Question, Questionnaire, Response, Section, Version
from tequio.questionnaires.vocab import NAME_FIELD, NAME_LENGTH, Audience, Channel, Naming, ResponseState
from tequio.record.actions import audit, record

_COLUMNS = ("text", "number", "flag", "on", "choices", "url", "file_id")


@transaction.atomic
def start_response(
    *,
    version: Version,
    institution: Institution | None = None,
    bindings: Mapping[str, str] | None = None,
    wording: Mapping[str, str] | None = None,
    as_person: bool = False,
    channel: str = Channel.WEB,
    language: str = "",
    actor: Actor,
    at: datetime,
) -> tuple[Response, str]:
    """Begin to answer a published version; return it with the secret of its private link, empty for an office.

    `institution` is for coordination, which asks another one; `bindings` fill the placeholders and `wording` says
    questions in other words. An office answers once for its institution, unless it is asked; `as_person`, it answers
    what is open to anybody as a visitor does.
    """
    # Two clicks of one office take turns, so that it answers once.
    questionnaire = _lock_questionnaire_of(version)
    owner = queries.owner_of(questionnaire)
    if channel == Channel.PAPER:
        require(policies.can_type_in(actor, questionnaire, owner))
    else:
        require(policies.can_start_response(actor, questionnaire, institution))
        if institution is None and questionnaire.audience != Audience.ASKED:
            require(policies.can_answer_now(questionnaire, owner, at))
    is_personal = as_person and questionnaire.audience == Audience.ANYBODY
    made = _new_response(version, institution, channel, language, is_personal=is_personal, actor=actor, at=at)
    made.bindings |= dict(bindings or {})
    made.wording = dict(wording or {})
    token = secret.make() if made.institution is None or channel == Channel.PAPER else ""
    made.token_hash = secret.hash_of(token) if token else None
    made.save()
    audit(ResponseSaved(**_event_fields(made), answers=0), actor=_stand_in(made, actor), at=at)
    return made, token


@examine_first
@transaction.atomic
def save_answers(
    *,
    response: Response,
    given: Mapping[str, checks.Given],
    token: str = "",
    name: str | None = None,
    profile: Mapping[str, Any] | None = None,
    language: str | None = None,
    actor: Actor,
    at: datetime,
) -> Response:
    """Keep what was typed for some questions, by their codes; what is left empty is forgotten.

    An answer that a condition hides is kept, so that it comes back. `name`, `profile` and `language` stay as they are
    unless given. Raises Refused beside the first answer that cannot be taken, and then keeps none.
    """
    response = _lock_response(response)
    require(policies.can_fill(actor, response, token))
    _require_dates(response, at)
    asked = {one.code: one for one in response.version.questions.filter(code__in=list(given))}
    _replace_answers(response, _read_values(asked, given), actor=actor, at=at)
    _tell_of_person(response, name, profile)
    if language is not None:
        response.language = languages.choose_language(response.version, language)
    response.saved_at = at
    if isinstance(actor, Officer) and not response.token_hash:
        response.office = actor.office
    response.save()
    trace = ResponseSaved(**_event_fields(response), answers=response.answers.count())
    audit(trace, actor=_stand_in(response, actor), at=at)
    return response


@transaction.atomic
def submit_response(
    *,
    response: Response,
    token: str = "",
    origin: str = "",
    sensitive: Mapping[str, Any] | None = None,
    actor: Actor,
    at: datetime,
) -> Response:
    """Send what was saved, without what conditions hide; nothing in it changes after.

    `origin` is alike for what one sender sends, and only enters the fingerprint. `sensitive` is what
    `sensitive_fields` hold, which no draft keeps. Raises Refused beside the first question that lacks its answer.
    """
    response = _lock_response(response)
    require(policies.can_fill(actor, response, token))
    _require_dates(response, at)
    if response.corrects:
        _require_change(response, response.corrects)
    sections = queries.sections_of(response.version)
    _count_apart(response, sections, sensitive, at)
    _send_response(response, sections, origin, actor=actor, at=at)
    if response.corrects_id:
        queries.replacers.ask(response, actor, at)
    return response


@transaction.atomic
def begin_correction(*, response: Response, reason: str, actor: Actor, at: datetime) -> Response:
    """Return a draft with all that an institution sent, to count in its place once it is sent; or the one begun."""
    questionnaire = _lock_questionnaire_of(response.version)
    response = _lock_response(response)
    require(policies.can_begin_correction(actor, response, queries.owner_of(questionnaire), at))
    begun = Response.objects.filter(corrects=response).first()
    kept = {name: getattr(response, name) for name in ("version", "institution", "bindings", "wording", "language")}
    made = begun or Response(**kept, corrects=response, started_at=at)
    made.reason, made.saved_at = take_reason(reason), at
    made.save()
    Answer.objects.bulk_create(
        Answer(response=made, question_id=one.question_id, **{name: getattr(one, name) for name in _COLUMNS})
        for one in ([] if begun else response.answers.all())
    )
    audit(ResponseSaved(**_event_fields(made), answers=made.answers.count()), actor=actor, at=at)
    return made


@examine_first
@transaction.atomic
def enter_response(
    *,
    version: Version,
    given: Mapping[str, checks.Given],
    channel: str = Channel.WEB,
    name: str = "",
    profile: Mapping[str, Any] | None = None,
    institution: Institution | None = None,
    language: str = "",
    origin: str = "",
    sensitive: Mapping[str, Any] | None = None,
    actor: Actor,
    at: datetime,
) -> Response:
    """Take one whole response: what staff type in from paper, or what a short form sends at once.

    What is open to anybody is answered as a person, unless an `institution` is named. On paper nothing is required:
    whoever types invents no answer. Raises Refused beside the first answer that cannot be taken, and then keeps none.
    """
    questionnaire = _lock_questionnaire_of(version)
    owner = queries.owner_of(questionnaire)
    if channel == Channel.PAPER or institution is not None:
        require(policies.can_type_in(actor, questionnaire, owner))
    else:
        require(policies.can_start_response(actor, questionnaire))
        require(policies.can_answer_now(questionnaire, owner, at))
    is_personal = questionnaire.audience == Audience.ANYBODY
    made = _new_response(version, institution, channel, language, is_personal=is_personal, actor=actor, at=at)
    sections = queries.sections_of(version)
    values = _read_values({one.code: one for section in sections for one in section.questions.all()}, given)
    _tell_of_person(made, name, profile)
    made.saved_at = at
    made.save()
    _replace_answers(made, values, actor=actor, at=at)
    _count_apart(made, sections, sensitive, at)
    _send_response(made, sections, origin, actor=actor, at=at)
    return made


@transaction.atomic
def take_back_sheet(*, response: Response, actor: Actor, at: datetime) -> None:
    """Delete a sheet that was just typed in wrongly, so that it can be typed in again."""
    _lock_questionnaire_of(response.version)
    response = _lock_response(response)
    require(policies.can_take_back_sheet(actor, response, at))
    if response.merged_into_id or response.duplicates.exists():
        raise Refused(None, _("It was merged with another answer, so it cannot be deleted."))
    trace = SheetTakenBack(**_event_fields(response))
    response.delete()
    audit(trace, actor=actor, at=at)


@transaction.atomic
def pass_on_response(*, response: Response, successor: Institution, actor: Actor, at: datetime) -> None:
    """Let a successor finish what an institution began to answer. What was sent stays its own."""
    require(can_manage_institutions(actor, successor.jurisdiction))
    response = _lock_response(response)
    if response.is_submitted or response.institution_id in (None, successor.pk):
        return
    Response.objects.filter(pk=response.pk).update(institution=successor)
    asked, after = response.version.questionnaire, {"response": response.urn, "successor": successor.urn}
    audit(DraftInherited(tenant=asked.jurisdiction.urn, subject=asked.urn, after=after), actor=actor, at=at)


def _lock_questionnaire_of(version: Version) -> Questionnaire:
    version.questionnaire = lock_row(Questionnaire.objects.select_related("jurisdiction"), version.questionnaire_id)
    return version.questionnaire


def _require_change(correction: Response, before: Response) -> None:
    new, old = (list(one.answers.order_by("question").values("question", *_COLUMNS)) for one in (correction, before))
    if new == old:
        raise Refused(None, _("No answer changed."))


def _lock_response(response: Response) -> Response:
    related = Response.objects.select_related("version__questionnaire__jurisdiction", "institution")
    return lock_row(related, response.pk)


def _require_dates(response: Response, at: datetime) -> None:
    questionnaire = response.version.questionnaire
    if response.channel != Channel.PAPER:
        require(policies.can_answer_now(questionnaire, queries.owner_of(questionnaire), at))


def _new_response(
    version: Version,
    institution: Institution | None,
    channel: str,
    language: str,
    *,
    is_personal: bool,
    actor: Actor,
    at: datetime,
) -> Response:
    """Return a response that is not saved yet, with whose it is."""
    questionnaire = version.questionnaire
    if not version.is_published:
        raise Refused(None, _("This version is not published yet."))
    made = Response(version=version, institution=institution, channel=Channel(channel), started_at=at)
    made.language = languages.choose_language(version, language)
    if channel == Channel.PAPER:
        made.entered_by = actor.office if isinstance(actor, Officer) else None
        if institution is None and questionnaire.audience == Audience.OFFICES:
            raise Refused("institution", _("Choose the institution that answered."))
    elif institution is None and isinstance(actor, Officer) and not is_personal:
        made.institution, made.office = actor.office.institution, actor.office
        if questionnaire.audience == Audience.OFFICES and queries.response_of(questionnaire, actor):
            raise Refused(None, _("Your institution is answering this already."))
    if made.institution is not None:
        made.bindings = {"institution": made.institution.name}
    return made


def _stand_in(response: Response, actor: Actor) -> Actor:
    """Return whom the trail names: of a person's own answer nobody, whoever is signed in."""
    return Visitor() if response.is_personal and response.channel == Channel.WEB else actor


def _tell_of_person(response: Response, name: str | None, profile: Mapping[str, Any] | None) -> None:
    """Keep of a person only what the questionnaire asks; of an institution that no directory holds, its name."""
    questionnaire = response.version.questionnaire
    if not response.is_personal:
        return
    if name is not None and (questionnaire.naming != Naming.ANONYMOUS or questionnaire.audience == Audience.ASKED):
        response.name = " ".join(words.tidy(name).split())
        if len(response.name) > NAME_LENGTH:
            raise Refused(NAME_FIELD, _("Write the name in at most %(most)s characters.") % {"most": NAME_LENGTH})
    if profile is not None and questionnaire.asks_profile:
        for column, value in read_profile(profile).items():
            setattr(response, column, value)


def _count_apart(response: Response, sections: Sequence[Section], said: Mapping[str, Any] | None, at: datetime) -> None:
    asked = response.version.questionnaire
    questions = queries.list_sensitive(asked, (one for section in sections for one in section.questions.all()))
    if questions and response.is_personal:
        place = asked.jurisdiction
        about: dict[str, Any] = {"subject": asked.urn, "questions": questions, "least": queries.rules_of(place).least}
        count_sensitive(jurisdiction=place, **about, said=said or {}, actor=SYSTEM, at=at)


def _read_values(
    asked: Mapping[str, Question], given: Mapping[str, checks.Given]
) -> dict[Question, checks.Value | None]:
    if not set(given) <= {code for code, one in asked.items() if not one.is_sensitive}:
        raise Refused(None, _("This question is not asked here."))
    return {asked[code]: checks.read(asked[code], typed) for code, typed in given.items()}


def _replace_answers(
    response: Response, values: Mapping[Question, checks.Value | None], *, actor: Actor, at: datetime
) -> None:
    """Write the answers that differ from those that are kept."""
    kept = {one.question_id: one for one in response.answers.filter(question__in=list(values))}
    gone, new = [], []
    for question, value in values.items():
        before = kept.get(question.pk)
        answer = _build_answer(response, question, value, actor=actor, at=at) if value else None
        if before and answer and all(getattr(before, one) == getattr(answer, one) for one in _COLUMNS):
            continue
        # A file field is empty each time that its form is shown: the file that was sent before stays.
        if before and (answer or before.file_id is None):
            gone.append(before.pk)
        if answer:
            new.append(answer)
    Answer.objects.filter(pk__in=gone).delete()
    Answer.objects.bulk_create(new)


def _build_answer(response: Response, question: Question, value: checks.Value, *, actor: Actor, at: datetime) -> Answer:
    answer = Answer(response=response, question=question, choices=list(value.choices), url=value.url)
    answer.text, answer.number, answer.flag, answer.on = value.text, value.number, value.flag, value.on
    if value.upload is not None:
        answer.file = files.keep_file(
            upload=value.upload,
            title=question.text[:200],
            credit=str(response.institution or ""),
            licence=Licence.CC_BY,
            dated_on=None,
            consent=value.consent,
            tenant=response.version.questionnaire.jurisdiction.urn,
            actor=_stand_in(response, actor),
            at=at,
        )
    return answer


def _send_response(response: Response, sections: Sequence[Section], origin: str, *, actor: Actor, at: datetime) -> None:
    """Freeze a response, and state it."""
    questionnaire = response.version.questionnaire
    answers = _settle_answers(response, sections)
    _text, response.sha256 = encode_document(document.response_document(response, answers))
    response.fingerprint = take_fingerprint(response, answers, origin)
    response.state, response.submitted_at = ResponseState.SUBMITTED, at
    response.save()
    if questionnaire.is_public and response.institution is not None:
        fact = ResponseSubmitted(
            **_event_fields(response),
            institution=response.institution.urn,
            number=response.version.number,
            answers=len(answers),
            text=response.sha256,
        )
        record(fact, actor=actor, at=at)
    else:
        trace = ResponseReceived(**_event_fields(response), answers=len(answers))
        audit(trace, actor=_stand_in(response, actor), at=at)


def _settle_answers(response: Response, sections: Sequence[Section]) -> list[Answer]:
    """Return the answers that are sent, and forget those that a condition hides; refuse if something lacks."""
    saved = queries.answers_of(response)
    shown = queries.codes_asked(sections, saved)
    answers = [one for one in saved if one.question.code in shown]
    for question, reason in queries.find_lacking(response, sections, saved):
        raise Refused(question.code, reason)
    if not answers:
        raise Refused(None, _("No question has been answered yet."))
    if response.needs_name and not response.name:
        raise Refused(NAME_FIELD, _("Write your name: this questionnaire is not anonymous."))
    Answer.objects.filter(pk__in=[one.pk for one in saved if one.question.code not in shown]).delete()
    return answers


def _event_fields(response: Response) -> dict[str, Any]:
    questionnaire = response.version.questionnaire
    return {"tenant": questionnaire.jurisdiction.urn, "subject": questionnaire.urn, "response": response.urn}
