"""Who may write, answer and read questionnaires; and the reason when not."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta

from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _

from tequio.kit import secret
from tequio.kit.actor import Actor, System
from tequio.kit.clock import find_day
from tequio.kit.days import write_day
from tequio.kit.policy import YES, Decision, Refused, no
from tequio.kit.row import find_holders
from tequio.people.models import Institution, Jurisdiction
from tequio.people.policies import coordinates
from tequio.people.queries import Officer
from tequio.questionnaires import conditions, queries
from tequio.questionnaires.conditions import Fault, Trouble
from tequio.questionnaires.models import Question, Questionnaire, Response, Section, Version
from tequio.questionnaires.queries import Owner
from tequio.questionnaires.vocab import UNDO_MINUTES, Audience, Kind, State

_LONGEST_QUOTE = 80
NEEDED = _("An indicator format or an answer needs these questions, so they cannot be deleted.")


def can_manage_questionnaires(actor: Actor, jurisdiction: Jurisdiction | int) -> Decision:
    """Write, publish and close questionnaires, and read every answer: coordination of the place."""
    if isinstance(actor, System) or coordinates(actor, jurisdiction):
        return YES
    return no(_("Only the coordination can do that with questionnaires."))


def can_delete_questionnaire(actor: Actor, questionnaire: Questionnaire) -> Decision:
    """Delete a questionnaire: coordination, before its first version is published."""
    if questionnaire.state != State.DRAFT:
        return no(_("It cannot be deleted: it has been public and is in the public record."))
    return can_manage_questionnaires(actor, questionnaire.jurisdiction_id)


def can_edit_version(actor: Actor, version: Version) -> Decision:
    """Change the questions: coordination, before they are published."""
    if version.is_published:
        return no(_("This version is published and cannot be changed: open a new one, which begins as a copy of it."))
    return can_manage_questionnaires(actor, version.questionnaire.jurisdiction_id)


def can_reword_questions(actor: Actor, questionnaire: Questionnaire) -> Decision:
    """Publish other words for a question at once: coordination, while it is open, as publishing would leave it."""
    allowed = can_manage_questionnaires(actor, questionnaire.jurisdiction_id)
    return no(_("This questionnaire is not open.")) if allowed and not questionnaire.is_open else allowed


def can_view_questionnaire(actor: Actor, questionnaire: Questionnaire) -> Decision:
    """See what it asks: anybody once it was published; before, coordination."""
    if questionnaire.state != State.DRAFT:
        return YES
    return can_manage_questionnaires(actor, questionnaire.jurisdiction_id)


def can_start_response(actor: Actor, questionnaire: Questionnaire, institution: Institution | None = None) -> Decision:
    """Begin to answer: whoever it is meant for, while it is open. For another institution: coordination asks it."""
    if questionnaire.audience == Audience.ASKED or institution is not None:
        asked = can_manage_questionnaires(actor, questionnaire.jurisdiction_id)
        return asked or no(_("Only the institutions that are asked answer this."))
    if questionnaire.state != State.OPEN:
        return no(_("This questionnaire takes no answers now."))
    if questionnaire.audience == Audience.ANYBODY:
        return YES
    if not isinstance(actor, Officer):
        return no(_("Sign in with your role to answer."))
    if actor.jurisdiction_id != questionnaire.jurisdiction_id:
        return no(_("Only people with a role here answer this."))
    return YES


def can_answer_now(questionnaire: Questionnaire, owner: Owner | None, at: datetime) -> Decision:
    """Answer at an instant: within the days of what asks with it, both included, in the time of its place."""
    if owner is None:
        return YES
    day = find_day(at, questionnaire.jurisdiction.time_zone)
    if owner.refusal:
        return no(owner.refusal)
    if owner.opens_on and day < owner.opens_on:
        return no(_("It takes answers from %(day)s on.") % {"day": write_day(owner.opens_on)})
    if owner.closes_on and day > owner.closes_on:
        return no(_("It took answers until %(day)s.") % {"day": write_day(owner.closes_on)})
    return YES


def can_type_in(actor: Actor, questionnaire: Questionnaire, owner: Owner | None) -> Decision:
    """Type in what others answered: coordination and whom the owner names, until the questionnaire is closed.

    The owner's days do not bind: paper is typed in after the last one.
    """
    is_named = owner is not None and owner.may_type is not None and owner.may_type(actor)
    if not (is_named or can_manage_questionnaires(actor, questionnaire.jurisdiction_id)):
        return no(_("Only the coordination can do that with questionnaires."))
    if questionnaire.state != State.OPEN:
        return no(_("This questionnaire takes no answers now."))
    return YES


def can_take_back_sheet(actor: Actor, response: Response, at: datetime) -> Decision:
    """Take back what was typed in wrongly: the office that did it, soon after, unless it is public or merged."""
    questionnaire = response.version.questionnaire
    if not (isinstance(actor, Officer) and response.is_on_paper and response.entered_by_id == actor.office.pk):
        return no(_("Only whoever typed this sheet in can undo it."))
    if questionnaire.is_public and response.institution_id:
        return no(_("It cannot be deleted: it has been public and is in the public record."))
    is_recent = response.submitted_at is not None and at - response.submitted_at <= timedelta(minutes=UNDO_MINUTES)
    if not (is_recent and questionnaire.is_open and questionnaire.audience != Audience.ASKED):
        return no(_("This was sent and cannot be changed."))
    return YES


def can_fill(actor: Actor, response: Response, token: str = "") -> Decision:
    """Save and send answers: the institution that is asked, or whoever holds the private link; until they are sent."""
    if not _is_theirs(actor, response, token):
        return no(_("Only whoever is answering this can change it."))
    if response.is_submitted:
        return no(_("This was sent and cannot be changed."))
    if response.version.questionnaire.state == State.CLOSED:
        return no(_("This questionnaire takes no answers now."))
    return YES


def can_begin_correction(actor: Actor, response: Response, owner: Owner | None, at: datetime) -> Decision:
    """Send another in its place: the institution whose answer counts, for as long as it could still answer."""
    questionnaire, asked = response.version.questionnaire, response.institution
    if not (isinstance(actor, Officer) and asked is not None and actor.institution_id == asked.current_id):
        return no(_("Only whoever is answering this can change it."))
    if not response.is_submitted or response.merged_into_id:
        return no(_("This answer is not corrected here."))
    if not questionnaire.is_open:
        return no(_("This questionnaire takes no answers now."))
    if Response.objects.filter(corrects=response).exclude(sha256="").exists():  # the coordination undid its merge
        return no(_("This answer was corrected already: correct the newer one."))
    return can_answer_now(questionnaire, owner, at)


def can_correct_here(actor: Actor, response: Response, owner: Owner | None, at: datetime) -> Decision:
    """Correct it on its own page: not what an institution was asked for, which is corrected where it was asked."""
    allowed = can_begin_correction(actor, response, owner, at)
    is_asked = response.version.questionnaire.audience == Audience.ASKED
    return no(_("This answer is not corrected here.")) if allowed and is_asked else allowed


def can_view_response(actor: Actor, response: Response, token: str = "") -> Decision:
    """Read answers: whoever gives them and coordination; everybody, what institutions sent where it is public."""
    questionnaire = response.version.questionnaire
    if _is_theirs(actor, response, token):
        return YES
    if response.is_submitted and coordinates(actor, questionnaire.jurisdiction_id):
        return YES
    if response.is_submitted and questionnaire.is_public and response.institution_id:
        return YES
    return no(_("These answers are not public."))


def _is_theirs(actor: Actor, response: Response, token: str) -> bool:
    if response.token_hash:
        return secret.opens(token, response.token_hash)
    asked = response.institution
    return isinstance(actor, Officer) and asked is not None and actor.institution_id == asked.current_id


def require_sound(
    version: Version, *, without: Section | Question | None = None, before: Question | None = None
) -> None:
    """Raise Refused with the reason if a condition lacks what it needs, as the version stands or `without` a part.

    `before` is a question as it was, whose words name an option that is gone.
    """
    sections = queries.sections_of(version)
    known = {one.code: one for section in sections for one in section.questions.all()}
    left = [one for one in conditions.list_parts(one for one in sections if one != without) if one != without]
    apart = {one.code for one in left if isinstance(one, Question) and one.is_sensitive}
    for part in (one for one in left if one.shown_if):
        if getattr(part, "is_sensitive", False) or apart & {leaf["code"] for leaf in conditions.leaves(part.shown_if)}:
            said = _("The condition of “%(part)s” cannot be on a sensitive question, nor depend on one.")
            raise Refused(None, said % {"part": shorten_quote(part)})
    if fault := conditions.find_fault(left):
        changed = {before.code: before} if before else {}
        field = {Trouble.KIND: "kind", Trouble.VALUE: "options"}.get(fault.trouble)
        raise Refused(field if fault.leaf["code"] in changed else None, _explain_fault(fault, known | changed))


def explain_needs(sections: Sequence[Section]) -> dict[Section | Question, str]:
    """Return why each question or section that a condition needs cannot be removed; no query."""
    known = {one.code: one for section in sections for one in section.questions.all()}
    needed: dict[Section | Question, str] = {}
    for part in reversed(conditions.list_parts(sections)):
        for leaf in (one for one in conditions.leaves(part.shown_if) if one["code"] in known):
            asked = known[leaf["code"]]
            needed[asked] = _explain_fault(Fault(part, leaf, Trouble.MISSING), known)
            if getattr(part, "section", None) != asked.section:
                needed[asked.section] = needed[asked]
    return needed


def _explain_fault(fault: Fault, known: Mapping[str, Question]) -> str:
    code, value = fault.leaf["code"], fault.leaf.get("value", "")
    asked = known.get(code)
    names = {"part": shorten_quote(fault.part), "question": shorten_quote(asked or code)}
    if asked is None:
        return _("The condition of “%(part)s” needs the question “%(question)s”, and there is none.") % names
    reasons = {
        Trouble.MISSING: _("The condition of “%(part)s” needs the question “%(question)s”."),
        Trouble.LATER: _("The condition of “%(part)s” needs “%(question)s” to be asked before it."),
        Trouble.KIND: _("The condition of “%(part)s” needs another kind of answer to “%(question)s”."),
        Trouble.VALUE: _("The condition of “%(part)s” needs “%(value)s” to be a possible answer to “%(question)s”."),
    }
    said = reasons[fault.trouble] % (names | {"value": _name_value(asked, value)})
    advice = _("Change that condition first.")
    return f"{said} {advice}"


def _name_value(question: Question, value: str) -> str:
    if question.kind != Kind.MATRIX:
        return question.labels.get(value, value)
    row, _colon, option = value.partition(":")
    return f"{question.row_labels.get(row, row)}: {question.labels.get(option, option)}"


def shorten_quote(said: object) -> str:
    """Return as much of a part as a refusal quotes."""
    return Truncator(str(said)).chars(_LONGEST_QUOTE)


def check_unused(questionnaire: Questionnaire, version: Version | None) -> None:
    """Raise Refused while something asks with a draft, or with its version."""
    if find_holders(questionnaire, but=Version) or (version and find_holders(version)):
        raise Refused(None, NEEDED)
