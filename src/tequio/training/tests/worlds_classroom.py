"""A workshop that takes place today, with people who came, cards and pictures."""

from __future__ import annotations

from datetime import datetime
from io import BytesIO
from types import SimpleNamespace
from typing import Any

from django.core import mail
from django.core.files.uploadedfile import SimpleUploadedFile
from PIL import Image

from tequio.catalogue.models import Version
from tequio.gatherings.registration.actions import check_in
from tequio.gatherings.tests.worlds_forum import offer, register, walk_in
from tequio.jobs.worker import drain
from tequio.people.tests.kept import kept
from tequio.training.cards import actions
from tequio.training.cards.models import DataCard, GalleryPicture
from tequio.training.tests import worlds

HOLDER = "Fulana Núñez <b>"
CAPTION = {"alt": "Tres torres de bloques", "credit": "Mesa del fondo", "licence": "cc-by-4.0", "consent": "makers"}


def hold_class(world: SimpleNamespace, at: datetime, **values: Any) -> None:
    """Add `classroom`: two registered and came, four came without an address, one stayed away."""
    world.classroom = worlds.announced(world, at, **values)
    world.class_list = offer(world, world.classroom.gathering, at)
    world.pupils = [register(world.class_list, at, n, name=name)[0] for n, name in enumerate((HOLDER, "Mengano Ruiz"))]
    world.absent, _token = register(world.class_list, at, 2)
    for one in world.pupils:
        check_in(registration=one, table=None, actor=world.coordination, at=at)
    walk_in(world, world.class_list, at, 4)


@kept
def classroom(at: datetime) -> SimpleNamespace:
    """Return a place with such a workshop; `by` is its coordination, now."""
    world = worlds.nuevo_leon(at)
    hold_class(world, at)
    world.by = {"actor": world.coordination, "at": at}
    return world


def make_card(
    world: SimpleNamespace, version: Version, at: datetime, by: str = "tema", adds: str = "", **more: Any
) -> DataCard:
    """Write a card, by the names of its columns."""
    places = dict(version.columns.values_list("name", "position"))
    values = {
        "topic": "Solicitudes",
        "question": "¿Qué se pregunta?",
        "grouped": places[by],
        "summed": places.get(adds),
    }
    return actions.save_card(
        workshop=world.classroom, version=version, values=values | more, actor=world.coordination, at=at
    )


def take_photograph(width: int = 40) -> SimpleUploadedFile:
    """Return a photograph whose name and metadata tell who took it."""
    written, exif = BytesIO(), Image.Exif()
    exif[0x013B] = "Zutana"
    Image.new("RGB", (width, 30), "teal").save(written, "JPEG", exif=exif)
    return SimpleUploadedFile("Zutana.JPG", written.getvalue())


def show_picture(world: SimpleNamespace, at: datetime, **more: Any) -> GalleryPicture:
    """Publish a photograph."""
    values = CAPTION | {"upload": take_photograph(), "shows_personal_data": False} | more
    return actions.publish_picture(workshop=world.classroom, values=values, actor=world.coordination, at=at)


def read_letters(subject: str) -> list[Any]:
    """Let what waits leave, and return the mails with some words in their subject, by address."""
    mail.outbox.clear()
    drain()
    return sorted((one for one in mail.outbox if subject in one.subject), key=lambda one: one.to)
