"""Every change of the library."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.files import actions as files
from tequio.files.models import File
from tequio.files.queries import examine_first
from tequio.files.vocab import Licence
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.text import tidy
from tequio.people.models import Jurisdiction
from tequio.record.actions import audit, record
from tequio.training.library import events, policies, queries
from tequio.training.library.models import Material
from tequio.training.library.vocab import WORDS, MaterialKind
from tequio.training.models import Workshop
from tequio.training.policies import can_edit_workshop


@examine_first
@transaction.atomic
def save_material(
    *,
    jurisdiction: Jurisdiction,
    material: Material | None = None,
    values: Mapping[str, Any],
    workshop: Workshop | None = None,
    actor: Actor,
    at: datetime,
) -> Material:
    """Add a material to the library, and to a workshop, or change it; once it is public, with a reason.

    `values` has `vocab.WORDS`, and may have upload, publish, revision and reason. A file that is replaced is erased.
    """
    held = _lock_material(material) if material else Material(jurisdiction=jurisdiction)
    require(policies.can_edit_material(actor, held))
    cited, old = queries.write_material(held)[1] if held.is_public else "", held.file
    _fill_material(held, values)
    held.file = _take_file(held, values.get("upload"), actor, at)
    if (text := queries.write_material(held)[1]) == cited:
        return held
    held.reason = take_reason(values.get("reason", "")) if cited else ""
    held.is_public |= bool(values.get("publish"))
    held.revision += 1
    held.save()
    if old != held.file:
        _erase_file(held, old, at)
    if workshop:
        choose_materials(workshop=workshop, materials=[*workshop.materials.all(), held], actor=actor, at=at)
    about = _name_material(held)
    if cited:
        record(events.MaterialCorrected(**about, text=text, why=hash_text(held.reason)), actor=actor, at=at)
    elif held.is_public:
        record(events.MaterialPublished(**about, text=text), actor=actor, at=at)
    else:
        audit(events.MaterialDrafted(**about, after={"title": held.title}), actor=actor, at=at)
    return held


@transaction.atomic
def choose_materials(*, workshop: Workshop, materials: Collection[Material], actor: Actor, at: datetime) -> None:
    """Say which materials of the library a workshop uses."""
    require(can_edit_workshop(actor, workshop))
    place = workshop.jurisdiction
    if any(one.jurisdiction_id != place.pk for one in materials):
        raise Refused("materials", _("Choose materials of this government."))
    workshop.materials.set(materials)
    after = {"materials": [one.public_id for one in materials]}
    audit(events.MaterialsChosen(tenant=place.urn, subject=workshop.urn, after=after), actor=actor, at=at)


@transaction.atomic
def delete_material(*, material: Material, actor: Actor, at: datetime) -> None:
    """Delete a material that was never public, with its file."""
    material = _lock_material(material)
    require(policies.can_delete_material(actor, material))
    material.delete()
    _erase_file(material, material.file, at)
    audit(events.MaterialDeleted(**_name_material(material), before={"title": material.title}), actor=actor, at=at)


@transaction.atomic
def withdraw_material(*, material: Material, reason: str, actor: Actor, at: datetime) -> Material:
    """Take a material out of the library and erase its file; its page keeps the title and the reason."""
    material = _lock_material(material)
    require(policies.can_withdraw_material(actor, material))
    file, material.file, material.link = material.file, None, ""
    material.is_withdrawn, material.reason = True, take_reason(reason)
    material.save()
    _erase_file(material, file, at)
    record(events.MaterialWithdrawn(**_name_material(material), why=hash_text(material.reason)), actor=actor, at=at)
    return material


def _lock_material(material: Material) -> Material:
    return lock_row(Material.objects, material.pk)


def _name_material(material: Material) -> dict[str, Any]:
    return {"tenant": material.jurisdiction.urn, "subject": material.urn}


def _fill_material(material: Material, values: Mapping[str, Any]) -> None:
    if values.get("revision", material.revision) != material.revision:
        raise Refused(None, _("Somebody else saved this meanwhile: look at it again before you save."))
    for name in values.keys() & WORDS:
        setattr(material, name, tidy(values[name]))
    if not material.title:
        raise Refused("title", _("Write a title."))
    if material.kind not in MaterialKind.values:
        raise Refused("kind", _("Choose what it is."))
    if not material.credit:
        raise Refused("credit", _("Say whose work it is, in a few words."))
    if material.licence not in Licence.values:
        raise Refused("licence", _("Choose the licence."))
    if material.link and not material.link.lower().startswith(("https://", "http://")):
        raise Refused("link", _("Write the full link, starting with https://"))


def _take_file(material: Material, upload: Any, actor: Actor, at: datetime) -> File | None:
    """Return the file that a material has from now on: the new one, the one that it had, or none beside an address."""
    if (upload and material.link) or not (upload or material.link or material.file):
        raise Refused("upload", _("Hand in either a file or a link, but not both."))
    if not upload:
        return None if material.link else material.file
    said = {name: getattr(material, name) for name in ("title", "credit", "licence")}
    new = files.keep_file(upload=upload, **said, dated_on=None, tenant=material.jurisdiction.urn, actor=actor, at=at)
    if material.file and material.file.original_id == new.original_id:
        _erase_file(material, new, at)
        return material.file
    return new


def _erase_file(material: Material, file: File | None, at: datetime) -> None:
    if file:
        files.forget_file(file=file, tenant=material.jurisdiction.urn, actor=SYSTEM, at=at)
