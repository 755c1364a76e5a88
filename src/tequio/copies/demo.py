"""How the demo tells of a micro-site that died: `demo/copies/`. Its page is cleaned as any other; nobody is asked."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from tequio.copies import actions, queries, tasks
from tequio.copies.models import LinkCopy
from tequio.kit.actor import SYSTEM
from tequio.kit.crawl import Brought


def tell_link_copy(_plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Copy a link that was cited, from the lines of its page."""
    at = who["at"]
    links = {link: whose for link, whose in tasks.settle_copies(at).items() if link.original == told["url"]}
    actions.notice_links(links=links, actor=SYSTEM, at=at)
    brought = Brought(told["url"], "\n".join(told["page"]).encode(), "text/html")
    tasks.make_copy(LinkCopy.objects.get(original=told["url"]), brought, lambda _url: b"", at)


def tell_lost_link(_plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Let a link have failed for as many days as make it lost."""
    copy = LinkCopy.objects.get(original=told["url"])
    for days in reversed(range(queries.rhythms.ask(copy.jurisdiction)[0][1])):
        actions.end_visit(copy=copy, trouble="unknown", actor=SYSTEM, at=who["at"] - timedelta(days=days))


TELLERS = {
    "link_copy": tell_link_copy,
    "settled_copies": lambda _plan, _told, who: tasks.settle_copies(who["at"]),
    "lost_link": tell_lost_link,
}
