"""Datasets, files, institutions, themes and licences, with the keys that CKAN gives them."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

from tequio.catalogue.ckan import names
from tequio.catalogue.ckan.queries.roster import Body, name_body
from tequio.catalogue.ckan.vocab import GROUP_NAMES, LICENCE_IDS, TABLE
from tequio.catalogue.harvest.queries.describing import Described
from tequio.catalogue.harvest.queries.files import File
from tequio.catalogue.vocab import Theme
from tequio.files.vocab import LICENCE_URL, OPEN_LICENCES, Licence

Told = dict[str, Any]
_FREQUENCIES = "http://publications.europa.eu/resource/authority/frequency/"


def write_instant(instant: datetime | None) -> str | None:
    """Write an instant as CKAN does: in UTC, without saying so."""
    return instant.astimezone(UTC).replace(tzinfo=None).isoformat(timespec="microseconds") if instant else None


def tell_package(one: Described) -> Told:
    """Return a dataset as a package."""
    dataset, body, licence = one.dataset, name_body(one.publisher), tell_licence(one.dataset.licence)
    tags, package_id = names.make_tags(dataset.keywords), names.make_id(names.DATASET, dataset.public_id)
    return {
        "id": package_id,
        "name": names.make_name(dataset.title, dataset.public_id),
        "title": dataset.title,
        "notes": dataset.description,
        "url": one.url,
        "version": str(one.version.number) if one.version else None,
        "type": "dataset",
        "state": "active",
        "private": False,
        "author": body.title,
        "author_email": None,
        "maintainer": dataset.unit,
        "maintainer_email": None,
        "creator_user_id": None,
        "license_id": licence["id"],
        "license_title": licence["title"],
        "license_url": licence["url"],
        "isopen": dataset.is_open,
        "metadata_created": write_instant(one.issued_at),
        "metadata_modified": write_instant(one.changed_at),
        "owner_org": body.id,
        "organization": tell_organisation(body),
        "groups": [_name_group(dataset.theme)],
        "num_tags": len(tags),
        "tags": [tell_tag(tag) for tag in tags],
        "extras": _tell_extras(one),
        "num_resources": len(one.files),
        "resources": [tell_resource(one, file, package_id) for file in one.files],
        "relationships_as_subject": [],
        "relationships_as_object": [],
    }


def _tell_extras(one: Described) -> list[Told]:
    """Say the rest by the keys of ckanext-dcat, so that a catalogue that harvests this one says it in its DCAT."""
    dataset = one.dataset
    extras = {
        "frequency": _FREQUENCIES + dataset.frequency.upper(),
        "provenance": dataset.source,
        "spatial_text": dataset.territory or dataset.jurisdiction.name,
        "temporal_end": dataset.covers_to,
        "temporal_start": dataset.covers_from,
        "uri": one.uri,
    }
    return [{"key": key, "value": str(value)} for key, value in extras.items() if value]


def tell_resource(one: Described, file: File, package_id: str) -> Told:
    """Return a file as a resource. Its id stays, and its address is that of the version in force."""
    return {
        "id": names.make_id(file.key, one.dataset.public_id),
        "package_id": package_id,
        "position": one.files.index(file),
        "name": str(file.format.name),
        "description": str(file.format.serves),
        "url": file.url,
        "url_type": None,
        "format": file.format.code,
        "mimetype": file.format.media_type,
        "mimetype_inner": None,
        "resource_type": "api" if file.format.is_service else "file",
        "size": file.size,
        "hash": file.sha256,
        "state": "active",
        "datastore_active": file.key == TABLE,
        "created": write_instant(one.issued_at),
        "last_modified": write_instant(one.version.published_at if one.version else None),
        "metadata_modified": write_instant(one.changed_at),
        "cache_url": None,
        "cache_last_updated": None,
    }


def tell_organisation(body: Body) -> Told:
    """Return an institution as its packages name it. Nobody knows when one was created."""
    kind = {"type": "organization", "is_organization": True, "state": "active", "approval_status": "approved"}
    return {**body._asdict(), **kind, "description": "", "image_url": "", "created": None}


def tell_group(theme: str) -> Told:
    """Return a theme with the keys of an organisation."""
    named = _name_group(theme)
    told = tell_organisation(Body(named["id"], named["name"], named["title"]))
    return told | {"type": "group", "is_organization": False}


def _name_group(theme: str) -> Told:
    title = str(Theme(theme).label)
    named = {"id": names.make_group_id(theme), "name": GROUP_NAMES[theme], "title": title, "display_name": title}
    return named | {"description": "", "image_display_url": ""}


def tell_tag(name: str) -> Told:
    """Return a keyword as a tag."""
    tag_id = str(names.hash_id("tag", name))
    return {"id": tag_id, "name": name, "display_name": name, "state": "active", "vocabulary_id": None}


def tell_licence(code: str) -> Told:
    """Return a licence as CKAN's register has them."""
    licence = Licence(code)
    return {
        "id": LICENCE_IDS[licence],
        "title": str(licence.label),
        "url": LICENCE_URL[licence],
        "status": "active",
        "od_conformance": "approved" if licence in OPEN_LICENCES else "not reviewed",
        "osd_conformance": "not reviewed",
        "domain_content": licence != Licence.ODBL,
        "domain_data": True,
        "domain_software": False,
        "is_generic": False,
        "family": "",
        "maintainer": "",
    }
