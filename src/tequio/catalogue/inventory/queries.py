"""Reads of a place's lines and of wanted data; who may see which."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any, cast

from django.db.models import Case, Count, F, OuterRef, Q, QuerySet, Subquery, TextField, Value, When
from django.db.models.functions import Coalesce
from django.utils.translation import gettext as _

from tequio.catalogue.inventory import vocab
from tequio.catalogue.inventory.models import LINES, Appraisal, Holding, Line, Strategy, Support, Want
from tequio.catalogue.inventory.vocab import Existence, Outcome, Quality
from tequio.catalogue.models import Dataset, Version
from tequio.catalogue.queries.datasets import of_institution, of_own_institution, pick_ids, published_datasets
from tequio.catalogue.vocab import State
from tequio.contributions.vocab import State as Spoken
from tequio.kit.actor import Actor
from tequio.kit.text import fold
from tequio.people.models import Institution, Jurisdiction
from tequio.people.policies import coordinates
from tequio.people.queries import Officer
from tequio.record.queries import Resolved
from tequio.web.counters import hash_text

MOST_ALIKE = 5
_STEM = 5  # letters that a word shares with its plural and its kin
# Words of every request, which tell none from another.
_COMMON = frozenset(
    "base bases cada como con cual cuales cuanta cuantas cuanto cuantos dato datos del desde donde entre hay "  # noqa: SIM905
    "informacion las lista los numero para por que quiero saber sin sobre sus todas todos una".split()
)
_RELATED = {
    "institution": "institution__merged_into",
    "dataset": "dataset__jurisdiction",
    "version": "version__dataset__jurisdiction",
}


@dataclass(frozen=True)
class Sum:
    """The inventory of one institution in numbers."""

    institution: Institution
    listed: int
    open: int
    closed: int
    missing: int
    poor: int
    rated: int = 0  # those whose quality is told


@dataclass(frozen=True)
class Alike:
    """What there is already of the data that somebody is about to ask for."""

    datasets: list[Dataset]
    holdings: list[Holding]
    wants: list[Want]

    def __bool__(self) -> bool:
        return bool(self.datasets or self.holdings or self.wants)


def lines_of(kind: type[Line]) -> QuerySet[Any]:
    """Return every line of a kind, with what its page and its list show."""
    ways = (way for name, way in _RELATED.items() if name in kind.TOLD)
    found: QuerySet[Any] = kind.objects.select_related("jurisdiction", *ways)
    if kind is not Holding:
        return found.all()
    existence = Case(
        When(dataset__state=State.PUBLISHED, then=Value(Existence.OPEN.value)),
        When(exists=True, then=Value(Existence.CLOSED.value)),
        default=Value(Existence.MISSING.value),
    )
    body = Coalesce("institution__merged_into__public_id", "institution__public_id")
    return cast("QuerySet[Any]", found.select_related("want__jurisdiction").annotate(existence=existence, body=body))


def published_lines(kind: type[Line]) -> QuerySet[Any]:
    """Return the lines of a kind that stand in their public list."""
    return lines_of(kind).filter(state=State.PUBLISHED)


def lines_for(actor: Actor, jurisdiction: Jurisdiction, kind: type[Line]) -> QuerySet[Any]:
    """Return the lines of a place whose page an actor may see. The draft of a review is its reviewer's alone."""
    return _add_own(actor, jurisdiction, kind, ~Q(state=State.DRAFT))


def listed_lines(actor: Actor, jurisdiction: Jurisdiction, kind: type[Line]) -> QuerySet[Any]:
    """Return the lines of a place that stand, and the drafts and withdrawn ones that an actor keeps."""
    return _add_own(actor, jurisdiction, kind, Q(state=State.PUBLISHED))


