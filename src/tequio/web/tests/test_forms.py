"""What an action refuses is shown where it belongs, and the view goes on."""

from __future__ import annotations

import pytest
from django import forms
from django.contrib.messages import get_messages
from django.contrib.messages.storage.cookie import CookieStorage
from django.http import HttpRequest
from django.template.loader import render_to_string
from django.test import RequestFactory
from django.utils.html import format_html

from tequio.kit.policy import Denied, Refused
from tequio.web.forms import RefusableForm, posted, showing_refusals


class NameForm(RefusableForm):
    name = forms.CharField()


def answer(form: NameForm, error: Exception | None = None) -> str:
    """Do an action as a view does, and tell how it ended."""
    if form.is_valid():
        with form.showing_refusals():
            if error:
                raise error
            return "redirect"
    return "page"


def request_with_messages() -> HttpRequest:
    request = RequestFactory().post("/")
    request._messages = CookieStorage(request)  # type: ignore[attr-defined]
    return request


@pytest.mark.parametrize(("field", "shown"), [("name", "name"), ("elsewhere", "__all__"), (None, "__all__")])
def test_a_refusal_is_shown_beside_its_field_or_above_the_form(field: str | None, shown: str) -> None:
    form = NameForm({"name": "Ana"})

    assert answer(form, Refused(field, "Somebody has that name.")) == "page"
    assert form.errors == {shown: ["Somebody has that name."]}


def test_an_action_that_refuses_nothing_ends_the_view() -> None:
    form = NameForm({"name": "Ana"})

    assert answer(form) == "redirect"
    assert not form.errors


@pytest.mark.parametrize("error", [Denied("Only coordination may do this."), ValueError("A mistake of ours.")])
def test_every_other_error_goes_on(error: Exception) -> None:
    with pytest.raises(type(error)):
        answer(NameForm({"name": "Ana"}), error)
    with pytest.raises(type(error)), showing_refusals(request_with_messages()):
        raise error


def test_what_a_button_without_a_form_was_refused_is_a_message() -> None:
    request = request_with_messages()

    with showing_refusals(request):
        raise Refused(None, "It was reviewed already.")

    assert [(one.level_tag, one.message) for one in get_messages(request)] == [("error", "It was reviewed already.")]


def test_a_form_that_was_sent_empty_was_sent() -> None:
    assert NameForm(posted(RequestFactory().post("/"))).errors
    assert not NameForm(posted(RequestFactory().get("/", {"name": "Ana"}))).is_bound


def test_the_help_of_a_field_is_text_unless_it_is_marked() -> None:
    class HelpedForm(RefusableForm):
        typed = forms.CharField(help_text="En <b>Ixtlán</b>")
        ours = forms.CharField(help_text=format_html("<code>{}</code>", ".key"))

    shown = render_to_string("components/form.html", {"form": HelpedForm()})

    assert "En &lt;b&gt;Ixtlán&lt;/b&gt;" in shown
    assert "<code>.key</code>" in shown
