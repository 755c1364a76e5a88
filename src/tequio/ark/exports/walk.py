"""A stranger's walk through a place: each address is asked once. Pages wait on disk until it is known what is there."""

from __future__ import annotations

import logging
import re
import time
import zlib
from collections.abc import Callable, Iterator
from email.message import Message
from functools import lru_cache, partial
from typing import IO, Any, NamedTuple
from urllib.parse import unquote

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.ark import names, vocab
from tequio.ark.exports import bounds, pages
from tequio.ark.exports.packing import Packer, refuse_too_large
from tequio.ark.exports.stranger import spell_address
from tequio.ark.vocab import Omission
from tequio.people.models import Jurisdiction
from tequio.web.stranger import Stranger

Progress = Callable[[str, int, int], None]
log = logging.getLogger("tequio.ark")
PAUSES = (1, 5, 20, 60)  # seconds before what said "later" is asked again
_MOST_HOPS = 10
_IN_SHEET = re.compile(r"""url\(["']?(?!data:)([^"')#]+)""")


class Kept(NamedTuple):
    """Where the answer to an address lies, and what a browser would have saved it as."""

    file: str
    media_type: str
    name: str = ""


class Walk:
    """What was taken, what was left out and why, and what is still to be asked."""

    def __init__(self, place: Jurisdiction, packer: Packer, spool: IO[bytes], progress: Progress) -> None:
        self.place, self.packer, self.progress = place, packer, progress
        self.stranger = Stranger()
        self.kept: dict[str, Kept] = {}
        self.omitted: dict[str, Omission] = {}
        self._spool = spool
        self._known: set[str] = set()
        self._line: list[str] = []
        self._later: list[str] = []
        self._moved: dict[str, str] = {}
        self._pages: list[tuple[str, int]] = []
        self._spell = lru_cache(4096)(lambda link, page: bounds.narrow_to_place(spell_address(link, page), place))

    def add(self, link: str, page: str = "/") -> str:
        """Put a link in line, or note why not; return its address."""
        address = self._read_link(link, page)
        if address and address not in self._known:
            if why := bounds.judge_address(address, page, self.place):
                self.omitted[address] = why
            else:
                self.omitted.pop(address, None)
                self._known.add(address)
                self._line.append(address)
                refuse_too_large(len(self._known))
        return address

    def tell_progress(self, done: int) -> None:
        """Say how many addresses were asked. A worker may stop then."""
        self.progress(_("Reading the public pages"), done, len(self._known))

    def ask_all(self) -> None:
        """Ask for what is in line, and for all that it leads to."""
        for pause in (0, *PAUSES):
            time.sleep(pause if self._line else 0)
            for number, address in enumerate(self._line):
                self.tell_progress(len(self._known) - len(self._line) + number)
                with self.stranger.ask(address) as answer:
                    self._take_answer(address, answer)
            self._line, self._later = self._later, []
        self.omitted |= dict.fromkeys(self._line, Omission.FAILED)
        for address in self._moved:
            last = address
            for _hop in range(_MOST_HOPS):
                last = self._moved.get(last, last)
            if last in self.kept:
                self.kept[address] = self.kept[last]
            else:
                self.omitted[address] = self.omitted.get(last, Omission.FAILED if last else Omission.ELSEWHERE)

    def pack_pages(self, banner: str) -> Iterator[tuple[str, str, str]]:
        """Write each page, and yield its address, title and text."""
        self._spool.seek(0)
        for number, (address, length) in enumerate(self._pages, start=1):
            self.progress(_("Linking the pages to each other"), number, len(self._pages))
            tree = pages.read_page(zlib.decompress(self._spool.read(length)))
            if not self.kept[address].name:  # the copy of a link is only searched: its bytes are cited
                with translation.override(settings.LANGUAGE_CODE):
                    pages.relink_page(tree, partial(self.find_file, page=address), banner)
                self.packer.put(self.kept[address].file, pages.write_page(tree))
            yield address, *pages.read_words(tree)

    def find_file(self, link: str, page: str = "/") -> str | None:
        """Return the file that a link leads to: nothing if it was left out, None if it is of another site."""
        if not (address := self._read_link(link, page)):
            return None
        if address in self.kept:
            return self.kept[address].file
        view = bounds.name_view(address)
        if view in vocab.SEARCHES:
            return names.SEARCH + "".join(address.partition("?")[1:])
        return names.FRONT if view in vocab.TOLD_IN_FRONT else ""

    def _read_link(self, link: str, page: str) -> str:
        return self._spell(link, "/" if link.startswith("/") else page)

    def _take_answer(self, address: str, answer: Any) -> None:
        status = answer.status_code
        if status == 200:
            self._keep_answer(address, answer)
        elif answer.has_header("Location"):
            self._moved[address] = self.add(answer["Location"], address)
        elif status in (202, 429, 503):
            self._later.append(address)
        elif status >= 500 or (status == 404 and bounds.name_view(address) == "files:public_copy"):
            log.warning("the ark lacks %s, which answered %s", address, status)
            self.omitted[address] = Omission.FAILED
        else:
            self.omitted[address] = Omission.CLOSED if status in (401, 403, 404, 410) else Omission.SERVER

    def _keep_answer(self, address: str, answer: Any) -> None:
        kind, path = answer.get("Content-Type", ""), address.partition("?")[0]
        if path.startswith(settings.STATIC_URL):
            file, content = f"data/e/{path.removeprefix(settings.STATIC_URL)}", b"".join(answer)
            for link in _IN_SHEET.findall(content.decode()) if kind.startswith("text/css") else ():
                self.add(link, address)
            if file not in self.packer.payload:
                self.packer.put(file, content)
            self.kept[address] = Kept(file, kind)
        elif kind.startswith("text/html") and not (answer.streaming or answer.has_header("Content-Disposition")):
            self._keep_page(address, answer.content, kind)
        else:
            head = Message()
            head["Content-Disposition"] = answer.get("Content-Disposition", "")
            called = head.get_filename() or unquote(path.rstrip("/").rpartition("/")[2])
            if kind.startswith("text/html") and bounds.name_view(address) == "copies:content":
                answer = [b"".join(answer)]
                self._hold_page(address, answer[0])
            self.kept[address] = Kept(self.packer.put_download(called, answer), kind, called)

    def _keep_page(self, address: str, content: bytes, kind: str) -> None:
        tree = pages.read_page(content)
        if tree.xpath("//main[contains(@class, 'one-form')]"):
            self.omitted[address] = Omission.SERVER
            return
        pages.still_page(tree)
        for _element, _word, link in pages.find_links(tree):
            self.add(link, address)
        self._hold_page(address, pages.write_page(tree))
        self.kept[address] = Kept(names.name_page(address), kind)

    def _hold_page(self, address: str, content: bytes) -> None:
        self._pages.append((address, self._spool.write(zlib.compress(content, 1))))
