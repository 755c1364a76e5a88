"""What was received, what looks sent twice, and what is past its time."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from django.db.models import Count, Exists, F, Max, OuterRef, Q, QuerySet

from tequio.kit.ids import PUBLIC_ID
from tequio.kit.text import fold
from tequio.kit.words import split_words
from tequio.questionnaires import queries
from tequio.questionnaires.keeping.models import PurgeNotice
from tequio.questionnaires.keeping.vocab import BATCH, SIDE_BY_SIDE, Sign, Sort
from tequio.questionnaires.models import Answer, Questionnaire, Response, ResponseQuerySet
from tequio.questionnaires.vocab import Audience, Channel, ResponseState

_ACCENTED = str.maketrans(
    {"a": "[aáÁ]", "e": "[eéÉ]", "i": "[iíÍ]", "o": "[oóÓ]", "u": "[uúüÚÜ]", "n": "[nñÑ]", "ñ": "[nñÑ]"}
)
_MOST_WORDS = 6
_SIGNS = (Sign.INSTITUTION, Sign.FINGERPRINT, Sign.NAME)
_DUPLICATE = Q(merged_into__isnull=False) & (Q(merged_into__corrects=None) | ~queries.CORRECTED)
_SORTS = {
    Sort.PAPER.value: Q(merged_into=None, channel=Channel.PAPER),
    Sort.WEB.value: Q(merged_into=None, channel=Channel.WEB),
    Sort.DISTINCT.value: Q(merged_into=None, is_distinct=True),
    Sort.MERGED.value: _DUPLICATE,
    Sort.CORRECTED.value: queries.CORRECTED,
}


@dataclass(frozen=True)
class Group:
    """Responses that look like one, by their keys, the oldest first."""

    sign: Sign
    keys: Sequence[int]


@dataclass(frozen=True)
class Comparison:
    """The first responses of a group, and for each question its words, what each said, and whether they differ."""

    group: Group
    responses: list[Response]
    lines: list[tuple[str, list[str], bool]]

    @property
    def unseen(self) -> int:
        """How many more the group has."""
        return len(self.group.keys) - len(self.responses)


def sent_to(questionnaire: Questionnaire) -> ResponseQuerySet:
    """Return all that was sent to a questionnaire, also what was merged or erased."""
    return Response.objects.filter(version__questionnaire=questionnaire, state=ResponseState.SUBMITTED)


def count_received(questionnaire: Questionnaire) -> dict[str, int]:
    """Count what counts, of it what came on paper and what was erased; the duplicates, and what was corrected."""
    stands = Q(merged_into=None)
    return sent_to(questionnaire).aggregate(
        counted=Count("pk", filter=stands),
        paper=Count("pk", filter=stands & Q(channel=Channel.PAPER)),
        erased=Count("erased_at", filter=stands),
        merged=Count("pk", filter=_DUPLICATE),
        corrected=Count("pk", filter=queries.CORRECTED),
    )


def search_received(questionnaire: Questionnaire, words: str = "", sort: str = "") -> QuerySet[Response]:
    """Return the responses that can still be read, the newest first, with every word in a name, an id or an answer."""
    found = sent_to(questionnaire).filter(_SORTS.get(sort, Q(merged_into=None)), erased_at=None)
    for word in split_words(words)[:_MOST_WORDS]:
        like = "".join(filter(str.isalnum, fold(word))).translate(_ACCENTED)
        written = Exists(Answer.objects.filter(response=OuterRef("pk"), text__iregex=like))
        found = found.filter(Q(name__iregex=like) | Q(institution__name__iregex=like) | Q(public_id=word) | written)
    return found.select_related("institution__jurisdiction", "merged_into").order_by("-submitted_at", "-pk")


def find_groups(questionnaire: Questionnaire, signs: Iterable[Sign] = _SIGNS) -> list[Group]:
    """Return the suspected duplicates, the largest groups first. A response stands in one group, by its surest sign."""
    if questionnaire.audience == Audience.ASKED:
        return []
    doubted = sent_to(questionnaire).filter(merged_into=None, erased_at=None).order_by("pk")
    doubted = doubted.exclude(institution=None, fingerprint="", name="")
    rows = list(doubted.values_list("pk", "is_distinct", "institution", "fingerprint", "name"))
    groups: list[Group] = []
    for sign in signs:
        alike: defaultdict[Any, list[Any]] = defaultdict(list)
        for row in rows:
            alike[_mark_row(sign, *row[2:])].append(row)
        rows = alike.pop(None, [])
        for same in alike.values():
            # Of those that were told apart one stays, for whatever came later may repeat it.
            open_ = [row[0] for row in same if not row[1]]
            keys = [row[0] for row in same if row[1]][:1] + open_
            if len(keys) > 1:
                groups.append(Group(sign, keys))
            else:
                rows += same
        rows.sort()
    return sorted(groups, key=lambda one: (-len(one.keys), one.keys[0]))


def _mark_row(sign: Sign, institution: int | None, fingerprint: str, name: str) -> Any:
    """Return what alike responses share under a sign; None where it does not apply."""
    if institution:
        return institution if sign == Sign.INSTITUTION else None
    return (fingerprint if sign == Sign.FINGERPRINT else fold(name) if sign == Sign.NAME else "") or None


def responses_named(questionnaire: Questionnaire, ids: Sequence[str]) -> QuerySet[Response]:
    """Return the responses of some public ids that can still be read, the oldest first."""
    wanted = [one for one in ids[:BATCH] if re.fullmatch(PUBLIC_ID, one)]
    return sent_to(questionnaire).filter(public_id__in=wanted, erased_at=None).order_by("submitted_at", "pk")


def bare_responses(found: QuerySet[Response]) -> list[Response]:
    """Return responses with nothing but their keys, for an action: after a flood there are very many."""
    return list(found.order_by().only("pk"))


def group_chosen(questionnaire: Questionnaire, ids: Sequence[str]) -> list[Group]:
    """Return the responses that somebody chose as one group, if there are two."""
    keys = list(responses_named(questionnaire, ids).filter(merged_into=None).values_list("pk", flat=True))
    return [Group(Sign.CHOSEN, keys)] if len(keys) > 1 else []


def list_rest(questionnaire: Questionnaire, first: str) -> list[Response]:
    """Return what shares the fingerprint of a response, beyond what a page puts side by side."""
    head = responses_named(questionnaire, [first]).first()
    groups = find_groups(questionnaire, [Sign.FINGERPRINT]) if head else []
    return [Response(pk=key) for one in groups if head and one.keys[0] == head.pk for key in one.keys[SIDE_BY_SIDE:]]


def compare_groups(groups: Sequence[Group]) -> list[Comparison]:
    """Put the first responses of each group side by side, in a fixed number of queries."""
    keys = [key for one in groups for key in one.keys[:SIDE_BY_SIDE]]
    found = {one.pk: one for one in queries.with_answers(Response.objects.filter(pk__in=keys))}
    compared = []
    for group in groups:
        responses = [found[key] for key in group.keys[:SIDE_BY_SIDE] if key in found]
        said: dict[str, tuple[str, list[str]]] = {}
        for at, response in enumerate(responses):
            for answer in response.answers.all():
                blank = (response.question_text(answer.question), [""] * len(responses))
                said.setdefault(answer.question.code, blank)[1][at] = answer.answer_text
        lines = [(asked, cells, len(set(cells)) > 1) for asked, cells in said.values()]
        compared.append(Comparison(group, responses, lines))
    return compared


def list_merges(questionnaire: Questionnaire) -> QuerySet[Any, Any]:
    """Return the merges that can be undone, the newest first: `merge_number`, `at`, `count`."""
    merged = sent_to(questionnaire).filter(_DUPLICATE, erased_at=None)
    return merged.values("merge_number").annotate(at=Max("merged_at"), count=Count("pk")).order_by("-merge_number")


def personal_responses(questionnaire: Questionnaire) -> ResponseQuerySet:
    """Return what people sent or began, and is not erased. What institutions answer in office is not personal."""
    found = Response.objects.filter(version__questionnaire=questionnaire, institution=None, erased_at=None)
    return found.filter(token_hash__isnull=False) if questionnaire.audience == Audience.ASKED else found


def responses_due(questionnaire: Questionnaire, on: date) -> ResponseQuerySet:
    """Return what is past its retention on a day: counted from the day it was sent, or a draft was last touched."""
    if not questionnaire.retention_days:
        return Response.objects.none()
    first_kept = on - timedelta(days=questionnaire.retention_days - 1)
    edge = datetime.combine(first_kept, time(), ZoneInfo(questionnaire.jurisdiction.time_zone))
    left = Q(submitted_at=None) & (Q(saved_at__lt=edge) | Q(saved_at=None, started_at__lt=edge))
    return personal_responses(questionnaire).filter(Q(submitted_at__lt=edge) | left)


def notice_of(questionnaire: Questionnaire) -> PurgeNotice | None:
    """Return the warning that was given of the present retention."""
    return PurgeNotice.objects.filter(questionnaire=questionnaire, days=questionnaire.retention_days or 0).first()


def notices_in(jurisdiction: int) -> QuerySet[PurgeNotice]:
    """Return the warnings that hold in a place."""
    found = PurgeNotice.objects.filter(
        questionnaire__jurisdiction=jurisdiction, days=F("questionnaire__retention_days")
    )
    return found.select_related("questionnaire__jurisdiction")


def questionnaires_retained() -> QuerySet[Questionnaire]:
    """Return the questionnaires that say how long answers are kept. Of the others nothing is ever erased."""
    return Questionnaire.objects.filter(retention_days__isnull=False).select_related("jurisdiction").order_by("pk")
