"""Nothing typed is lost, and nothing is done twice: what happens to each form that a browser sends.

Every form has a name in its hidden field `sent_once` (web/templatetags/tequio.py). What comes without one, as from a
program, is answered as if nothing of this were here.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from django.contrib import messages
from django.contrib.auth.views import redirect_to_login
from django.db import Error
from django.http import HttpRequest, HttpResponse, QueryDict, UnreadablePostError
from django.middleware.csrf import CsrfViewMiddleware, RejectRequest, get_token
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.kit.clock import now
from tequio.kit.policy import Refused
from tequio.people import policies
from tequio.people.queries import Officer
from tequio.people.vocab import CHOSEN
from tequio.sendings import repeats, storage
from tequio.sendings.models import Sending
from tequio.sendings.sealing import Form, open_content, read_signed, sign_form
from tequio.sendings.vocab import (
    AGAIN,
    FIELD,
    MOST_BYTES,
    MOST_OF_STRANGERS,
    MOST_WAITING,
    PART,
    TWICE_WITHIN,
    VERSIONS,
)
from tequio.web.forms import UNKEPT
from tequio.web.page import page
from tequio.web.rate import DAY, answer_too_many, is_spent, visitor_key

# Passwords and codes are typed here. Nothing of that is kept.
_ENTERING = "/cuenta/"
_SECOND_FACTOR, _GOES_ON_AT = "mfa_activate_totp", "goes_on_at"
_NAME = re.compile(rf"(?:^|&){PART}=([\w-]+)$")


class FormOriginMiddleware(CsrfViewMiddleware):
    """Django's check of where a form comes from, which a sign-in in another tab does not fail.

    Signing in changes the cookie to which the token of an open form belongs. Such a form is taken if the browser says,
    in `Origin`, that a page of this site sends it: Django has compared that before, and it alone is the guard. Our
    signature only tells whose form it is, and any visitor gets a signed one.
    """

    def _check_token(self, request: HttpRequest) -> None:
        try:
            super()._check_token(request)  # type: ignore[misc]
        except RejectRequest:
            form = _read_form(request)
            is_ours = form is not None and not (_is_of_another(request, form) and _holds_secrets(request))
            if "HTTP_ORIGIN" not in request.META or not is_ours:
                raise


class SendingMiddleware:
    """Do the work of each form once, after its owner has signed in again if need be; give its answer an address."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: Any) -> HttpResponse:
        request.sign_form = lambda: _sign_form_for(request)
        request.form_at_work, request.is_resumed, request.end_renewal = None, False, lambda: None
        request.typed, request.is_answer = "", False
        request.kept_name = name = _take_name(request)
        request.kept = storage.find_sending(name) if name and request.method == "GET" else None
        if request.kept is not None:
            _resume_request(request)
        try:
            response = self.get_response(request)
        finally:
            request.end_renewal()
        if request.form_at_work is not None:
            with suppress(Error):  # the work is done, or has failed by itself: its answer counts
                return _keep_answer(request, request.form_at_work, response)
        if request.is_resumed and response.get("Location") == reverse(_SECOND_FACTOR):
            return _ask_second_factor(request, name)
        # What was kept is gone, and this address takes nothing but forms.
        return redirect("/") if name and response.status_code == 405 else response

    def process_view(self, request: Any, view: Any, args: Any, kwargs: dict[str, Any]) -> HttpResponse | None:
        """Answer what was kept, or what was done already; take on every other form."""
        if request.kept is not None and not request.is_resumed:
            return _show_kept(request, request.kept)
        if request.method != "POST" or getattr(view, "csrf_exempt", False):
            return None
        form = _read_form(request)
        if form is not None and _NAME.fullmatch(f"{PART}={request.POST.get(AGAIN, '')}"):
            storage.confirm_request(request.POST[AGAIN], _name_reader(request))
            return _lead_to_kept(request, request.POST[AGAIN])
        return None if form is None else _take_on(request, form)


