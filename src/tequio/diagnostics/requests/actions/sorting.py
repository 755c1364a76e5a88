"""What people decide of requests: their topics, the vocabulary, and which institution a name means."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.diagnostics.requests import policies, vocab
from tequio.diagnostics.requests.events import RequestsSorted
from tequio.diagnostics.requests.models import RequestAddressee, RequestRules, RequestTopic
from tequio.diagnostics.requests.queries.counting import list_groups, list_topics
from tequio.diagnostics.requests.words import SMALL, make_term
from tequio.diagnostics.words import holds_identity
from tequio.kit.actor import Actor
from tequio.kit.locking import reload_row
from tequio.kit.policy import Refused, require
from tequio.kit.text import fold, tidy
from tequio.kit.words import EMPTY, split_words
from tequio.people.models import Jurisdiction
from tequio.people.queries import institutions_of
from tequio.plans.models import Commitment
from tequio.record.actions import audit
from tequio.tables.mexico.name_words import GIVEN, SURNAMES

_TERM = re.compile(rf"[a-z]+( [a-z]+){{0,{vocab.LONGEST_PHRASE - 1}}}")


@transaction.atomic
def save_topic(
    *,
    jurisdiction: Jurisdiction,
    topic: RequestTopic | None = None,
    name: str,
    words: Iterable[str],
    axes: Sequence[Commitment] = (),
    is_suggested: bool = False,
    actor: Actor,
    at: datetime,
) -> RequestTopic:
    """Name a topic, or change its name, its words and the axes that count it."""
    require(policies.can_keep_requests(actor, jurisdiction))
    _lock_rules(jurisdiction)
    topic = (
        reload_row(list_topics(jurisdiction), topic.pk)
        if topic
        else RequestTopic(jurisdiction=jurisdiction, is_suggested=is_suggested)
    )
    others = [fold(one.name) for one in list_topics(jurisdiction) if one != topic]
    topic.name, topic.words = tidy(name), _take_terms(words, vocab.MOST_WORDS)
    if not topic.name or not topic.words:
        raise Refused("words" if topic.name else "name", _("Write something here."))
    if holds_identity(topic.name):
        raise Refused("name", _("A topic is public: do not put an email address, phone number or folio in its name."))
    if fold(topic.name) in others:
        raise Refused("name", _("Another topic has this name. Choose another, or add the words to that one."))
    if len(others) >= vocab.MOST_TOPICS:
        raise Refused(None, _("There are %(most)s topics already. Merge some first.") % {"most": vocab.MOST_TOPICS})
    if not all(one.is_public_in(jurisdiction.pk) for one in axes):
        raise Refused("axes", _("Choose one of this government's public commitments."))
    topic.save()
    topic.axes.set(axes)
    _trace_sorting(jurisdiction, {"topic": topic.name, "words": topic.words}, actor, at)
    return topic


@transaction.atomic
def remove_topic(*, topic: RequestTopic, into: RequestTopic | None = None, actor: Actor, at: datetime) -> None:
    """Remove a topic; another one may take its words and its axes."""
    place = topic.jurisdiction
    require(policies.can_keep_requests(actor, place))
    _lock_rules(place)
    if into is not None:
        into = list_topics(place).exclude(pk=topic.pk).filter(pk=into.pk).first()
        if into is None:
            raise Refused("into", _("Choose another of this government's topics."))
        into.words = _take_terms([*into.words, *topic.words], vocab.MOST_WORDS)
        into.is_suggested |= topic.is_suggested
        into.save()
        into.axes.add(*topic.axes.all())
    topic.delete()
    _trace_sorting(place, {"removed": topic.name, "into": str(into or "")}, actor, at)


@transaction.atomic
def dismiss_suggestion(
    *, jurisdiction: Jurisdiction, name: str, is_dismissed: bool = True, actor: Actor, at: datetime
) -> None:
    """Dismiss a suggestion of the machine, or let it be made again."""
    require(policies.can_keep_requests(actor, jurisdiction))
    rules = _lock_rules(jurisdiction)
    wanted = {*rules.dismissed, name} if is_dismissed else set(rules.dismissed) - {name}
    rules.dismissed = sorted(wanted.intersection(list_groups(rules, ())))
    rules.save()
    _trace_sorting(jurisdiction, {"dismissed": rules.dismissed}, actor, at)


@transaction.atomic
def extend_vocabulary(*, jurisdiction: Jurisdiction, words: Iterable[str], actor: Actor, at: datetime) -> None:
    """Say which words a place adds to the vocabulary, for the imports to come."""
    require(policies.can_keep_requests(actor, jurisdiction))
    rules = _lock_rules(jurisdiction)
    rules.words = _take_terms(words, vocab.MOST_ADDED)
    rules.save()
    _trace_sorting(jurisdiction, {"words": rules.words}, actor, at)


@transaction.atomic
def decide_addressees(*, jurisdiction: Jurisdiction, decisions: Mapping[int, str], actor: Actor, at: datetime) -> None:
    """Say of some names, by their keys, what each means: an institution's public id, IN_TOTAL, LEFT_OUT, or nothing."""
    require(policies.can_keep_requests(actor, jurisdiction))
    _lock_rules(jurisdiction)
    bodies = {one.public_id: one for one in institutions_of(jurisdiction, is_internal=True)}
    if not set(decisions.values()) <= {*bodies, vocab.IN_TOTAL, vocab.LEFT_OUT, ""}:
        raise Refused(None, _("Choose an institution from this government's directory."))
    named = list(RequestAddressee.objects.filter(jurisdiction=jurisdiction, pk__in=list(decisions)))
    for one in named:
        said = decisions[one.pk]
        one.institution, one.is_decided, one.is_left_out = bodies.get(said), bool(said), said == vocab.LEFT_OUT
    RequestAddressee.objects.bulk_update(named, ["institution", "is_decided", "is_left_out"])
    _trace_sorting(jurisdiction, {"names": [[one.outline, decisions[one.pk]] for one in named]}, actor, at)


def _lock_rules(place: Jurisdiction) -> RequestRules:
    return RequestRules.objects.select_for_update().get_or_create(jurisdiction=place)[0]


def _trace_sorting(place: Jurisdiction, after: Mapping[str, Any], actor: Actor, at: datetime) -> None:
    audit(RequestsSorted(tenant=place.urn, subject=place.urn, after=after), actor=actor, at=at)


def _take_terms(words: Iterable[str], most: int) -> list[str]:
    """Return words and phrases, each once. Raises Refused for one that would let a number or a name through."""
    kept: dict[str, str] = {}
    for word in filter(None, (" ".join(tidy(one).lower().split()).strip(".") for one in words)):
        parts, told = set(split_words(word)) - SMALL, {"word": word[: vocab.LONGEST_TERM]}
        if len(word) > vocab.LONGEST_TERM or not _TERM.fullmatch(make_term(word)) or parts <= EMPTY:
            raise Refused(
                "words", _("“%(word)s”: write one to three words that name a subject, only in letters.") % told
            )
        if sum(one in GIVEN or one in SURNAMES for one in parts) >= min(2, len(parts)):
            raise Refused(
                "words", _("“%(word)s” may be a person's name. Write a phrase, such as “recibo de luz”.") % told
            )
        kept.setdefault(make_term(word), word)
    if len(kept) > most:
        raise Refused("words", _("At most %(most)s words or phrases fit here.") % {"most": most})
    return list(kept.values())
