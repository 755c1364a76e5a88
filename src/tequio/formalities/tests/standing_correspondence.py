"""What letters add to the standing world."""

from __future__ import annotations

from datetime import datetime, time
from types import SimpleNamespace

from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.formalities.correspondence import actions
from tequio.formalities.tests import worlds_letters as worlds


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a public letter with a stamp, a routing and an annex; a private one; a draft, an issued one, a template."""
    who, on = {"actor": world.coordination, "at": at}, world.jurisdiction.day_of(at)
    letter = world.oficio = worlds.published(world, at, number="OF/100/2023", copies="Archivo")
    stamp = {"office": "Oficialía de Partes", "on": on, "time": time(8, 30)}
    world.oficio_stamp = actions.stamp_letter(letter=letter, values=stamp, **who)
    world.oficio_routing = actions.route_letter(letter=letter, values={"office": world.liaison.office, "on": on}, **who)
    upload = SimpleUploadedFile("anexo.txt", b"Anexo del oficio.\n")
    world.oficio_annex = actions.attach_file(letter=letter, upload=upload, title="Nombramiento", **who)
    world.oficio_private = worlds.registered(world, at, number="OF/101/2023", subject="Asunto reservado")
    world.oficio_unit = worlds.unit(world, at)
    world.oficio_issued = worlds.issued(world, at, world.oficio_unit)
    world.oficio_draft = worlds.drafted(world, at, world.oficio_unit, subject="Borrador de un oficio")
    said = {"name": "Aviso", "subject": "Aviso de {tema}", "text": "Le aviso de {tema}."}
    world.oficio_template = actions.save_template(jurisdiction=world.jurisdiction, values=said, **who)
