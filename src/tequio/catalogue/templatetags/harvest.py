"""Template words for what the head of a page tells programs."""

from __future__ import annotations

import json

from django import template
from django.conf import settings
from django.utils import translation
from django.utils.html import format_html
from django.utils.safestring import mark_safe

from tequio.catalogue.harvest.exports.linked import Node
from tequio.catalogue.harvest.exports.schema import mark_catalogue, mark_dataset
from tequio.catalogue.harvest.queries.describing import describe_shown
from tequio.catalogue.harvest.queries.listing import Catalogue
from tequio.catalogue.harvest.vocab import SYNTAXES
from tequio.catalogue.models import Dataset, Version
from tequio.people.models import Jurisdiction

register = template.Library()
_ESCAPES = {ord(one): f"\\u{ord(one):04x}" for one in ("<", ">", "&", *map(chr, range(0x7F, 0xA0)))}


@register.simple_tag
def dataset_schema(dataset: Dataset, version: Version) -> str:
    """Describe a dataset in schema.org, if harvesters get it."""
    with translation.override(settings.LANGUAGE_CODE):
        told = describe_shown(dataset, version)
        return _write_block(mark_dataset(told)) if told else ""


@register.simple_tag
def catalogue_schema(place: Jurisdiction | None) -> str:
    """Describe the catalogue of a place, or of the site, in schema.org."""
    with translation.override(settings.LANGUAGE_CODE):
        return _write_block(mark_catalogue(Catalogue(place or None)))


@register.inclusion_tag("catalogue/harvest/_alternates.html")
def link_alternates(place: Jurisdiction | None, dataset: Dataset | None = None) -> dict[str, object]:
    """Lead from a page to its DCAT and its feed."""
    locate = Catalogue(place or None).locate
    graph, feed, more = ("dcat", "dataset_atom", [dataset.public_id]) if dataset else ("catalog", "atom", [])
    graphs = {SYNTAXES[one]: locate(graph, *more, one) for one in ("ttl", "xml", "jsonld")}
    return {"graphs": graphs, "feed": locate(feed, *more)}


def _write_block(node: Node) -> str:
    """Write a block of data, as Django's `json_script` does: no browser runs it, so no content policy refuses it."""
    text = json.dumps(node, ensure_ascii=False, separators=(",", ":")).translate(_ESCAPES)
    return format_html('<script type="application/ld+json">{}</script>', mark_safe(text))
