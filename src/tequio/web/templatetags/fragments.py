"""Parts of a page that are not rendered each time (decision 0009)."""

from __future__ import annotations

from typing import Any

from django import template
from django.template.base import Parser, Token
from django.template.loader import render_to_string
from django.utils.translation import get_language

from tequio.kit.cache import cached_in_pages

register = template.Library()


@register.simple_tag
@cached_in_pages
def fragment(template_name: str, **arguments: Any) -> str:
    """Include a template with only these arguments, from the cache while they and what it reads stay the same."""
    return render_to_string(template_name, arguments)


@register.tag
def constant(parser: Parser, _token: Token) -> template.Node:
    """Render what stands inside once for each language. The template loader puts it around fixed texts."""
    nodes = parser.parse(["endconstant"])
    parser.delete_first_token()
    return _ConstantNode(nodes)


class _ConstantNode(template.Node):
    child_nodelists = ()  # Django need not look for blocks in it

    def __init__(self, nodes: template.NodeList) -> None:
        self.nodelist = nodes
        self._rendered: dict[str | None, str] = {}

    def render(self, context: template.Context) -> str:
        if (language := get_language()) not in self._rendered:
            self._rendered[language] = self.nodelist.render(context)
        return self._rendered[language]
