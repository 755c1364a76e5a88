"""Web pages: one file with their words, tables, links and pictures, which runs nothing and asks nobody for anything.

A first reading finds the title, the lines and the pictures, and bounds the depth. What is safe is decided by nh3, last.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from html import escape

import nh3
import webencodings
from lxml import etree

from tequio.files.vocab import PAGE_POLICY
from tequio.kit.crawl import Brought, join_address
from tequio.kit.link import host_of
from tequio.kit.reach import Unreached

MOST_BYTES, MOST_TAGS, DEEPEST, LONGEST_ADDRESS = 5_000_000, 50_000, 1000, 1000
_INLINE = {"a", "abbr", "b", "cite", "code", "del", "em", "i", "ins", "mark", "q", "s", "small", "span", "strong",
           "sub", "sup", "u"}  # fmt: skip
_BLOCKS = {"address", "article", "aside", "blockquote", "br", "caption", "dd", "div", "dl", "dt", "figcaption",
           "figure", "footer", "h1", "h2", "h3", "h4", "h5", "h6", "header", "hr", "li", "nav", "ol", "p", "pre",
           "section", "table", "tbody", "tfoot", "thead", "tr", "ul"}  # fmt: skip
_TAGS = _INLINE | _BLOCKS | {"img", "td", "th"}
# A form only loses its tag: some sites stand whole inside one.
_SILENT = {"iframe", "noembed", "noframes", "script", "select", "style", "svg", "template", "textarea", "title"}
# What a site repeats on all its pages, and what it says to browsers that run no scripts.
_AROUND = {"a", "aside", "footer", "header", "nav", "noscript"}
_FRAMES = {"embed": "src", "frame": "src", "iframe": "src", "object": "data"}
# HTML's "shared declarative refresh steps": seconds, and an address that may stand in quotes.
_REFRESH = re.compile(r"""\s*([0-9]{1,9})[0-9.]*[\s;,]+(?:url\s*=\s*)?(?:'([^']*)|"([^"]*)|(.*))""", re.IGNORECASE)
LONGEST_REFRESH = 15  # seconds; a later one ends a session, and is no redirect
_SPANS = {"colspan", "rowspan"}
_ATTRIBUTES = {"a": {"href"}, "img": {"src", "alt"}, "ol": {"start"}, "td": _SPANS, "th": _SPANS}
_CHARSET = re.compile(rb"<meta[^>]{0,200}?charset\s*=\s*[\"']?\s*([-\w:.]+)", re.IGNORECASE)
# Many pages mix charsets: a byte that is no UTF-8 is read as Windows-1252.
_STRAY = {0xDC00 + one: bytes([one]).decode("cp1252", "replace") for one in range(128, 256)}
_STYLE = (
    "body{font:1.05rem/1.5 system-ui,sans-serif;max-width:50rem;margin:auto;padding:1rem;overflow-wrap:break-word}"
    "img{max-width:100%}table,pre{display:block;overflow:auto;border-collapse:collapse}"
    "td,th{border:1px solid #bbb;padding:.3rem .6rem}nav li{display:inline-block;margin-right:1rem}"
    "body>header{border:2px solid;background:#fff6d6;color:#222;padding:.8rem}"
)


@dataclass
class Reading:
    """What a page says; it hears lxml's parser. `embed` gives the data address of a picture, or nothing."""

    base: str
    embed: Callable[[str], str]
    title: str = ""
    language: str = ""
    asks_password: bool = False
    has_scripts: bool = False
    refresh: str = ""
    frames: list[str] = field(default_factory=list)
    around: list[str] = field(default_factory=list)  # the words in _AROUND
    excuses: int = 0  # how many words stand in a noscript
    markup: list[str] = field(default_factory=list)
    text: list[str] = field(default_factory=list)
    _open: list[str] = field(default_factory=list)
    _within: Counter[str] = field(default_factory=Counter)
    _silenced: int = 0
    _tags: int = 0

    def start(self, tag: str, said: Mapping[str, str]) -> None:
        """Hear an element begin."""
        self._open.append(tag)
        self._tags += 1
        if self._tags > MOST_TAGS or len(self._open) > DEEPEST:
            raise Unreached("large")
        if not self._silenced and not self._within["noscript"]:
            self._note_ways(tag, said)
        self._within[tag] += 1
        self._silenced += tag in _SILENT
        self.has_scripts |= tag == "script"
        self.asks_password |= tag == "input" and said.get("type", "").lower() == "password"
        if tag == "html" and re.fullmatch(r"[a-zA-Z]{2,3}(-\w{2,8})?", said.get("lang", "")):
            self.language = said["lang"]
        elif tag == "base":
            self.base = self._complete(said.get("href", "")) or self.base
        elif tag in _TAGS and not self._silenced:
            self._write_tag(tag, said)

    def _note_ways(self, tag: str, said: Mapping[str, str]) -> None:
        """Keep where a refresh leads, and leave a link in the place of a frame."""
        if tag == "meta" and said.get("http-equiv", "").lower() == "refresh":
            found = _REFRESH.match(said.get("content", "")[:LONGEST_ADDRESS])
            if found and int(found[1]) <= LONGEST_REFRESH and (to := found[2] or found[3] or found[4]):
                self.refresh = self.refresh or self._complete(to)
        elif tag in _FRAMES and (source := said.get(_FRAMES[tag])) and (address := self._complete(source)):
            self.frames.append(address)
            self.markup.append(f'<p>[<a href="{escape(address)}">{escape(host_of(address))}</a>]</p>')

    def _write_tag(self, tag: str, said: Mapping[str, str]) -> None:
        kept = {name: said[name] for name in sorted(_ATTRIBUTES.get(tag, ())) if name in said}
        if "href" in kept and (address := self._complete(kept.pop("href"))):
            kept["href"] = address
        if tag == "img":
            source = (said.get("data-src") or said.get("data-lazy-src") or said.get("src", "")).strip()
            source = source if source.startswith("data:") else source and self._complete(source)
            kept = {"src": self.embed(source) if source else "", "alt": said.get("alt", "")}
            if not kept["src"]:
                self.data(kept["alt"] and f" [{kept['alt']}] ")
                return
            self.text.append(f" {kept['alt']} ")
        self._end_line(tag)
        self.markup.append(f"<{tag}" + "".join(f' {name}="{escape(value)}"' for name, value in kept.items()) + ">")

    def _complete(self, address: str) -> str:
        whole = join_address(self.base, address)
        return whole if host_of(whole) and len(whole) <= LONGEST_ADDRESS else ""

    def _end_line(self, tag: str) -> None:
        if tag in _BLOCKS:
            self.text.append("\n")

    def end(self, tag: str) -> None:
        """Hear an element end."""
        del self._open[-1:]
        self._within[tag] -= 1
        if tag in _TAGS and tag not in ("br", "hr", "img") and not self._silenced:
            self.markup.append(f"</{tag}>")
            self.text.append("\t" * (tag in ("td", "th")))
            self.around.append(" ")
            self._end_line(tag)
        self._silenced -= tag in _SILENT

    def data(self, words: str) -> None:
        """Hear some words."""
        if not self._silenced:
            self.markup.append(escape(words))
            self.text.append(words if "pre" in self._open[-3:] else re.sub(r"\s+", " ", words))
            if any(self._within[one] for one in _AROUND):
                self.around.append(words)
                self.excuses += len(words.split()) if self._within["noscript"] else 0
        elif self._silenced == 1 and self._open[-1:] == ["title"]:
            self.title = (self.title + words)[:300]

    def close(self) -> None:
        """Hear the page end."""
        self.title = " ".join(self.title.split())

    def count_words(self) -> int:
        """Count those that a browser with scripts shows too."""
        return sum(len(line.split()) for line in self.lines) - self.excuses

    @property
    def lines(self) -> list[str]:
        """Its words, with TAB between the cells of a row."""
        return [line.strip() for line in (self.title, *"".join(self.text).split("\n")) if line.strip()]


