"""A document as PDF and as a page that needs nothing beside it."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import date
from pathlib import Path
from typing import Any

from django.template.loader import render_to_string
from django.utils import translation

from tequio.files import queries as files
from tequio.forum.acts import queries
from tequio.forum.acts.models import Act
from tequio.forum.acts.papers.blocks import Block
from tequio.kit.days import spell_day
from tequio.paper import typeset
from tequio.paper.notice import read_notice
from tequio.paper.writing import Letterhead, Passage
from tequio.people.queries import make_letterhead
from tequio.web.richtext import Notes, render_text

_TEMPLATE, _STYLE = (Path(__file__).with_name(name) for name in ("act.typ", "alone.css"))


def write_act_pdf(act: Act, document: Mapping[str, Any], **more: Any) -> bytes:
    """Return the PDF of an act's document, or of an addendum's, under the letterhead of its body."""
    pictures = files.read_pictures(queries.find_pictures(act, is_public=not more.get("is_draft")))
    return write_pdf(document, letterhead=make_head(act, document), pictures=pictures, **more)


def make_passage(part: Block, pictures: Mapping[str, bytes]) -> Passage:
    """Return a narrative as papers take it."""
    prompt = translation.gettext("Write here what the minutes should add, or leave this as it is")
    missing = translation.gettext("A picture that stood here is not public.")
    return Passage(part["place"], part["text"], prompt, True, part["level"], pictures, missing)


def render_narratives(document: Mapping[str, Any], pictures: Mapping[str, Any]) -> dict[str, Any]:
    """Return a document in which each narrative has its `html`; the footnotes count on from one to the next."""
    notes = Notes()
    shown = [
        one | {"html": render_text(one["text"], pictures=pictures, depth=one["level"] + 1, notes=notes)}
        if one["kind"] == "narrative"
        else one
        for one in document["blocks"]
    ]
    return {**document, "blocks": shown}


def _set_blocks(parts: Iterable[Block], pictures: Mapping[str, bytes]) -> Iterator[Block]:
    for one in parts:
        is_own = one["kind"] == "narrative"
        yield one | {"parts": typeset.describe_passage(make_passage(one, pictures))} if is_own else one


def make_head(act: Act, document: Mapping[str, Any]) -> Letterhead:
    """Return the letterhead of a document, in its language. It names no town: a body may meet in any."""
    with translation.override(document["language"]):
        day = spell_day(date.fromisoformat(document["dated"]))
        return replace(make_letterhead(act.jurisdiction, authority=document["body"]), place_and_day=day)


def write_pdf(
    document: Mapping[str, Any],
    *,
    is_draft: bool = False,
    warning: str = "",
    letterhead: Letterhead | None = None,
    pictures: Mapping[str, bytes] | None = None,
) -> bytes:
    """Return the PDF of a document. Each page has its `warning`; a draft says that it is one, and leads to no page."""
    address = "" if is_draft else document["address"]
    with translation.override(document["language"]):
        paper = {name: document[name] for name in ("title", "body", "dated", "footer")} | {
            "blocks": list(_set_blocks(document["blocks"], pictures or {})),
            "language": document["language"].split("-")[0],
            "warning": translation.gettext("Draft. These are not the final minutes and must not be signed.")
            if is_draft
            else warning,
            "paging": translation.gettext("Page {page} of {pages}"),
            "address": address,
            "letterhead": typeset.describe_letterhead(letterhead or Letterhead(document["body"], "")),
            "qr": typeset.draw_qr(address, "svg").decode() if address else "",
        }
        # A signature is appended to these bytes, and PDF/A wants its first object to begin a line.
        return typeset.fill_template(_TEMPLATE, paper).removesuffix(b"\n") + b"\n"


def write_html(document: Mapping[str, Any], pictures: Mapping[str, bytes] | None = None) -> bytes:
    """Return a document as one file that any browser opens without a line."""
    style = f"data:text/css;base64,{b64encode(_STYLE.read_bytes()).decode()}"
    with translation.override(document["language"]):
        inside = {
            name: {"get_absolute_url": _write_data_url(one), "title": ""} for name, one in (pictures or {}).items()
        }
        told = {"document": render_narratives(document, inside), "style": style, "notice": read_notice()}
        return render_to_string("forum/acts/alone.html", told).encode()


def _write_data_url(picture: bytes) -> str:
    kind = "png" if picture.startswith(b"\x89PNG") else "webp" if picture.startswith(b"RIFF") else "jpeg"
    return f"data:image/{kind};base64,{b64encode(picture).decode()}"
