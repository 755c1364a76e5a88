"""Copies for tests, made without a network."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.copies import actions, tasks
from tequio.copies.models import LinkCopy
from tequio.kit.actor import SYSTEM
from tequio.kit.crawl import Brought

URL = "http://sitio.example/informe?a=1&b=2"
WORDS = (
    "Este año publicamos los contratos de obra, sus montos y sus avances, para que cualquier persona pueda revisarlos."
)
PAGE = f"<!doctype html><title>Informe</title><h1>Informe</h1><p>{WORDS}</p>".encode()


def copy_link(url: str, at: datetime) -> LinkCopy:
    """Copy a link that something cites."""
    links = {link: whose for link, whose in tasks.settle_copies(at).items() if link.original == url}
    actions.notice_links(links=links, actor=SYSTEM, at=at)
    for copy in LinkCopy.objects.filter(original=url):
        tasks.make_copy(copy, Brought(url, PAGE), lambda _url: b"", at)
    return LinkCopy.objects.filter(original=url).latest("pk")


def age_copies(world: SimpleNamespace, at: datetime) -> None:
    """Let all that can happen to copies happen in the standing world."""
    by = {"reason": "Lo pidió su autora.", "actor": world.coordination, "at": at}
    for state in ("withdrawn", "kept"):
        actions.decide_copy(copy=world.link_copy, state=state, **by)
    for trouble in (["missing"] * 3 + [""]) + ["other"] * 3:
        actions.end_visit(copy=world.link_copy, trouble=trouble, actor=SYSTEM, at=at)
    actions.decide_copy(copy=copy_link(world.material.link, at), state="erased", **by)
