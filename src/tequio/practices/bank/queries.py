"""Reads of the bank."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from django.db.models import Case, CharField, Count, F, OuterRef, Q, QuerySet, Subquery, Value, When
from django.db.models.functions import Coalesce
from django.utils.translation import gettext_lazy as _

from tequio.kit.canonical import encode_document
from tequio.kit.finding import Document, Source
from tequio.kit.proactive import GuideExercise, Progress, guide_exercises, pledged_practices
from tequio.kit.urn import parse
from tequio.people.models import Jurisdiction
from tequio.people.vocab import Level
from tequio.plans.models import Commitment
from tequio.plans.vocab import State
from tequio.practices.bank.models import PracticeCopy, PracticeSheet
from tequio.practices.bank.vocab import (
    ENGLISH,
    FACTS,
    HEADINGS,
    SPANISH,
    TEXTS,
    NationalRelation,
    PracticeTag,
    SheetState,
)
from tequio.practices.checks import name_choices
from tequio.practices.vocab import Component
from tequio.record import queries as record
from tequio.record.queries import Resolved
from tequio.web.ways import Link


@dataclass(frozen=True)
class Passage:
    """A text of a sheet, in the `language` in which it is there."""

    heading: Any
    text: str
    language: str


def find_pledged() -> QuerySet[Any]:
    """Return the practices that institutions pledged in public."""
    (found,) = pledged_practices.ask()
    return found


def _ask_pledge(theirs: str, own: str) -> Case:
    said = Subquery(find_pledged().filter(key=OuterRef("pledged")).values(theirs)[:1])
    return Case(
        When(pledged="", then=F(own)),
        default=Coalesce(said, Value(""), output_field=CharField()),
        output_field=CharField(),
    )


def sheets() -> QuerySet[PracticeSheet]:
    """Return every sheet, with what its page and its lists show."""
    copies = PracticeCopy.objects.filter(sheet=OuterRef("pk"), is_accepted=True).order_by().values("sheet")
    more: dict[str, Any] = {
        "copied": Coalesce(Subquery(copies.annotate(n=Count("pk")).values("n")), 0),
        "seen_at": _ask_pledge("url", "link"),
        "standing": _ask_pledge("progress", "progress"),
    }
    related = ("jurisdiction", "institution__jurisdiction", "commitment__plan__jurisdiction", "application")
    found: QuerySet[PracticeSheet] = PracticeSheet.objects.select_related(*related).annotate(**more)
    return found


def published_sheets() -> QuerySet[PracticeSheet]:
    """Return the sheets that are in the bank."""
    return sheets().filter(state=SheetState.PUBLISHED)


def replications_in(place: Jurisdiction) -> QuerySet[PracticeSheet]:
    """Return what replicates or complements a national commitment, in a place and in those within it."""
    within = Q(jurisdiction=place) | Q(jurisdiction__parent=place) | Q(jurisdiction__parent__parent=place)
    return published_sheets().filter(within).exclude(relation="")


def count_replications(place: Jurisdiction) -> dict[str, int]:
    """Count them, by relation (R154)."""
    return replications_in(place).aggregate(
        **{one: Count("pk", filter=Q(relation=one)) for one in NationalRelation.values}
    )


def count_sheets(place: Jurisdiction) -> dict[str, int]:
    """Count the practices of a place, those that a jury recognised, and their copies."""
    return PracticeSheet.objects.filter(jurisdiction=place, state=SheetState.PUBLISHED).aggregate(
        practices=Count("pk", distinct=True),
        recognised=Count("pk", distinct=True, filter=~Q(award="")),
        copied=Count("copies", filter=Q(copies__is_accepted=True)),
    )


def national_commitments() -> QuerySet[Commitment]:
    """Return the public commitments of the national plans of this site."""
    return Commitment.objects.filter(
        plan__jurisdiction__level=Level.COUNTRY, state=State.PUBLISHED, plan__state=State.PUBLISHED
    )


def list_exercises(place: Jurisdiction) -> list[GuideExercise]:
    """Return the exercises of the guides of a place, and of the one that it lies in."""
    return [one for found in guide_exercises.ask([place.pk, place.parent_id or place.pk]) for one in found]


def read_passages(sheet: PracticeSheet, language: str) -> list[Passage]:
    """Return the texts of a sheet, its title first. What nobody wrote in English stays in Spanish."""
    english = sheet.english if language == ENGLISH else {}
    return [
        Passage(HEADINGS[name], english.get(name, spanish), ENGLISH if name in english else SPANISH)
        for name in TEXTS[sheet.kind]
        if (spanish := getattr(sheet, name))
    ]


def list_facts(sheet: PracticeSheet) -> list[tuple[str, Link, str]]:
    """Return what else a sheet says, for page and paper: heading, words, and their language if people wrote them."""
    call = sheet.application.call.edit_link if sheet.application else None
    said = [
        (_("Sector"), Link(sheet.get_sector_display(), ""), ""),
        (_("Reach of the practice"), Link(sheet.get_scope_display(), ""), ""),
        (_("Components that it has"), Link(name_choices(Component, sheet.components), ""), ""),
        (_("What it is good for"), Link(name_choices(PracticeTag, sheet.tags), ""), ""),
        (_("How it stands"), Link(dict(Progress.choices).get(sheet.standing), ""), ""),
        (_("Where it can be seen"), Link(sheet.seen_at, sheet.seen_at), ""),
        (sheet.get_relation_display(), sheet.national, SPANISH),
        (_("Source"), call or Link(sheet.source, ""), SPANISH),
    ]
    if sheet.pledged:
        found = find_pledged().filter(key=sheet.pledged).first()
        link = (
            Link(found.title, found.pledge.get_absolute_url()) if found else Link(_("Its pledge no longer has it"), "")
        )
        said.append((_("A practice that was pledged"), link, SPANISH if found else ""))
    for one in list_exercises(sheet.jurisdiction) if sheet.exercises else ():
        if one.urn in sheet.exercises:
            said.append((_("Exercise of the guide"), Link(f"{one.guide}: {one.text}", one.url), SPANISH))
    return [(str(heading), Link(str(link.text), link.url), language) for heading, link, language in said if link.text]


def describe_copies(sheet: PracticeSheet) -> list[dict[str, str]]:
    """Return who is known to have repeated a practice."""
    return [one.public_data for one in sheet.copies.all() if one.is_accepted]


def name_related(sheet: PracticeSheet, name: str) -> str | None:
    """Return the urn of what a sheet points at."""
    return getattr(getattr(sheet, name), "urn", None)


def write_text(sheet: PracticeSheet) -> tuple[str, str]:
    """Return the public text of a sheet as canonical JSON, and its SHA-256 in hex: what its facts cite."""
    names = (*HEADINGS, *FACTS, "kind", "award", "prize", "english", "link", "progress", "pledged")
    told = {name: getattr(sheet, name) for name in names}
    told |= {name: name_related(sheet, name) for name in ("jurisdiction", "institution", "commitment", "application")}
    return encode_document(told | {"type": "practice", "id": sheet.urn, "copies": describe_copies(sheet)})


def is_altered(sheet: PracticeSheet) -> bool:
    """Tell whether a sheet of the bank says anything else than what its newest entry cites."""
    if sheet.state != SheetState.PUBLISHED:
        return False
    truths = record.judge_entries(record.chain_of(sheet.urn, most=1)[:1])
    return [one.statement.data.get("text") for one in truths if one.statement] != [write_text(sheet)[1]]


def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what practices some urns name: the public ones."""
    return {
        one.urn: Resolved(one.title, one.get_absolute_url(), **one.envelope)
        for one in _sheets_by_urn(urns)
        if one.is_public
    }


def findable_sheets() -> Source:
    """Return how practices are found by the site search."""
    return Source(
        kinds={"practice": (_("Bank of practices"), 6)},
        read=_read_documents,
        under=lambda subject: iter([subject] if parse(subject).kind == "practice" else []),
        every=lambda: (one.urn for one in PracticeSheet.objects.filter(state=SheetState.PUBLISHED).order_by("pk")),
    )


def _sheets_by_urn(urns: Iterable[str]) -> Iterable[PracticeSheet]:
    prefix = record.urn("practice", "")
    asked = [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]
    return PracticeSheet.objects.filter(public_id__in=asked).select_related("jurisdiction") if asked else ()


def _read_documents(urns: Iterable[str]) -> Iterator[Document]:
    for one in _sheets_by_urn(urns):
        if one.state == SheetState.PUBLISHED:
            texts, place = (
                [*(it.text for it in read_passages(one, SPANISH)[1:]), *one.english.values()],
                one.jurisdiction,
            )
            yield Document(
                one.urn, "practice", one.urn, one.title, "\n".join(texts), one.get_absolute_url(), place.pk, place.name
            )
