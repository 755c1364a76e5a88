"""The requests that count, by topic: for suggestions, for a report, and for an axis. All of it is private."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import Count, Exists, Max, Min, OuterRef, Q, QuerySet, Subquery, Sum
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.diagnostics.requests import vocab
from tequio.diagnostics.requests.models import (
    InformationRequest,
    RequestAddressee,
    RequestImport,
    RequestRules,
    RequestTally,
    RequestTopic,
)
from tequio.diagnostics.requests.vocab import Stage
from tequio.diagnostics.requests.words import make_term, read_groups, read_own_terms
from tequio.kit.articles import fill_sentence
from tequio.kit.part import leads_on
from tequio.kit.suppression import round_count
from tequio.kit.text import fold
from tequio.people.models import Jurisdiction
from tequio.people.queries import institution_and_merged
from tequio.plans.models import Commitment
from tequio.tracking.formats.queries import institutions_of_axes
from tequio.tracking.queries.counts import Counted
from tequio.web.templatetags.tequio import day, thousands

# Counted beside the topics, which go by their public ids.
_ALL, _PERSONAL, _WITHOUT = "all", "personal", "without"


def find_rules(place: Jurisdiction) -> RequestRules:
    """Return how a place reads requests; unsaved if it never did."""
    return RequestRules.objects.filter(jurisdiction=place).first() or RequestRules(jurisdiction=place)


def list_topics(place: Jurisdiction) -> QuerySet[RequestTopic]:
    """Return the topics that people named."""
    return RequestTopic.objects.filter(jurisdiction=place)


def list_terms(place: Jurisdiction) -> list[str]:
    """Return all that may be kept of a request: our vocabulary, what the place added, and the words of its topics."""
    added = [*find_rules(place).words, *(word for topic in list_topics(place) for word in topic.words)]
    return sorted(read_own_terms().union(map(make_term, added)))


def standing_requests(place: Jurisdiction | int) -> QuerySet[InformationRequest]:
    """Return each request once, as the newest import that stands brought it."""
    is_done = Q(batch__in=RequestImport.objects.filter(jurisdiction=place, stage=Stage.DONE))
    # Found by the mark alone, and with no join: right after an import PostgreSQL's statistics are old, and it would
    # compare each request with all the others.
    same = InformationRequest.objects.filter(mark=OuterRef("mark")).values("mark")
    newest = same.annotate(newest=Max("batch", filter=is_done)).values("newest")[:1]
    left_out = RequestAddressee.objects.filter(jurisdiction=place, is_left_out=True)
    return InformationRequest.objects.filter(is_done, batch=Subquery(newest)).exclude(addressee__in=left_out)


def list_addressees(place: Jurisdiction) -> QuerySet[RequestAddressee]:
    """Return the names that imports which stand give to institutions; those that wait for a person first."""
    rows = InformationRequest.objects.filter(addressee=OuterRef("pk"), batch__stage=Stage.DONE)
    found = RequestAddressee.objects.filter(Exists(rows), jurisdiction=place)
    return found.select_related("seen_in", "institution").order_by("is_decided", "pk")


def list_unsought(place: Jurisdiction | int, topics: Sequence[RequestTopic]) -> list[str]:
    """Return the words of some topics that were not looked for in requests that count: they were added afterwards."""
    words, missed = {make_term(word): word for topic in topics for word in topic.words}, {}
    done = RequestImport.objects.filter(jurisdiction=place, stage=Stage.DONE)
    for key, terms in done.values_list("pk", "terms"):
        if lacking := words.keys() - terms:
            missed[key] = lacking
    rows = standing_requests(place).filter(batch=OuterRef("pk"), is_personal=False)
    standing = done.filter(Exists(rows), pk__in=list(missed))
    return sorted({words[term] for key in standing.values_list("pk", flat=True) for term in missed[key]})


@dataclass(frozen=True)
class Suggestion:
    """A group that the machine proposes: `found` are those of its words that requests have, each with how many."""

    name: str
    count: int
    found: list[tuple[str, int]]


@dataclass(frozen=True)
class Overview:
    """How topics cover the requests for public information, or a sample of them."""

    read: int
    is_sample: bool
    without_topic: int
    topics: list[tuple[RequestTopic, int]]
    suggestions: list[Suggestion]


def list_groups(rules: RequestRules, topics: Sequence[RequestTopic]) -> dict[str, list[str]]:
    """Return what may be suggested: the groups of the vocabulary and each added word, less what topics have."""
    taken = {make_term(word) for topic in topics for word in topic.words}
    added = {word.capitalize(): [word] for word in rules.words if make_term(word) not in read_own_terms()}
    groups = added | {name: words + added.get(name, []) for name, words in read_groups().items()}
    return {name: [word for word in words if make_term(word) not in taken] for name, words in groups.items()}


def survey_topics(rules: RequestRules) -> Overview:
    """Count each topic, and suggest others. Of many requests it reads those with the lowest marks: always the same."""
    place = rules.jurisdiction
    topics, rows = list(list_topics(place)), standing_requests(place).filter(is_personal=False)
    most = place.request_imports.filter(stage=Stage.DONE).aggregate(n=Sum("taken"))["n"] or 0
    if most > vocab.SAMPLE:
        rows = rows.filter(mark__lt=(1 << 63) * vocab.SAMPLE // most)
    having, read = defaultdict[str, set[int]](set), 0
    for read, terms in enumerate(rows.values_list("terms", flat=True), start=1):
        for term in filter(None, terms.split("|")):
            having[term].add(read)

    def count_having(words: Sequence[str]) -> int:
        return len(set[int]().union(*(having[make_term(word)] for word in words)))

    suggestions = [
        Suggestion(name, count, (+Counter({word: count_having([word]) for word in words})).most_common())
        for name, words in list_groups(rules, topics).items()
        if name not in rules.dismissed and (count := count_having(words))
    ]
    return Overview(
        read=read,
        is_sample=most > vocab.SAMPLE,
        without_topic=read - count_having([word for topic in topics for word in topic.words]),
        topics=sorted(((topic, count_having(topic.words)) for topic in topics), key=lambda one: -one[1]),
        suggestions=sorted(suggestions, key=lambda one: -one.count),
    )


@dataclass(frozen=True)
class PeriodCount:
    """What a report freezes. Its tallies are not saved yet; that of all institutions is the first."""

    starts_on: date
    ends_on: date
    topics: list[dict[str, Any]]
    tallies: list[RequestTally]


def count_period(place: Jurisdiction, first: date, last: date) -> PeriodCount:
    """Count the requests of some days in one pass. It may take seconds: ask outside a transaction."""
    topics, secret = list(list_topics(place)), find_rules(place).secret
    owners = defaultdict[str, list[str]](list)
    for topic in topics:
        for word in topic.words:
            owners[make_term(word)].append(topic.public_id)
    named = RequestAddressee.objects.filter(jurisdiction=place).select_related("institution__merged_into")
    bodies = {
        one.pk: one.institution.current_id for one in named if one.institution and one.institution.current.is_listed
    }
    counts = defaultdict[int, Counter[str]](Counter)
    rows = standing_requests(place).filter(day__range=(first, last)).values_list("addressee", "is_personal", "terms")
    for addressee, is_personal, terms in rows.iterator():
        found = {key for term in terms.split("|") for key in owners.get(term, ())}
        counts[bodies.get(addressee, 0)].update([_ALL, *(found or [_PERSONAL if is_personal else _WITHOUT])])
    counts[0] = sum(counts.values(), Counter())
    return PeriodCount(
        first,
        last,
        [{"name": one.name, "words": one.words, "is_suggested": one.is_suggested} for one in topics],
        [_round_tally(body, counts[body], topics, secret) for body in sorted(counts)],
    )


def _round_tally(body: int, counts: Counter[str], topics: Sequence[RequestTopic], secret: str) -> RequestTally:
    """Round a cell alike in every period, and order by what is told: neither gives an exact count back."""
    rounded = {key: round_count(count, secret, f"{body} {key}") for key, count in counts.items()}
    told = {key: min(count, counts[_ALL]) for key, count in rounded.items() if count}
    ranked = sorted(
        (one for one in topics if one.public_id in told), key=lambda one: (-told[one.public_id], fold(one.name))
    )
    return RequestTally(
        institution_id=body or None,
        received=counts[_ALL],
        personal=told.get(_PERSONAL),
        without_topic=told.get(_WITHOUT),
        ranking=[[one.name, told[one.public_id]] for one in ranked],
    )


def count_for_axis(axis: Commitment, first: date, last: date) -> list[Counted]:
    """Count what an axis's institution was asked about its topics since the axis began; without a topic, one query."""
    topics = list(RequestTopic.objects.filter(axes=axis).select_related("jurisdiction"))
    if not topics or not leads_on(reverse("diagnostics:demands", args=[topics[0].jurisdiction.slug])):
        return []
    what = _("Requests for information about %(topics)s") % {"topics": "; ".join(map(str, topics))}
    return [Counted(what, (), None, says=_say_axis_count(axis, topics, first, last))]


