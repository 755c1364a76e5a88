"""Office documents: unpacked, cleaned part by part and packed again, always alike.

Whatever names a person in the properties of the document is looked for in all of its parts.
"""

from __future__ import annotations

import io
import re
import zipfile
from collections.abc import Callable, Iterator
from functools import partial
from posixpath import normpath
from typing import Any, BinaryIO
from xml.sax.saxutils import escape

from django.utils.translation import gettext_lazy as _
from lxml import etree

from tequio.files.publiccopy import strip, traces
from tequio.files.sniff import zips
from tequio.kit.policy import Refused

PART = 60 * 1024 * 1024  # bytes of one XML part that we read whole
# Where a package lists its parts, besides the .rels.
_LISTS = ("[Content_Types].xml", "META-INF/manifest.xml")
_ODF_PATH = "{urn:oasis:names:tc:opendocument:xmlns:manifest:1.0}full-path"
_EPOCH = (1980, 1, 1, 0, 0, 0)
# Signatures, pictures of the first page, forms of other programs, settings of printers, older states of a workbook.
_DROPPED = re.compile(
    r"^(_xmlsignatures/|docProps/thumbnail|docMetadata/|customXml/|META-INF/documentsignatures|Thumbnails/)"
    r"|^(word|xl|ppt)/printerSettings/|^xl/(revisions/|userNames)",
    re.I,
)
# How a sheet names the settings of its printer.
_PRINTER_LINK = re.compile(rb"(<(?:\w+:)?pageSetup\b[^>]*?)\s\w+:id=\"[^\"]*\"")
# Parts that hold no text of the document: a name that is left there was written in a way that no program writes.
_TEXTLESS = re.compile(r"^(ppt/(commentAuthors|authors)\.xml|xl/persons/|word/(settings|people)\.xml|settings\.xml)")
_WRITTEN = (".xml", ".rels", ".vml", ".svg", ".rdf")
_UNKNOWN_PICTURE = _(
    "This document has a picture in a format that we cannot clean (%(name)s). Change it to PNG or JPG."
)
_TIFF = (b"II*\x00", b"MM\x00*")
_HEIC = b"ftyp"  # and films
_SOUND = b"ID3"

# Attributes that name a person, by the part of the document in which they mean that.
_NAMES = {
    "word/": {"author", "initials", "userId", "providerId", "displayName"},
    "xl/": {"userName", "displayName", "userId", "providerId", "refreshedBy", "connection", "sourceFile", "odcFile"},
    "ppt/": {"name", "initials", "userId", "providerId", "author"},
}
_PEOPLE_OF_PPT = re.compile(r"^ppt/(commentAuthors|authors)\.xml$")
# Attributes that people read; they may name the author for a good reason.
_READ = {b"name", b"title", b"descr", b"val", b"tooltip", b"display", b"caption"}
_PROPERTIES = ("docProps/core.xml", "docProps/app.xml", "meta.xml")
_PEOPLE = {"creator", "lastModifiedBy", "initial-creator", "printed-by", "Company", "Manager"}
_SAID = {"title", "language"}
_PERSONAL_TEXT = {"creator", "initial-creator", "printed-by", "creator-initials", "sender-initials"}
_PRINTER = {"PrinterName", "PrinterSetup", "PrinterIndependentLayout"}
_EMPTY_APP = (
    b'<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n<Properties '
    b'xmlns="http://schemas.openxmlformats.org/officeDocument/2006/extended-properties"/>'
)
_EMPTY_CUSTOM = _EMPTY_APP.replace(b"extended-properties", b"custom-properties")
_EMPTY = {"docProps/app.xml": _EMPTY_APP, "docProps/custom.xml": _EMPTY_CUSTOM}


def clean(file: BinaryIO) -> bytes:
    """Return the document without authors, companies, printers, templates, signatures or places of pictures."""
    return pack_parts(_clean_parts(zips.entries(file)))


def _clean_parts(parts: dict[str, bytes]) -> dict[str, bytes]:
    names = traces.choose_names(name for each in _PROPERTIES if each in parts for name in _read_people(parts[each]))
    dropped = {name for name in parts if _DROPPED.match(name)}
    kept = {name: _clean_part(name, content, names) for name, content in parts.items() if name not in dropped}
    for name in [name for name in kept if name.endswith(".rels") or name in _LISTS]:
        kept[name] = _edit_xml(kept[name], partial(_unlist_parts, name=name, dropped=dropped))
    return kept


def _read_people(properties: bytes) -> Iterator[str]:
    """Yield whom the properties of a document name."""
    for element in _parse_xml(properties).iter():
        if isinstance(element.tag, str) and etree.QName(element).localname in _PEOPLE:
            yield element.text or ""


def _clean_part(name: str, content: bytes, names: set[str]) -> bytes:
    if name in _EMPTY:
        return _EMPTY[name]
    if content[:4] == b"PK\x03\x04":  # a workbook behind a chart
        return pack_parts(_clean_parts(zips.entries(io.BytesIO(content))))
    if name.lower().endswith(_WRITTEN):
        editor = _editor_of(name)
        hidden = _hide_names(_edit_xml(content, editor) if editor else content, names)
        if _TEXTLESS.search(name) and traces.names_in_bytes(hidden, names):
            raise Refused("upload", zips.DAMAGED)
        return hidden
    cleaned = strip.metadata(content)
    is_foreign = content[:4] in _TIFF or content[4:8] == _HEIC or content[:3] == _SOUND
    tells = "font" not in name.lower() and traces.names_in_bytes(cleaned, names)  # a font names its own makers
    if is_foreign or tells or traces.PACKETS.search(cleaned):
        raise Refused("upload", _UNKNOWN_PICTURE % {"name": name.rsplit("/", 1)[-1]})
    return cleaned


