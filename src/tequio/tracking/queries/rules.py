"""The rules by which a place follows its plans."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass

from django.db.models import Q, QuerySet
from django.db.models.functions import Coalesce

from tequio.kit.prepared import prepared
from tequio.people.models import Institution, Jurisdiction
from tequio.plans.models import Commitment, Party, Share
from tequio.plans.vocab import Section
from tequio.tracking.models import Rules
from tequio.tracking.queries.lists import public
from tequio.tracking.vocab import ANSWERERS, ORGANISED_SOCIETY, SOCIETY, SUPERVISION, USUAL_ANSWERERS

_PLACE = "commitment__plan__jurisdiction"


_select_rules = prepared(lambda place: Rules.objects.filter(jurisdiction=place))


@dataclass(frozen=True)
class Answerers:
    """Who answers for milestones: by the key of each place that decided it; elsewhere, the usual ones."""

    chosen: Mapping[int, Collection[str]]

    @property
    def parties(self) -> Q:
        """Keep the parties, of any commitment, that answer for what names them."""
        return self._keep(_answering_parties)

    @property
    def shares(self) -> Q:
        """Keep the shares of transversal commitments that answer for their milestones."""
        return self._keep(lambda codes: Q(role__in=codes))

    def find_bodies(self, parties: Q, shares: Q) -> set[int]:
        """Return the institutions that answer, merged ones as one, of some parties and shares; two queries."""
        named = Party.objects.filter(self.parties, parties), Share.objects.filter(self.shares, shares)
        current = Coalesce("institution__merged_into", "institution")
        rows = [one.filter(institution__isnull=False).order_by().values_list(current, flat=True) for one in named]
        return {key for found in rows for key in found}

    def _keep(self, rule: Callable[[Collection[str]], Q]) -> Q:
        found = rule(USUAL_ANSWERERS)
        if self.chosen:
            found &= ~Q(**{f"{_PLACE}__in": list(self.chosen)})
        alike: dict[tuple[str, ...], list[int]] = {}  # SQLite refuses a condition of a thousand parts
        for place, codes in self.chosen.items():
            alike.setdefault(tuple(sorted(codes)), []).append(place)
        for codes, places in alike.items():
            found |= Q(**{f"{_PLACE}__in": places}) & rule(codes)
        return found


def _answering_parties(codes: Collection[str]) -> Q:
    found = Q(section__in=codes)
    if SUPERVISION not in codes:
        found &= ~Q(role=SUPERVISION)
    if SOCIETY not in codes:
        found &= ~Q(section__in=(Section.MILESTONE, Section.KEY_ACTION), institution__sector__in=ORGANISED_SOCIETY)
    return found


def find_answerers(places: Collection[int] | None = None) -> Answerers:
    """Return who answers for milestones in some places, or in every one; one query."""
    return _read_answerers(Rules.objects.all() if places is None else Rules.objects.filter(jurisdiction__in=places))


def find_answerers_of(commitments: Collection[int]) -> Answerers:
    """Return who answers in the places of some commitments, however many others have rules; one query."""
    places = Commitment.objects.filter(pk__in=commitments).values("plan__jurisdiction")
    return _read_answerers(Rules.objects.filter(jurisdiction__in=places))


def _read_answerers(rows: QuerySet[Rules]) -> Answerers:
    return Answerers({place: codes for place, codes in rows.values_list("jurisdiction", "answerers") if codes})


def find_added_answerers(rules: Rules, answerers: Collection[str]) -> list[Institution]:
    """Return the institutions that do not answer for anything public of a place, and would by other codes."""
    here = public("commitment__") & Q(**{_PLACE: rules.jurisdiction_id})
    present = rules.answerers or USUAL_ANSWERERS
    before, after = (Answerers({rules.jurisdiction_id: one}).find_bodies(here, here) for one in (present, answerers))
    return list(Institution.objects.with_unlisted().filter(pk__in=after - before).order_by("name"))


def rules_of(jurisdiction: Jurisdiction) -> Rules:
    """Return what a place decided, or the usual rules."""
    return next(iter(_select_rules(jurisdiction.pk)), None) or Rules(jurisdiction=jurisdiction)


def name_answerers(rules: Rules) -> list[str]:
    """Say in words who answers for milestones by some rules."""
    chosen = rules.answerers or USUAL_ANSWERERS
    return [str(words) for code, words in ANSWERERS.items() if code in chosen]
