"""What the files of an ark are called, and the few that follow from others (docs/ark.md). Knows no Django."""

from __future__ import annotations

import re
from collections.abc import Mapping
from hashlib import sha256

from tequio.kit.text import fold
from tequio.tlog.entry import Entry
from tequio.tlog.note import Malformed

FORMAT = 1
SEALED = "ark.ark-sealed"
MANIFEST, TAG_MANIFEST = "manifest-sha256.txt", "tagmanifest-sha256.txt"
SEAL, PROOF, POLICY, LOG = "sello/hecho.json", "sello/hecho.tlog-proof", "sello/policy.txt", "bitacora/"
ABOUT, ADDRESSES, OMITTED = "data/arca.json", "data/direcciones.csv", "data/omitido.csv"
# The hashes of what lies outside `data/` and was written before the seal, which thus holds for that too.
COVER = "data/portada.sha256"
FRONT, SEARCH, INDEX = "index.html", "data/indice/buscar.html", "data/indice/paginas.html"
MOST_FILES, LONGEST_NAME = 1_000_000, 140

_PART = re.compile(r"(?!(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$))\w(?:[\w.-]*\w)?", re.ASCII | re.IGNORECASE)
_LINE = re.compile(r"([0-9a-fA-F]{64})[ \t]+(.+)")


def is_portable(name: str) -> bool:
    """Tell whether a path stays in its folder, and means the same on FAT, on Windows and in a link."""
    return len(name) <= LONGEST_NAME and all(_PART.fullmatch(part) for part in name.split("/"))


def name_page(address: str) -> str:
    """Name the file of a page by its address."""
    last = address.partition("?")[0].rstrip("/").rpartition("/")[2]
    return f"data/p/{_shorten_name(last, sha256(address.encode()).hexdigest())}.html"


def name_download(called: str, digest: str) -> str:
    """Name a file by its hash, and by what is left of its own name."""
    found = re.fullmatch(r"(.*?)\.((?:warc\.|csv\.)?[a-z0-9]{1,8}|tlog-proof)", called.lower())
    stem, ending = found.groups() if found else (called, "bin")
    return f"data/a/{_shorten_name(stem, digest)}.{ending}"


def _shorten_name(words: str, digest: str) -> str:
    stem = "-".join(re.findall(r"[a-z0-9]+", fold(words)))[:32].rstrip("-")
    return f"{digest[:2]}/{stem or 'x'}-{digest[2:20]}"


def write_manifest(hashes: Mapping[str, str]) -> bytes:
    """List files as BagIt (RFC 8493, 2.1.3) and `sha256sum -c` both read them."""
    return "".join(f"{hashes[name]}  {name}\n" for name in sorted(hashes)).encode()


def read_manifest(data: bytes) -> dict[str, str]:
    """Return the hash of each file that is listed; raise Malformed."""
    hashes = {}
    for number, line in enumerate(re.finditer(rb"[^\r\n]+", data), start=1):
        found = _LINE.fullmatch(line[0].decode("ascii", "replace"))
        if not found or not is_portable(found[2]) or found[2] in hashes:
            raise Malformed(f"line {number} is not a hash and a file of its own")
        hashes[found[2]] = found[1].lower()
    return hashes


def declare_bag(seal: Entry) -> dict[str, bytes]:
    """Return the two files in which a bag describes itself. They say nothing that its seal does not."""
    info = (
        f"Bagging-Date: {seal.at[:10]}\nExternal-Identifier: urn:uuid:{seal.id}\n"
        f"Bag-Group-Identifier: {seal.tenant}\nPayload-Oxum: {seal.data.get('size')}.{seal.data.get('files')}\n"
    )
    declared = b"BagIt-Version: 1.0\nTag-File-Character-Encoding: UTF-8\n"
    return {"bagit.txt": declared, "bag-info.txt": info.encode(errors="replace")}
