"""A place does without any part of the site, and nothing of it leads there: every page is asked, by several people."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from functools import cache
from types import SimpleNamespace
from urllib.parse import urlencode, urljoin, urlsplit

import pytest
from django.conf import settings
from django.db import transaction
from django.test import Client
from django.urls import resolve, reverse
from lxml import etree

from tequio.kit import part
from tequio.kit.heard import Heard
from tequio.kit.ids import PUBLIC_ID
from tequio.people import actions
from tequio.people.models import Jurisdiction
from tequio.portal import index, reactions
from tequio.record import queries as record
from tests.chance import IS_SOAK
from tests.contracts.test_pages import ROWS, asked, session
from tests.contracts.world import user_of
from tests.house.sources import nobody
from tests.standing import AT

pytestmark = [pytest.mark.slow, pytest.mark.one_database, pytest.mark.usefixtures("no_contexts")]

ROLES = ("anonymous", "liaison", "coordination")
DESK = "portal:desk"
PARTS = {one.code: one for one in part.every_part()}
Page = tuple[str, str]  # who asks, and for which address
# What tells of the datasets of all places; the page of addresses for programs, `connect_all`, tells of none.
OF_SITE = {f"catalogue:{name}" for name in ("all_datasets", "catalog", "atom", "oai", "ckan", "layers_list")}
# The log is the whole site's, and no place closes its witnesses (decision 0047).
OF_LOG = ("/registro/testigos/", "/bitacora/testigos/")
# The board of minimum requirements and its pack tell of all rooms, and every place has them.
BOARD = "/nl/requisitos-minimos"
DCAT = "catalogue:dcat"  # a file, though it may end in .xml
LEADING = (  # but to itself in another language
    "//@href[not(../@hreflang)] | //@action[. != ''] | //@src | //@hx-get | //@hx-post"
    " | //text()[starts-with(., 'http')]"
)


def _list_links(body: bytes) -> set[str]:
    """Return where a page leads, or a map of the site."""
    tree = etree.HTML(body or b"<p>", etree.HTMLParser(encoding="utf-8"))
    return set(tree.xpath(LEADING, smart_strings=False))


def read_page(world: SimpleNamespace, page: Page) -> tuple[int, set[str]]:
    """Ask for a page as somebody, undo whatever that did, and return its status and the addresses that it leads to."""
    role, url = page
    client = Client(raise_request_exception=False)
    if world.sessions[role]:
        client.cookies[settings.SESSION_COOKIE_NAME] = world.sessions[role]
    part._UNUSED.clear()  # as in a process that begins with this page
    with transaction.atomic():
        response = client.get(url)
        body = b"" if response.streaming else response.content
        transaction.set_rollback(True)
    links = set()
    if response.headers.get("Content-Type", "").startswith(("text/html", "application/xml", "application/atom+xml")):
        links = _list_links(body)
    return response.status_code, {urljoin(url, one) if one else "" for one in links if not one.startswith("#")}


@pytest.fixture(scope="module")
def crawled(standing: SimpleNamespace) -> dict[Page, set[str]]:
    """Ask for every page while the place uses all of the site: who else may open it has the same links, or fewer."""
    standing.sessions = {role: session(user_of(standing, role)) for role in ROLES}
    index.rebuild()
    found: dict[Page, set[str]] = {}
    for row in ROWS:
        opens = [role for role in ROLES if row["method"] == "GET" and row[role] == "200"]
        url = _address(row, standing)
        is_page = urlsplit(url).path.endswith(("/", ".xml", ".atom")) and row["name"] != DCAT
        if opens and is_page and (opens[-1], url) not in found:
            most = opens if row["name"] == DESK else opens[-1:]
            told = [read_page(standing, (role, url))[1] for role in most]
            # The check leaves out whoever stands between the one who sees least and the one who sees most.
            found |= {(role, url): set().union(*told) for role in (opens if IS_SOAK else [opens[0], *most])}
    return found


def _address(row: dict[str, str], world: SimpleNamespace) -> str:
    url, sent = asked(row, world)
    return f"{url}?{urlencode(sent)}" if sent else url


def switch_off(world: SimpleNamespace, code: str) -> None:
    """Let the place do without a part, and without what needs it."""
    used = PARTS.keys() - {code} - {one.code for one in PARTS.values() if one.needs == code}
    actions.choose_parts(jurisdiction=world.jurisdiction, used=used, actor=world.coordination, at=AT)
    index.refresh()


def find_dead_links(world: SimpleNamespace, pages: dict[Page, set[str]], code: str) -> Iterator[str]:
    """Say which pages lead to what the place does without, out of those that lead there where it is used."""
    copy = world.link_copy.get_absolute_url()  # it closes with what cites it, but for the coordination
    for page in _choose_leading(pages, code):
        status, left = read_page(world, page)
        asked_for = world.initiative.get_absolute_url() if page[1] == copy and page[0] != "coordination" else page[1]
        if status != (404 if _is_refused(asked_for) else 200):
            yield f"{page} answers {status}"
        yield from (f"{page} leads to {one or 'nowhere'}" for one in left if not one or _is_refused(one))


def _choose_leading(pages: dict[Page, set[str]], code: str) -> list[Page]:
    """Return the pages of a part and those that lead there; in the check, one for each role, room and set of links."""
    chosen = {}
    for (role, url), links in pages.items():
        if leading := frozenset(one for one in (url, *links) if _is_of(one, code)):
            alike = url if IS_SOAK or url in leading else resolve(urlsplit(url).path).namespace
            chosen.setdefault((role, alike, leading), (role, url))
    return list(chosen.values())


def _is_refused(url: str) -> bool:
    """Tell whether the place does without the part of an address; a link that somebody was sent goes on."""
    return not part.leads_on(url) and "token" not in resolve(urlsplit(url).path).kwargs


_find_part = cache(part.find_part)


def _is_of(url: str, code: str) -> bool:
    found = _find_part(url)
    return found is not None and found.code == code


def test_no_page_has_a_link_without_an_address(crawled: dict[Page, set[str]], db: None) -> None:
    """With `db` it runs beside the others, on the same crawl."""
    nobody(str(page) for page, links in crawled.items() if "" in links)


@pytest.mark.parametrize("code", PARTS)
def test_nothing_leads_to_what_a_place_does_without(
    code: str, standing: SimpleNamespace, crawled: dict[Page, set[str]], db: None
) -> None:
    assert any(_is_of(one, code) for (role, url), links in crawled.items() for one in links if not _is_of(url, code))

    switch_off(standing, code)

    nobody(find_dead_links(standing, crawled, code))


def test_a_room_that_a_place_may_do_without_closes_whole(standing: SimpleNamespace, db: None) -> None:
    """No address of a room stands outside the routes of its part, or of a smaller one that closes with it."""
    of_rooms = [(row["name"].partition(":")[0], asked(row, standing)[0]) for row in ROWS if not _is_of_site(row)]

    own = {
        room: [
            one.code
            for one in PARTS.values()
            if one.code == room or (one.needs == room and one.code not in dict(of_rooms))
        ]
        for room in PARTS
    }

    nobody(
        f"{url} is not of the part {room}"
        for room, url in of_rooms
        if room in own and not url.startswith((*OF_LOG, BOARD)) and not any(_is_of(url, one) for one in own[room])
    )


def _is_of_site(row: dict[str, str]) -> bool:
    return row["name"] in (*OF_SITE, "catalogue:connect_all") and "{jurisdiction" not in str(row)


def test_what_tells_of_the_whole_site_leaves_out_a_place_that_does_without(standing: SimpleNamespace, db: None) -> None:
    names = {_address(row, standing): row["name"] for row in ROWS if _is_of_site(row)}
    telling = {name for url, name in names.items() if b"/nl/datos/" in _read_file(url)}
    assert telling == OF_SITE

    switch_off(standing, "catalogue")

    nobody(f"{url} still leads there" for url in names if re.search(rb"/nl/(datos|capas)/", _read_file(url)))


@pytest.mark.parametrize("slug", ["oai", "catalog", "dataset", "group", "organization", "capas"])
def test_a_place_keeps_its_addresses_though_its_name_became_a_word_of_a_room(
    standing: SimpleNamespace, db: None, slug: str
) -> None:
    paths = {url for row in ROWS if (url := urlsplit(asked(row, standing)[0]).path).startswith("/nl/")}
    Jurisdiction.objects.filter(slug="nl").update(slug=slug)

    nobody(one for one in paths if resolve(f"/{slug}{one[3:]}").view_name != resolve(one).view_name)
    assert Client().get(f"/{slug}")["Location"] == f"/{slug}/"


def test_programs_read_the_same_of_what_a_place_does_without(standing: SimpleNamespace, db: None) -> None:
    """Whoever verifies the record still finds each published text, file and list."""
    of_parts = {f"api:{name}" for name in ("gatherings", "pledges", "questionnaires", "evaluations")}
    urls = {
        _address(row, standing)
        for row in ROWS
        if row["method"] == "GET" and row["anonymous"] == "200" and not row["name"].endswith("xlsx")
    }
    files = [url for url in sorted(urls) if part.find_part(url) and urlsplit(url).path.endswith((".json", ".csv"))]
    below = re.compile(rf"/nl/datos/{PUBLIC_ID}/.*\.(jsonld|xml|geojson|mvt|svg|parquet|shp\.zip)")
    files += filter(below.fullmatch, sorted(urls))
    files += [reverse(name) for name in sorted(of_parts)]
    before = {url: _read_file(url) for url in files}

    actions.choose_parts(jurisdiction=standing.jurisdiction, used=(), actor=standing.coordination, at=AT)

    nobody(f"{url} says otherwise" for url in files if _read_file(url) != before[url])


def _read_file(url: str) -> bytes:
    response = Client().get(url)
    assert response.status_code == 200, url
    return b"".join(response) if response.streaming else response.content  # type: ignore[arg-type]


def test_the_record_still_names_what_has_no_page(standing: SimpleNamespace, db: None) -> None:
    """Its pages, feeds and mails tell facts by these names."""
    urn, entry = standing.gathering.urn, record.feed().filter(subject=standing.gathering.urn).first()
    used = record.resolve([urn])[urn]
    assert used.url

    switch_off(standing, "gatherings")

    assert record.resolve([urn])[urn] == replace(used, url="")
    assert entry is not None
    shown = Client().get(reverse("record:entry", args=[entry.event_id]))
    assert shown.status_code == 200
    assert standing.gathering.title in shown.content.decode()


def test_search_finds_it_again_once_it_is_used(standing: SimpleNamespace, db: None) -> None:
    place = {"jurisdiction": standing.jurisdiction, "actor": standing.coordination, "at": AT}
    urn = standing.jurisdiction.urn
    heard = Heard("", "people.parts-chosen", AT, urn, urn, "", {})

    def count() -> int:
        reactions.refresh_parts(heard)
        return int(Client().get("/nl/buscar.json", {"q": "cultura", "tipo": "pledge"}).json()["count"])

    assert count()
    actions.choose_parts(used=(), **place)
    assert count() == 0
    actions.choose_parts(used=PARTS, **place)
    assert count()
