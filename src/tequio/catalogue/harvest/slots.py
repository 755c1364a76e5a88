"""What the head of a page tells programs: its DCAT, its feed, and itself in schema.org."""

from __future__ import annotations

import json

from django.conf import settings
from django.template.loader import render_to_string
from django.utils import translation
from django.utils.html import format_html
from django.utils.safestring import mark_safe

from tequio.catalogue.harvest.exports.linked import Node
from tequio.catalogue.harvest.exports.schema import mark_catalogue, mark_dataset
from tequio.catalogue.harvest.queries.describing import describe_shown
from tequio.catalogue.harvest.queries.listing import Catalogue
from tequio.catalogue.harvest.vocab import SYNTAXES
from tequio.catalogue.models import Dataset
from tequio.catalogue.queries.datasets import heads
from tequio.kit.cache import cached_in_pages
from tequio.people.models import Jurisdiction

_ESCAPES = {ord(one): f"\\u{ord(one):04x}" for one in ("<", ">", "&", *map(chr, range(0x7F, 0xA0)))}


def fill_harvest() -> None:
    """Speak in the slots below."""
    heads.add(_write_head)


@cached_in_pages
def _write_head(place: Jurisdiction | None, dataset: Dataset | None, is_own_page: bool) -> str:
    catalogue = Catalogue(place)
    graph, feed, more = ("dcat", "dataset_atom", [dataset.public_id]) if dataset else ("catalog", "atom", [])
    graphs = {SYNTAXES[one]: catalogue.locate(graph, *more, one) for one in ("ttl", "xml", "jsonld")}
    with translation.override(settings.LANGUAGE_CODE):
        told = describe_shown(dataset) if dataset and is_own_page else None
        node = mark_dataset(told) if told else None if dataset else mark_catalogue(catalogue)
    said = {"graphs": graphs, "feed": catalogue.locate(feed, *more), "schema": _write_block(node) if node else ""}
    return render_to_string("catalogue/harvest/_head.html", said)


def _write_block(node: Node) -> str:
    """Write a block of data, as Django's `json_script` does: no browser runs it, so no content policy refuses it."""
    text = json.dumps(node, ensure_ascii=False, separators=(",", ":")).translate(_ESCAPES)
    return format_html('<script type="application/ld+json">{}</script>', mark_safe(text))