def _add_own(actor: Actor, jurisdiction: Jurisdiction, kind: type[Line], public: Q) -> QuerySet[Any]:
    found = lines_of(kind).filter(jurisdiction=jurisdiction)
    if kind is not Appraisal and coordinates(actor, jurisdiction):
        return found
    if kind is Holding:
        return found.filter(public | of_own_institution(actor))
    if kind is Appraisal and isinstance(actor, Officer):
        return found.filter(public | of_institution(actor.institution_id))
    return found.filter(public)


def write_line_text(line: Line) -> tuple[str, str]:
    """Return the public text of a line as canonical JSON, and its SHA-256 in hex: what its facts cite."""
    return line.write_text()


def holding_names(jurisdiction: Jurisdiction, *, but: int | None = None) -> set[tuple[int, str]]:
    """Return what the inventories of a place name, as institution and folded title; drafts too."""
    found = Holding.objects.filter(jurisdiction=jurisdiction).exclude(state=State.WITHDRAWN)
    if but is not None:
        found = found.exclude(pk=but)
    rows = found.values_list(Coalesce("institution__merged_into", "institution"), "title")
    return {(body, fold(title)) for body, title in rows}


def sum_holdings(jurisdiction: Jurisdiction) -> list[Sum]:
    """Count the public inventory of each institution of a place, by name; two queries."""
    counts: defaultdict[str, Counter[str]] = defaultdict(Counter)
    rows = published_lines(Holding).filter(jurisdiction=jurisdiction).values_list("body", "existence", "quality")
    for body, existence, quality in rows:
        counts[body].update(("listed", existence, quality, "rated" if quality else ""))
    bodies = Institution.objects.listed().filter(public_id__in=counts).select_related("jurisdiction")
    return [
        Sum(one, *(counts[one.public_id][word] for word in ("listed", *Existence.values, Quality.POOR, "rated")))
        for one in sorted(bodies, key=lambda one: fold(one.name))
    ]


def appraisals_of(version: Version) -> QuerySet[Appraisal]:
    """Return the public reviews of a version."""
    return published_lines(Appraisal).filter(version=version).order_by("-pk")


def own_appraisal(actor: Actor, version: Version) -> Appraisal | None:
    """Return the review of a version that an actor's institution has written, unless it withdrew it."""
    if not isinstance(actor, Officer):
        return None
    found: QuerySet[Appraisal] = lines_of(Appraisal).filter(of_institution(actor.institution_id), version=version)
    return found.exclude(state=State.WITHDRAWN).first()


def strategy_for(actor: Actor, jurisdiction: Jurisdiction) -> Strategy | None:
    """Return the strategy that stands in a place, if an actor may see it."""
    found: QuerySet[Strategy] = lines_for(actor, jurisdiction, Strategy)
    return found.exclude(state=State.WITHDRAWN).first()


def wants() -> QuerySet[Any]:
    """Return every want, with how many `supports` it has and its `standing` (vocab.STANDINGS)."""
    counted = Support.objects.filter(want=OuterRef("pk")).values("want").annotate(n=Count("pk")).values("n")
    asked, held = Q(holding=None), Q(holding__dataset__state=State.PUBLISHED)
    standing = Case(
        When(held | (asked & Q(dataset__state=State.PUBLISHED)), then=Value(Outcome.OPENED.value)),
        When(Q(outcome=Outcome.OPENED) | Q(holding__dataset__isnull=False), then=Value(vocab.TAKEN_BACK)),
        When(Q(holding__exists=True, outcome__in=("", Outcome.MISSING)), then=Value(vocab.HELD)),
        When(~Q(outcome=""), then=F("outcome")),
        When(contribution__answered_at__isnull=False, then=Value(vocab.ANSWERED)),
        When(asked, then=Value(vocab.WAITING)),
        default=Value(Outcome.MISSING.value),
    )
    found = Want.objects.select_related(
        "jurisdiction",
        "contribution",
        "institution__merged_into",
        "dataset__jurisdiction",
        "holding__jurisdiction",
        "holding__dataset__jurisdiction",
    )
    return found.annotate(supports=Coalesce(Subquery(counted), 0), standing=standing)


