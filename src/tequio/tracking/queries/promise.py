"""What a commitment promised, as a citizen reads it: who answers, where it started, what it is about."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext as _

from tequio.kit.cache import cached_in_pages
from tequio.kit.language import choose_words
from tequio.kit.prepared import prepared
from tequio.kit.text import natural
from tequio.plans.models import Baseline, Classification, Commitment, Party, Publication, SdgLink, Share, ValueLink
from tequio.plans.vocab import Scheme, Section
from tequio.tracking.queries.answering import choose_leads

_NAMED = (Section.GOVERNMENT, Section.NONGOVERNMENT, Section.CORESPONSIBLE, Section.OTHER)
_BODY = ("institution__jurisdiction", "institution__merged_into")


_select_named = prepared(lambda key: Party.objects.filter(commitment=key, section__in=_NAMED).select_related(*_BODY))
_select_joined = prepared(lambda key: Share.objects.filter(commitment=key).select_related(*_BODY))
_select_baselines = prepared(lambda key: Baseline.objects.filter(commitment=key))
_select_publication = prepared(lambda key: Publication.objects.filter(commitment=key)[:1])
_select_goals = prepared(lambda key: SdgLink.objects.filter(commitment=key))
_select_terms = prepared(lambda key: Classification.objects.filter(commitment=key).select_related("term"))
_select_values = prepared(lambda key: ValueLink.objects.filter(commitment=key).select_related("term"))


@dataclass(frozen=True)
class Promise:
    """The lists of a commitment's page. No contact of anybody is among them."""

    leads: Sequence[str]
    parties: Sequence[tuple[str, Sequence[Party | Share]]]
    baselines: Sequence[Baseline]
    alignment: Sequence[tuple[str, str]]
    publication: Publication | None


@cached_in_pages
def promise_of(commitment: Commitment) -> Promise:
    """Gather a commitment's lists in a fixed number of queries."""
    parties = _select_named(commitment.pk)
    listed: list[tuple[Any, Sequence[Party | Share]]] = [
        (Section(name).label, [party for party in parties if party.section == name]) for name in _NAMED
    ]
    listed.append((_("Parties and allies of a transversal commitment"), _select_joined(commitment.pk)))
    return Promise(
        leads=leads_of(parties),
        parties=[(str(label), rows) for label, rows in listed if rows],
        baselines=_select_baselines(commitment.pk),
        alignment=_alignment_rows(commitment),
        publication=next(iter(_select_publication(commitment.pk)), None),
    )


def leads_of(parties: Iterable[Party]) -> list[str]:
    """Name once each whoever leads a commitment, of its parties."""
    leading = choose_leads(list(parties))
    return list(dict.fromkeys(str(party.institution) if party.institution else party.name for party in leading))


def leads_by_commitment(commitments: Iterable[int]) -> dict[int, str]:
    """Name the leads of many commitments, in one query."""
    found: dict[int, list[Party]] = {}
    parties = Party.objects.filter(commitment__in=list(commitments), section__in=_NAMED)
    for party in parties.select_related("institution").order_by("order", "pk"):
        found.setdefault(party.commitment_id, []).append(party)
    return {key: " · ".join(leads_of(rows)) for key, rows in found.items()}


def _alignment_rows(commitment: Commitment) -> list[tuple[str, str]]:
    targets = sorted((link.target or str(link.goal) for link in _select_goals(commitment.pk)), key=natural)
    terms: dict[str, list[str]] = {}
    for classified in _select_terms(commitment.pk):
        terms.setdefault(classified.term.scheme, []).append(_term_name(classified.term))
    values = [_term_name(link.term) for link in _select_values(commitment.pk)]
    rows = [
        (_("Open-government values"), ", ".join(values)),
        (_("Policy areas"), ", ".join(terms.get(Scheme.POLICY_AREA, ()))),
        (_("Thematic areas"), ", ".join(terms.get(Scheme.THEMATIC_AREA, ()))),
        (_("Open parliament"), "; ".join(terms.get(Scheme.PARLIAMENT, ()))),
        (_("Groups it pays attention to"), ", ".join(terms.get(Scheme.VULNERABLE_GROUP, ()))),
        (_("Sustainable Development Goals"), ", ".join(targets)),
    ]
    return [row for row in rows if row[1]]


def _term_name(term: Any) -> str:
    return choose_words(term.name_es, term.name_en)
