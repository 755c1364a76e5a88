"""How the demo tells calls, by the actions that people would use; and the sum of what each subject tells."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, timedelta
from random import Random
from typing import Any

from tequio.consultations import actions, queries
from tequio.consultations.clarity import demo as clarity
from tequio.consultations.cocreation import demo as cocreation
from tequio.consultations.deliveries import demo as deliveries
from tequio.consultations.models import Consultation
from tequio.consultations.priorities import demo as priorities
from tequio.consultations.proposals import demo as proposals
from tequio.consultations.selection import demo as selection
from tequio.plans.models import ActionPlan
from tequio.questionnaires import actions as asking
from tequio.questionnaires.keeping import actions as keeping
from tequio.questionnaires.models import Version
from tequio.questionnaires.vocab import MOST_RETENTION

# What invented people say of themselves; each is drawn by lot.
_PEOPLE = {
    "sector": ["citizens"] * 6 + ["students", "students", "civil-society", ""],
    "sex": ["women"] * 6 + ["men"] * 3 + [""],
    "municipality": ["Monterrey"] * 5 + ["Guadalupe", "Guadalupe", "Apodaca", "García", ""],
    "sensitive_groups": [""] * 5 + ["older-persons"],
}


def tell_call(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Write a questionnaire and the call that asks with it, and publish both."""
    place = plan.jurisdiction
    settings = {"title": told["title"], "purpose": told["purpose"], "audience": "anybody", "asks_profile": True}
    settings |= {"asks_groups": True, "shows_results": True}
    settings |= {"retention_days": told.get("retention_days", MOST_RETENTION)}
    sections = [{"title": "Lo que opinas", "questions": told["questions"]}]
    values = {name: told[name] for name in ("title", "purpose", "audience", "channels", "directions", "invited")} | {
        "questionnaire": asking.open_questionnaire(jurisdiction=place, values=settings, sections=sections, **who),
        "population": place.populations.first(),
        "takes_proposals": told.get("takes_proposals", False),
        "opens_on": place.day_of(who["at"]),
        "closes_on": place.day_of(who["at"]) + timedelta(days=told["days"]),
    }
    actions.WORKFLOW.publish(item=actions.WORKFLOW.draft(jurisdiction=place, values=values, **who), **who)


def tell_answers(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Let invented people answer: each line is how many, the option that they choose, and the words of the first."""
    call, lot = _find_call(plan, told), Random(told["seed"])  # noqa: S311 - the same demo each time
    version = Version.objects.get(questionnaire=call.questionnaire_id)
    for count, option, *words in told["answers"]:
        for text in [*words, *[""] * (count - len(words))]:
            given = {"tema": asking.Given(choices=[option]), "necesidad": asking.Given(text=text)}
            profile = {trait: lot.choice(codes) for trait, codes in (_PEOPLE | told.get("people", {})).items()}
            said: dict[str, Any] = {"profile": profile, "sensitive": profile | {"sensitive_consent": True}}
            asking.enter_response(version=version, given=given, channel=told["channel"], **said, **who)


def tell_duplicate(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Merge a sheet that was typed in twice."""
    kept, *others = (one.response for one in queries.open_answers(_find_call(plan, told)).filter(text=told["text"]))
    keeping.merge_responses(kept=kept, others=others, **who)


def tell_extension(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Give a call more days."""
    day = date.fromisoformat(told["closes_on"])
    actions.extend_consultation(consultation=_find_call(plan, told), closes_on=day, reason=told["reason"], **who)


def tell_results(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Count the options, sort the open answers by the words that they hold, quote some, and publish."""
    call = _find_call(plan, told)
    answers, by = list(queries.open_answers(call)), {"consultation": call, **who}
    actions.count_options(question="tema", **by)
    sorts = told["coded"].items()
    found = {one.pk: [need for need, words in sorts if any(word in one.text for word in words)] for one in answers}
    actions.code_answers(found=found, **by)
    for need in told["stated"]:
        actions.save_need(**need, **by)
    for words, text in told["quotations"]:
        actions.quote_answer(answer=next(one for one in answers if words in one.text), text=text, **by)
    actions.publish_results(conclusions=told["conclusions"], decision=told["decision"], **by)


def _find_call(plan: ActionPlan, told: Mapping[str, Any]) -> Consultation:
    return queries.consultations().get(jurisdiction=plan.jurisdiction, title__contains=told["call"])


TELLERS = {
    "call": tell_call,
    "call_answers": tell_answers,
    "call_duplicate": tell_duplicate,
    "call_extension": tell_extension,
    "call_results": tell_results,
    **priorities.TELLERS,
    **clarity.TELLERS,
    **cocreation.TELLERS,
    **deliveries.TELLERS,
    **proposals.TELLERS,
    **selection.TELLERS,
}
