"""What a file is, by its content: a name can lie, and portals serve web pages called .xls."""

from __future__ import annotations

import re
from enum import StrEnum
from pathlib import Path
from typing import BinaryIO

from tequio.kit.tongue import gettext_noop as _
from tequio.tables.limits import Unreadable
from tequio.tables.patterns import compile_lazily
from tequio.tables.reading import archive

OLE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"  # how the files of the old Office begin
_HEAD, _FIRST = 65_536, 512
_CONTROL = bytes([*range(1, 9), *range(14, 32), 127])
_DBASE = compile_lazily(rb"(?s)[\x03\x30-\x32\x83\x8b\xf5].[\x00-\x0c][\x00-\x1f].{28}\w[^\0]{0,9}\0")  # a day, a field
_BOMS = {b"\xff\xfe\x00\x00": "utf-32", b"\x00\x00\xfe\xff": "utf-32", b"\xff\xfe": "utf-16", b"\xfe\xff": "utf-16"}


class Kind(StrEnum):
    """The kinds of file that are read."""

    DELIMITED = "delimited"
    GZIP = "gzip"
    BZIP2 = "bzip2"
    XZ = "xz"
    ZSTD = "zstd"
    ZIP = "zip"
    SHAPEFILE = "shapefile"  # its parts together in a zip
    XLSX = "xlsx"
    XLS = "xls"  # also what portals call so: a web page with a table, the XML of Excel 2003
    ODS = "ods"
    JSON = "json"
    NDJSON = "ndjson"
    GEOJSON = "geojson"
    GPKG = "gpkg"


_PACKED = _("This is a compressed file of a kind that is not read. Unpack it, and upload the table itself.")
_TAR = _("This is a tar archive. Unpack it, and upload the table itself, alone or in a zip.")
_PICTURE = _("This is a picture. Upload the table itself, as CSV, XLSX or ODS.")
_PROGRAM = _("This is a program, not a table.")
_PAGE = _("This is a web page, whatever its name says. No table was found in it: download the table itself.")

_MAGIC: tuple[tuple[int, bytes, str, str], ...] = (
    (0, b"%PDF", "pdf", _("This is a PDF. Ask for the table that it was made from, and upload that as CSV or XLSX.")),
    (0, b"{\\rtf", "word", _("This is a text document. Save its table in a spreadsheet, as .xlsx.")),
    (0, b"\x89PNG\r\n", "picture", _PICTURE),
    (0, b"\xff\xd8\xff", "picture", _PICTURE),
    (0, b"GIF8", "picture", _PICTURE),
    (0, b"II*\x00", "picture", _PICTURE),
    (0, b"MM\x00*", "picture", _PICTURE),
    (8, b"WEBP", "picture", _PICTURE),
    (0, b"7z\xbc\xaf\x27\x1c", "packed", _PACKED),
    (0, b"Rar!\x1a\x07", "packed", _PACKED),
    (257, b"ustar\x00", "packed", _TAR),
    (257, b"ustar  \x00", "packed", _TAR),
    (0, b"\x7fELF", "program", _PROGRAM),
    (0, b"PAR1", "parquet", _("This is a Parquet file. Upload the CSV or the XLSX that it was made from.")),
)


def kind_of(path: Path) -> Kind:
    """Say what a file is. What is not a table raises Unreadable, with what to do instead."""
    try:
        with path.open("rb") as file:
            head = file.read(_HEAD)
            size = file.seek(0, 2)
            file.seek(max(0, size - _HEAD))
            end = file.read(_HEAD)
            if not head.strip(b"\x00\r\n\t \xef\xbb\xbf\xfe\xff"):
                _refuse_if_blank(file, size)
    except OSError:
        raise Unreadable("not-found", _("The file cannot be opened.")) from None
    if kind := _binary_kind(path, head):
        return kind
    text = _as_text(head)
    return _page_kind(path, text) or _structured_kind(text, _as_text(end, like=head)) or Kind.DELIMITED


def _refuse_if_blank(file: BinaryIO, size: int) -> None:
    if size <= _HEAD:
        raise Unreadable("empty", _("The file is empty."))
    file.seek(0)
    while part := file.read(1 << 20):
        if part.strip(b"\x00\r\n\t "):
            return
    raise Unreadable("empty", _("The file is empty."))


def _binary_kind(path: Path, head: bytes) -> Kind | None:
    if stream := archive.stream_kind(head):
        return Kind(stream)
    if head.startswith((b"PK\x03\x04", b"PK\x05\x06")):
        return _in_zip(path)
    if head.startswith(b"SQLite format 3\x00"):
        return _in_sqlite(head)
    if head.startswith(OLE):
        return _in_ole(path, head)
    _refuse_binary(head)
    return None


