"""A page that holds nothing but a form, from its first look to what comes after it."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.functional import SimpleLazyObject
from django.utils.http import url_has_allowed_host_and_scheme
from django.utils.translation import gettext as _

from tequio.kit.clock import now
from tequio.web.forms import RefusableForm, posted
from tequio.web.page import page
from tequio.web.rate import describe_wait
from tequio.web.ways import Link


def answer_form(
    request: Any,
    form: RefusableForm,
    action: Callable[..., Any],
    *,
    title: Any,
    back: Link,
    done: Any = "",
    then: Callable[[Any], HttpResponse] | None = None,
    template: str = "web/form.html",
    **more: Any,
) -> HttpResponse:
    """Show a form; once it is filled in well, do its action with what it holds, say that it is done, and go back.

    `then` answers otherwise, with what the action returned. What it refuses stands beside its field, with all that was
    typed. `more` is what else the page has: lede, a shortcut, warnings and links above the form (each a Link), what
    goes with a thing that is deleted, button (and whether it is_danger); names_people, so that no browser keeps the
    page; has_side_title, for a public page with nothing to fill in; obstacle, the sentence that says why it cannot be
    sent whatever is typed, or is_barred, where the warnings say so.
    """
    if form.is_valid():
        with form.showing_refusals():
            made = action(**form.arguments, actor=request.actor, at=now())
            if done:
                messages.success(request, done)
            return then(made) if then else redirect(back.url)
    return page(request, template, form=form, title=title, back=back, **more)


def ask_to_delete(
    request: Any,
    action: Callable[..., Any],
    *,
    name: Any,
    back: Link,
    then: str,
    goes: Iterable[Any] = (),
    obstacle: str = "",
    lede: Any = "",
) -> HttpResponse:
    """Ask before a thing is deleted, naming what goes with it; then go on. What has been public needs a `lede`."""
    return answer_form(
        request,
        RefusableForm(posted(request)),
        action,
        title=_("Delete “%(name)s”?") % {"name": name},
        lede="" if obstacle else lede or _("It was never public. It is deleted in full and cannot be recovered."),
        obstacle=obstacle,
        goes=SimpleLazyObject(lambda: [] if obstacle else list(goes)),  # only the question needs it
        button=_("Delete it"),
        is_danger=True,
        back=back,
        done=_("“%(name)s” was deleted.") % {"name": name},
        then=lambda _made: redirect(then),
    )


def find_way_back(request: Any, otherwise: Link) -> Link:
    """Return the page of this site that sent its reader here, as `?de=` says, or another one."""
    sent_from = request.GET.get("de", "")
    is_ours = sent_from.startswith("/") and url_has_allowed_host_and_scheme(sent_from, None)
    return Link(_("Where you were"), sent_from) if is_ours else otherwise


def keep_for_later(request: Any, form: RefusableForm, template: str, *, seconds: int, **more: Any) -> HttpResponse:
    """Answer that too much was sent in a span of so many seconds, with all that was typed still in its form."""
    form.error_title = _("It was not sent yet. What you wrote is still here.")
    form.add_error(None, _("Too much was sent in a short time. %(wait)s") % {"wait": describe_wait(seconds)})
    answer = page(request, template, status=429, form=form, **more)
    answer["Retry-After"] = str(seconds)
    return answer
