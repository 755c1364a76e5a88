"""What the bank says in the pages of others."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime

from django.db.models import Q
from django.utils.translation import gettext as _

from tequio.contributions.finds.queries import TypedTexts, typed_texts
from tequio.copies.queries import Citation, citations
from tequio.kit import finding
from tequio.kit.actor import SYSTEM
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.duty import Duty
from tequio.people import queries as people
from tequio.practices.applications.models import Application
from tequio.practices.applications.queries import erasers
from tequio.practices.bank import actions, policies, queries
from tequio.practices.bank.lists import PRACTICES
from tequio.practices.bank.models import PracticeCopy, PracticeSheet
from tequio.practices.bank.vocab import TEXTS, SheetState
from tequio.record import queries as record


def fill() -> None:
    """Speak in the slots below."""
    typed_texts.add(list_typed_texts)
    record.resolvers.add(queries.resolve_urns)
    finding.sources.add(queries.findable_sheets)
    dictionaries.add(lambda: PRACTICES.fields)
    open_tables.add(lambda: [PRACTICES.open_table(part="practices")])
    people.duties.add_if_used(list_duties)
    erasers.add(erase_banked_words)
    citations.add(
        lambda: [
            Citation(queries.published_sheets(), "link"),
            Citation(queries.published_sheets(), "commitment_url"),
            Citation(
                PracticeCopy.objects.filter(is_accepted=True, sheet__in=queries.published_sheets()), "url", "sheet"
            ),
        ]
    )


def erase_banked_words(application: Application, names: Collection[str], at: datetime) -> None:
    """Erase the sheet that repeats what is erased of an application."""
    for sheet in PracticeSheet.objects.filter(application=application):
        if "text" in names or ("name" in names and sheet.author):
            actions.erase_sheet(sheet=sheet, actor=SYSTEM, at=at)


def list_duties(officer: people.Officer, _at: datetime) -> list[Duty]:
    """Lead an institution to its drafts, and those who read copies to the sheets on which some wait; one query."""
    own = PracticeSheet.answered_by(people.institution_and_merged(officer.institution_id))
    owed = own & Q(state=SheetState.DRAFT)
    if policies.reads_copies(officer):
        owed |= ~own & Q(pk__in=PracticeCopy.objects.filter(is_accepted=False).values("sheet"))
    found = PracticeSheet.objects.filter(owed, jurisdiction=officer.jurisdiction_id).select_related("jurisdiction")
    return [
        Duty(
            uid=f"{one.urn}:{'copies' if one.is_public else 'publish'}",
            kind=_("Bank of practices"),
            what=_("Somebody says that they copied it") if one.is_public else _("Its sheet is still a draft"),
            url=one.get_absolute_url(),
            about=one.title,
            step=_("Open the sheet"),
            is_awaited=one.is_public,
        )
        for one in found.order_by("pk")
    ]


def list_typed_texts() -> list[TypedTexts]:
    """Name what comes to the bank from applications, and from whoever copied a practice."""
    worded = ("title", "author", *dict.fromkeys(name for names in TEXTS.values() for name in names))
    return [
        TypedTexts(PracticeSheet, _("Bank of practices"), worded, lambda rows: rows.filter(state=SheetState.PUBLISHED)),
        TypedTexts(
            PracticeCopy,
            _("Bank of practices"),
            ("organisation", "place", "text"),
            lambda rows: rows.filter(is_accepted=True, sheet__state=SheetState.PUBLISHED),
            "sheet__jurisdiction",
            lambda row: row.sheet.get_absolute_url(),
        ),
    ]
