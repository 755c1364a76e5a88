"""The round that notices links, copies a few, and looks whether the originals of others are still there."""

from __future__ import annotations

import logging
import re
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from datetime import datetime
from urllib.parse import urlsplit
from zlib import crc32

from django.conf import settings
from django.core.exceptions import ObjectDoesNotExist
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.copies import actions, queries
from tequio.copies.models import LinkCopy
from tequio.copies.queries import Cited
from tequio.copies.vocab import LISTED, UNANSWERED, UNMADE
from tequio.files import queries as files
from tequio.jobs.actions import give_way, job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import HEAVY, every
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.kit.crawl import Brought, Crawler
from tequio.kit.days import write_digits
from tequio.kit.link import host_of
from tequio.kit.reach import Unreached
from tequio.web.page import demo_notice

log = logging.getLogger("tequio.copies")

MOST_PER_ROUND, MOST_PER_HOST = 10, 3
ROUND_SECONDS, LINK_SECONDS = 30, 60  # for how long a round begins another link; what one may take, with its pictures
PART_BYTES, BEGINNING = 5_000_000, 200_000
KEPT_WORDS, SAME_WORDS = 100, 0.2  # a page that has less than this share of them is another
FEWEST_OWN = 5


@job(attempts=1, queue=HEAVY)
def copy_links() -> None:
    """Do one round. An installation that fetches nothing still shows and hides the copies that it has."""
    fresh = settle_copies(now())
    if settings.COPIES_LINKS:
        actions.notice_links(links=fresh, actor=SYSTEM, at=now())
        visit_links(Crawler(settings.BASE_URL, _wait_usefully))


def _wait_usefully(seconds: float) -> None:
    until = time.monotonic() + seconds
    while (left := until - time.monotonic()) > 0:
        time.sleep(min(left, 1))
        give_way()


def settle_copies(at: datetime) -> dict[Cited, tuple[int, int | None]]:
    """Let each copy follow what cites it; return the links that have none, with their place and office."""
    # The copies first: one that another worker adds meanwhile is not taken for one that nothing cites.
    known = list(LinkCopy.objects.values_list("pk", "state", "is_listed", "was_listed", *Cited._fields))
    public, wanted = {}, {}
    for one in queries.list_citations().values():
        public.update({link: (place, office) for link, place, office in one.list_links(one.public)})
        if one.handed is not None:
            wanted.update({link: (place, office) for link, place, office in one.list_links(one.handed)})
    wanted |= public
    for pk, state, is_listed, was_listed, *link in known:
        with suppress(ObjectDoesNotExist):
            if not wanted.pop(Cited(*link), None) and not was_listed:
                actions.forget_copy(copy=LinkCopy(pk=pk), actor=SYSTEM, at=at)
            elif is_listed != (state in LISTED and Cited(*link) in public):
                actions.settle_copy(copy=LinkCopy(pk=pk), actor=SYSTEM, at=at)
    return wanted


def visit_links(crawler: Crawler) -> None:
    """Visit some links whose turn it is, one after another and few of each host."""
    until, hosts = time.monotonic() + ROUND_SECONDS, list[str]()
    resting = LinkCopy.objects.filter(rests_until__gt=now()).values_list("original", flat=True)
    crawler.resting |= dict.fromkeys(map(host_of, resting), 0)
    for pk, url in queries.due_copies(now()).values_list("pk", "original"):
        if len(hosts) >= MOST_PER_ROUND or time.monotonic() > until:
            break
        if (host := host_of(url)) in crawler.resting or hosts.count(host) >= MOST_PER_HOST:
            continue
        hosts.append(host)
        if copy := actions.begin_visit(copy=LinkCopy(pk=pk), actor=SYSTEM, at=now()):
            try:
                _visit_link(copy, crawler)
            except Exception:
                # Readers of hostile bytes fail in ways that no list holds; the other links have their turn.
                log.exception("the link of copy %s is tried again later", copy.public_id)


