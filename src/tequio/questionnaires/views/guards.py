"""Against floods: how much one address may send, the trap for programs, and what tells one sender from another."""

from __future__ import annotations

from datetime import timedelta

from django.core.cache import cache

from tequio.kit import clock, secret
from tequio.people.queries import Request
from tequio.questionnaires import queries
from tequio.questionnaires.models import Questionnaire, Response
from tequio.questionnaires.vocab import LEAST_SECONDS, MOST_HASTY, MOST_OF_BROWSER, MOST_SAVES, TRAP
from tequio.web import rate
from tequio.web.counters import hash_text


def is_trapped(request: Request) -> bool:
    """Tell whether the box that no person sees was filled in."""
    return bool(request.POST.get(TRAP))


def has_begun_enough(request: Request, questionnaire: Questionnaire) -> bool:
    """Count one more response of a browser and of its address; a browser past its limit spends none of the others'."""
    what, browser = f"answer {questionnaire.public_id}", _name_browser(request)
    if browser and rate.is_spent(request, what, most=MOST_OF_BROWSER, who=browser):
        return True
    return rate.is_spent(request, what, most=queries.rules_of(request.jurisdiction).most_per_hour)


def has_saved_enough(request: Request, response: Response) -> bool:
    """Count one more save of a person's response."""
    return response.is_personal and rate.is_spent(request, "save answer", most=MOST_SAVES, who=response.public_id)


def name_origin(request: Request, response: Response) -> str:
    """Return what is alike for one browser; or for one address that keeps sending sooner than anybody can read.

    It is salted with a secret that is thrown away after a day: from then on nobody can tell whose it was.
    """
    if not response.is_personal or response.is_on_paper:
        return ""
    key = response.version.questionnaire.public_id
    is_hasty = clock.now() - response.started_at < timedelta(seconds=LEAST_SECONDS)
    is_program = is_hasty and rate.is_spent(request, f"hasty answer {key}", most=MOST_HASTY)
    sender = rate.visitor_key(request) if is_program else _name_browser(request)
    return hash_text(f"{cache.get_or_set(f'origins {key}', secret.make, rate.DAY)} {sender}") if sender else ""


def _name_browser(request: Request) -> str:
    """Return the random cookie that guards a browser's forms: no other one is set."""
    return str(request.META.get("CSRF_COOKIE", ""))
