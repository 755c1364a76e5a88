"""What this subject says in the pages of others."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime
from typing import Any

from django.conf import settings
from django.utils.translation import gettext as _

from tequio.catalogue.queries.citing import citers
from tequio.files.queries import Use, blacked_out, judges, uses, visibility
from tequio.gatherings.queries import REPORT, Panel, manages
from tequio.kit.actor import SYSTEM, Actor
from tequio.paper.writing import Block, Heading, Paragraph
from tequio.people.queries import Officer
from tequio.record.queries.beside import returned
from tequio.training.cards import actions, queries
from tequio.training.cards.events import PictureErased
from tequio.training.cards.models import GalleryPicture
from tequio.training.cards.vocab import ON_THE_PAGE
from tequio.training.models import Workshop
from tequio.training.policies import can_manage_workshop
from tequio.training.queries import copiers, panels, report_sections, tools
from tequio.web.ways import Link


def fill() -> None:
    """Speak in the slots below."""
    tools.add(lambda one: [Link(_("Data cards"), one.address("cards")), Link(_("Gallery"), one.address("gallery"))])
    panels.add(show_exercise)
    copiers.add(_copy_cards)
    report_sections.add(report_gallery)
    citers.add(queries.cite_dataset)
    visibility.add(queries.show_picture_files)
    judges.add(_find_judged)
    blacked_out.add(lambda file, at: actions.erase_preview(file=file, actor=SYSTEM, at=at))
    uses.add(_find_uses)
    returned.add(repeat_taking_down)


def show_exercise(workshop: Workshop, actor: Actor, at: datetime) -> Panel | None:
    """Show the first pictures on a workshop's page, and lead to the rest and to the public cards."""
    del actor, at
    told = {
        "pictures": list(queries.pictures_of(workshop)[:ON_THE_PAGE]),
        "has_cards": queries.cards_of(workshop).filter(is_public=True).exists(),
    }
    return Panel(REPORT + 12, "training/cards/_panel.html", told) if any(told.values()) else None


def report_gallery(workshop: Workshop) -> list[Block]:
    """Lead from the report to the gallery. It holds no picture: it is for ever, and a consent is not."""
    if not queries.pictures_of(workshop).exists():
        return []
    says = _("The pictures, with their descriptions and credits, are in the gallery: %(address)s")
    return [
        Heading(_("What the teams built")),
        Paragraph(says % {"address": settings.BASE_URL + workshop.address("gallery")}),
    ]


def repeat_taking_down(type: str, body: dict[str, Any]) -> None:
    """Erase once more a picture whose erasure came back from the public log after a restore."""
    if type == PictureErased.name:
        actions.erase_picture_again(
            public_id=body["data"]["picture"], actor=SYSTEM, at=datetime.fromisoformat(body["at"])
        )


def _copy_cards(workshop: Workshop, like: Workshop, actor: Actor, at: datetime) -> None:
    for one in queries.cards_of(like):
        columns = {"grouped": one.grouped.position, "summed": one.summed.position if one.summed else None}
        values = {"topic": one.topic, "question": one.question, "size": one.size, **columns}
        actions.save_card(workshop=workshop, version=one.version, values=values, actor=actor, at=at)


def _find_workshops(files: Collection[int]) -> dict[int, Workshop]:
    found = GalleryPicture.objects.filter(file__in=files).select_related("workshop__gathering__jurisdiction")
    return {one.file_id: one.workshop for one in found}


def _find_judged(files: Collection[int], actor: Actor) -> set[int]:
    if isinstance(actor, Officer) and not (actor.jurisdiction_id and manages(actor, actor.jurisdiction_id)):
        return set()
    return {pk for pk, one in _find_workshops(files).items() if can_manage_workshop(actor, one)}


def _find_uses(files: Collection[int]) -> dict[int, Use]:
    return {pk: Use(str(one), one.address("gallery")) for pk, one in _find_workshops(files).items()}
