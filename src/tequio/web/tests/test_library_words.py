"""What a new release of Django or Babel could turn into English without a word."""

from __future__ import annotations

from django.forms import ModelChoiceField
from django.utils import translation


def test_the_empty_choice_of_a_list_is_in_spanish() -> None:
    with translation.override("es-mx"):
        assert str(ModelChoiceField(None).empty_label) == "Elige una opción…"


def test_a_million_is_a_plural_like_any_other() -> None:
    with translation.override("es-mx"):
        said = {translation.ngettext("%(n)s result", "%(n)s results", n) for n in (0, 2, 1_000_000)}

    assert said == {"%(n)s resultados"}
