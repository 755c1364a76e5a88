"""An act bound with its addenda and annexes: one PDF to read, made anew with those that are public now."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack
from io import BytesIO
from typing import Any

import pikepdf
from django.utils import translation
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from tequio.files import queries as files
from tequio.files.models import File
from tequio.forum.acts.models import Act
from tequio.forum.acts.papers import blocks, printing
from tequio.forum.acts.papers.blocks import Block
from tequio.forum.acts.papers.pages import read_page

MOST_BYTES, MOST_PAGES = 40_000_000, 600  # of annexed files together; what does not fit is only named


def bind_act(act: Act) -> bytes:
    """Return the PDF of a frozen act in which each addendum and annex begins a page."""
    document, annexes = act.document, act.document["annexes"]
    with translation.override(document["language"]), ExitStack() as held:
        enclosed = dict(_open_files(annexes, held))
        said = [*document["blocks"], *_tell_addenda(act)]
        said += [one for annex in annexes for one in _tell_annex(act, annex, annex["number"] in enclosed)]
        warning = _("A reading copy, with annexes. The minutes and their signatures are at %(url)s")
        made = printing.write_act_pdf(act, {**document, "blocks": said}, warning=warning % {"url": document["address"]})
        return _insert_files(made, [enclosed.get(one["number"]) for one in annexes]) if enclosed else made


def _open_part(title: str) -> Block:
    return blocks.make_heading(title, "") | {"opens": True}


def _tell_addenda(act: Act) -> Iterator[Block]:
    for addendum in act.addenda.all():
        yield _open_part(addendum.title)
        for one in addendum.document["blocks"]:
            if one.get("anchor") == blocks.SHEET:
                break
            yield one | {"level": one["level"] + 1} if one["kind"] == "heading" else one


def _tell_annex(act: Act, annex: Mapping[str, Any], is_enclosed: bool) -> Iterator[Block]:
    label = pgettext("act", "Annex %(n)s") % {"n": annex["number"]}
    yield _open_part(f"{label}. {annex['title']}")
    kept, now = read_page(act, annex)
    if page := kept or now:
        if not kept:
            said = _("As it is published at %(url)s; it may have changed since the session.")
        elif kept == now:
            said = _("The text that was kept with the minutes. It is also read at %(url)s")
        else:
            said = _("The text that was kept with the minutes. Its page has changed since: %(url)s")
        yield blocks.make_paragraph(said % annex, style="note")
        if page.document["title"] not in annex["title"]:
            yield blocks.make_paragraph(blocks.make_strong(page.document["title"]))
        yield from page.document["blocks"]
    elif not is_enclosed:
        yield blocks.make_paragraph(_("It is not public, or cannot be printed here. See %(url)s") % annex)
    if is_enclosed:
        yield blocks.make_paragraph(_("The pages of its file follow; they are not numbered with these."))


def _open_files(annexes: Sequence[Mapping[str, Any]], held: ExitStack) -> Iterator[tuple[int, pikepdf.Pdf]]:
    """Yield the public copy of each annexed PDF that fits, with the number of its annex."""
    named = {one["number"]: one["file"] for one in annexes if one["file"]}
    found = File.objects.select_related("public_copy").in_bulk(named.values(), field_name="public_id")
    public = files.visible([one.pk for one in found.values()], files.Anybody())
    size, pages = MOST_BYTES, MOST_PAGES
    for number, public_id in named.items():
        copy = file.public_copy if (file := found.get(public_id)) and file.pk in public else None
        if copy is None or copy.media_type != "application/pdf" or copy.size > size:
            continue
        try:
            with files.open(copy) as stored:
                opened = held.enter_context(pikepdf.open(BytesIO(stored.read())))
        except FileNotFoundError, pikepdf.PdfError:
            continue
        if len(opened.pages) <= pages:
            size, pages = size - copy.size, pages - len(opened.pages)
            yield number, opened


def _insert_files(made: bytes, enclosed: Sequence[pikepdf.Pdf | None]) -> bytes:
    """Put each file behind its annex. Their pages lose their tags, so the whole no longer claims PDF/UA or PDF/A."""
    with pikepdf.open(BytesIO(made)) as whole:
        parts = whole.open_outline().root[0].children[-len(enclosed) :]
        starts = [whole.pages.index(pikepdf.Page(one.obj.Dest[0])) for one in parts if one.obj is not None]
        ends: list[int] = [*starts[1:], len(whole.pages)]
        for end, file in zip(reversed(ends), reversed(enclosed), strict=True):
            for page in reversed(list(file.pages)) if file else ():
                for name in {"/StructParents", "/Annots"} & set(page.obj.keys()):
                    del page.obj[name]
                whole.pages.insert(end, page)
        with whole.open_metadata(set_pikepdf_as_editor=False, update_docinfo=False) as about:
            for name in [one for one in about if "/pdfua/ns/id/" in one or "/pdfa/ns/id/" in one]:
                del about[name]
        bound = BytesIO()
        whole.save(bound, deterministic_id=True)
    return bound.getvalue()
