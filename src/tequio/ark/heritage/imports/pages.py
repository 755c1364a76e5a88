"""The pages in an ark: which are made anew here, and what is kept of the others."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Collection, Mapping
from functools import partial
from urllib.parse import unquote

import nh3
from django.conf import settings
from django.urls import Resolver404, resolve
from lxml import html

from tequio.ark.exports.bounds import name_view, read_filters
from tequio.ark.exports.pages import read_page, read_words
from tequio.ark.heritage import vocab
from tequio.ark.heritage.models import Relic
from tequio.ark.heritage.queries.relics import name_thing
from tequio.kit.ids import PUBLIC_ID

_ADDRESS = re.compile(rf"/(?!/)[\w.~%/?&=+-]{{0,{vocab.LONGEST_ADDRESS}}}", re.ASCII)
_ID = re.compile(rf"{PUBLIC_ID}|[0-9a-f]{{64}}")
_TAGS = "section tfoot meter progress svg g defs pattern title desc path rect circle line polyline polygon text tspan"
_WORDS = (
    "id class lang title role hidden tabindex open scope colspan rowspan datetime start value min max alt width height "
    "data-label viewBox preserveAspectRatio patternUnits patternTransform transform d points x y x1 x2 y1 y2 dx dy cx "
    "cy r rx ry fill fill-rule opacity stroke stroke-width stroke-dasharray stroke-linecap stroke-linejoin text-anchor"
)


def is_address(address: str) -> bool:
    """Tell whether something is a path of this site, as an ark spells it."""
    return bool(_ADDRESS.fullmatch(address))


def plan_relic(address: str, live: Collection[str]) -> Relic | None:
    """Return an unsaved relic, unless this site makes the page anew. `live` are the ids and hashes of its rows.

    No copy is kept of a page that lives: what is later withdrawn or erased there would stay in it.
    """
    try:
        match = resolve(unquote(address.partition("?")[0]))
    except Resolver404:
        return None
    if match.namespace in ("", "web"):
        return None
    named = [str(value) for name, value in match.kwargs.items() if name not in ("slug", "jurisdiction", "listing")]
    if any(_ID.fullmatch(one) and one not in live for one in named):
        thing = "" if "?" in address or match.view_name.startswith(vocab.BESIDE) else name_thing(address)
        return Relic(address=address, thing="" if thing in live else thing)
    if match.view_name.startswith(vocab.MADE_ANEW):
        return None
    is_read_only = match.func.__module__.startswith(vocab.READ_ONLY) or match.view_name.startswith(vocab.READ_ONLY)
    return Relic(address=address, is_covered=True) if is_read_only or match.namespace not in vocab.LIVE_ROOMS else None


def clean_page(content: bytes, file: str, addresses: Mapping[str, str]) -> tuple[str, list[str], bytes]:
    """Return the title of a page, the style sheets of ours that it names, and its middle: text, drawings and links."""
    tree = read_page(content + b"<p>")  # lxml reads no empty document
    named = (posixpath.basename(link).partition(".")[0] for link in tree.xpath("//link[@rel='stylesheet']/@href"))
    cleaned = nh3.clean(
        "".join(html.tostring(one, encoding="unicode") for one in tree.xpath("(//main)[1]/*")),
        tags=nh3.ALLOWED_TAGS | set(_TAGS.split()),
        attributes={"*": set(_WORDS.split()), "a": {"href"}, "img": {"src"}},
        generic_attribute_prefixes={"aria-"},
        url_schemes={"http", "https", "mailto", "tel"},
        attribute_filter=partial(_lead_here, posixpath.dirname(file), addresses),
    )
    return read_words(tree)[0], keep_sheets(list(named)), cleaned.encode()


def list_linked(content: bytes, file: str) -> set[str]:
    """Return the files of the ark to which the middle of a page leads."""
    links = read_page(content + b"<p>").xpath("//main//a/@href")
    return {posixpath.normpath(f"{file}/../{one.partition('#')[0]}") for one in links}


def is_searched(relic: Relic) -> bool:
    """Tell whether a page would add to a search: a filter does not, nor the old page of a thing that lives."""
    lives = relic.is_covered and any(map(name_thing, relic.address.split("/")))
    return not (lives or read_filters(relic.address) or name_view(relic.address).startswith(vocab.UNSEARCHED))


def is_cut_off(relic: Relic) -> bool:
    """Tell whether a page is about one thing, and a living page that led to it would do so no more."""
    is_of_thing = relic.is_page and any(map(name_thing, relic.path.split("/")))
    return is_of_thing and not name_view(relic.address).startswith(vocab.STILL_LINKED)


def read_text(middle: bytes) -> str:
    """Return the first words of a cleaned page, without its title, its menus and what it hides."""
    said = read_page(middle + b"<p>").xpath("//text()[not(ancestor::*[self::h1 | self::nav | self::svg | @hidden])]")
    return " ".join(" ".join(said).split())[: vocab.MOST_LETTERS]


def keep_sheets(names: list[str]) -> list[str]:
    """Keep the names of the style sheets that this version has, beside the one of every page."""
    ours = {one.stem for one in (settings.PACKAGE / "web" / "css").glob("*.css")} - {"tequio"}
    return [name for name in dict.fromkeys(names) if name in ours]


def _lead_here(folder: str, addresses: Mapping[str, str], _tag: str, word: str, value: str) -> str | None:
    if word not in ("href", "src") or (word == "href" and re.match("#|https?://|mailto:|tel:", value)):
        return value
    path, mark, anchor = value.partition("#")
    address = addresses.get(posixpath.normpath(f"{folder}/{path}"))
    return address and address + mark + anchor
