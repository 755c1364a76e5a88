"""Who sees which works, and what is said of them elsewhere."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from copy import copy
from datetime import datetime
from difflib import SequenceMatcher
from typing import Any

from django.conf import settings
from django.db.models import F, Max, Q, QuerySet
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.catalogue.models import Dataset, Version
from tequio.catalogue.queries.citing import Citation
from tequio.catalogue.queries.datasets import pick_ids, public_versions
from tequio.catalogue.vocab import Standing
from tequio.gatherings.queries import Panel as Panel
from tequio.kit.actor import Actor
from tequio.kit.event import json_value
from tequio.kit.finding import Document
from tequio.kit.policy import Refused
from tequio.kit.prepared import prepared
from tequio.kit.slot import Slot
from tequio.kit.urn import parse
from tequio.lab.models import Work, list_kinds
from tequio.lab.vocab import MOST_CITING, MOST_FORKS, NAME, State, Writer
from tequio.people.electoral.queries import Outgoing
from tequio.people.models import Jurisdiction, User
from tequio.people.policies import coordinates
from tequio.people.queries import Request, account_of
from tequio.record.queries import Resolved
from tequio.record.queries.names import resolves_only

# Filled by this room's subjects: buttons, sections and cards of its front page (vocab.SECTIONS).
panels: Slot[[Jurisdiction, Actor, datetime], Panel | None] = Slot("lab.panels")


def works_of(kind: type[Work] = Work) -> QuerySet[Any]:
    """Return every work of a kind, with what its page shows."""
    return kind.objects.select_related("jurisdiction", "origin__jurisdiction", *kind.RELATED)


def published_works(kind: type[Work] = Work) -> QuerySet[Any]:
    """Return those that stand in the public list."""
    return works_of(kind).filter(state=State.PUBLISHED)


def waiting_works(place: Jurisdiction | int) -> QuerySet[Any]:
    """Return those that wait for review, the oldest first."""
    waits = Q(sent_at__isnull=False)
    for one in list_kinds().values():
        waits |= one.keep_unreviewed()
    return works_of().filter(waits, jurisdiction=place).order_by(F("sent_at").asc(nulls_last=True), "pk")


def written_by(actor: Actor, place: Jurisdiction | int) -> Q:
    """Keep the works that an actor writes: as their author, in their team, or as the coordination."""
    account, kinds = account_of(actor), list_kinds()
    if not account:
        return Q(pk__in=[])
    personal = Q(kind__in=[noun for noun, one in kinds.items() if one.WRITER is Writer.ANYBODY])
    found = personal & Q(author=account)
    for one in kinds.values():
        if shared := one.shared_with(account):
            found |= Q(pk__in=one.objects.filter(shared).values("pk"))
    return found | ~personal if coordinates(actor, place) else found


def writes_work(actor: Actor, work: Work) -> bool:
    """Tell the same of one; a query only to look into its team."""
    account, kind = account_of(actor), work.own_table
    if not account:
        return False
    if account.pk == work.author_id if kind.WRITER is Writer.ANYBODY else coordinates(actor, work.jurisdiction_id):
        return True
    return bool(shared := kind.shared_with(account)) and kind.objects.filter(shared, pk=work.pk).exists()


def works_for(actor: Actor, place: Jurisdiction, kind: type[Work] = Work) -> QuerySet[Any]:
    """Return those whose page an actor may see. Not even the coordination reads a person's draft before it is sent."""
    seen = ~Q(state=State.DRAFT) | written_by(actor, place)
    return works_of(kind).filter(
        seen | Q(sent_at__isnull=False) if coordinates(actor, place) else seen, jurisdiction=place
    )


def find_work(request: Request, kind: type[Work], public_id: str) -> Any:
    """Return the work of an address with all that its kind adds, if its reader may see it; else raise Http404."""
    seen = works_for(request.actor, request.jurisdiction, kind)
    return read_whole(get_object_or_404(seen.select_related(None) if kind is Work else seen, public_id=public_id))


