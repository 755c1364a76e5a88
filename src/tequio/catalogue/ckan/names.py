"""What CKAN's clients know things by. Every id and name holds the public id of its thing, so none needs a table.

A name is a slug of the title and the public id. Only the id is read: the name of an earlier title goes on working.
"""

from __future__ import annotations

import hashlib
import re
import unicodedata
from collections.abc import Iterable
from uuid import UUID

from django.utils.text import slugify

from tequio.catalogue.ckan.vocab import GROUP_NAMES, LONGEST_NAME, SHORTEST_TAG
from tequio.kit.ids import CROCKFORD, PUBLIC_ID

DATASET, INSTITUTION = "dataset", "institution"
ID = r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
NAME = rf"[a-z0-9_-]+-{PUBLIC_ID}"
_BITS, _LETTERS = 5, 10  # of a public id
_NO_TAG = re.compile(r"[^\w.-]+")


def make_id(kind: str, public_id: str) -> str:
    """Return a UUID that ends with the bits of a public id. The kind of a resource is the key of its file."""
    number = hash_id(kind, public_id).int >> _BITS * _LETTERS
    for letter in public_id:
        number = number << _BITS | CROCKFORD.index(letter)
    return str(UUID(int=number))


def hash_id(kind: str, name: str) -> UUID:
    """Return the UUID, of version 8 (RFC 9562), of something that has only a name."""
    number = int.from_bytes(hashlib.sha256(f"{kind} {name}".encode()).digest()[:16])
    return UUID(int=number & ~(0xF << 76 | 0x3 << 62) | 0x8 << 76 | 0x2 << 62)


def read_id(text: str, kinds: Iterable[str]) -> tuple[str, str]:
    """Return the kind and the public id that a UUID was made of; both empty if it is of none of these kinds."""
    if not re.fullmatch(ID, text := text.lower()):
        return "", ""
    number = UUID(text).int
    public_id = "".join(CROCKFORD[number >> _BITS * at & 31] for at in reversed(range(_LETTERS)))
    return next(((kind, public_id) for kind in kinds if make_id(kind, public_id) == text), ("", ""))


def make_name(title: str, public_id: str) -> str:
    """Return a name that CKAN takes for its own."""
    return f"{slugify(title)[:60].strip('-_') or 'datos'}-{public_id}"


def read_name(kind: str, text: str) -> str:
    """Return the public id in an id or a name, or the public id itself; empty if there is none."""
    is_name = re.fullmatch(rf"{NAME}|{PUBLIC_ID}", text)
    return read_id(text, [kind])[1] or (text[-_LETTERS:] if is_name else "")


def make_group_id(theme: str) -> str:
    """Return the id of a theme; it is the same on every site."""
    return str(hash_id("theme", theme))


def read_group(text: str) -> str:
    """Return the theme of a group's id or name; empty if there is none."""
    return next((theme for theme, name in GROUP_NAMES.items() if text in (name, make_group_id(theme))), "")


def make_tags(keywords: Iterable[str]) -> list[str]:
    """Return keywords as CKAN takes them: for one tag with a comma, a harvester refuses the whole dataset."""
    tags = (_NO_TAG.sub(" ", unicodedata.normalize("NFC", one))[:LONGEST_NAME].strip() for one in keywords)
    return sorted({one for one in tags if len(one) >= SHORTEST_TAG})
