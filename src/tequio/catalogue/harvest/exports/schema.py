"""schema.org, as Google's Dataset Search asks for it."""

from __future__ import annotations

from django.conf import settings

from tequio.catalogue.harvest.exports.linked import Node, finish_node
from tequio.catalogue.harvest.queries.describing import Described
from tequio.catalogue.harvest.queries.files import File
from tequio.catalogue.harvest.queries.listing import Catalogue
from tequio.catalogue.harvest.vocab import MOST_VARIABLES
from tequio.catalogue.models import Column

_CONTEXT = {"@context": "https://schema.org/"}
_SHORTEST, _LONGEST = 50, 5000  # of a description


def mark_catalogue(catalogue: Catalogue) -> Node:
    """Describe a catalogue for search engines."""
    told = {"description": catalogue.description, "inLanguage": settings.LANGUAGE_CODE}
    return {**_CONTEXT, **finish_node(_name_catalogue(catalogue) | told)}


def mark_dataset(told: Described) -> Node:
    """Describe a dataset for search engines."""
    dataset, summary = told.dataset, told.summary
    if len(summary) < _SHORTEST:
        summary = f"{summary}\n\n{told.introduction}"
    body = {"@type": "Organization", "name": told.publisher.name, "url": settings.BASE_URL + told.publisher.name_url}
    period = [day.isoformat() if day else ".." for day in (dataset.covers_from, dataset.covers_to)]
    node = {
        "@type": "Dataset",
        "@id": told.uri,
        "name": dataset.title,
        "description": summary if len(summary) <= _LONGEST else f"{summary[: _LONGEST - 1]}…",
        "url": told.url,
        "identifier": dataset.urn,
        "keywords": [*dataset.keywords, dataset.get_theme_display()],
        "license": dataset.licence_url or {"@type": "CreativeWork", "name": dataset.get_licence_display()},
        "isAccessibleForFree": True,
        "inLanguage": settings.LANGUAGE_CODE,
        "creator": body,
        "publisher": body,
        "datePublished": told.issued_at.isoformat(timespec="seconds"),
        "dateModified": told.changed_at.isoformat(timespec="seconds"),
        "version": told.version and str(told.version.number),
        "temporalCoverage": "/".join(period) if dataset.covers_from or dataset.covers_to else "",
        "spatialCoverage": dataset.territory and {"@type": "Place", "name": dataset.territory},
        "includedInDataCatalog": _name_catalogue(Catalogue(dataset.jurisdiction)),
        "variableMeasured": [_mark_column(one) for one in told.columns[:MOST_VARIABLES]],
        "distribution": [_mark_file(one) for one in told.files if not one.format.is_service],
    }
    return {**_CONTEXT, **finish_node(node)}


def _name_catalogue(catalogue: Catalogue) -> Node:
    return {"@type": "DataCatalog", "@id": catalogue.url, "name": catalogue.title, "url": catalogue.url}


def _mark_column(column: Column) -> Node:
    said = {"alternateName": column.title, "description": column.description, "unitText": column.unit}
    return {"@type": "PropertyValue", "name": column.name, **said}


def _mark_file(file: File) -> Node:
    return {
        "@type": "DataDownload",
        "name": file.format.name,
        "contentUrl": file.url,
        "encodingFormat": file.format.media_type,
        "contentSize": file.size and f"{file.size} B",
        "sha256": file.sha256,
    }
