"""One's own account."""

from __future__ import annotations

from functools import partial

from django.conf import settings
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import get_language
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from tequio.jobs.actions import queue_letter
from tequio.jobs.queries import suspended_since
from tequio.kit.clock import now
from tequio.kit.part import leads_on
from tequio.people import actions, queries
from tequio.people.models import User
from tequio.people.queries import Request
from tequio.web.forms import RefusableForm, posted
from tequio.web.letters import write_letter
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@login_required
def account(request: Request) -> HttpResponse:
    """Show who one is here: offices, second factor, own data."""
    user = _own_account(request)
    return page(
        request,
        "people/account.html",
        tenures=request.tenures,
        own_pages=[one for links in queries.account_pages.ask(user) for one in links if leads_on(one.url)],
        has_second_factor=queries.has_second_factor(user),
        identities=queries.identities_of(user) if settings.OIDC_URL else [],
        refused_since=suspended_since([user.email]).get(user.email),
        form=None,
    )


@login_required
@require_POST
def try_mail(request: Request) -> HttpResponse:
    """Send a mail to oneself after a server refused one: if it takes this, all others follow."""
    letter = write_letter(
        to=_own_account(request).email, template="people/mail/try", context={}, language=get_language() or ""
    )
    queue_letter(letter, is_asked=True)
    messages.success(request, _("An email is on its way. If it does not arrive, this page will say so in a minute."))
    return redirect("people:account")


@login_required
@require_POST
def choose_office(request: Request) -> HttpResponse:
    """Go on as another of one's offices."""
    wanted = request.POST.get("office", "")
    tenure = next((one for one in request.tenures if one.office.public_id == wanted), None)
    if tenure is not None:
        actions.choose_office(tenure=tenure, session=request.session, actor=request.actor, at=now())
        messages.success(request, _("From now on you act as: %(office)s.") % {"office": tenure.office.title})
    return redirect("people:account")


@login_required
def release_identity(request: Request) -> HttpResponse:
    """Let go the identity of an institution that opens one's account, after asking."""
    return answer_form(
        request,
        RefusableForm(posted(request)),
        partial(actions.release_identity, user=_own_account(request)),
        title=_("Unlink the account of your institution?"),
        lede=_(
            "The account that your institution gave you will no longer open this one. You lose nothing here: you can "
            "still sign in with your email and password."
        ),
        button=_("Unlink it"),
        back=Link(_("My account"), reverse("people:account")),
        done=_(
            "The account is unlinked. Next time you sign in with your institution, we will recognise you by your "
            "email address."
        ),
    )


def _own_account(request: Request) -> User:
    user = queries.account_of(request.actor)
    assert user is not None, "only signed-in people get here"  # noqa: S101
    return user
