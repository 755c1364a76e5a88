"""A document as PDF and as a page that needs nothing beside it."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Mapping
from datetime import date
from pathlib import Path
from typing import Any

from django.template.loader import render_to_string
from django.utils import translation

from tequio.forum.acts.models import Act
from tequio.paper import typeset
from tequio.paper.notice import read_notice
from tequio.paper.writing import Letterhead
from tequio.people.queries import make_letterhead

_TEMPLATE, _STYLE = (Path(__file__).with_name(name) for name in ("act.typ", "alone.css"))


def write_act_pdf(act: Act, document: Mapping[str, Any], **more: Any) -> bytes:
    """Return the PDF of an act's document, or of an addendum's, under the letterhead of its body."""
    return write_pdf(document, letterhead=make_head(act, document), **more)


def make_head(act: Act, document: Mapping[str, Any]) -> Letterhead:
    """Return the letterhead of a document, in its language."""
    with translation.override(document["language"]):
        return make_letterhead(act.jurisdiction, authority=document["body"], day=date.fromisoformat(document["dated"]))


def write_pdf(
    document: Mapping[str, Any], *, is_draft: bool = False, warning: str = "", letterhead: Letterhead | None = None
) -> bytes:
    """Return the PDF of a document. Each page has its `warning`; a draft says that it is one, and leads to no page."""
    address = "" if is_draft else document["address"]
    with translation.override(document["language"]):
        paper = {name: document[name] for name in ("title", "body", "dated", "footer", "blocks")} | {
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


def write_html(document: Mapping[str, Any]) -> bytes:
    """Return a document as one file that any browser opens without a line."""
    style = f"data:text/css;base64,{b64encode(_STYLE.read_bytes()).decode()}"
    with translation.override(document["language"]):
        told = {"document": document, "style": style, "notice": read_notice()}
        return render_to_string("forum/acts/alone.html", told).encode()
