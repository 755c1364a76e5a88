"""Where a chart is made and shared."""

from __future__ import annotations

from typing import Any
from urllib.parse import urlencode

from django.conf import settings
from django.utils.html import format_html

from tequio.kit.route import address_of
from tequio.lab.charts.queries.figures import Figure
from tequio.lab.charts.vocab import CARD, CSV, FRAME, PNG, SHAPE, SVG, VERSION, WORK
from tequio.lab.questions.models import Asking

_FRAME = '<iframe src="{}" title="{}" width="100%" height="{}" loading="lazy" frameborder="0"></iframe>'


def write_query(asking: Asking, shape: str = "", *, work: str = "", version: str = "") -> str:
    """Return the end of an address that says a whole chart, from its question mark."""
    own = urlencode({name: one for name, one in ((SHAPE, shape), (WORK, work), (VERSION, version)) if one})
    query = "&".join(filter(None, (asking.query, own)))
    return f"?{query}" if query else ""


def lead_to_maker(asking: Asking, shape: str = "", *, work: str = "") -> str:
    """Return the address of the maker with a chart in it."""
    return address_of("lab:make_chart", *map(str, asking.version.address)) + write_query(asking, shape, work=work)


def offer_sharing(address: str, title: str, figure: Figure) -> dict[str, Any]:
    """Return the link, the code and the files of the chart at an address; they stand below it."""
    path, mark, query = address.partition("?")
    named = {"svg": SVG, "png": PNG, "csv": CSV, "card": CARD, "frame": FRAME}
    files = {key: f"{path}{name}{mark}{query}" for key, name in named.items()}
    height = 640 if figure.shape in ("lineas", "areas") else 860
    code = format_html(_FRAME, settings.BASE_URL + files["frame"], title, height)
    return files | {"link": settings.BASE_URL + address, "code": code, "title": title}