def _hide_names(content: bytes, names: set[str]) -> bytes:
    """Blank the attributes that are a name and nothing else, and the account of a person in any path."""
    for name in names:
        told = re.compile(
            rb"(\s(?:[^\s=:]+:)?([^\s=:]+)=)([\"'])" + re.escape(escape(name, {'"': "&quot;"}).encode()) + rb"\3"
        )
        content = told.sub(lambda found: found[0] if found[2] in _READ else found[1] + b'""', content)
    return _PRINTER_LINK.sub(rb"\1", traces.hide_account_in_bytes(content))


def _editor_of(name: str) -> Callable[[Any], None] | None:
    """Return who edits an XML part; None where no part of that name tells of persons."""
    if name == "docProps/core.xml":
        return _clean_properties
    if name in ("meta.xml", "content.xml", "styles.xml", "settings.xml") or re.fullmatch(
        r"Object [^/]*/[^/]+\.xml", name
    ):
        return _clean_odf
    if name.startswith("word/") and name.endswith(".xml"):
        return _clean_word
    if re.match(
        r"xl/(workbook|connections|persons/|threadedComments/|pivotCache/pivotCacheDefinition|[^/]*comments)[^/]*", name
    ):
        return _clean_excel if name.endswith(".xml") else None
    return _clean_powerpoint if _PEOPLE_OF_PPT.match(name) else None


def _clean_properties(root: Any) -> None:
    """Keep the title that a person gave, and the language: readers that speak need both."""
    for element in [*root]:
        name = etree.QName(element).localname if isinstance(element.tag, str) else ""
        if name not in _SAID or (name == "title" and not traces.choose_title(element.text or "")):
            root.remove(element)


def _clean_word(root: Any) -> None:
    # Paths on somebody's machine, and words that stand elsewhere: in properties and forms that the copy goes without.
    gone = ("attachedTemplate", "mailMerge", "docVars", "dataBinding")
    etree.strip_elements(root, *(f"{{*}}{name}" for name in gone), with_tail=False)
    for element in [*root.iter("{*}del", "{*}moveFrom")]:
        _accept_deletion(element)
    _blank_attributes(root, _NAMES["word/"])


def _accept_deletion(element: Any) -> None:
    """Take out what its author took out: a copy for everybody does not keep it for whoever asks for the changes."""
    holder = element.getparent()
    place = etree.QName(holder).localname
    if place == "trPr":
        row = holder.getparent()
        row.getparent().remove(row)
    elif place != "rPr":  # there it is the end of a paragraph
        holder.remove(element)


def _clean_excel(root: Any) -> None:
    for element in [*root.iter("{*}absPath")]:
        element.getparent().remove(element)
    for element in root.iter("{*}author"):
        element.text = ""
    for element in root.iter():
        if (element.tail or "").strip():
            element.tail = None  # no program writes text between elements here: it was part of one
    _blank_attributes(root, _NAMES["xl/"])


def _clean_powerpoint(root: Any) -> None:
    _blank_attributes(root, _NAMES["ppt/"])


def _clean_odf(root: Any) -> None:
    tag = etree.QName(root).localname
    if tag == "document-meta":
        for held in root:
            _clean_properties(held)
        return
    # Changes as if all were accepted: what was deleted stands in their list.
    gone = ("tracked-changes", "change", "change-start", "change-end")
    etree.strip_elements(root, *(f"{{*}}{name}" for name in gone), with_tail=False)
    for element in root.iter():
        if not isinstance(element.tag, str):
            continue
        name = etree.QName(element).localname
        is_printer = name == "config-item" and any(value in _PRINTER for value in element.attrib.values())
        if is_printer or name in _PERSONAL_TEXT:
            element.text = ""


def _blank_attributes(root: Any, names: set[str]) -> None:
    for element in root.iter():
        for key in element.attrib if isinstance(element.tag, str) else ():
            if etree.QName(key).localname in names:
                element.set(key, "")


def _unlist_parts(root: Any, name: str, dropped: set[str]) -> None:
    """Forget dropped parts, and links to templates on somebody's machine, so that the document still opens."""
    folder = name.rpartition("_rels/")[0] if name.endswith(".rels") else ""
    for element in [*root]:
        if not isinstance(element.tag, str):
            continue
        target = element.get("Target") or element.get("PartName") or element.get(_ODF_PATH) or ""
        path = normpath(target.lstrip("/") if target.startswith("/") else f"{folder}{target}")
        if path in dropped or (element.get("Type") or "").endswith("/attachedTemplate"):
            root.remove(element)


def _edit_xml(content: bytes, edit: Callable[[Any], None]) -> bytes:
    root = _parse_xml(content)
    edit(root)
    written: bytes = etree.tostring(root.getroottree(), xml_declaration=True, encoding="UTF-8", standalone=True)
    return written


def _parse_xml(content: bytes) -> Any:
    if len(content) > PART:
        raise Refused("upload", zips.BOMB)
    # No entities and no network; offices.check() has refused declarations already.
    return etree.fromstring(content, etree.XMLParser(resolve_entities=False, no_network=True, load_dtd=False))


def pack_parts(parts: dict[str, bytes]) -> bytes:
    """Return the parts of a document as its file."""
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as container:
        for name, content in parts.items():
            entry = zipfile.ZipInfo(name, _EPOCH)
            # ODF wants its type first and unpacked, so that a file is known by its first bytes.
            entry.compress_type = zipfile.ZIP_STORED if name == "mimetype" else zipfile.ZIP_DEFLATED
            container.writestr(entry, content)
    return out.getvalue()
