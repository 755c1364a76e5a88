"""Every change of the library."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _
from django.utils.translation import ngettext

from tequio.files import actions as files
from tequio.files.models import File
from tequio.files.queries import examine_first
from tequio.files.vocab import Licence
from tequio.gatherings.policies import can_manage_gatherings
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.policy import Decision, Refused, require
from tequio.kit.text import tidy
from tequio.people.actions import ErasableWorkflow
from tequio.people.models import Jurisdiction
from tequio.record.actions import audit
from tequio.training.library import events, queries
from tequio.training.library.models import Material
from tequio.training.library.vocab import WORDS, MaterialKind
from tequio.training.models import Workshop
from tequio.training.policies import can_edit_workshop


class MaterialWorkflow(ErasableWorkflow[Material]):
    """The life of a material. A file that is replaced or deleted is erased; a withdrawn one, unless it is kept."""

    model = Material
    drafted, deleted = events.MaterialDrafted, events.MaterialDeleted
    published, corrected, withdrawn = events.MaterialPublished, events.MaterialCorrected, events.MaterialWithdrawn
    erased = events.MaterialErased

    def can_keep(self, actor: Actor, item: Material) -> Decision:
        return can_manage_gatherings(actor, item.jurisdiction_id)

    def fill(self, item: Material, values: Mapping[str, Any], at: datetime) -> None:
        """Take `vocab.WORDS`, and the `file` that `save_material` kept, or None."""
        _fill_material(item, values)
        _replace_file(item, values["file"], at)

    def hash_words(self, item: Material) -> str:
        return queries.write_material(item)[1]

    def list_warnings(self, item: Material, step: str) -> Iterable[Any]:
        if step == "erase":
            yield _("Its file is erased. Its page stays, with the title and the reason.")
        elif step == "withdraw" and (n := item.workshops.count()):
            yield ngettext("It leaves %(n)s workshop.", "It leaves %(n)s workshops.", n) % {"n": n}

    def prepare(self, item: Material, step: str, actor: Actor, at: datetime) -> None:
        if step in {"erase", "delete"}:
            item.link = ""
            _replace_file(item, None, at)


WORKFLOW = MaterialWorkflow()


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

    `values` has `vocab.WORDS`, and may have upload, publish, revision and reason.
    """
    by: dict[str, Any] = {"actor": actor, "at": at}
    tried = WORKFLOW.lock(material) if material else Material(jurisdiction=jurisdiction)
    require(WORKFLOW.can_change(actor, tried))
    _fill_material(tried, values)
    values = {**values, "file": _take_file(tried, values.get("upload"), actor, at)}
    if material:
        why = {name: values[name] for name in values.keys() & {"reason", "revision"}}
        material = WORKFLOW.change(item=material, values=values, **why, **by)
    else:
        material = WORKFLOW.draft(jurisdiction=jurisdiction, values=values, **by)
    if workshop:
        choose_materials(workshop=workshop, materials=[*workshop.materials.all(), material], **by)
    return WORKFLOW.publish(item=material, **by) if values.get("publish") else material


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


def _fill_material(material: Material, values: Mapping[str, Any]) -> None:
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


def _replace_file(material: Material, file: File | None, at: datetime) -> None:
    old, material.file = material.file, file
    if old and old != file:
        material.save()
        _erase_file(material, old, at)


def _erase_file(material: Material, file: File, at: datetime) -> None:
    files.forget_file(file=file, tenant=material.jurisdiction.urn, actor=SYSTEM, at=at)
