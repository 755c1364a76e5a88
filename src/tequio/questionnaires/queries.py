"""Reads of questionnaires: which may be seen, what they ask, what was answered."""

from __future__ import annotations

import json
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from itertools import groupby
from typing import Any

from django.db.models import Case, Count, F, IntegerField, OuterRef, Prefetch, Q, QuerySet, Subquery, Sum, When
from django.db.models.functions import Coalesce
from django.utils.translation import gettext_lazy as _

from tequio.kit import secret, urn
from tequio.kit.actor import Actor
from tequio.kit.bounds import Bounds, bound_count, bound_floor, bound_steps
from tequio.kit.slot import Slot
from tequio.kit.suppression import LEAST, count_in_steps
from tequio.kit.text import fold
from tequio.people.models import Jurisdiction
from tequio.people.queries import GROUPS_QUESTION, Officer, SensitiveQuestion, institution_and_merged
from tequio.people.vocab import COORDINATION
from tequio.questionnaires import checks, conditions, document
from tequio.questionnaires.languages import Speaker
from tequio.questionnaires.models import Answer, Question, Questionnaire, Response, Rules, Section, Version
from tequio.questionnaires.vocab import SECONDS, SENSITIVE_WORDS, USUAL_SECONDS, Audience, Kind, ResponseState, State
from tequio.record.queries import Resolved

CORRECTED = Q(merged_into__corrects=F("pk"))  # a response that was merged into its own correction, so no duplicate


@dataclass(frozen=True)
class Owner:
    """What asks with a questionnaire, as a consultation or a diagnosis does: its days bind, and its page is linked."""

    title: str
    url: str  # empty while it is not public
    opens_on: date | None = None
    closes_on: date | None = None
    refusal: Any = ""  # why it takes no answer now, whatever the day
    may_type: Callable[[Actor], Any] | None = None  # who types answers in, besides coordination
    subject: str = ""  # its urn, if it invites the public: the electoral guard judges the questions as a part of it


# Filled by the rooms that ask with questionnaires: each answers the owner of one if it is theirs, in one query.
owners: Slot[[Questionnaire], Owner | None] = Slot("questionnaires.owners")
# The keys of those that need no account, and yet are meant only for some people: nobody else is invited to them.
reserved: Slot[[], QuerySet[Any, Any]] = Slot("questionnaires.reserved")
# Told of a correction that was just sent: the subject that merges lets it count in the place of the earlier response.
replacers: Slot[[Response, Actor, datetime], None] = Slot("questionnaires.replacers")


def owner_of(questionnaire: Questionnaire) -> Owner | None:
    """Return what asks with a questionnaire, if anything does."""
    return next((one for one in owners.ask(questionnaire) if one), None)


def rules_of(jurisdiction: Jurisdiction) -> Rules:
    """Return how a place takes answers."""
    return Rules.objects.filter(jurisdiction=jurisdiction).first() or Rules(jurisdiction=jurisdiction)


def with_least(found: QuerySet[Any], place: str = "jurisdiction") -> QuerySet[Any]:
    """Add to some rows, as `ruled_least`, the smallest count of people that their place tells; no further query."""
    ruled = Rules.objects.filter(jurisdiction=OuterRef(place)).values("least")
    told: QuerySet[Any] = found.annotate(ruled_least=Coalesce(Subquery(ruled), LEAST, output_field=IntegerField()))
    return told


def questionnaires_of(jurisdiction: Jurisdiction, actor: Actor) -> QuerySet[Questionnaire]:
    """Return the questionnaires of a place that an actor may see, as policies.can_view_questionnaire tells of one."""
    found = Questionnaire.objects.filter(jurisdiction=jurisdiction).select_related("jurisdiction")
    if isinstance(actor, Officer) and actor.role == COORDINATION and actor.jurisdiction_id == jurisdiction.pk:
        return found
    return found.exclude(state=State.DRAFT)


