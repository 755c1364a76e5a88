"""Copies as a web archive: WARC 1.1 (ISO 28500:2017), each record in a gzip member of its own.

A cleaned copy is not what its site sent, so it is never a `response`. Under the original address it is a `conversion`.
Under its address here, which does return these bytes, it is a `resource`: that is what programs replay.
"""

from __future__ import annotations

import gzip
import hashlib
import uuid
from collections.abc import Iterable, Iterator, Mapping
from datetime import UTC, datetime

from django.conf import settings
from django.utils.encoding import iri_to_uri

from tequio.copies.models import LinkCopy
from tequio.files import queries as files
from tequio.web.page import demo_notice

_FIELDS = "application/warc-fields"
_CLEANED = "Cleaned copies of cited links, without programs, forms, styles or metadata. The originals were not kept."


def write_warc(copies: Iterable[LinkCopy], *, at: datetime) -> Iterator[bytes]:
    """Yield the records of some copies, holding one at a time."""
    about = {
        "software": "Tequio",
        "format": "WARC File Format 1.1",
        "publisher": settings.BASE_URL,
        "description": f"{_CLEANED} {demo_notice()}".strip(),
    }
    yield _write_record("warcinfo", at, _FIELDS, _write_fields(about), {})
    for copy in copies:
        yield from _write_copy(copy, copy.taken_at or at)


def _write_copy(copy: LinkCopy, at: datetime) -> Iterator[bytes]:
    there = {"WARC-Target-URI": iri_to_uri(copy.original)}
    about = {"identifier": copy.urn, "relation": settings.BASE_URL + copy.get_absolute_url(), "sha256": copy.sha256}
    if copy.blob and files.holds(copy.blob):
        with files.open(copy.blob) as stored:
            body = stored.read()
        name, payload = f"<{uuid.uuid4().urn}>", {"WARC-Payload-Digest": _write_digest(body)}
        here = {"WARC-Target-URI": iri_to_uri(settings.BASE_URL + copy.content_url)}
        yield _write_record("conversion", at, copy.media_type, body, there | payload | {"WARC-Record-ID": name})
        yield _write_record("resource", at, copy.media_type, body, here | payload)
        there["WARC-Refers-To"] = name
    else:
        about["description"] = "The bytes of this copy are missing from the store."
    yield _write_record("metadata", at, _FIELDS, _write_fields(about), there)


def _write_record(kind: str, at: datetime, media_type: str, block: bytes, more: Mapping[str, str]) -> bytes:
    head = {
        "WARC-Type": kind,
        "WARC-Record-ID": f"<{uuid.uuid4().urn}>",
        "WARC-Date": f"{at.astimezone(UTC):%Y-%m-%dT%H:%M:%SZ}",
        "WARC-Block-Digest": _write_digest(block),
        "Content-Type": media_type,
        "Content-Length": str(len(block)),
        **more,
    }
    return gzip.compress(b"WARC/1.1\r\n" + _write_fields(head) + b"\r\n" + block + b"\r\n\r\n", 1, mtime=0)


def _write_fields(fields: Mapping[str, str]) -> bytes:
    return "".join(f"{name}: {value}\r\n" for name, value in fields.items()).encode()


def _write_digest(block: bytes) -> str:
    return f"sha256:{hashlib.sha256(block).hexdigest()}"
