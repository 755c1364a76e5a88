"""The systematisation of a call: its open answers, its needs with their mentions, and its quotations (R140, R142)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from django.db.models import Count, QuerySet

from tequio.consultations.models import Consultation, Need, Quotation, Reading
from tequio.consultations.queries.turnout import find_step, read_public_sums
from tequio.consultations.vocab import Mechanism
from tequio.kit.actor import Actor
from tequio.kit.bounds import Bounds, bound_count
from tequio.kit.suppression import round_count
from tequio.kit.text import fold
from tequio.questionnaires.models import Answer, Question, Response
from tequio.questionnaires.queries import rules_of
from tequio.questionnaires.results import queries as sums
from tequio.questionnaires.vocab import CHOICES, TEXTS


def _select_responses(call: Consultation) -> QuerySet[Response]:
    found = Response.objects.only_submitted()
    return found.filter(version__questionnaire=call.questionnaire_id) if call.questionnaire_id else found.none()


def open_answers(call: Consultation) -> QuerySet[Answer]:
    """Return what people wrote in their own words, also beside "another answer". Only for staff."""
    found = Answer.objects.filter(response__in=_select_responses(call), question__kind__in=TEXTS | CHOICES)
    return found.exclude(text="").order_by("pk")


def list_questions(call: Consultation, kinds: Iterable[str]) -> dict[str, Question]:
    """Return the published questions of some kinds by their codes, each as its newest version asks it."""
    found = Question.objects.filter(version__questionnaire__consultation=call, version__published_at__isnull=False)
    return {
        one.code: one for one in found.filter(kind__in=kinds).order_by("version__number", "section__order", "order")
    }


def count_read(call: Consultation) -> dict[str, int]:
    """Count its open answers, and those that staff have read."""
    return open_answers(call).aggregate(written=Count("pk"), read=Count("reading"))


def count_mentions(call: Consultation, actor: Actor) -> list[tuple[Need, int]]:
    """Return each need with exactly how many people mentioned it, the most first. Only for staff."""
    exact = sums.results_of(call.questionnaire, actor) if call.questionnaire else None
    chosen, coded = _count_options(exact), _count_coded(call)
    found = [(one, _find_count(one, chosen, coded) or 0) for one in call.needs.all()]
    return sorted(found, key=lambda pair: (-pair[1], fold(pair[0].title)))


def write_results(call: Consultation) -> dict[str, Any]:
    """Return what publishing would say now. Every count is rounded; one of too few people is None, and comes last."""
    told = read_public_sums(call)
    # An option is rounded already, exactly as the results of its questionnaire tell it.
    chosen, coded = _count_options(told), _count_coded(call)
    secret = sums.secret_of(call.questionnaire) if call.questionnaire else call.salt
    is_purged = _select_responses(call).filter(erased_at__isnull=False).exists()
    before = {one["id"]: one["mentions"] for one in call.results.get("needs", ())} if is_purged else {}
    needs, least = [], rules_of(call.jurisdiction).least
    for one in call.needs.all():
        count = _find_count(one, chosen, coded)
        if one.mechanism == Mechanism.CODED and one.public_id in before:
            count = before[one.public_id]
        elif one.mechanism != Mechanism.CHOSEN:
            count = round_count(count or 0, secret, f"need {one.public_id}", least)
        needs.append({"id": one.public_id, "title": one.title, "mechanism": one.mechanism, "mentions": count})
    progress = count_read(call)
    return {
        "responses": told.counted if told and told.counted >= least else None,
        "on_paper": told.on_paper if told else None,
        "rounded_to": least,
        "needs": sorted(needs, key=lambda one: (-(one["mentions"] or 0), fold(one["title"]))),
        "is_all_read": call.results["is_all_read"] if before else progress["read"] == progress["written"],
        "conclusions": call.conclusions,
        "decision": call.decision,
    }


def bound_mentions(results: Mapping[str, Any], least: int) -> list[tuple[dict[str, Any], Bounds]]:
    """Return each need of some results with how many can have mentioned it; an option, as its question tells it."""
    step, totals = find_step(results, least), {Mechanism.CHOSEN.value: results.get("responses")}
    return [
        (one, bound_count(one["mentions"], step, total=totals.get(one["mechanism"])))
        for one in results.get("needs", ())
    ]


def quotations_of(call: Consultation, *, with_drafts: bool = False) -> QuerySet[Quotation]:
    """Return the quotations that everybody reads; for staff, also those that wait to be published."""
    found = Quotation.objects.filter(consultation=call).still_said()
    return found if with_drafts else found.filter(is_public=True)


def _find_count(need: Need, chosen: dict[tuple[str, str], int | None], coded: dict[int, int]) -> int | None:
    if need.mechanism == Mechanism.CHOSEN:
        return chosen.get((need.question, need.option))
    return coded.get(need.pk, 0) if need.mechanism == Mechanism.CODED else need.stated


def _count_options(results: sums.Results | None) -> dict[tuple[str, str], int | None]:
    tables = [one for one in reversed(results.tables) if one.kind in CHOICES] if results else []
    return {
        (table.code, code): cell.count
        for table in tables
        for cell in table.cells
        for code in (cell.code, *cell.former_codes)
    }


def _count_coded(call: Consultation) -> dict[int, int]:
    """Count people, not answers: whoever says it in two questions counts once."""
    found = Reading.objects.filter(needs__consultation=call, answer__response__merged_into=None)
    return dict(found.order_by().values_list("needs").annotate(Count("answer__response", distinct=True)))
