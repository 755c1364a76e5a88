"""Shaped text on a page has our tags only, and its form works without JavaScript."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

from django import forms
from django.core.files.uploadedfile import SimpleUploadedFile
from django.template import Context, Template
from hypothesis import given
from hypothesis import strategies as st
from lxml import html

from tequio.paper.tests.reports import LAW, SHAPED
from tequio.paper.tests.test_richtext import PIECES
from tequio.web.editor import PictureField, RichTextarea
from tequio.web.richtext import Notes, render_text
from tests.chance import tries

FILE = SimpleNamespace(get_absolute_url="/archivos/7QK2/pozo.jpg", title="Pozo", is_private=False)
HOSTILE = ["<script>", '" onclick="a', "](javascript:a)", '](https://a.example/"><b>)', "\n", '![<i>](7QK2 "<i>")']
OURS = {"div", "p", "strong", "em", "sup", "sub", "a", "ol", "ul", "li", "h2", "h3", "h4", "link"}
OURS |= {"figure", "img", "figcaption", "small"}
SENT = {"picture-text": "Un [pozo]", "picture-credit": "Archivo", "picture-consent": "nobody", "picture-checked": "on"}


class Form(forms.Form):
    text = forms.CharField(widget=RichTextarea, required=False)
    picture = PictureField(consents=[("nobody", "Nadie")])


def _parse(written: str) -> Any:
    return html.fragment_fromstring(written, create_parent="div")


def test_each_shape_has_its_tag_and_each_footnote_its_way_back() -> None:
    context = Context({"text": SHAPED.text, "found": {"7QK2": FILE}})
    shown = _parse(Template('{% rich_text text pictures=found depth=2 name="agua" %}').render(context))
    assert [one.tag for one in shown.xpath("h3|h4|h5")] == ["h3", "h4", "h5"]
    assert shown.xpath("p/strong/text() | p/em/text() | .//sub/text()") == ["Todas", "cada", "2"]
    assert shown.xpath(f"p/a[@href='{LAW}']/text()") == ["la ley"]
    assert shown.xpath("figure/img/@alt | figure//small/text()") == ["Un pozo en la sierra", "Foto: Archivo municipal"]
    calls = shown.xpath(".//a[@role='doc-noteref']")
    assert len(calls) == 2
    for call in calls:
        note = shown.get_element_by_id(call.get("href")[1:])
        assert note.xpath("a[@role='doc-backlink']/@href") == [f"#{call.get('id')}"]


def test_footnotes_count_on_over_a_page_and_headings_skip_no_level() -> None:
    notes = Notes()
    shown = _parse(render_text("A^[Una]", notes=notes) + render_text("### B^[Otra]\n# C", notes=notes))
    assert shown.xpath("ol/@start") == ["1", "2"]
    assert len(shown.xpath("h2")) == 2


def test_a_picture_that_the_reader_may_not_see_shows_neither_its_text_nor_its_address() -> None:
    shown = render_text('![Un pozo](7QK2 "Archivo")')
    assert not any(word in shown for word in ("7QK2", "pozo", "<img"))


@tries(200)
@given(st.lists(st.sampled_from([*PIECES, *HOSTILE]), max_size=25).map("".join))
def test_nothing_that_is_typed_becomes_a_tag_or_an_attribute(text: str) -> None:
    shown = _parse(render_text(text, pictures={"7QK2": FILE}))
    assert {one.tag for one in shown.iter()} <= OURS
    assert not shown.xpath(".//@*[starts-with(name(), 'on')]")
    assert all(one.startswith(("https://", "#")) for one in shown.xpath(".//a/@href"))


def test_a_picture_goes_below_the_line_that_was_chosen_or_at_the_end() -> None:
    for line, expected in (("", [0, 1, 2]), ("1", [0, 2, 1]), ("99", [0, 1, 2])):
        form = Form(SENT | {"picture-line": line}, {"picture": SimpleUploadedFile("a.jpg", b"x")})
        assert form.is_valid()
        lines = ["Uno", "Dos", '![Un [pozo\\]](7QK2 "Archivo")']
        assert form.cleaned_data["picture"].insert("Uno\r\nDos", "7QK2").split("\n") == [lines[n] for n in expected]


def test_a_picture_that_was_begun_is_never_dropped_in_silence() -> None:
    assert Form({"text": "Uno"}).is_valid()
    assert len(Form({}, {"picture": SimpleUploadedFile("a.jpg", b"x")}).errors["picture"]) == 4
    again = Form(SENT)
    assert len(again.errors["picture"]) == 1
    assert _parse(str(again["picture"])).xpath("details[@open]//input[@type='text']/@value") == ["Un [pozo]", "Archivo"]