def _sign_form_for(request: Any) -> str:
    office = getattr(getattr(request, "actor", None), "office", None)
    return sign_form(request.user.pk, office.public_id if office else "", is_on_answer=repeats.is_answer(request))


def _read_form(request: HttpRequest) -> Form | None:
    try:
        return read_signed(request.POST.get(FIELD, ""))
    except UnreadablePostError:  # the line dropped: nobody hears the answer
        return None


def _take_name(request: Any) -> str:
    """Take the name of what was kept out of the address, so that no link of the page repeats it."""
    query = request.META.get("QUERY_STRING", "")
    found = _NAME.search(query)
    if found is None:
        return ""
    request.META["QUERY_STRING"] = query[: found.start()]
    vars(request).pop("GET", None)
    return found[1]


def _is_of_another(request: Any, form: Form) -> bool:
    """Tell whether a form was shown to an account that is not signed in here (any more)."""
    return form.account is not None and form.account != request.user.pk


def _holds_secrets(request: HttpRequest) -> bool:
    return request.path.startswith(_ENTERING) or any("password" in name for name in request.POST)


def _take_on(request: Any, form: Form) -> HttpResponse | None:
    """Begin the work of a form, unless it is done, somebody is at it, or its owner has to enter first."""
    content = request.kept.content if request.is_resumed else storage.hash_content(form.name, request)
    request.typed, request.is_answer = _hash_typed(request, form), True
    while True:
        found = storage.wait_for_sending(form.name)
        if found is not None and found.is_being_done(now()):
            if not _holds_secrets(request):
                return _let_wait(request, form, content, _answer_meanwhile)
            return _answer_meanwhile(request, form.name) if found.content == content else None
        done = found if found is not None and found.content == content and found.is_done(now()) else None
        if first := repeats.find_repeated(request, form, done):
            return _ask_if_meant(request, form, first)
        if done is not None and (answer := _answer_again(request, form, done)) is not None:
            return answer
        if _is_of_another(request, form) and not _holds_secrets(request):
            return _let_wait(request, form, content, _ask_to_enter)
        _act_for(request, form.office)
        if policies.needs_second_factor(request.actor, request.path):
            if _holds_secrets(request):
                return redirect(_SECOND_FACTOR)
            return _let_wait(request, form, content, _ask_second_factor)
        if storage.begin_work(form.name, content, found):
            request.form_at_work, request.end_renewal = form, storage.renew_work(form.name)
            request.session.pop(_GOES_ON_AT, None)
            return None


def _hash_typed(request: Any, form: Form) -> str:
    """Return what is alike in two forms in which an account typed the same; nothing if nobody is asked about that."""
    if form.account is None or _is_of_another(request, form) or _holds_secrets(request) or not _is_navigation(request):
        return ""
    if UNKEPT in request.FILES:  # it could not wait for the answer
        return ""
    return storage.hash_content(f"{form.account} {form.office}", request, without=VERSIONS)


def _ask_if_meant(request: Any, form: Form, first: str) -> HttpResponse:
    """Let what was sent before wait as a new form, at an address that asks whether to do it again."""
    request.POST = request.POST.copy()
    request.POST[FIELD] = sign_form(form.account, form.office)
    anew = _read_form(request) or form
    return _let_wait(request, anew, storage.hash_content(anew.name, request), _lead_to_kept, first)


def _act_for(request: Any, public_id: str) -> None:
    """Act for the office that the form was filled in for, though another was chosen since, in another tab."""
    present = getattr(request.actor, "office", None)
    if public_id and (present is None or present.public_id != public_id):
        for held in request.tenures:
            if held.office.public_id == public_id:
                request.session[CHOSEN] = public_id
                request.actor = Officer(request.user, held.office)


