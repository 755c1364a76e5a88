"""The check of plain language: its page, its glossary, and the line beneath a field.

Nothing is changed or kept here. So no token is asked for, and `sendings`, which keeps the answers of forms, stays away.
"""

from __future__ import annotations

from urllib.parse import parse_qsl

from django import forms
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.template.loader import render_to_string
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from tequio.kit.text import matches_search
from tequio.plain.jargon import list_glossary
from tequio.plain.marking import LONGEST_SENTENCE, Kind
from tequio.plain.measuring import FEWEST_WORDS
from tequio.plain.ourselves import measure_messages
from tequio.web.clarity import Readability
from tequio.web.forms import RefusableForm
from tequio.web.page import keep_private, page
from tequio.web.rate import HOUR, describe_wait, is_spent

MOST_CHARACTERS = 100_000
MOST_FIELDS = 300
LONGEST_SEARCH = 100
# A shorter text costs no more than any page. Of longer ones, a visitor has so many checked in an hour, and an account,
# which may be writing a whole document, more than anybody's typing rests.
LONG, MOST_LONG, MOST_OF_ACCOUNT = 10_000, 240, 3000


class TextForm(RefusableForm):
    """A text to check. It is not cut at its limit, as a browser would do without a word."""

    error_title = gettext_lazy("The text was not checked. It is still here.")
    text = forms.CharField(
        label=gettext_lazy("Your text, in Spanish"), widget=forms.Textarea(attrs={"rows": 12, "lang": "es"})
    )


class SearchForm(forms.Form):
    """A word to look up in the glossary."""

    q = forms.CharField(
        label=gettext_lazy("Search"), required=False, max_length=LONGEST_SEARCH, widget=forms.SearchInput
    )


@csrf_exempt
@require_http_methods(["GET", "HEAD", "POST"])
def check_text(request: HttpRequest) -> HttpResponse:
    """Show a pasted text with its marks, or the prose of another page's form."""
    if request.method != "POST":
        return _show_page(request, TextForm())
    texts = _read_texts(request)
    whole = "\n\n".join(one.text for one in texts)
    form = TextForm({"text": whole})
    if refusal := _find_refusal(request, whole):
        form.add_error("text", refusal)
    checked = {"texts": texts, "whole": Readability(whole) if len(texts) > 1 else texts[0]} if form.is_valid() else {}
    return keep_private(_show_page(request, form, is_of_form="prose_fields" in request.POST, **checked))


@csrf_exempt
@require_POST
def check_field(request: HttpRequest) -> HttpResponse:
    """Answer the script of a field: one line, and what unfolds beneath it."""
    found = Readability(_tidy_text(request.POST.get("text", "")))
    context = {"found": found, "refusal": _find_refusal(request, found.text)}
    line, body = (render_to_string(f"web/plain_field.html#{part}", context) for part in ("line", "body"))
    return keep_private(JsonResponse({"line": " ".join(line.split()), "body": body}))


@require_safe
def show_glossary(request: HttpRequest) -> HttpResponse:
    """Show the terms and the jargon that the check marks; with a search, those that have its words."""
    asked = request.GET.get("q", "")[:LONGEST_SEARCH]
    terms, jargon = (
        [one for one in list_glossary(kind) if matches_search(asked, *one)] for kind in (Kind.TERM, Kind.JARGON)
    )
    return page(request, "web/glossary.html", form=SearchForm(initial={"q": asked}), terms=terms, jargon=jargon)


def _show_page(request: HttpRequest, form: TextForm, **more: object) -> HttpResponse:
    count, ours = measure_messages()
    limits = {"most": MOST_CHARACTERS, "fewest": FEWEST_WORDS, "longest": LONGEST_SENTENCE}
    return page(request, "web/plain.html", status=200, form=form, ours=ours, our_messages=count, **limits, **more)


def _read_texts(request: HttpRequest) -> list[Readability]:
    """Return the texts that are not empty, of the fields that the button of a form names."""
    fields = parse_qsl(request.POST.get("prose_fields", ""), keep_blank_values=True)[:MOST_FIELDS] or [("text", "")]
    texts = ((_tidy_text(request.POST.get(name, "")), label) for name, label in dict(fields).items())
    return [Readability(text, label) for text, label in texts if text]


def _tidy_text(text: str) -> str:
    return text.replace("\r\n", "\n").replace("\0", "").strip()


def _find_refusal(request: HttpRequest, text: str) -> str:
    if len(text) > MOST_CHARACTERS:
        says = _("It has %(n)s characters, and %(most)s can be checked at once. Check it in parts.")
        return says % {"n": f"{len(text):,}", "most": f"{MOST_CHARACTERS:,}"}
    who, most = (f"account {request.user.pk}", MOST_OF_ACCOUNT) if request.user.is_authenticated else ("", MOST_LONG)
    if len(text) > LONG and is_spent(request, "long texts checked", most=most, who=who):
        return _("Too much was sent in a short time. %(wait)s") % {"wait": describe_wait(HOUR)}
    return ""
