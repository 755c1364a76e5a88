"""The package of an act: all that is public of it now, and what proves it, for whoever wants to depend on nobody."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import PurePosixPath
from typing import Any

from django.template.loader import render_to_string
from django.utils import translation
from django.utils.text import slugify
from django.utils.translation import gettext as _

from tequio.files import queries as files
from tequio.files.models import Blob, File
from tequio.formalities.correspondence import queries as letters
from tequio.formalities.correspondence.models import Letter
from tequio.formalities.signing import queries as signing
from tequio.formalities.signing.models import Instrument
from tequio.forum.acts.models import Act, Frozen
from tequio.forum.acts.papers import printing
from tequio.forum.acts.papers.pages import read_page
from tequio.forum.acts.queries import find_pictures
from tequio.kit.urn import parse
from tequio.paper.notice import read_notice
from tequio.record.queries.beside import bundlers
from tequio.tlog import bundle

MOST_BYTES = 500_000_000  # of annexes and scans together; what does not fit is downloaded from its own page


@dataclass(frozen=True)
class Piece:
    """A file of a package, and what it is; without `content` it is only named. `is_cited`: by the record."""

    name: str
    what: str
    content: bytes | Blob | None = None
    is_cited: bool = False


def lay_out_package(act: Act) -> Iterator[tuple[str, bundle.File]]:
    """Yield the files of a frozen act's package, each with its path; the last says the SHA-256 of all the others."""
    addenda = list(act.addenda.select_related("instrument"))
    subjects = [act.urn, act.session.urn, *(one.instrument.urn for one in (act, *addenda) if one.instrument)]
    sums: dict[str, str] = {}
    with translation.override(act.document["language"]):
        pieces = [*_list_frozen(act, "acta"), *_list_annexes(act)]
        pieces[:0] = (
            [_take_file("acta-firmada", _("The minutes, as they were signed on paper."), act.original)]
            if act.original
            else []
        )
        pieces += [piece for one in addenda for piece in _list_frozen(one, f"adendas/adenda-{one.number}")]
        pieces = list(_fit_pieces(pieces))
        proof = {f"prueba/{name}": _read_whole(file) for answer in bundlers.ask(subjects) for name, file in answer}
        readme = _write_readme(act, pieces, has_proof=bool(proof))
    for name, content in ({"LEEME.txt": readme} | {one.name: one.content for one in pieces} | proof).items():
        if isinstance(content, Blob):
            sums[name] = content.sha256
            with files.open(content) as held:
                yield name, held
        elif content is not None:
            sums[name] = hashlib.sha256(content).hexdigest()
            yield name, content
    yield "SHA256SUMS", "".join(f"{digest}  {name}\n" for name, digest in sums.items()).encode()


def _list_frozen(frozen: Frozen, stem: str) -> Iterator[Piece]:
    pictures = files.read_pictures(find_pictures(frozen, is_public=True)) if isinstance(frozen, Act) else {}
    if frozen.instrument:
        yield Piece(f"{stem}.pdf", _("The paper that was put to its signers."), frozen.instrument.pdf, is_cited=True)
    yield Piece(f"{stem}.json", _("Its text and its facts, for programs."), frozen.text.encode(), is_cited=True)
    yield Piece(f"{stem}.html", _("The same, for any browser."), printing.write_html(frozen.document, pictures))
    if frozen.instrument:
        yield from _list_signatures(frozen.instrument, stem)


def _list_signatures(instrument: Instrument, stem: str) -> Iterator[Piece]:
    said = _("Who has signed, how and when.")
    yield Piece(f"{stem}-firmas.json", said, signing.write_text(instrument)[0].encode())
    if instrument.signed:
        yield Piece(f"{stem}-firmada.pdf", _("The same PDF, with its electronic signatures."), instrument.signed)
    scans = dict.fromkeys(one.scan for one in signing.list_lines(instrument) if one.scan)
    for number, scan in enumerate(scans, 1):
        yield _take_file(f"{stem}-escaneo-{number}", _("A scan of signatures on paper."), scan)


