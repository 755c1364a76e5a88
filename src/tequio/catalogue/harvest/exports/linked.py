"""Linked data: one JSON-LD document that needs no other to be read, and the same graph in the other syntaxes."""

from __future__ import annotations

import json
import re
from collections import defaultdict
from typing import Any

from django.utils.functional import Promise

Node = dict[str, Any]

# What XML has no way to write, and what its parsers would change.
_UNWRITABLE = re.compile("[\x00-\x08\x0b-\x1f\ud800-\udfff\ufffe\uffff]")
_NOTHING: tuple[Any, ...] = ("", None, [], {})


def keep_writable(text: object) -> str:
    """Return a text with a mark of replacement wherever it cannot be written: one such sign would void a whole page."""
    return _UNWRITABLE.sub("\ufffd", str(text).replace("\r\n", "\n"))


def finish_node(value: Any, said: dict[str, Node] | None = None) -> Any:
    """Return a node without what is empty, in words that can be written; with `said`, what recurs is only named."""
    if isinstance(value, str | Promise):
        return keep_writable(value)
    if isinstance(value, list):
        return [finish_node(one, said) for one in value if one]
    if not isinstance(value, dict):
        return value
    if said is not None and len(value) > 1 and "@id" in value:
        if said.get(value["@id"]) == value:
            return {"@id": value["@id"]}
        said[value["@id"]] = value
    return {name: finish_node(one, said) for name, one in value.items() if one not in _NOTHING}


def write_graph(document: Node, media_type: str) -> bytes:
    """Write a document in a syntax of RDF. Its nodes all have names, so that the same graph has the same bytes."""
    from pyoxigraph import Quad, RdfFormat, parse, serialize

    syntax = RdfFormat.from_media_type(media_type)
    if syntax == RdfFormat.JSON_LD:
        return json.dumps(document, ensure_ascii=False, indent=1).encode() + b"\n"
    by_subject: dict[Any, dict[Quad, None]] = defaultdict(dict)
    for quad in parse(json.dumps(document), RdfFormat.JSON_LD):
        by_subject[quad.subject][quad] = None
    prefixes = {name: iri for name, iri in document["@context"].items() if name.isalpha()}
    return serialize((quad for some in by_subject.values() for quad in some), format=syntax, prefixes=prefixes) or b""
