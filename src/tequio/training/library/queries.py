"""Reads of the library, and who sees its files."""

from __future__ import annotations

from collections.abc import Collection

from django.db.models import Q, QuerySet
from django.shortcuts import get_object_or_404
from django.utils.translation import gettext_lazy as _

from tequio.files.queries import Use
from tequio.gatherings.queries import manages
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.people.queries import Request
from tequio.training.library.models import Material
from tequio.training.library.vocab import WORDS
from tequio.training.queries.findable import Findable


def kept_materials() -> QuerySet[Material]:
    """Return what is in the libraries, drafts too."""
    return Material.objects.filter(is_withdrawn=False).select_related("jurisdiction", "file__public_copy")


def managed_materials() -> QuerySet[Material]:
    """Return what the keepers of a library find in it: also what was withdrawn and can come back."""
    return Material.objects.filter(Q(is_withdrawn=False) | Q(is_kept=True)).select_related(
        "jurisdiction", "file__public_copy"
    )


def public_materials() -> QuerySet[Material]:
    """Return what everybody reads."""
    return kept_materials().filter(is_public=True)


def find_material(request: Request, public_id: str) -> Material:
    """Return the material of an address, withdrawn or not, if its reader may see it; else raise Http404."""
    found = request.jurisdiction.materials.select_related("file__public_copy")
    seen = found if manages(request.actor, request.jurisdiction.pk) else found.filter(is_public=True)
    return get_object_or_404(seen, public_id=public_id)


def write_material(material: Material) -> tuple[str, str]:
    """Return the text that a material's facts cite, and its SHA-256."""
    named = {"type": "material", "id": material.urn, "jurisdiction": material.jurisdiction.urn}
    said = {name: getattr(material, name) for name in WORDS}
    return encode_document(named | said | {"sha256": material.file.original_id if material.file else None})


def keep_visible_files(pks: Collection[int], actor: Actor) -> list[int]:
    """Keep the files of the materials that an actor may see."""
    found = kept_materials().filter(file__in=pks).values_list("file", "jurisdiction", "is_public")
    return [file for file, place, is_public in found if is_public or manages(actor, place)]


def keep_managed_files(pks: Collection[int], actor: Actor) -> list[int]:
    """Keep the files of the library that an actor keeps: it decides on those that may hold personal data."""
    found = kept_materials().filter(file__in=pks).values_list("file", "jurisdiction")
    return [file for file, place in found if manages(actor, place)]


def name_file_uses(pks: Collection[int]) -> dict[int, Use]:
    """Say which material each of some files is."""
    found = kept_materials().filter(file__in=pks)
    return {one.file_id: Use(one.title, one.get_absolute_url()) for one in found if one.file_id}


FINDABLE = Findable("material", _("Materials"), public_materials, lambda one: [one.topic, one.credit])