def _list_annexes(act: Act) -> Iterator[Piece]:
    annexes: list[dict[str, Any]] = act.document["annexes"]
    named = [one["file"] for one in annexes if one["file"]]
    found = File.objects.select_related("public_copy").in_bulk(named, field_name="public_id")
    public = files.visible([one.pk for one in found.values()], files.Anybody())
    ids = [parse(one["letter"]).id for one in annexes if one["letter"] and not one["file"]]
    written = {one.urn: one for one in Letter.objects.filter(public_id__in=ids, is_public=True)}
    for one in annexes:
        stem, file = (
            f"anexos/{one['number']:02}-{slugify(one['title'])[:60].strip('-') or 'anexo'}",
            found.get(one["file"]),
        )
        if letter := written.get(one["letter"]):
            text, sha256 = letters.write_text(letter)
            yield Piece(f"{stem}.json", _describe_copy(one, sha256), text.encode())
            yield Piece(f"{stem}.txt", _("The same letter, to be read."), _write_letter(letter))
        elif not one["file"]:
            yield from _list_page(act, one, stem)
        elif file and file.pk in public:
            yield Piece(_name_file(stem, file), _describe_copy(one, file.public_copy_id), file.public_copy)
        else:
            yield _withhold_file(stem, f"{one['title']}.", one["original_sha256"])


def _list_page(act: Act, annex: dict[str, Any], stem: str) -> Iterator[Piece]:
    if kept := read_page(act, annex)[0]:
        yield Piece(f"{stem}.json", f"{annex['title']}.", kept.text.encode())
        yield Piece(f"{stem}.html", _("The same, for any browser."), printing.write_html(act.document | kept.document))
    elif annex["sha256"] in act.pages:
        yield _withhold_file(stem, f"{annex['title']}.", annex["sha256"])
    else:
        yield Piece(stem, f"{annex['title']}. " + _("It is read at %(url)s") % annex)


def _write_letter(letter: Letter) -> bytes:
    said = letters.read_words(letter)
    said["dateline"] = letters.write_dateline(letter, said["place"])
    parts = ("number", "dateline", "subject", "addressee", "text", "legal_basis", "sender")
    return ("\n\n".join(said[name] for name in parts if said[name]) + "\n").encode()


def _describe_copy(annex: dict[str, Any], sha256: str) -> str:
    later = "" if sha256 == annex["sha256"] else _("This public copy was made after the minutes.")
    return f"{annex['title']}. {later}".strip()


def _take_file(stem: str, what: str, file: File) -> Piece:
    if files.is_public(file):
        return Piece(_name_file(stem, file), what, file.public_copy)
    return _withhold_file(stem, what, file.original_id)


def _withhold_file(stem: str, what: str, sha256: str) -> Piece:
    return Piece(stem, f"{what} " + _("Not included, for it is not public. SHA-256: %(hash)s") % {"hash": sha256})


def _name_file(stem: str, file: File) -> str:
    return f"{stem}.{slugify(PurePosixPath(file.name).suffix) or 'bin'}"


def _fit_pieces(pieces: list[Piece]) -> Iterator[Piece]:
    """Only name the stored files that are lost, or for which there is no room."""
    left = MOST_BYTES
    for one in pieces:
        if isinstance(one.content, Blob):
            if one.content.size > left or not files.holds(one.content):
                said = _("Not included: look for it on the page of the minutes. SHA-256: %(hash)s")
                yield Piece(one.name, f"{one.what} " + said % {"hash": one.content.sha256})
                continue
            left -= one.content.size
        yield one


def _read_whole(file: bundle.File) -> bytes:
    return file if isinstance(file, bytes) else file.read()


def _write_readme(act: Act, pieces: list[Piece], *, has_proof: bool) -> bytes:
    listed = [(one.name, one.what) for one in pieces]
    listed += [("prueba/", _("The entries of the public record, with what proves them."))] if has_proof else []
    told = {"document": act.document, "notice": read_notice(), "listed": listed, "has_proof": has_proof}
    told["cited"] = [one.name for one in pieces if one.is_cited]
    return render_to_string("forum/acts/readme.txt", told).encode()