def find_last_questionnaire(place: Jurisdiction) -> Questionnaire | None:
    """Return the questionnaire that the people of a place wrote last: none that the site wrote for something else."""
    found = Questionnaire.objects.filter(jurisdiction=place).exclude(audience=Audience.ASKED)
    for keys in reserved.ask():
        found = found.exclude(pk__in=keys)
    return found.order_by("pk").last()


def with_counts(found: QuerySet[Questionnaire]) -> QuerySet[Questionnaire]:
    """Add how many answers each received, and how many more were merged: duplicates, and what was corrected."""
    counted = Q(versions__responses__state=ResponseState.SUBMITTED, versions__responses__merged_into=None)
    return found.annotate(
        received=Count("versions__responses", filter=counted), merged=Count("versions__responses__merged_into")
    )


def bound_received(questionnaire: Questionnaire, total: int, least: int) -> Bounds:
    """Return how many answered it, as every page tells: people in steps while it is open, and never a few of them."""
    if questionnaire.audience != Audience.ANYBODY:
        return bound_count(total)
    if questionnaire.is_open:
        return bound_steps(count_in_steps(total, least), least)
    return bound_count(total) if total >= least else bound_floor(0, least)


def count_merged(questionnaire: Questionnaire) -> int:
    """Count the duplicates and what was corrected; everybody may know, so that no answer is dropped unseen."""
    return Response.objects.filter(version__questionnaire=questionnaire, merged_into__isnull=False).count()


def count_corrected(questionnaire: Questionnaire) -> int:
    """Count those of the merged responses that gave way to their own correction."""
    return Response.objects.filter(CORRECTED, version__questionnaire=questionnaire).count()


def versions_of(questionnaire: Questionnaire) -> list[Version]:
    """Return all versions, the newest first."""
    return list(questionnaire.versions.order_by("-number"))


def estimate_seconds(questionnaire: Any) -> Subquery:
    """Return how long it takes to answer the version in force, by the kinds of its questions; `OuterRef` names it."""
    each = Case(*(When(questions__kind=kind, then=seconds) for kind, seconds in SECONDS.items()), default=USUAL_SECONDS)
    published = Version.objects.filter(questionnaire=questionnaire, published_at__isnull=False)
    return Subquery(published.annotate(seconds=Sum(each)).order_by("-number").values("seconds")[:1])


def version_in_force(questionnaire: Questionnaire) -> Version | None:
    """Return the newest published version."""
    published = questionnaire.versions.filter(published_at__isnull=False).select_related("questionnaire__jurisdiction")
    return published.order_by("-number").first()


def read_wording(questionnaire: Questionnaire) -> list[Any]:
    """Return what it is for, and the sections of its newest published version."""
    version = version_in_force(questionnaire)
    return [questionnaire.purpose, json.loads(version.document)["sections"] if version else None]


def version_in_draft(questionnaire: Questionnaire) -> Version | None:
    """Return the version that is being written, if there is one."""
    drafts = questionnaire.versions.filter(published_at__isnull=True).select_related("questionnaire__jurisdiction")
    return drafts.first()


def is_begun(questionnaire: Questionnaire) -> bool:
    """Tell whether somebody began to answer."""
    return questionnaire.state != State.DRAFT and Response.objects.filter(version__questionnaire=questionnaire).exists()


def list_published(question: Question) -> list[Question]:
    """Return a question as each published version asks it, the newest first."""
    versions = Version.objects.filter(questionnaire__versions=question.version_id, published_at__isnull=False)
    return list(Question.objects.filter(version__in=versions, code=question.code).order_by("-version__number"))


def list_words(question: Question) -> dict[str, str]:
    """Return what a question says, by a name for each piece: text, help, `rows:` or `options:` and a code."""
    lines = {f"{box}:{one['code']}": one["label"] for box in ("rows", "options") for one in getattr(question, box)}
    return {"text": question.text, "help": question.help} | lines


def sections_of(version: Version) -> list[Section]:
    """Return a version's sections with their questions, in order, in two queries."""
    questions = Question.objects.order_by("order", "pk")
    return list(version.sections.order_by("order", "pk").prefetch_related(Prefetch("questions", questions)))


