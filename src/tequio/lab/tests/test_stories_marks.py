"""Whatever is typed as a story…"""

from __future__ import annotations

import pytest
from hypothesis import example, given
from hypothesis import strategies as st
from lxml import etree

from tequio.lab.stories.marks import (
    Pin,
    insert_figure,
    name_figure,
    read_script,
    replace_pins,
    split_lines,
    walk_blocks,
)
from tequio.lab.stories.models import Story
from tequio.lab.stories.queries.claims import list_claims
from tequio.lab.stories.queries.figures import Live
from tequio.lab.stories.queries.showing import show_story
from tequio.lab.stories.vocab import MOST_FIGURES, MOST_LINES
from tests.chance import tries

ADDRESS = "/nl/datos/0123456789/v1/tabla/?tema.es=/v1/"
FOOT = f"\n\n[cifra 1]: {ADDRESS}\n[tabla 1]: {ADDRESS}"
WORDS = ["Año", " ", ". ", "\n", "\r\n", "\n\n", "😀", "[cifra 1]", "[CIFRA01]", "\n[tabla 1]\n"]
MARKS = [
    *'*_`[]()!<>\\|"&\t\0',
    "**",
    "\n# ",
    "\n#### ",
    "\n- ",
    "\n7. ",
    "\n> ",
    "\n```\n",
    "\na|b\n-|-\n",
    "[mapa 9]",
]
HOSTILE = ["<script>", "<img onerror=a>", "](javascript:a)", "](//a.test)", '](/a"b)', "](/\\a)", "&#0;", "[a]: /b"]
TEXTS = st.lists(st.sampled_from(WORDS + MARKS + HOSTILE), min_size=5, max_size=40).map("".join)


@pytest.mark.slow
@tries(200)
@given(TEXTS)
@example("[a [cifra 1]](/b) [a](javascript:b) <data:a> [a](/\\b)")
@example("*" * 4000 + "[cifra 1]" + "*" * 4000)
def test_stays_text_and_each_figure_is_one_claim_with_one_anchor(text: str) -> None:
    story = Story(text=text + FOOT)
    script = story.script
    figures = {pin.name: Live(pin, "<img>", value="<script>", problem='"><img>') for pin in script.list_pins()}

    html = show_story(story, figures)["story_html"]

    tree = etree.fromstring(f"<main>{html}</main>".replace("<br>", "").replace("<hr>", ""))
    assert tree.xpath("//script | //img | //h1 | //a//a | //@onerror") == []
    assert all(one[0] == "/" and one[1:2] not in ("/", "\\") for one in tree.xpath("//a/@href"))
    claimed = [run.anchor for claim in list_claims(script.blocks) for run in claim.runs if run.figure]
    assert claimed == tree.xpath("//a/@id | //div/@id")
    assert len(set(claimed)) == script.mentions.total()
    assert all(1 <= one.line <= len(split_lines(text)) for one in script.mistakes)


@pytest.mark.slow
@tries(100)
@given(
    st.lists(st.sampled_from(WORDS), max_size=20).map("".join),
    st.sampled_from(["cifra", "gráfica"]),
    st.none() | st.integers(0, 60),
    st.text('añ "\\[]:\n\u2028', max_size=12),
)
def test_loses_nothing_when_a_figure_is_inserted(words: str, sort: str, position: int | None, title: str) -> None:
    pin = Pin(name_figure(words + FOOT, sort), ADDRESS, title)

    text = insert_figure(words + FOOT, pin, position)

    assert read_script(text).mistakes == []
    assert read_script(text).mentions == {**read_script(words + FOOT).mentions, pin.name: 1}
    assert str(read_script(text).pins[pin.name]) == str(pin)
    assert "".join(text.removesuffix(str(pin)).replace(f"[{pin.name}]", "").split()) == "".join((words + FOOT).split())


@given(TEXTS)
def test_changes_in_one_line_when_a_figure_takes_another_version(text: str) -> None:
    moved = replace_pins(text + FOOT, [Pin("tabla 1", ADDRESS).move_to(12)])

    assert split_lines(moved) == [*split_lines(text + FOOT)[:-1], "[tabla 1]: " + ADDRESS.replace("v1", "v12", 1)]


@pytest.mark.parametrize(
    ("text", "line"),
    [
        ("Uno\r\n\r\ndos `a\r\nb`\r\ny [cifra 2]", 5),
        ("Uno\nmira [tabla 1]", 2),
        ("\n- [tabla 1]", 2),
        ("a|b\n-|-\n1|2\n3|[Grafica 4]", 4),
        ("Uno\n![foto](https://example.org/a.png)", 2),
        ("[cifra 1]: /otra", 3),
        ("\n" + ">" * 500 + " hondo", 2),
        ("a|" * 13 + "\n" + "-|" * 13, 2),
        ("a\n" * MOST_LINES, MOST_LINES + 1),
        ("[cifra 1]\n" * (MOST_FIGURES + 1), MOST_FIGURES + 1),
    ],
    ids=lambda one: str(one)[:12],
)
def test_has_its_mistake_told_by_line(text: str, line: int) -> None:
    assert [one.line for one in read_script(text + FOOT).mistakes] == [line]


def test_has_headings_that_skip_no_level_and_no_figure_in_code() -> None:
    script = read_script("### a\n# b\n##### c\n#\n## d\n\n\t`[cifra 7]` \\[cifra 7]")

    assert [one.tag for one in walk_blocks(script.blocks)] == ["h2", "h2", "h3", "p", "h3", "p"]
    assert script.mistakes == []


def test_a_claim_is_a_whole_sentence_and_pasted_bullets_are_a_list() -> None:
    blocks = read_script("Mira. Había diez pozos; hoy, [cifra 1].\n•\tUno\n• Dos" + FOOT).blocks

    assert [one.runs[0].text for one in list_claims(blocks)] == ["Había diez pozos; hoy, "]
    assert (blocks[1].tag, len(blocks[1].blocks)) == ("ul", 2)