def read_whole(work: Work) -> Any:
    """Return a work as one of its kind."""
    return get_object_or_404(works_of(work.own_table), pk=work.pk) if type(work) is Work else work


def lock_work[T: Work](work: T) -> T:
    """Return a work as it is now, as one of its kind, and make others wait for this transaction."""
    locked: T = read_whole(work).lock_row()
    return locked


def read_columns(work: Work) -> dict[str, Any]:
    """Return all that its writers can change, as a proposal keeps it."""
    return {name: json_value(work.serializable_value(name)) for name in (*work.TOLD, "credit")}


def read_proposal(work: Work) -> dict[str, Any]:
    """Return the values that a correction proposes; none for what it points at and is gone since."""
    values = {}
    for name, kept in work.proposal.items():
        field: Any = work._meta.get_field(name)
        if not field.is_relation or kept is None:
            values[name] = field.to_python(kept)
        elif row := field.related_model._base_manager.filter(pk=kept).first():
            values[name] = row
    return values


def preview_proposal[T: Work](work: T) -> T:
    """Return a work as its correction would leave it: to be looked at, never to be saved or remembered."""
    if not work.proposal:
        return work
    shown = copy(work)
    for name, value in read_proposal(work).items():
        setattr(shown, name, value)
    with suppress(Refused):  # whoever publishes it is told
        shown.clean()
    return shown


def preview_erasure[T: Work](work: T, version: Version) -> tuple[T, bool]:
    """Return a work and its proposal as the erasure of a version leaves them, and whether anything is left to show."""
    cleared, proposed = copy(work), copy(work)
    for name, value in read_proposal(work).items():
        setattr(proposed, name, value)
    before, is_proposed = read_columns(proposed), proposed.forget_version(version)
    news = {name: value for name, value in read_columns(proposed).items() if value != before[name]}
    cleared.proposal = {name: news.get(name, value) for name, value in work.proposal.items() if is_proposed}
    return cleared, cleared.forget_version(version)


def find_quoting_works(version: Version) -> Iterator[Work]:
    """Yield the works of a place that an erasure changes. All are read: `versions` knows no proposal and no link.

    What promotes is left to the coordination, which wrote it: no electoral period may hold back an erasure.
    """
    for kind in (one for one in list_kinds().values() if not one.PROMOTES):
        for work in kind.objects.filter(jurisdiction=version.dataset.jurisdiction_id).order_by("pk").iterator():
            cleared = preview_erasure(work, version)[0]
            if (read_columns(cleared), cleared.proposal) != (read_columns(work), work.proposal):
                yield work


def list_differences(work: Work) -> list[tuple[Any, Any, Any]]:
    """Return what a correction changes: what each field is called, what it says, and what it would say."""
    after = read_proposal(work)
    before = {
        one: getattr(work, one.name) for one in work._meta.fields if one.name in work.proposal.keys() - {"reason"}
    }
    return [
        (field.verbose_name, *_keep_changed(*(_spell_value(field, one) for one in (old, after.get(field.name, old)))))
        for field, old in before.items()
    ]


def _keep_changed(before: Any, after: Any) -> tuple[Any, Any]:
    """Leave of two texts the lines that differ: nobody finds one new word in a whole story."""
    if before == after or not (isinstance(before, str) and isinstance(after, str)):
        return before, after
    old, new = before.split("\n"), after.split("\n")
    for same in reversed(SequenceMatcher(None, old, new).get_matching_blocks()):
        del old[same.a : same.a + same.size], new[same.b : same.b + same.size]
    return "\n".join(old), "\n".join(new)


def _spell_value(field: Any, value: Any) -> Any:
    if isinstance(value, bool):
        return _("Yes") if value else _("No")
    if isinstance(value, list | dict):
        return _("See below")
    return dict(field.flatchoices).get(value, value)


