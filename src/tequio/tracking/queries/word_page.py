"""What the page of an institution, and its line in the directory, say of its word."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from datetime import datetime
from typing import Any

from django.core.paginator import Paginator
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.contributions import queries as contributions
from tequio.contributions.models import thread_url
from tequio.kit.cache import cached_in_pages
from tequio.kit.urn import parse
from tequio.people.models import Institution
from tequio.tracking.queries.questions import questions_to
from tequio.tracking.queries.word import Word, _select_naming, words_of
from tequio.tracking.queries.years import count_years
from tequio.web.page import sharing

COMMITMENTS_PER_PAGE, STEPS_PER_PAGE = 10, 20
# By the word of the address: which steps of a Word, and what they are called.
_LISTS = {
    "atrasados": ("late", _("Overdue or unreported (%(n)s)")),
    "sin-evidencia": ("unproven", _("Without evidence (%(n)s)")),
    "cumplidos": ("kept_steps", _("Verified (%(n)s)")),
    "heredados": ("inherited", _("Inherited on schedule (%(n)s)")),
    "pasos": ("steps", _("All (%(n)s)")),
    "heredados-con-atraso": ("arrears", _("Inherited overdue (%(n)s)")),
}

_read_questions = cached_in_pages(questions_to)


def tell_word(institution: Institution, asked: Mapping[str, Any], at: datetime) -> tuple[str, dict[str, Any]]:
    """Return the template of a listed institution's page, and what it says of steps and questions."""
    place = institution.jurisdiction
    word = words_of([institution], at=at)[institution.pk]
    return "tracking/institution.html", {
        "word": word,
        "years": count_years(institution, at=at),
        "description": f"{institution.name}. {word.summary}",
        "questions": _read_questions(institution, [one.commitment for one in word.stakes], at=at),
        "ask_url": thread_url(place, institution.urn),
        "answer_days": contributions.rules_of(place).answer_days,
        **{f"{one}_url": steps_address(institution, one) for one in ("csv", "json")},
        **sharing(institution.get_absolute_url()),
        **_choose_rows(word, institution.get_absolute_url(), asked),
    }


def say_words_in_short(institutions: Collection[Institution], at: datetime) -> dict[int, str]:
    """Return for the directory the sentence of each institution that answers for some step."""
    return {key: word.summary if word.steps else "" for key, word in words_of(institutions, at=at).items()}


def commitments_within(urns: Iterable[str]) -> dict[str, list[str]]:
    """Return, for each institution among some followed urns, those of the public commitments that name it."""
    ids = [name.id for name in map(parse, urns) if name.kind == "institution"]
    bodies = Institution.objects.listed().filter(public_id__in=ids) if ids else ()
    return {body.urn: [one.urn for one in _select_naming([body.current_id])] for body in bodies}


def _choose_rows(word: Word, path: str, query: Mapping[str, Any]) -> dict[str, Any]:
    """Return a page of the commitments, or of the steps that are asked for, and the ways to the other lists."""
    lists = {name: rows for name, (which, _label) in _LISTS.items() if (rows := getattr(word, which))}
    asked, tab = query.get("ver", ""), f"{path}?ver=%s#steps"
    paginator = Paginator(lists.get(asked, word.stakes), STEPS_PER_PAGE if asked in lists else COMMITMENTS_PER_PAGE)
    tabs = [(_LISTS[name][1] % {"n": f"{len(rows):,}"}, tab % name) for name, rows in lists.items()]
    whole = f"{path}#steps"
    return {
        "shown": paginator.get_page(query.get("page")),
        "is_by_step": asked in lists,
        "tabs": [(_("By commitment"), whole), *tabs] if tabs else [],
        "here": tab % asked if asked in lists else whole,
    }


def steps_address(institution: Institution, form: str) -> str:
    """Return the address of an institution's steps as a file; needs its place at hand."""
    named = [institution.jurisdiction.slug, institution.public_id, institution.slug]
    return reverse(f"tracking:institution_steps_{form}", args=named)