def _answer_again(request: Any, form: Form, found: Sending) -> HttpResponse | None:
    """Answer as the first time, in the session that this left; None if the work has to be done anew."""
    kept = open_content(form.name, found.sealed)
    if kept is None:
        return None
    about, body = kept
    if not (found.at > now() - TWICE_WITHIN and _go_on_in_session(request, about["session"])):
        if request.path.startswith(_ENTERING):
            return None
        if _is_of_another(request, form):
            return _ask_to_enter(request, form.name)
    if request.is_resumed:
        storage.forget_sending(request.kept_name)
    if about["is_page"] and _is_navigation(request):
        return _lead_to_kept(request, form.name)
    return _rebuild_answer(about, body)


def _go_on_in_session(request: Any, key: str) -> bool:
    """Go on in the session in which the first click was answered: the browser never heard of it. Tell if it can."""
    present = request.session.session_key or ""
    if key == present:
        return True
    if request.user.is_authenticated or not key or not request.session.exists(key):
        return False
    request.session = type(request.session)(key)
    request.session.modified = True
    return True


def _keep_answer(request: Any, form: Form, response: HttpResponse) -> HttpResponse:
    """Keep how a form was answered. A page gets an address of its own, so that Back and reload send nothing again."""
    status = 422 if _has_errors(response) else response.status_code
    is_page = _is_page(response)
    is_failure = request.is_resumed and status >= 500  # all that was typed still waits
    is_shown = is_page and _is_navigation(request) and not is_failure and not _has_kept_enough(request)
    names = {form.name, request.kept_name} if request.is_resumed and not is_failure else {form.name}
    if response.streaming or len(response.content) > MOST_BYTES or (status >= 400 and not is_shown):
        for name in names:
            storage.forget_sending(name)
        return response
    if status < 400:
        repeats.remember_work(request, form, response)
    if status < 500:
        storage.save_session(request)
    about = {
        "status": response.status_code,
        "headers": list(response.headers.items()),
        "is_page": is_page,
        "session": request.session.session_key or "",
        "whose": _name_reader(request),
    }
    for name in names:
        storage.keep_answer(name, status, about, response.content)
    if not is_shown:
        return response
    answer = _lead_to_kept(request, form.name)
    answer.cookies = response.cookies
    return answer


def _is_page(response: HttpResponse) -> bool:
    is_html = response.headers.get("Content-Type", "").startswith("text/html")
    return is_html and not response.streaming and not 300 <= response.status_code < 400


def _has_errors(response: Any) -> bool:
    """Tell whether a page of allauth shows a form with its errors: it answers them with 200."""
    form = (getattr(response, "context_data", None) or {}).get("form")
    return response.status_code == 200 and bool(getattr(form, "errors", None))


def _is_navigation(request: HttpRequest) -> bool:
    """Tell whether a browser opens a page with this.

    Over plain HTTP it only says that it could take HTTPS, and so does Firefox when the site's worker passes a form on.
    """
    return (
        request.headers.get("Sec-Fetch-Mode") == "navigate" or request.headers.get("Upgrade-Insecure-Requests") == "1"
    )


def _has_kept_enough(request: Any) -> bool:
    return not request.user.is_authenticated and is_spent(request, "pages kept", most=MOST_OF_STRANGERS)


def _name_reader(request: Any) -> list[Any]:
    """Say who may see what is kept: an account, or the browser of somebody without one."""
    if request.user.is_authenticated:
        return [request.user.pk, ""]
    if "CSRF_COOKIE" not in request.META:
        get_token(request)
    return [None, request.META["CSRF_COOKIE"]]


def _lead_to_kept(request: HttpRequest, name: str) -> HttpResponse:
    return HttpResponse(
        status=303, headers={"Location": _write_address(request, name), "Cache-Control": "private, no-store"}
    )


def _write_address(request: HttpRequest, name: str) -> str:
    """Write where something is kept: the address itself, so that the links and forms of the page lead on from there."""
    address = request.get_full_path()
    return f"{address}{'&' if '?' in address else '?'}{PART}={name}"


def _rebuild_answer(about: dict[str, Any], body: bytes) -> HttpResponse:
    return HttpResponse(body, status=about["status"], headers=dict(about["headers"]))


