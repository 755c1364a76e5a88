"""What is brought from the web stays readable, and can do nothing."""

from __future__ import annotations

import base64
import re
from html import escape

import html5lib
import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.files import intake
from tequio.files.queries import Cleaned
from tequio.files.tests import makers, people
from tequio.kit.crawl import Brought
from tequio.kit.reach import Unreached

WORDS = "<p>" + "La información de este año es “pública”. " * 3
PICTURE = makers.picture()
PIECES = [
    *(f"<{end}{tag}>" for tag in ("script", "svg", "math", "noscript", "table", "title", "xmp") for end in ("", "/")),
    "<!--",
    "-->",
    '"',
    "<",
    "&lt;script&gt;",
    "<p style='color:red' onclick=x()>",
    "<img src=a onerror=x() srcset=b>",
    "<a href=' java\tscript:x()'>",
    "<a href='data:text/html,x'>",
    "<a href=/b ping=/c>",
    "<base href=javascript:x>",
    "<form action=/a><input>",
    "<meta http-equiv=refresh content=0>",
    "<link href=a>",
    "<iframe src='javascript:x()'></iframe>",
    "<embed src='/a\"onclick=x'>",
    "<object data=a>",
    "<img src='data:image/svg+xml,<svg/>'>",
]


def clean(body: bytes | str, media_type: str = "text/html", charset: str = "") -> Cleaned:
    sent = body.encode() if isinstance(body, str) else body
    return intake.clean_brought(Brought("https://sitio.example/a/", sent, media_type, charset), lambda _: PICTURE, "")


@given(st.lists(st.sampled_from(PIECES) | st.text(max_size=5), max_size=25))
def test_whatever_a_page_holds_its_copy_runs_and_loads_nothing(pieces: list[str]) -> None:
    read = html5lib.parse(clean(WORDS + "".join(pieces)).body.decode(), namespaceHTMLElements=False)

    for one in read.find("body").iter():
        assert one.tag not in {"script", "style", "form", "input", "meta", "link", "object", "base"}
        assert "{" not in one.tag
        assert set(one.attrib) <= {"href", "rel", "src", "alt"}
        assert one.get("href", "https://").startswith("https://")
        assert one.get("src", "data:image/jpeg;").startswith("data:image/jpeg;")


@pytest.mark.parametrize(
    ("head", "coding", "said"),
    [("", "utf-8", ""), ("", "cp1252", ""), ("", "cp1252", "iso-8859-1"), ("", "utf-16", "utf-8"), ("", "utf-8", "zip"),
     ("<meta charset=macintosh>", "mac-roman", ""), ("<meta charset=utf-16>", "utf-8", "")],
)  # fmt: skip
def test_any_charset_is_read(head: str, coding: str, said: str) -> None:
    assert WORDS in clean((head + WORDS).encode(coding), charset=said).body.decode()


def test_a_page_inside_a_form_keeps_its_words_links_and_some_clean_pictures() -> None:
    pictures = "".join(f"<img data-src={n}.jpg alt='Foto {n}'>" for n in range(22))

    made = clean(f"<base href=/b/><form>{WORDS}<a href=c>Más</a>{pictures}</form></body></html><p>Al pie")

    kept = re.findall(rb'base64,([^"]+)', made.body)
    assert (len(kept), made.left_out) == (20, 2)
    assert (b"Exif" in PICTURE, b"Exif" in base64.b64decode(kept[0])) == (True, False)
    assert all(one in made.body.decode() for one in (WORDS, '"https://sitio.example/b/c"', "[Foto 21]", "Al pie"))


def test_a_pdf_is_cleaned_and_searched_whatever_its_server_calls_it() -> None:
    made = clean(makers.pdf())

    assert made.media_type == "application/pdf"
    assert b"JavaScript" in makers.laid_open(makers.pdf())
    assert b"JavaScript" not in makers.laid_open(made.body)
    assert clean(people.pdf(people.listed(people.neighbours()))).cause == "personal"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("body", "media_type", "why"),
    [
        ("", "text/html", "empty"),
        ("<div id=app></div><script>start()</script>", "text/html", "empty"),
        (WORDS + "<input type=password>", "text/html", "closed"),
        ("<div>" * 200_000, "text/html", "large"),
        ("<br>" * 60_000, "text/html", "large"),
        ("%PDF-1.7 y nada más", "application/pdf", "unreadable"),
        ("<svg/>", "image/svg+xml", "kind"),
    ],
    ids=lambda one: one[:12],
)
def test_what_makes_no_copy_says_why(body: str, media_type: str, why: str) -> None:
    with pytest.raises(Unreached, match=why):
        clean(body, media_type)


@given(st.sampled_from(["0;url={}", " 3.5 , URL = '{}' x", "15 {}", '0;"{}']), st.text("abc/", max_size=9), st.text())
def test_a_refresh_leads_to_its_address_and_never_off_the_web(spelling: str, path: str, anything: str) -> None:
    def follow(content: str) -> str:
        page = f'<html><meta http-equiv=refresh content="{escape(content)}">'
        return intake.read_gist(Brought("https://sitio.example/", page.encode())).onward

    assert follow(spelling.format(f"/x{path}")) == f"https://sitio.example/x{path}"
    assert follow(spelling.format(anything))[:4].lower() in ("", "http")
