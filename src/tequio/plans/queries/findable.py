"""Plans, commitments and milestones as the site search finds them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import chain

from django.db.models import Prefetch, QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import SYSTEM
from tequio.kit.finding import Document, Source
from tequio.kit.urn import parse
from tequio.plans.models import ActionPlan, Classification, Commitment, ExtraSection, KeyAction, Milestone
from tequio.plans.queries.visible import commitments_visible_to, plans_visible_to
from tequio.plans.vocab import TEXTS, Scheme
from tequio.record import queries as record

_CHUNK = 1000


def findable_plans() -> Source:
    """Return how this room's things are found."""
    kinds = {
        "plan": (_("Plans"), 1),
        "commitment": (_("Commitments"), 2),
        "milestone": (_("Milestones and activities"), 4),
    }
    return Source(kinds=kinds, read=_read_documents, under=_urns_under, every=_all_urns)


def _read_documents(urns: Iterable[str]) -> Iterator[Document]:
    ids: dict[str, list[str]] = {"plan": [], "commitment": [], "milestone": []}
    for name in map(parse, urns):
        ids[name.kind].append(name.id)
    if ids["plan"]:
        yield from map(_describe_plan, plans_visible_to(SYSTEM).filter(public_id__in=ids["plan"]))
    if ids["commitment"]:
        found = commitments_visible_to(SYSTEM).filter(public_id__in=ids["commitment"])
        groups = Classification.objects.filter(term__scheme=Scheme.VULNERABLE_GROUP).select_related("term")
        rows = list(found.prefetch_related("parties", "objectives", Prefetch("classifications", groups)))
        texts = _read_headed_texts(rows)
        yield from (_describe_commitment(one, texts[one.pk]) for one in rows)
    if ids["milestone"]:
        leaves = (
            _public_milestones().filter(public_id__in=ids["milestone"]).select_related("commitment__plan__jurisdiction")
        )
        yield from map(_describe_milestone, leaves.prefetch_related("means"))


def _urns_under(subject: str) -> Iterator[str]:
    name = parse(subject)
    commitments = Commitment.objects.none()
    if name.kind == "plan":
        yield subject
        commitments = Commitment.objects.filter(plan__public_id=name.id)
    elif name.kind == "commitment":
        commitments = Commitment.objects.filter(public_id=name.id)
    yield from _list_urns("commitment", commitments)
    yield from _list_urns("milestone", Milestone.with_dropped.filter(commitment__in=commitments))


def _all_urns() -> Iterable[str]:
    plans = plans_visible_to(SYSTEM)
    return chain(
        _list_urns("plan", plans),
        _list_urns("commitment", commitments_visible_to(SYSTEM)),
        _list_urns("milestone", _public_milestones()),
    )


def _public_milestones() -> QuerySet[Milestone]:
    return Milestone.objects.filter(commitment__in=commitments_visible_to(SYSTEM).order_by().values("pk"))


def _list_urns(kind: str, found: QuerySet[ActionPlan] | QuerySet[Commitment] | QuerySet[Milestone]) -> Iterator[str]:
    ids = found.order_by("pk").values_list("public_id", flat=True)
    return (record.urn(kind, one) for one in ids.iterator(_CHUNK))


def _describe_plan(plan: ActionPlan) -> Document:
    place = plan.jurisdiction
    text = f"{plan.description}\n{plan.forum}"
    return Document(plan.urn, "plan", plan.urn, plan.name, text, plan.get_absolute_url(), place.pk, place.name)


def _read_headed_texts(commitments: list[Commitment]) -> dict[int, list[str]]:
    """Return the key actions and the other sections of some commitments; one query."""
    actions = KeyAction.objects.filter(commitment__in=commitments).order_by()
    sections = ExtraSection.objects.filter(commitment__in=commitments).order_by()
    rows = actions.values_list("commitment", "order", "title", "objective")
    found: dict[int, list[str]] = {one.pk: [] for one in commitments}
    for key, _order, heading, text in sorted(
        rows.union(sections.values_list("commitment", "order", "heading", "text")).order_by()
    ):
        found[key].append(f"{heading}\n{text}")
    return found


def _describe_commitment(one: Commitment, headed_texts: list[str]) -> Document:
    said = [one.lede, *(getattr(one, column) for column in TEXTS), one.aliases]
    said += [party.name for party in one.parties.all()]
    said += [link.term.name_es for link in one.classifications.all()]
    said += [objective.text for objective in one.objectives.all()]
    said += headed_texts
    place = one.plan.jurisdiction
    text = "\n".join(filter(None, [*said, place.name]))
    where = f"{one.plan.name}, {place.name}"
    return Document(one.urn, "commitment", one.urn, one.title, text, one.get_absolute_url(), place.pk, where)


def _describe_milestone(leaf: Milestone) -> Document:
    text = "\n".join(filter(None, [leaf.purpose, *(means.text for means in leaf.means.all())]))
    whole = leaf.commitment
    url = leaf.get_absolute_url()
    return Document(leaf.urn, "milestone", whole.urn, leaf.title, text, url, whole.plan.jurisdiction_id, whole.title)