def _show_kept(request: Any, kept: Sending) -> HttpResponse | None:
    """Show how a form was answered, to whoever sent it; None if there is nothing to show to whoever asks."""
    if kept.is_being_done(now()):
        return _answer_meanwhile(request, request.kept_name)
    opened = open_content(request.kept_name, kept.sealed) if kept.sealed else None
    if opened is None or not (kept.is_waiting(now()) or kept.is_answered(now())):
        return None
    about, body = opened
    if about["whose"] != _name_reader(request):
        return None if about["whose"][0] is None else _ask_to_enter(request, request.kept_name)
    if about.get("repeats"):
        first = _write_address(request, about["repeats"])
        return page(request, "sendings/sent_before.html", first=first, field=AGAIN, name=request.kept_name)
    if kept.is_waiting(now()):  # its files are gone
        return page(request, "sendings/without_files.html", status=410)
    if about["status"] == 422:
        about["status"] = 200  # it is shown well: browsers keep such a page whole for Back
    return _rebuild_answer(about, body)


def _let_wait(
    request: Any, form: Form, content: str, answer: Callable[[Any, str], HttpResponse], first: str = ""
) -> HttpResponse:
    """Keep all that was typed, beside whatever was done with this form before, and say from where it goes on."""
    if request.is_resumed:
        return answer(request, request.kept_name)
    is_strangers = form.account is None
    owner = visitor_key(request) if is_strangers else f"account {form.account}"
    if storage.count_waiting(owner) >= MOST_WAITING:
        return answer_too_many(request, seconds=DAY)
    name, whose = f"{form.name}-{content[:16]}", _name_reader(request) if is_strangers else [form.account, ""]
    try:
        storage.keep_request(name, request, content, whose=whose, owner=owner, repeats=first)
    except Refused as refusal:
        return page(request, "409.html", status=422, reason=refusal.reason)
    return answer(request, name)


def _answer_meanwhile(request: Any, name: str) -> HttpResponse:
    """Say that somebody is still at the form. The page looks again by itself."""
    is_sent = request.method == "POST" and not request.is_resumed
    if is_sent and _is_navigation(request):
        return _lead_to_kept(request, name)
    answer = page(request, "sendings/being_done.html", status=503 if is_sent else 200)
    answer["Retry-After"], answer["Refresh"] = "3", f"3; url={_write_address(request, name)}"
    return answer


def _ask_to_enter(request: Any, name: str) -> HttpResponse:
    """Ask whoever is here to sign in, and to come back to the form that waits. It opens for its own account alone."""
    if not request.user.is_authenticated:
        messages.info(request, _("Your session ended. Sign in again to finish sending your form: nothing is lost."))
        return redirect_to_login(_write_address(request, name))
    if request.method == "POST" and _is_navigation(request):
        return _lead_to_kept(request, name)
    reason = _(
        "This form was filled in with another account, and only that account can send it. It is kept for a day: sign "
        "out, open this link again, and sign in with that account."
    )
    return page(request, "403.html", status=403, reason=reason)


def _ask_second_factor(request: Any, name: str) -> HttpResponse:
    """Ask a coordination to set up its second step. The page that ends this leads on to the form that waits."""
    request.session[_GOES_ON_AT] = _write_address(request, name)
    return redirect(_SECOND_FACTOR)


def _resume_request(request: Any) -> None:
    """Turn the way back to a form that waits into the form itself, as it was sent, if its owner comes."""
    opened = open_content(request.kept_name, request.kept.sealed) if request.kept.is_waiting(now()) else None
    if opened is None or opened[0].get("repeats"):
        return
    about, _body = opened
    if about["whose"] == _name_reader(request) and about["address"] == request.get_full_path():
        request.POST, files = QueryDict(about["fields"]), storage.open_files(about)
        if files is None:
            return
        request.method = request.META["REQUEST_METHOD"] = "POST"
        request._files = files
        # Where the form came from was checked when it was sent.
        request.csrf_processing_done = request.is_resumed = True