def read_webpage(brought: Brought, embed: Callable[[str], str]) -> Reading:
    """Read a page in whatever charset. Raises Unreached if it is too large."""
    if len(brought.body) > MOST_BYTES:
        raise Unreached("large")
    reading = Reading(brought.url, embed)
    parser = etree.HTMLParser(target=reading, encoding="utf-8", huge_tree=True)
    etree.fromstring(_decode_page(brought).replace("\0", "").encode() + b"<br>", parser)
    return reading


def _decode_page(brought: Brought) -> str:
    """Believe the mark of byte order, then the server, then the page, as browsers do; else take it for UTF-8."""
    named = _CHARSET.search(brought.body[:8192])
    own = webencodings.lookup(named[1].decode()) if named else None
    said = webencodings.lookup(brought.charset) or (None if own and own.name.startswith("utf-16") else own)
    text, coding = webencodings.decode(brought.body, said or "utf-8")
    if coding.name == "utf-8":
        return brought.body.decode("utf-8-sig", "surrogateescape").translate(_STRAY)
    return str(text)


def write_webpage(reading: Reading, caption: str) -> bytes:
    """Write the copy, under words that say what it is wherever it travels."""
    body = nh3.clean(
        "".join(reading.markup),
        tags=_TAGS,
        attributes=_ATTRIBUTES,
        url_schemes={"http", "https", "data"},
        link_rel="nofollow noopener noreferrer",
    )
    return (
        f'<!doctype html>\n<html lang="{escape(reading.language or "es")}"><head><meta charset="utf-8">'
        f'<meta http-equiv="Content-Security-Policy" content="{PAGE_POLICY}">'
        '<meta name="viewport" content="width=device-width, initial-scale=1"><meta name="robots" content="noindex">'
        f"<title>{escape(reading.title or reading.base)}</title><style>{_STYLE}</style></head>\n"
        f"<body><header>{escape(caption)}</header>\n<main>{body}</main></body></html>\n"
    ).encode()
