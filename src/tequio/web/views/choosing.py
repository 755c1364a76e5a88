"""The page that asks to which thing a task applies: the body that is to meet, the plan whose period closes."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect

from tequio.web.page import page
from tequio.web.ways import Link


def answer_choice(
    request: HttpRequest, choices: Sequence[Link], *, title: Any, question: Any, empty: Any, first: Link | None = None
) -> HttpResponse:
    """Lead to the only choice, or list them all. Without any, say why (`empty`) and what to do `first`."""
    if len(choices) == 1:
        return redirect(choices[0].url)
    return page(request, "web/choices.html", choices=choices, title=title, question=question, empty=empty, first=first)
