"""Inputs and selects, written as Django's own templates write them: those take three templates for each option."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django.forms.renderers import DjangoTemplates
from django.utils.formats import localize
from django.utils.html import conditional_escape as escape

_TEMPLATE = "django/forms/widgets/{}.html"
_INPUTS = frozenset(map(_TEMPLATE.format, ("checkbox", "date", "email", "hidden", "number", "search", "text", "url")))


class FormRenderer(DjangoTemplates):
    """Leaves every other widget, and options in groups, to Django."""

    def render(self, template_name: str, context: dict[str, Any], request: Any = None) -> str:
        """Return the HTML of a widget or a form."""
        widget = context.get("widget", {})
        if template_name in _INPUTS:
            value = "" if widget["value"] is None else f' value="{escape(widget["value"])}"'
            kind, name = escape(widget["type"]), escape(widget["name"])
            return f'<input type="{kind}" name="{name}"{value}{_write_attrs(widget)}>'
        if template_name == _TEMPLATE.format("select") and not any(group[0] for group in widget["optgroups"]):
            options = "".join(
                f'\n  <option value="{escape(one["value"])}"{_write_attrs(one)}>'
                f"{escape(localize(one['label']))}</option>\n"
                for group in widget["optgroups"]
                for one in group[1]
            )
            return f'<select name="{escape(widget["name"])}"{_write_attrs(widget)}>{options}\n</select>'
        return super().render(template_name, context, request)


def _write_attrs(widget: Mapping[str, Any]) -> str:
    return "".join(
        f" {escape(name)}" if value is True else f' {escape(name)}="{escape(value)}"'
        for name, value in widget["attrs"].items()
        if value is not False
    )
