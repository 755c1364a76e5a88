"""A public page tells search engines and chats what it is, and where."""

from __future__ import annotations

from typing import Any

import pytest
from django.conf import settings
from django.core.paginator import Paginator
from django.test import Client, RequestFactory
from lxml import html

from tequio.web.head import LONGEST, describe_page, write_canonical

PAGE = '<html><head><title>Agua &amp; luz</title>{}</head><main><p>Antes</p><p class="lede">Va <b>bien</b>.</p></main>'


def read(path: str, own: str = "", **context: Any) -> list[str]:
    """Return what an XPath finds in a small page, once it is described."""
    return html.fromstring(describe_page(RequestFactory().get("/nl/"), PAGE.format(own), context)).xpath(path)


def test_its_title_and_first_words_speak_unless_the_template_or_the_view_does() -> None:
    said, own = '//meta[@name="description"]/@content', '<meta name="description" content="Lo suyo">'

    assert read(said) == ["Agua & luz. Va bien."]
    assert read(said, own) == ["Lo suyo"]
    assert read(said, own, description="De la vista") == ["De la vista"]


def test_a_figure_is_not_cut_from_what_it_counts() -> None:
    start = "hilo " * 40 + "va;"
    said = f"{start} 12 más pasaron su fecha, sin que nadie informara de ellos."

    assert read('//meta[@property="og:description"]/@content', description=said) == [f"{start} …"]


def test_what_people_wrote_stays_text_and_is_cut_between_words() -> None:
    (said,) = read('//meta[@property="og:description"]/@content', description='"><script>x</script> ' + "hilo " * 99)

    assert said.startswith('"><script>x</script> hilo')
    assert said.endswith("hilo…")
    assert len(said) <= LONGEST


def test_a_picture_of_its_own_gets_the_address_of_the_site() -> None:
    found = read('//meta[@property="og:image"]/@content', share_picture="/nl/tarjeta.png")

    assert found == [f"{settings.BASE_URL}/nl/tarjeta.png"]


@pytest.mark.parametrize(
    ("asked", "kept"),
    [
        ("q=agua+limpia&plan=a&estado=", "?plan=a&q=agua+limpia"),
        ("page=1&utm_source=x&fbclid=y", ""),
        ("page=2&q=a", "?page=2&q=a"),
        ("page=99", "?page=3"),
        ("page=nada", ""),
    ],
)
def test_a_list_has_one_address_for_each_thing_that_it_shows(asked: str, kept: str) -> None:
    request = RequestFactory().get(f"/nl/lista/?{asked}", HTTP_HOST="localhost:1")
    shown = Paginator(range(3), 1).get_page(request.GET.get("page"))

    assert write_canonical(request, {"page_obj": shown}) == f"{settings.BASE_URL}/nl/lista/{kept}"


def test_an_error_is_nothing_to_share(client: Client, site: str) -> None:
    assert b'rel="canonical"' in client.get("/contacto/").content
    assert b'rel="canonical"' not in client.get("/no/hay/nada/").content