def group_by_heading(sections: Iterable[Section]) -> list[tuple[str, list[Section]]]:
    """Group sections that share a heading and stand together."""
    return [(heading, list(rows)) for heading, rows in groupby(sections, key=lambda one: one.heading)]


def questions_of(version: Version) -> list[Question]:
    """Return the questions of a version, in order."""
    return list(version.questions.select_related("section").order_by("section__order", "section", "order", "pk"))


def list_sensitive(
    questionnaire: Questionnaire, questions: Iterable[Question], speaker: Speaker | None = None
) -> list[SensitiveQuestion]:
    """Return what a questionnaire only counts of people: their groups, and those of some questions that say so."""
    say = (speaker or Speaker()).say
    own = [
        SensitiveQuestion(
            f"own.{one.code}",
            say(one, "text").text,
            {code: say(one, "options", code).text for code in one.offered},
            one.kind == Kind.MULTIPLE,
            say(one, "help").text,
        )
        for one in questions
        if one.is_sensitive
    ]
    return own + [GROUPS_QUESTION] * questionnaire.asks_groups if questionnaire.audience == Audience.ANYBODY else []


def warn_of_sensitive(version: Version, questions: Iterable[Question] | None = None) -> list[str]:
    """Return a warning for each question to people whose words touch on something sensitive, and is not marked so."""
    if version.questionnaire.audience != Audience.ANYBODY:
        return []
    said = _(
        "“%(question)s” may ask for sensitive personal data. If it is about whoever answers, edit it and mark it as "
        "sensitive: otherwise it is asked without consent, and kept with their other answers."
    )
    return [
        said % {"question": one.text[:200]}
        for one in (questions_of(version) if questions is None else questions)
        if not one.is_sensitive
        and SENSITIVE_WORDS.search(fold(" ".join([one.text, *one.labels.values(), *one.row_labels.values()])))
    ]


def answers_of(response: Response) -> list[Answer]:
    """Return what was answered, in the order of the questions."""
    return list(_answers_in_order().filter(response=response))


def codes_asked(sections: Sequence[Section], answers: Iterable[Answer]) -> set[str]:
    """Return the codes of the questions that apply to whoever gave some answers."""
    return conditions.shown_codes(sections, {one.question.code: one.answer_value for one in answers})


def find_lacking(
    response: Response, sections: Sequence[Section], answers: Sequence[Answer]
) -> list[tuple[Question, str]]:
    """Return the questions that keep a response from being sent, each with why. Paper is taken as it was filled in."""
    if response.is_on_paper:
        return []
    shown, given = codes_asked(sections, answers), {one.question_id: one for one in answers}
    asked = [one for section in sections for one in section.questions.all() if one.code in shown]
    return [(one, reason) for one in asked if (reason := checks.find_lack(one, given.get(one.pk)))]


def answers_by_response(responses: Iterable[int]) -> dict[tuple[int, str], Answer]:
    """Return the answers of many responses by response and code; one query."""
    return {
        (one.response_id, one.question.code): one for one in _answers_in_order().filter(response__in=list(responses))
    }


def with_answers(found: QuerySet[Response]) -> QuerySet[Response]:
    """Add all that an export tells of each response, in a fixed number of queries."""
    related = ("version__questionnaire__jurisdiction", "institution__jurisdiction", "office")
    return found.select_related(*related).prefetch_related(Prefetch("answers", _answers_in_order()))


def response_texts(responses: Iterable[int]) -> dict[int, dict[str, Any]]:
    """Return what some responses say now, as the record cites what was sent, by their keys."""
    found = with_answers(Response.objects.filter(pk__in=list(responses)))
    return {one.pk: document.response_document(one, one.answers.all()) for one in found}


def version_text(version: Version) -> dict[str, Any]:
    """Return what a published version asks now, as the record cites what was published; its title is that of then.

    Fetch it `with_questions`.
    """
    title = json.loads(version.document)["title"]
    return document.version_document(version, version.sections.all()) | {"title": title}