def _refuse_binary(head: bytes) -> None:
    if _DBASE.match(head):
        raise Unreadable("dbf", _("This is a dBASE table (.dbf). Open it in a spreadsheet and save it as .xlsx."))
    for offset, magic, code, says in _MAGIC:
        if head.startswith(magic, offset):
            raise Unreadable(code, says)
    if b"%PDF-" in head[:1024] and b"\x00" not in head[:8]:
        raise Unreadable("pdf", _MAGIC[0][3])
    if head.startswith((b"MZ", b"BM")) and b"\x00" in head[:16]:
        raise Unreadable(*(("program", _PROGRAM) if head.startswith(b"MZ") else ("picture", _PICTURE)))
    if _is_noise(head):
        raise Unreadable("unknown", _("This is no table that can be read. Save it as CSV, XLSX or ODS."))


def _is_noise(head: bytes) -> bool:
    """Say whether it is neither letters nor UTF-16: it has many control characters, or begins as binary tables do."""
    if head.startswith(tuple(_BOMS)) or _wide_encoding(head):
        return False
    start = head[:_FIRST]
    control, at_start = (len(one) - len(one.translate(None, _CONTROL)) for one in (head, start))
    return control * 20 > len(head) or (at_start > 1 and start.count(0) * 20 > len(start))


def _wide_encoding(head: bytes) -> str:
    """Return which UTF-16 or UTF-32 a text without a mark is written in, by where its zeros are."""
    sample = head[:4096]
    length = len(sample) // 4
    if not length:
        return ""
    zeros = [sample[place::4].count(0) / length for place in range(4)]
    many = [share > 0.7 for share in zeros]
    found = {(0, 1, 1, 1): "utf-32-le", (1, 1, 1, 0): "utf-32-be", (0, 1, 0, 1): "utf-16-le", (1, 0, 1, 0): "utf-16-be"}
    return found.get((int(many[0]), int(many[1]), int(many[2]), int(many[3])), "")


def _in_zip(path: Path) -> Kind:
    names = [entry.filename for entry in archive.entries(path)]
    folded = {name.casefold() for name in names}
    if "mimetype" in folded and "content.xml" in folded:
        return _open_document(path)
    if "xl/workbook.xml" in folded:
        return Kind.XLSX
    if "xl/workbook.bin" in folded:
        raise Unreadable("xlsb", _("This is a binary workbook (.xlsb). Open it and save it as .xlsx."))
    if "[content_types].xml" in folded and any(name.startswith("xl/") for name in folded):
        return Kind.XLSX  # with its parts in unusual places: the reader follows the relations
    if any(name.startswith(("word/", "ppt/")) for name in folded):
        raise Unreadable("word", _("This is a text or a presentation. Save its table in a spreadsheet, as .xlsx."))
    return Kind.SHAPEFILE if any(name.endswith(".shp") for name in folded) else Kind.ZIP


def _open_document(path: Path) -> Kind:
    with archive.open_zip(path) as package:
        package.check_members([package.getinfo("mimetype")])
        with package.open("mimetype") as part:
            declared = part.read(200)
    if b"spreadsheet" in declared:
        return Kind.ODS
    raise Unreadable("word", _("This is a text or a presentation. Save its table in a spreadsheet, as .xlsx."))


def _in_sqlite(head: bytes) -> Kind:
    if head[68:72] in {b"GPKG", b"GP10", b"GP11"}:
        return Kind.GPKG
    raise Unreadable("database", _("This is a database. Upload its tables one by one, as CSV."))


def _in_ole(path: Path, head: bytes) -> Kind:
    """Judge a compound file by the names of its streams; its header tells where their list begins (MS-CFB 2.2)."""
    sector = 4096 if head[30:31] == b"\x0c" else 512
    with path.open("rb") as file:
        start = file.read(4_000_000)
        file.seek(min((int.from_bytes(head[48:52], "little") + 1) * sector, path.stat().st_size))
        start += file.read(_HEAD)
    if "EncryptedPackage".encode("utf-16-le") in start:
        raise Unreadable("encrypted", _("The file is protected with a password. Save it without one."))
    if any(f"{name}\0".encode("utf-16-le") in start for name in ["Workbook", "WORKBOOK", "Book", "BOOK"]):
        return Kind.XLS
    if "WordDocument".encode("utf-16-le") in start:
        raise Unreadable("word", _("This is a text document. Save its table in a spreadsheet, as .xlsx."))
    raise unread_xls()


def unread_xls() -> Unreadable:
    """Return the error for a file of the old Office in which no workbook can be read."""
    says = _("This old Office file is damaged, or is no workbook. If a spreadsheet opens it, save it as .xlsx.")
    return Unreadable("xls", says)


