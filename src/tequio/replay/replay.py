"""Replaying a record: the lists, texts, entries, pages and files of a site, beside what was heard of its log."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Sequence
from datetime import datetime
from functools import partial

from tequio.kit import clock
from tequio.replay import entries, figures, files, listings, pages
from tequio.replay.compare import Compared, Comparison, places_in
from tequio.replay.findings import findings
from tequio.replay.fold import Fold
from tequio.replay.promises import Promises
from tequio.replay.site import Site
from tequio.tlog.finding import Finding
from tequio.tlog.remote import Unreachable

PAGES = 500
FILES = 20
_ENTRY_PAGES = 200  # of a hundred each
_OF_FILES = frozenset({"file", "file-missing", "paper", "cell"})


def replay(
    site: Site,
    fold: Fold,
    *,
    most: int = PAGES,
    most_files: int = FILES,
    listen: Callable[[], None],
    now: Callable[[], datetime] = clock.now,
    lists: Collection[str] = (),
    doubted: Collection[str] = (),
) -> list[Finding]:
    """Compare a site with what its log says. At most so many pages for people and files are read, and texts again.

    Whoever differs is looked at a second time before it is said, after `listen` heard what the log holds by then: the
    site may have gone on while it was read. With `lists`, only those are compared, and neither sums nor entries. What
    was `doubted` at an earlier look, by its urn or its address, is read whatever chance chooses.
    """
    places = {place.name: place for place in places_in(fold.book) if not lists or place.name in lists}
    counted = figures.Figures() if lists else figures.read_figures(site)
    told = Comparison(site, fold, texts=most, doubtful=doubted).run(places.values())
    promises = Promises(fold, now)
    sums = figures.compare_figures(counted, promises, told)
    chosen = [*pages.choose(told.pages, most), *(one for one in told.pages if one[2] in doubted)]
    read = pages.compare(site, fold, list(dict.fromkeys(chosen)), told, promises)
    listed = listings.find_listings(site, list(places.values()), told) if most and not lists else []
    read += listings.compare_listings(site, fold, pages.choose(listed, most), told, most)
    held = _read_files(site, told, partial(_choose_files, fold, most_files, doubted))
    shown = 0 if lists else _entries(site, fold, told)
    if told.differences:
        listen()
        is_miscounted = any(one.code in figures.CODES for one in told.differences)
        counted = figures.read_figures(site) if is_miscounted else figures.Figures()
        concerned = {one.place for one in told.differences}
        things = {one.thing for one in told.differences}
        comparison = Comparison(site, fold, texts=most, doubtful=things)
        again = comparison.run(one for one in places.values() if one.name in concerned)
        promises = Promises(fold, now)
        figures.compare_figures(counted, promises, again)
        doubtful = {one.url for one in told.differences if one.code.startswith("page-")}
        listings.compare_again(site, fold, listed, doubtful, again)
        pages.compare(site, fold, [one for one in again.pages if one[2] in doubtful], again, promises)
        doubtful = {one.url for one in told.differences if one.code in _OF_FILES}
        _read_files(site, again, lambda urls: [url for url in urls if url in doubtful])
        if entries.LIST in concerned:
            _entries(site, fold, again)
        told = _merge_looks(told, again)
    return list(findings(told, fold, pages=read, entries=shown, files=held, figures=sums))


def _choose_files(fold: Fold, most: int, doubted: Collection[str], urls: Sequence[str]) -> list[str]:
    return list(dict.fromkeys([*files.choose(fold, urls, most), *(url for url in urls if url in doubted)]))


def _read_files(site: Site, told: Compared, choose: Callable[[Sequence[str]], Sequence[str]]) -> int:
    """Compare some files of evidence and some papers, adding to what was told; return how many were read."""
    papers = {one.url for one in told.papers}
    chosen = choose(sorted({one.url for one in told.files} | papers))
    count = files.compare(site, told.files, [url for url in chosen if url not in papers], told)
    return count + files.compare_papers(site, told.papers, [url for url in chosen if url in papers], told)


def _entries(site: Site, fold: Fold, told: Compared) -> int:
    """Compare the entries, adding to what was told; return how many were read."""
    count = Counter[str]()
    try:
        told.differences += entries.differences(site, fold, pages=_ENTRY_PAGES, count=count)
    except (Unreachable, FileNotFoundError) as error:
        told.silent[entries.LIST] = str(error)
    return count.total()


def _merge_looks(first: Compared, second: Compared) -> Compared:
    """Keep of two looks what the second one says of whatever it looked at."""
    return Compared(
        differences=second.differences,
        counts=first.counts | second.counts,
        pages=first.pages,
        silent=first.silent | second.silent,
        texts=max(first.texts, second.texts),
        others=first.others | second.others,
        names=first.names | second.names,
    )
