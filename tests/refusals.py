"""Asserting why something is refused: by its words, so that no earlier refusal can stand in for it."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import pytest
from django.conf import settings
from django.test import Client
from django.utils import translation

from tequio.kit.policy import Denied, Refused


@contextmanager
def refused(words: str, field: str | None = None) -> Iterator[None]:
    """Expect `Refused` about a field, with these words in its English message."""
    with translation.override("en"):
        with pytest.raises(Refused) as raised:
            yield
        assert words in str(raised.value), f"refused otherwise: {raised.value}"
        assert raised.value.field == field, f"it names the field {raised.value.field!r}"


@contextmanager
def denied(words: str) -> Iterator[None]:
    """Expect `Denied`, with these words in its English reason."""
    with translation.override("en"):
        with pytest.raises(Denied) as raised:
            yield
        assert words in str(raised.value), f"denied otherwise: {raised.value}"


def assert_barred(actor: Any, address: str, words: str) -> None:
    """Expect a page that says, with these English words, why it cannot be done, and has no button to try it."""
    client = Client(headers={"accept-language": "en"})
    client.force_login(actor.user)
    client.cookies[settings.LANGUAGE_COOKIE_NAME] = "en"
    with translation.override("en"):
        page = client.get(address).text.partition("<main")[2].partition("</main>")[0]
    assert "This cannot be done yet" in page
    assert words in page
    assert 'type="submit"' not in page