def shown_wants() -> QuerySet[Any]:
    """Return the wants of the public list: none whose words were hidden, erased or withdrawn."""
    return wants().filter(Q(contribution__state=Spoken.SHOWN) | Q(holding__state=State.PUBLISHED))


def promises_of(officer: Officer) -> QuerySet[Want]:
    """Return what an officer's institution said that it would open, and has not."""
    own = of_institution(officer.institution_id) | Q(institution=None, office__institution=officer.institution_id)
    return shown_wants().filter(own, Q(standing=Outcome.WILL_OPEN))


def support_keys(want: Want, supporter: Sequence[str]) -> list[str]:
    """Return what is kept of somebody who supports a want, for each of the names that she goes by."""
    return [hash_text(f"support {want.public_id} {name}") for name in supporter]


def mark_supported(supporter: Sequence[str], found: Iterable[Any]) -> None:
    """Set on some wants whether somebody supports each (`is_mine`); one query."""
    keys = {one: support_keys(one, supporter) for one in found}
    given = Support.objects.filter(key__in=[key for some in keys.values() for key in some])
    mine = set(given.values_list("want", flat=True))
    for one in keys:
        one.is_mine = one.pk in mine


def find_alike(jurisdiction: Jurisdiction, words: str) -> Alike:
    """Return the datasets, lines of inventories and wants whose names are most like some words."""
    stems, here = _stems_of(words), {"jurisdiction": jurisdiction}
    held = published_lines(Holding).filter(existence=Existence.CLOSED, want=None, **here)
    name = Coalesce("contribution__text", "holding__title", output_field=TextField())
    return Alike(
        _keep_nearest(published_datasets().filter(**here), F("title"), stems),
        _keep_nearest(held, F("title"), stems),
        _keep_nearest(shown_wants().filter(**here), name, stems),
    )


def _stems_of(words: str) -> set[str]:
    found = (word for word in re.findall(r"[^\W\d_]{3,}", fold(words)) if word not in _COMMON)
    return {word.removesuffix("s").removesuffix("e")[:_STEM] for word in found}


def _keep_nearest(rows: QuerySet[Any], name: Any, stems: set[str]) -> list[Any]:
    """Keep the rows whose name shares most words with a request: a third of those of the shorter one, or more."""
    shared = Counter[int]()
    for key, words in rows.order_by("-pk").values_list("pk", name):
        own = _stems_of(words.partition("\n")[0])
        if (count := len(own & stems)) and count * 3 >= min(len(own), len(stems)):
            shared[key] = count
    keys = [key for key, _count in shared.most_common(MOST_ALIKE)]
    return sorted(rows.filter(pk__in=keys), key=lambda one: keys.index(one.pk))


def resolve_inventory(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what lines and wants some urns name. A want never goes by a stranger's words: mails and indexes keep it."""
    urns, found = list(urns), {}
    for kind in LINES.values():
        if ids := pick_ids(kind.__name__.lower(), urns):
            for one in lines_of(kind).filter(public_id__in=ids).exclude(state=State.DRAFT):
                found[one.urn] = Resolved(str(one), one.get_absolute_url(), one.jurisdiction.urn, one.urn)
    ids = pick_ids("want", urns)
    for one in Want.objects.filter(public_id__in=ids).select_related("jurisdiction", "holding") if ids else ():
        title = one.holding.title if one.holding else _("Request for data")
        found[one.urn] = Resolved(
            title,
            one.get_absolute_url(),
            one.jurisdiction.urn,
            one.urn,
            is_open=True,
            button=_("See the request and its support"),
        )
    return found


def find_answering(urns: Iterable[str]) -> dict[str, frozenset[int]]:
    """Say which institution answers what is said about some wants."""
    found = Want.objects.filter(public_id__in=pick_ids("want", urns)).select_related("institution")
    return {one.urn: frozenset({one.institution.current_id}) for one in found if one.institution}
