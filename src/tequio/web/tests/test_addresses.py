"""A remembered address is the one that Django would write."""

from __future__ import annotations

import pytest
from django.template import engines
from django.test.utils import override_script_prefix
from django.urls import NoReverseMatch, reverse

from tequio.kit.route import address_of


def write(source: str, **context: object) -> str:
    """Render a line of a template."""
    return engines["django"].from_string(source).render(context)


@pytest.mark.slow
def test_in_every_form_of_the_tag() -> None:
    forms = "{% url 'tracking:plans' a %} {% url 'tracking:plans' jurisdiction=a %} {% url 'tracking:plans' a as b %}"

    for place in ("nl", "gto", "nl"):
        assert write(forms + "{{ b }}", a=place).split() == [reverse("tracking:plans", args=[place])] * 3


def test_what_has_no_address_is_still_an_error() -> None:
    with pytest.raises(NoReverseMatch):
        write("{% url 'tracking:plans' a %}", a="no es un lugar")


def test_under_another_prefix() -> None:
    assert address_of("web:contact") == "/contacto/"
    with override_script_prefix("/abierto/"):
        assert address_of("web:contact") == "/abierto/contacto/"
