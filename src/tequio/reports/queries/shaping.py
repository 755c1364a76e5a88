"""The shapes and the pictures of people's words (`paper/richtext.py`), in a document.

The `words` of a part are plain, as all were at first, unless it `is_rich`; then `pictures` has the hash of each.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from tequio.files import queries as files
from tequio.files.models import File
from tequio.paper import richtext


def shape_parts(owner: str, parts: Iterable[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """Return parts whose words are in the notation as a document has them: plain, where nothing is shaped."""
    shaped = [{**part, **_describe_words(part["words"])} for part in parts]
    kept = files.find_pictures(owner, _join_rich(shaped), is_public=False)
    for part in shaped if kept else ():
        named = (one.reference for one in richtext.list_pictures(_join_rich([part])))
        if pictures := {reference: kept[reference].public_copy_id for reference in named if reference in kept}:
            part["pictures"] = pictures
    return shaped


def _describe_words(text: str) -> dict[str, Any]:
    plain = richtext.strip_markup(text)
    return {"words": plain} if richtext.escape_text(plain) == text else {"words": text, "is_rich": True}


def _join_rich(parts: Iterable[Mapping[str, Any]]) -> str:
    return "\n".join(part["words"] for part in parts if part.get("is_rich"))


def read_plain_words(part: Mapping[str, Any]) -> str:
    """Return the words of a part without their signs."""
    return richtext.strip_markup(part["words"]) if part.get("is_rich") else str(part["words"])


def find_own_pictures(document: Mapping[str, Any]) -> dict[str, File]:
    """Return the pictures among its words whose very copy is still kept; of a version, only the public ones."""
    named = {name: digest for part in document["parts"] for name, digest in part.get("pictures", {}).items()}
    text = _join_rich(document["parts"]) if named else ""
    found = files.find_pictures(document.get("id", ""), text, is_public="version" in document)
    return {reference: file for reference, file in found.items() if file.public_copy_id == named.get(reference)}
