"""Shaped text (`paper/richtext.py`) on a page: every letter is escaped, and only our own tags are written.

A whole text is `render_text`, or `{% rich_text text pictures=… depth=… name=… %}`. A page that lays out the paragraphs
itself calls `render_line` and `render_picture`, and then `Notes.render` where the footnotes are to stand.
To type it: `editor.py`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import groupby
from typing import Any, NamedTuple

from django.conf import settings
from django.core.files.uploadedfile import UploadedFile
from django.template.loader import render_to_string
from django.utils.html import escape, format_html, format_html_join
from django.utils.safestring import SafeString
from django.utils.text import Truncator
from django.utils.translation import gettext as _

from tequio.kit.part import leads_on
from tequio.paper.richtext import PictureLine, Run, encode_address, join_words, link_runs, parse_line
from tequio.paper.writing import Heading, Items, Passage

_LONGEST_ADDRESS = 48
_DEEPEST = 6  # heading of HTML


class PictureStore(NamedTuple):
    """How the pictures of an `owner`, a urn, are reached: `files.queries.open_picture_store` makes one."""

    owner: str
    consents: Sequence[tuple[str, Any]]
    find_kept: Callable[[str], Mapping[str, Any]]  # those that a text names
    find_held: Callable[[str], UploadedFile[bytes] | None]  # by its ticket


@dataclass
class Notes:
    """The footnotes of a page, numbered as they are called. Two of them on one page need different names."""

    name: str = "nota"
    count: int = 0
    waiting: list[tuple[int, SafeString]] = field(default_factory=list)

    def add(self, runs: Iterable[Run]) -> SafeString:
        """Keep a footnote, and return its call."""
        self.count += 1
        self.waiting.append((self.count, render_runs(runs, self)))
        return format_html(
            '<sup><a id="{0}-{1}-llamada" href="#{0}-{1}" role="doc-noteref" aria-label="{2}">[{1}]</a></sup>',
            self.name,
            self.count,
            _("Footnote %(n)s") % {"n": self.count},
        )

    def render(self) -> SafeString:
        """Return those that were called since the last time, each with the way back; nothing if there are none."""
        notes, self.waiting = [(str(number), words) for number, words in self.waiting], []
        return _render_component("footnotes", name=self.name, notes=notes) if notes else SafeString()


def render_text(
    text: str, *, pictures: Mapping[str, Any] | None = None, depth: int = 1, notes: Notes | None = None
) -> SafeString:
    """Return a text with its footnotes below it. It stands under a heading of some `depth`; its own skip no level.

    `pictures` has the file of each reference that this reader may see (`files.queries.find_pictures`).
    """
    notes = notes or Notes()
    return SafeString("".join(_render_parts(text, pictures or {}, depth, notes))) + notes.render()


def _render_parts(text: str, pictures: Mapping[str, Any], depth: int, notes: Notes) -> Iterator[SafeString]:
    above: list[int] = []
    for part in Passage("", text, is_rich=True).parts:
        if isinstance(part, PictureLine):
            yield render_picture(part, pictures.get(part.reference))
        elif isinstance(part, Items):
            items = format_html_join("", "<li>{}</li>", ((render_line(one, notes),) for one in part.items))
            yield format_html("<{0}>{1}</{0}>", "ol" if part.is_numbered else "ul", items)
        elif isinstance(part, Heading):
            above = [*(level for level in above if level < part.level), part.level]
            yield format_html("<h{0}>{1}</h{0}>", min(depth + len(above), _DEEPEST), render_line(part.text, notes))
        else:
            yield format_html("<p>{}</p>", render_line(part.text, notes))


def render_picture(picture: PictureLine, file: Any) -> SafeString:
    """Return a picture with its text and its credit; without a file, the words that it is not public."""
    return _render_component("text_picture", picture=picture, file=file)


def _render_component(name: str, /, **context: Any) -> SafeString:
    return SafeString(render_to_string(f"components/{name}.html", context).strip())


def render_line(line: str, notes: Notes) -> SafeString:
    """Return what stands inside one paragraph."""
    return render_runs(parse_line(line), notes)


def render_runs(runs: Iterable[Run], notes: Notes) -> SafeString:
    """Return runs as HTML; an address among the words is a short link."""
    written = []
    for address, found in groupby(link_runs(runs), lambda run: run.address):
        alike = list(found)
        words = SafeString("".join(_render_run(run, notes) for run in alike))
        is_bare = encode_address(join_words(alike)) == address
        written.append(_render_link(address, None if is_bare else words) if address else words)
    return SafeString("".join(written))


def _render_run(run: Run, notes: Notes) -> str:
    if run.footnote:
        return notes.add(run.footnote)
    words = escape(run.text).replace("\n", "<br>")
    for tag, has in (("sup", run.shift > 0), ("sub", run.shift < 0), ("em", run.italic), ("strong", run.bold)):
        words = f"<{tag}>{words}</{tag}>" if has else words
    return words


def _render_link(address: str, name: SafeString | None) -> SafeString:
    """Link by a name, or by the beginning of the address; never to a part of this site that is switched off."""
    is_ours = address.startswith(f"{settings.BASE_URL}/")
    path = address.removeprefix(settings.BASE_URL)
    url = path if is_ours and path[1:2] not in "/\\" else address
    words = (url.partition("://")[2] or url) if url == address else url
    if is_ours and not leads_on(url):
        return name or escape(words)
    marks = ' class="url"' * (not name and len(words) > _LONGEST_ADDRESS) + ' rel="nofollow"' * (not is_ours)
    shown = name or Truncator(words).chars(_LONGEST_ADDRESS)
    return format_html('<a href="{}"{}>{}</a>', url, SafeString(marks), shown)