def _visit_link(copy: LinkCopy, crawler: Crawler) -> None:
    until, rested = time.monotonic() + LINK_SECONDS, set(crawler.resting)
    try:
        if copy.state in UNMADE:
            brought = crawler.bring(copy.original, most=settings.FILES_LIMIT, until=until, onward=_find_onward)
            make_copy(copy, brought, lambda url: crawler.bring(url, most=PART_BYTES, until=until).body, now())
            if host_of(copy.original) not in crawler.resting:
                return
            trouble = "busy"
        else:
            most = PART_BYTES if copy.is_page else BEGINNING
            brought = crawler.bring(copy.original, most=most, until=until, may_cut=True, onward=_find_onward)
            trouble = "" if _is_the_same(copy, brought) else "other"
    except Unreached as why:
        trouble = str(why)
    rest = max((seconds for host, seconds in crawler.resting.items() if host not in rested), default=0)
    if trouble in UNANSWERED and copy.is_shown and not copy.lost_on and _lacks_network(copy, crawler):
        trouble = "offline"
    actions.end_visit(copy=copy, trouble=trouble, rest=rest, actor=SYSTEM, at=now())


def make_copy(copy: LinkCopy, brought: Brought, bring_picture: Callable[[str], bytes], at: datetime) -> None:
    """Clean what was brought, outside any transaction, and keep it. Raises Unreached."""
    with translation.override(settings.LANGUAGE_CODE):
        caption = _(
            "Copy of %(address)s, made on %(day)s. It is another site's content, without its design or programs."
        )
        caption %= {"address": copy.original, "day": write_digits(copy.jurisdiction.day_of(at))}
        if brought.url != copy.original:  # what follows its path may name a session
            caption += " " + _("The link led to %(address)s.") % {"address": re.split("[?#;]", brought.url)[0]}
        caption += f" {demo_notice()}"
    (cleaned,) = files.cleaners.ask(brought, bring_picture, caption.strip())
    files.send_bytes_ahead(cleaned.body)
    actions.keep_copy(copy=copy, cleaned=cleaned, words=_choose_words(copy, brought), actor=SYSTEM, at=at)
    actions.settle_copy(copy=copy, actor=SYSTEM, at=at)


def _find_onward(brought: Brought) -> str:
    (gist,) = files.gists.ask(brought)
    return gist.onward if gist else ""


def _choose_words(copy: LinkCopy, brought: Brought) -> list[str]:
    """Leave out a page's menus, which its site's "not found" has too. A front page keeps them: its news change."""
    (gist,) = files.gists.ask(brought)
    if gist is None:
        return []
    parts = urlsplit(copy.original)
    is_front = not (parts.path.strip("/") or parts.query)
    words = gist.words if is_front or len(gist.own_words) < FEWEST_OWN else gist.own_words
    return sorted(words, key=lambda word: crc32(word.encode()))[:KEPT_WORDS]


def _is_the_same(copy: LinkCopy, brought: Brought) -> bool:
    """Tell whether a document is still a document, and a page still has some of its words."""
    (gist,) = files.gists.ask(brought)
    if gist is None:
        return not copy.is_page
    words = copy.words
    if copy.is_page and not words and copy.blob:  # it came in an ark
        with files.open(copy.blob) as kept:
            bare = re.sub(rb'src="data:[^"]*"', b"", kept.read())[:PART_BYTES]
        words = _choose_words(copy, Brought(copy.original, bare))
    return copy.is_page and len(gist.words.intersection(words)) >= SAME_WORDS * len(words)


def _lacks_network(copy: LinkCopy, crawler: Crawler) -> bool:
    """Tell whether the other hosts that answered last are silent too."""
    others = LinkCopy.objects.filter(is_listed=True, lost_on=None).exclude(original__icontains=host_of(copy.original))
    by_host = {host_of(url): url for url in others.order_by("-answered_at").values_list("original", flat=True)[:200]}
    for url in list(by_host.values())[:3]:
        try:
            crawler.bring(url, most=BEGINNING, until=time.monotonic() + 10, may_cut=True)
        except Unreached as why:
            if str(why) in (*UNANSWERED, "slow"):
                continue
        return False
    return bool(by_host)


def timetable() -> Sequence[Appointment]:
    """Say when this room's jobs recur."""
    return [Appointment(copy_links, every(minutes=2))]