def _say_axis_count(axis: Commitment, topics: Sequence[RequestTopic], first: date, last: date) -> list[str]:
    body, place = institutions_of_axes([axis]).get(axis.pk), topics[0].jurisdiction_id
    if body is None or axis.start is None:
        return [_("They are counted once this commitment has a start date and an institution.")]
    terms = "|".join(make_term(word) for topic in topics for word in topic.words)
    about = Q(terms__regex=rf"\|({terms})\|", day__range=(axis.start, last))
    rows = standing_requests(place).filter(addressee__institution__in=institution_and_merged(body.current_id))
    found = rows.aggregate(
        since=Count("pk", filter=about),
        within=Count("pk", filter=about & Q(day__gte=first)),
        first=Min("day"),
        last=Max("day"),
    )
    if found["first"] is None:
        return [fill_sentence(_("No request to %(institution)s has been imported yet."), {"institution": body.name})]
    says = [_("Since it began, on %(day)s: %(n)s.") % {"day": day(axis.start), "n": thousands(found["since"])}]
    if first > axis.start:
        told = {"first": day(first), "last": day(last), "n": thousands(found["within"])}
        says.append(_("From %(first)s to %(last)s: %(n)s.") % told)
    told = {"institution": body.name, "first": day(found["first"]), "last": day(found["last"])}
    says.append(fill_sentence(_("The imported requests to %(institution)s go from %(first)s to %(last)s."), told))
    return says + warn_unsought(place, topics)


def warn_unsought(place: Jurisdiction | int, topics: Sequence[RequestTopic]) -> list[str]:
    """Say that a count falls short, if it may."""
    says = _("These words were added after an import, and count only once its file is imported again: %(words)s.")
    return [says % {"words": ", ".join(words)}] if (words := list_unsought(place, topics)) else []


def find_days(batch: RequestImport) -> dict[str, date]:
    """Return the first and the last day of a file's requests: its name is not kept, so people know it by them."""
    return batch.requests.aggregate(first=Min("day"), last=Max("day"))