def _as_text(part: bytes, like: bytes | None = None) -> str:
    head = part if like is None else like
    mark = next((name for bom, name in _BOMS.items() if head.startswith(bom)), "") or _wide_encoding(head)
    if mark.startswith("utf-16") and like is not None:
        mark = "utf-16-be" if head.startswith(b"\xfe\xff") or mark.endswith("be") else "utf-16-le"
    return part.decode(mark or "utf-8", "replace").lstrip("\ufeff")


_COLLECTION = compile_lazily(r'"type"\s*:\s*"Feature(?:Collection)?"')
_START = compile_lazily(r'\s*(?:\{\s*(?:"|\}|\Z)|\[\s*(?:\{|\[|\]|"(?:[^"\\]|\\.)*"\s*[,\]]|-?\d|\Z))')
_WEB = compile_lazily(
    r"(?:\s|\ufeff|<!--.*?-->|<\?[^<>]*+>)*+(?:<!doctype\s+html|<(?:html|head|body|table|meta|style|link|title|script|div|span"
    r"|form|center|font|h[1-6]|p|br?|img|tr|thead|frameset|section)[\s/>])",
    re.IGNORECASE | re.DOTALL,
)
_TABLE = compile_lazily(r"<table[\s>].{0,2000}?<t[dh][\s>]", re.IGNORECASE | re.DOTALL)
_CELL = compile_lazily(rb"<t[dh][\s>]|<frameset", re.IGNORECASE)
_MAIL = compile_lazily(
    r"\s*+(?:[\w-]++:.*+\n(?:[ \t].*+\n)*+){0,30}?content-type:\s*(?:multipart/related|text/html)", re.IGNORECASE
)
_EXCEL = compile_lazily(r"<(?:\w+:)?Workbook\s[^<>]*urn:schemas-microsoft-com:office:spreadsheet")
_XML = compile_lazily(r"\s*<\?xml|\s*<[A-Za-z][\w.-]*:?[\w.-]*(?:\s+[\w:.-]+\s*=|\s*>)")


def decode_head(head: bytes) -> str:
    """Return the beginning of a file as text, well enough to tell its kind."""
    return _as_text(head)


def is_saved_page(head: str) -> bool:
    """Say whether a file is a page that was saved whole, as a mail is written."""
    return bool(_MAIL.match(head))


def is_xml_workbook(head: str) -> bool:
    """Say whether a file is a workbook in the XML of Excel 2003."""
    return head.lstrip().startswith("<") and not _WEB.match(head) and bool(_EXCEL.search(head))


def is_page(path: Path) -> bool:
    """Say whether a file is a workbook that is written as text. Raises Unreadable for a page without a table."""
    with path.open("rb") as file:
        return bool(_page_kind(path, _as_text(file.read(_HEAD))))


def no_table() -> Unreadable:
    """Return the error for a web page without a table."""
    return Unreadable("web-page", _PAGE)


def _page_kind(path: Path, text: str) -> Kind | None:
    if is_saved_page(text) or is_xml_workbook(text):
        return Kind.XLS
    if not _WEB.match(text) and not _follows_words(text):
        return None
    with path.open("rb") as file:
        rest = b""
        while part := file.read(1 << 20):
            if _CELL.search(rest := rest[-20:] + part.replace(b"\0", b"")):
                return Kind.XLS
    raise no_table()


def _follows_words(text: str) -> bool:
    """Say whether a table follows a bare title or a program's complaint, and is no text in a cell of a CSV or JSON."""
    found = _TABLE.search(text, 0, 8000)
    before = re.sub(r"<[^<>]*>", "", text[: found.start()]) if found else ""
    lines = [line for line in before.splitlines() if line.strip()]
    return (
        bool(found)
        and len(lines) < 6
        and not re.search(r'["\t|]|[,;](?! )', re.sub(r"&#?\w+;", "", before))
        and not _XML.match(text)
    )


def _structured_kind(text: str, end: str) -> Kind | None:
    if _XML.match(text):
        raise Unreadable(
            "xml", _("This is an XML file. Open it in a program that knows it, and save the table as CSV or XLSX.")
        )
    if not _START.match(text):
        return None
    lines = [line.strip() for line in text.split("\n", 3)[:3] if line.strip()]
    if _is_line(lines[0]) and (len(lines) > 1 and lines[1].startswith("{")):
        return Kind.NDJSON
    if text.lstrip().startswith("{") and (_COLLECTION.search(text) or _COLLECTION.search(end)):
        return Kind.GEOJSON
    return Kind.JSON


def _is_line(line: str) -> bool:
    """Say whether a line is an object by itself: what follows it starts another."""
    return line.startswith("{") and line.endswith("}") and line.count("{") == line.count("}")
