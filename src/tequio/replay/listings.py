"""The pages of lists, cell by cell beside the record. The page of what is proven says where they are."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence
from urllib.parse import urljoin

from tequio.replay import pages
from tequio.replay.compare import Compared, Difference, Place, format_word, holds
from tequio.replay.fold import Fold, Way
from tequio.replay.site import Site
from tequio.replay.values import value_text
from tequio.tlog.remote import Unreachable

PROVEN = "/registro/que-se-demuestra/"
_DECLARED = re.compile(r'data-list="([\w-]{1,80})" data-route="([\w/-]{1,200})"')
_NEXT = re.compile(r'rel="next" href="(\?page=\d{1,9})"')
Listing = tuple[Place, str]  # a list of the interface, and the address of a page that shows it


def find_listings(site: Site, places: Sequence[Place], told: Compared) -> list[Listing]:
    """Return, in each place of a site, the first page of each list that has rows. An earlier release names none."""
    filled = {one.name: one for one in places if told.counts[one.name]}
    try:
        declared = dict.fromkeys(_DECLARED.findall(site.get(site.url + PROVEN).decode("utf-8", "replace")))
        homes = [str(one.get("url")).rstrip("/") for one in site.list_items("jurisdictions")] if declared else []
    except FileNotFoundError:
        return []
    except Unreachable as error:
        told.silent[site.url + PROVEN] = str(error)
        return []
    return [(filled[name], f"{home}/{route}/") for home in homes for name, route in declared if name in filled]


def compare_listings(site: Site, fold: Fold, listings: Sequence[Listing], told: Compared, most: int) -> int:
    """Read at most so many pages, the first of each list before any second; return how many said something."""
    waiting, count = list(listings), 0
    for number, (place, url) in enumerate(waiting):
        if number == most:
            break
        try:
            page = site.get(url).decode("utf-8", "replace")
        except FileNotFoundError:  # its place does without that part of the site
            continue
        except Unreachable as error:
            told.silent[url] = str(error)
            continue
        said = list(dict.fromkeys(pages.read(page)))
        count += bool(said)
        told.differences += dict.fromkeys(_compare_cells(fold, place, url, said, told))
        if following := _NEXT.search(page):
            waiting.append((place, urljoin(url, following[1])))
    return count


def compare_again(site: Site, fold: Fold, listings: Sequence[Listing], urls: Collection[str], told: Compared) -> None:
    """Read once more those of some addresses that are pages of lists."""
    firsts = {url: place for place, url in listings}
    doubted = [(firsts[first], url) for url in sorted(urls) if (first := url.partition("?")[0]) in firsts]
    compare_listings(site, fold, doubted, told, len(doubted))


def _compare_cells(
    fold: Fold, place: Place, url: str, said: Sequence[tuple[str, str, str]], told: Compared
) -> Iterator[Difference]:
    """What the interface lists too and no fact tells was judged there."""
    for urn, field, value in said:
        is_ahead = urn in told.ahead
        if not (urn in told.names or fold.knows(urn) or place.has_others or fold.is_sequel):
            yield Difference("page-unsaid", place.name, urn, url=url)
        for word in fold.words(place.name, urn):
            if word.field != field or word.way != Way.AS_IS:
                continue
            if not holds(word, value) and " ".join(str(word.value).split()) != value:
                shown = value_text(value)
                yield Difference(
                    "page-says", place.name, urn, field, format_word(word), shown, word.index, url, is_ahead
                )
