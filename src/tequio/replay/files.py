"""Files of a site, read as anybody downloads them: by their hash, tables by their cells, papers by their words.

Only some are read at each look. Half of them are those that were not read for longest, so that in the end all are; the
other half any, so that nobody knows when a file that was read once is read again.
"""

from __future__ import annotations

import random
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from hashlib import sha256
from typing import Any

from tequio.replay.cells import find_other_cell
from tequio.replay.compare import Compared, Difference, Download
from tequio.replay.fold import Fold
from tequio.replay.papers import read_letters, strip_letters
from tequio.replay.site import Site
from tequio.replay.values import value_text
from tequio.tlog.remote import Unreachable

_CHANCE = random.SystemRandom()
_MOST_BYTES = 200_000_000


def choose(fold: Fold, urls: Collection[str], most: int) -> list[str]:
    """Choose which files to read at this look, and note it."""
    waiting = fold.looks_since(urls)
    longest = sorted(waiting, key=lambda url: (-waiting[url], _CHANCE.random()))[: (most + 1) // 2]
    others = [url for url in waiting if url not in longest]
    chosen = longest + _CHANCE.sample(others, min(len(others), most - len(longest)))
    fold.note_fetched(chosen)
    _CHANCE.shuffle(chosen)
    return chosen


def compare(site: Site, found: Sequence[Download], urls: Collection[str], told: Compared) -> int:
    """Hold files at some addresses against the record, adding to what was told; return how many were read."""
    return _read_all(site, found, urls, told, partial(_compare_file, site))


def compare_papers(site: Site, found: Sequence[Download], urls: Collection[str], told: Compared) -> int:
    """Hold papers at some addresses against the texts that they are made of, as `compare` does files."""
    return _read_all(site, found, urls, told, _compare_paper)


def _read_all(
    site: Site,
    found: Sequence[Download],
    urls: Collection[str],
    told: Compared,
    judge: Callable[[Sequence[Download], bytes], Iterator[Difference]],
) -> int:
    count = 0
    for url in urls:
        concerned = [one for one in found if one.url == url]
        try:
            told.differences += judge(concerned, site.get(url, most_bytes=_MOST_BYTES))
        except FileNotFoundError:
            told.differences += [_difference("file-missing", one) for one in concerned]
            continue
        except Unreachable as error:
            told.silent[url] = str(error)
            continue
        count += 1
    return count


def _compare_file(site: Site, found: Sequence[Download], data: bytes) -> Iterator[Difference]:
    for one in found:
        cited = site.get(one.rows_of, most_bytes=_MOST_BYTES) if one.rows_of else data
        if one.sha256 != (shown := sha256(cited).hexdigest()):
            yield _difference("file", replace(one, url=one.rows_of or one.url), recorded=one.sha256, shown=shown)
        elif one.rows_of and (cell := find_other_cell(cited, data)):
            said = {"recorded": value_text(cell.recorded), "shown": value_text(cell.shown)}
            yield _difference("cell", one, name=f"{cell.row}:{cell.column}", **said)


def _compare_paper(found: Sequence[Download], data: bytes) -> Iterator[Difference]:
    written = read_letters(data)
    for one in found:
        for name, words in one.words.items():
            lacking = [line for line in words.split("\n") if strip_letters(line) not in written]
            if lacking:
                yield _difference("paper", one, name=name, recorded=value_text(lacking[0]))


def _difference(code: str, one: Download, name: str = "", **said: Any) -> Difference:
    where: Mapping[str, Any] = {"index": one.index, "url": one.url}
    return Difference(code, one.thing.place, one.thing.key, field=name or one.name, **where, **said)