def versions_used_by(work: Work) -> list[Version]:
    """Return the versions that a work rests on, also those that were withdrawn since."""
    used = work.list_versions()
    if isinstance(used, QuerySet):
        used = used.values_list("pk", flat=True)
    return _read_versions([getattr(one, "pk", one) for one in used])


@prepared
def _read_versions(keys: list[int]) -> QuerySet[Version]:
    return public_versions().defer("quality", "changes").filter(pk__in=keys).order_by("dataset__title", "number")


@prepared
def list_forks(work: int) -> QuerySet[Work]:
    """Return the newest published works that began as a copy of one."""
    return published_works().filter(origin=work).order_by("-pk")[:MOST_FORKS]


def cite_dataset(dataset: Dataset) -> list[Citation]:
    """Tell the page of a dataset which works use it, in one query."""
    using = published_works().filter(versions__dataset=dataset).annotate(number=Max("versions__number"))
    newest = using.order_by("-published_at", "-pk")[: MOST_CITING + 1]
    found = [
        Citation(f"{one.kind_label} · {one.credit}".rstrip(" ·"), one.title, one.get_absolute_url(), one.number)
        for one in newest
    ]
    if len(found) > MOST_CITING:
        url = f"{reverse('lab:works', args=[dataset.jurisdiction.slug])}?text={dataset.public_id}"
        found[-1] = Citation(NAME, _("All the works that use these data"), url)
    return found


def cite_work(work: Work) -> str:
    """Write the reference of a work in the order of APA 7: without an author, the title comes first."""
    place = work.jurisdiction
    year = place.day_of(work.published_at).year if work.published_at else _("Draft")
    title = f"{work.title} [{work.kind_label}]"
    head = f"{work.credit.rstrip('.')}. ({year}). {title}" if work.credit else f"{title}. ({year})"
    return f"{head}. {NAME}, {place.name}. {settings.BASE_URL}{work.get_absolute_url()}"


@resolves_only("work")
def resolve_works(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what works some urns name, but no draft."""
    found = works_of().filter(public_id__in=pick_ids("work", urns)).exclude(state=State.DRAFT)
    return {
        one.urn: Resolved(
            one.title,
            one.get_absolute_url(),
            one.jurisdiction.urn,
            one.urn,
            one.stands and one.own_table.TAKES_COMMENTS,
        )
        for one in found
    }


def list_findable_under(urn: str) -> list[str]:
    """Name the works that the search reads again with a thing: itself, or those that an erasure in it changed."""
    named = parse(urn)
    if named.kind == "dataset":
        cleared = Work.objects.filter(versions__dataset__public_id=named.id, versions__standing=Standing.ERASED)
        return [one.urn for one in cleared]
    return [urn] if named.kind == "work" else []


def read_findable(urns: Iterable[str]) -> Iterator[Document]:
    """Tell the search of some works."""
    for one in published_works().filter(public_id__in=pick_ids("work", urns)):
        place, text = one.jurisdiction, f"{one.summary}\n{one.kind_label}"
        yield Document(one.urn, "work", one.urn, one.title, text, one.get_absolute_url(), place.pk, place.name)


def describe_outgoing(work: Work) -> Outgoing:
    """Tell the electoral guard of a work that invites or promotes."""
    whole = read_whole(work)
    on, until = whole.span_days()
    return Outgoing(
        place=work.jurisdiction,
        subject=work.urn,
        title=work.title,
        url=work.get_absolute_url(),
        read=lambda: [getattr(whole, name) for name in (*whole.TOLD, "credit") if name != "title"],
        on=on,
        until=until,
    )


def list_personal_data(user: User) -> dict[str, Any]:
    """Return what an account wrote here, for its owner."""
    own = Work.objects.filter(author=user)
    kinds = (list_kinds()[noun] for noun in sorted(set(own.values_list("kind", flat=True))))
    works = [
        one.public_data | {name: getattr(one, name) for name in ("state", "credit", "proposal", "objection")}
        for kind in kinds
        for one in works_of(kind).filter(author=user)
    ]
    return {"works": works} if works else {}
