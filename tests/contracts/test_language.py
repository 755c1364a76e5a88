"""Every template and every mail speaks one language, the reader's. Whole pages are read in test_pages.py."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import datetime
from pathlib import Path

import allauth
import pytest
from django.template import Context, engines
from django.template.base import Node, Template, TextNode
from django.template.loader import get_template
from django.templatetags.i18n import BlockTranslateNode, TranslateNode
from django.test import Client
from django.utils import translation

from tequio.plans.tests import worlds
from tests.contracts import leftovers
from tests.contracts.leftovers import ENGLISH, SAMPLES, SPANISH, Written, find_leftovers, judge_page, texts_of
from tests.house.sources import ROOT, nobody

pytestmark = pytest.mark.slow


def test_no_template_holds_words_that_are_never_translated() -> None:
    """Also in the branches that no page of the tables takes."""
    unsaid = r"{% (comment|blocktranslate)\b.*?{% end\1 %}|{% block main_class %}.*?{% endblock %}"
    tags = re.compile(unsaid + r"|{% templatetag openbrace %}\w+|{%.*?%}|{{.*?}}|{#.*?#}", re.DOTALL)
    paths = [one for one in (ROOT / "src").glob("tequio/*/templates/**/*.html") if not one.name.startswith(SAMPLES)]
    said = {one: texts_of(f"<body>{tags.sub(' ', one.read_text(encoding='utf-8'))}</body>") for one in paths}

    assert len(said) > 100
    nobody(
        f"{path.name}: {one}"
        for path, texts in said.items()
        for language in (SPANISH, ENGLISH)
        for one in find_leftovers(texts, language, Written())
    )


def test_no_module_translates_under_a_name_that_the_catalogue_overlooks() -> None:
    renamed = re.compile(r"translation import .*gettext\w* as (?!_\b)")

    nobody(str(one) for one in (ROOT / "src").glob("**/*.py") if renamed.search(one.read_text(encoding="utf-8")))


def mail_templates() -> list[str]:
    """Name every mail: ours, and allauth's, of which some are ours under their name."""
    ours = (ROOT / "src").glob("tequio/*/templates/*/*mail/*.txt")
    theirs = Path(allauth.__path__[0]).glob("templates/*/email/*.txt")
    return sorted({"/".join(one.parts[-3:]) for one in (*ours, *theirs)})


def sentences_of(template: Template) -> Iterator[str]:
    """Return all that a template may say, in the language in force, whichever way its conditions go."""
    for node in template.nodelist.get_nodes_by_type(Node):
        if isinstance(node, TextNode):
            yield node.s
        elif isinstance(node, TranslateNode):
            node.filter_expression.var.translate = True
            yield str(node.filter_expression.resolve(Context()))
        elif isinstance(node, BlockTranslateNode):
            one, many = (node.render_token_list(tokens)[0] for tokens in (node.singular, node.plural))
            yield from (translation.ngettext(one, many, n) for n in (1, 2)) if many else [translation.gettext(one)]


@pytest.mark.parametrize("language", [SPANISH, ENGLISH])
def test_every_mail_speaks_the_language_of_its_reader(language: str) -> None:
    names = mail_templates()
    with translation.override(language):
        said = {name: list(sentences_of(get_template(name).template)) for name in names}  # type: ignore[attr-defined]

    assert {"contributions/mail/answered.txt", "account/email/password_reset_key_message.txt"} <= set(names)
    nobody(f"{name}: {one}" for name in names for one in find_leftovers(said[name], language, Written()))


@pytest.mark.parametrize(
    ("language", "planted"),
    [
        (SPANISH, "<p>Download</p>"),
        (SPANISH, "<td>Estado: finished</td>"),
        (SPANISH, '<nav aria-label="Main menu"></nav>'),
        (SPANISH, '<input placeholder="Your name">'),
        (SPANISH, "<li>This field is required.</li>"),
        (SPANISH, "<a>Lado a lado</a>"),
        (ENGLISH, "<button>Guardar</button>"),
        (ENGLISH, '<a title="Ver más">More</a>'),
        (ENGLISH, "<p>Laboratorio para decidir juntas: sin respuesta todavía</p>"),
    ],
)
@pytest.mark.django_db
@pytest.mark.one_database
def test_a_planted_leftover_is_found(language: str, planted: str, at: datetime) -> None:
    lab = worlds.nuevo_leon(at).lab
    page = Client(headers={"Accept-Language": language}).get(lab.get_absolute_url()).text
    written = Written(leftovers.read_database())

    assert lab.title in page
    assert judge_page("tracking:commitment", page, language, written) == []
    assert len(judge_page("tracking:commitment", page.replace("</main>", f"{planted}</main>"), language, written)) == 1


def test_a_leftover_planted_in_a_branch_of_a_mail_is_found() -> None:
    mail = "{% load i18n %}{% translate 'Good day.' %}{% if never %}{% translate 'Nobody translated this' %}{% endif %}"
    with translation.override(SPANISH):
        said = list(sentences_of(engines["django"].from_string(mail).template))  # type: ignore[attr-defined]

    assert find_leftovers(said, SPANISH, Written()) == ["nobody, this, translated in “Nobody translated this”"]


def test_the_irm_is_found_where_its_meaning_lacks() -> None:
    assert judge_page("", "<p>Lo dice el IRM.</p>", SPANISH, Written())
    assert not judge_page("", "<p>Lo dice el Mecanismo de Revisión Independiente (IRM).</p>", SPANISH, Written())