def with_questions(versions: QuerySet[Version]) -> QuerySet[Version]:
    """Add what versions ask, in order; two queries."""
    questions = Question.objects.order_by("order", "pk")
    sections = Section.objects.order_by("order", "pk").prefetch_related(Prefetch("questions", questions))
    return versions.prefetch_related(Prefetch("sections", sections))


def responses_of(questionnaire: Questionnaire, actor: Actor) -> QuerySet[Response]:
    """Return the sent responses that an actor may read, as policies.can_view_response tells of one."""
    found = Response.objects.filter(version__questionnaire=questionnaire).only_submitted()
    if isinstance(actor, Officer):
        if actor.role == COORDINATION and actor.jurisdiction_id == questionnaire.jurisdiction_id:
            return found
        own = Q(institution__in=institution_and_merged(actor.institution_id))
        return found.filter(own | Q(version__questionnaire__is_public=True, institution__isnull=False))
    return found.open_to_all()


def response_of(questionnaire: Questionnaire, actor: Actor) -> Response | None:
    """Return what the actor's institution is answering, or has answered, to any version."""
    if not isinstance(actor, Officer):
        return None
    own = Response.objects.filter(
        version__questionnaire=questionnaire, institution__in=institution_and_merged(actor.institution_id)
    )
    return own.order_by("-pk").first()


def response_by_token(token: str) -> Response | None:
    """Return the response that a visitor's link opens."""
    related = Response.objects.select_related("version__questionnaire__jurisdiction")
    return related.filter(token_hash=secret.hash_of(token)).first()


def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what public questionnaires some urns name."""
    wanted: dict[str, str] = {}
    for text in urns:
        try:
            name = urn.parse(text)
        except ValueError:
            continue
        if name.kind == "questionnaire":
            wanted[name.id] = text
    if not wanted:
        return {}
    found = Questionnaire.objects.filter(public_id__in=wanted).exclude(state=State.DRAFT).select_related("jurisdiction")
    return {
        wanted[one.public_id]: Resolved(
            one.title, one.get_absolute_url(), tenant=one.jurisdiction.urn, subject=one.urn, is_open=False
        )
        for one in found
    }


# What institutions sent where everybody reads it.
_PUBLIC_ANSWERS = Q(
    response__state=ResponseState.SUBMITTED,
    response__version__questionnaire__is_public=True,
    response__institution__isnull=False,
)


def files_visible(files: Collection[int], actor: Actor) -> set[int]:
    """Return which of some stored files an actor may download because of the answers that they are."""
    found = Answer.objects.filter(file__in=set(files))
    found = found.filter(_PUBLIC_ANSWERS | _reachable_answers(actor) if isinstance(actor, Officer) else _PUBLIC_ANSWERS)
    return {key for key in found.values_list("file_id", flat=True) if key is not None}


def originals_visible(files: Collection[int], actor: Actor) -> set[int]:
    """Return which originals an actor may download: its institution sent them, or it coordinates the place."""
    if not isinstance(actor, Officer):
        return set()
    found = Answer.objects.filter(_reachable_answers(actor), file__in=set(files))
    return {key for key in found.values_list("file_id", flat=True) if key is not None}


def files_judged(files: Collection[int], actor: Actor) -> set[int]:
    """Return of which files an actor decides who reads them: coordination of the place that asked."""
    if not isinstance(actor, Officer) or actor.role != COORDINATION:
        return set()
    here = Answer.objects.filter(response__version__questionnaire__jurisdiction=actor.jurisdiction_id)
    found = here.filter(_PUBLIC_ANSWERS, file__in=set(files)).values_list("file_id", flat=True)
    return {key for key in found if key is not None}


def _reachable_answers(actor: Officer) -> Q:
    own = Q(response__institution__in=institution_and_merged(actor.institution_id))
    if actor.role == COORDINATION:
        own |= Q(response__version__questionnaire__jurisdiction=actor.jurisdiction_id)
    return own


def _answers_in_order() -> QuerySet[Answer]:
    return Answer.objects.select_related("question", "file__original").order_by(
        "question__section__order", "question__section", "question__order", "question"
    )
