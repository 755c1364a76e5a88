"""A comptroller's office, or coordination, follows up on the institutions of one jurisdiction."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.http import require_POST, require_safe

from tequio.diagnostics import actions, exports, forms, policies, queries
from tequio.diagnostics.models import Area, Recipient
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.kit.text import fold, matches_search
from tequio.people.queries import Request
from tequio.web.downloads import hand_over
from tequio.web.forms import RefusableForm, posted
from tequio.web.page import keep_private, page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link

_AT_ONCE = 100


@login_required
@require_safe
def show_area(request: Request, public_id: str) -> HttpResponse:
    """Show each institution with its link, and whether it has answered."""
    area, search = _find_area(request, public_id), forms.RecipientSearch(request.GET)
    every = sorted(area.recipients.all(), key=lambda one: (one.answered_on is not None, fold(one.name)))
    shown = Paginator(_search_recipients(every, search), _AT_ONCE).get_page(request.GET.get("page"))
    context: dict[str, Any] = {
        "shown": shown,
        "rows": [(one, queries.write_link(one, request.jurisdiction)) for one in shown],
        **_count_recipients(every),
        "takes_answers": policies.takes_answers(area.diagnosis, now()),
        "may_keep": policies.can_keep_diagnoses(request.actor, request.jurisdiction),
        "is_comptroller": policies.is_comptroller(request.actor, area),
        "headings": [_("Institution"), _("How it stands"), _("Private link"), _("What can be done")],
    }
    answer = page(request, "diagnostics/area.html", area=area, diagnosis=area.diagnosis, search=search, **context)
    return keep_private(answer)


@login_required
@require_safe
def download_links(request: Request, public_id: str, shape: str) -> HttpResponse:
    """Hand over the private links of an area."""
    links = exports.list_links(_find_area(request, public_id))
    return hand_over(shape, f"enlaces-{public_id}", exports.LINK_FIELDS, links, is_open=False)


@login_required
def add_recipients(request: Request, public_id: str) -> HttpResponse:
    """Add institutions from the directory, or from a pasted list."""
    area = _find_area(request, public_id)
    require(policies.can_keep_recipients(request.actor, area))

    def tell_counts(counts: tuple[int, int]) -> HttpResponse:
        """Say how many are new."""
        told = dict(zip(("new", "held"), counts, strict=True))
        messages.success(request, _("Institutions added: %(new)s. Already in the diagnosis: %(held)s.") % told)
        return redirect(area)

    form, add = forms.RecipientsForm(posted(request), area=area), partial(actions.add_recipients, area=area)
    lede = _("Their names are public once the form is active. Their email addresses and links never are.")
    return answer_form(
        request, form, add, title=_("Add institutions"), lede=lede, back=_lead_to(area), then=tell_counts
    )


@login_required
def activate_area(request: Request, public_id: str) -> HttpResponse:
    """Activate the form, or note the letter by which the comptroller's office did."""
    area = _find_area(request, public_id)
    require(policies.can_activate_area(request.actor, area, now()))
    is_own = policies.is_comptroller(request.actor, area)
    title = _("Activate the form") if is_own else _("Note that it was activated by letter")
    return answer_form(
        request,
        (RefusableForm if is_own else forms.LetterForm)(posted(request)),
        partial(actions.activate_area, area=area),
        title=title,
        lede=_("Each institution with an email address gets its link now. Everybody will see who has not answered."),
        **_describe_activation(area),
        button=title,
        back=_lead_to(area),
        done=_("The form is active. Give the link, or the form on paper, to those without an email address."),
    )


@login_required
@require_POST
def remind_recipients(request: Request, public_id: str) -> HttpResponse:
    """Remind those who have not answered."""
    area = _find_area(request, public_id)
    if count := actions.remind_recipients(area=area, actor=request.actor, at=now()):
        messages.success(request, _("Reminders sent: %(n)s.") % {"n": count})
    else:
        messages.info(
            request,
            _(
                "No reminder was sent: those who have not answered already got an email today, or have no email "
                "address."
            ),
        )
    return redirect(area)


@login_required
def change_recipient(request: Request, public_id: str) -> HttpResponse:
    """Mend the name or the address of an institution, or renew its link."""
    one, here = find_recipient(request, public_id), [request.jurisdiction.slug, public_id]
    links = [Link(_("It is on the list twice: merge the two"), reverse("diagnostics:join_recipients", args=here))]
    if not one.answered_on:
        links.append(Link(_("Take it out"), reverse("diagnostics:remove_recipient", args=here)))
    form = forms.RecipientForm(posted(request), initial={"name": one.name, "email": one.email})
    save = partial(actions.change_recipient, recipient=one)
    return answer_form(request, form, save, title=one, links=links, back=_lead_to(one.area), done=_("It was saved."))


@login_required
def join_recipients(request: Request, public_id: str) -> HttpResponse:
    """Join two lines that are one institution."""
    one = find_recipient(request, public_id)
    return answer_form(
        request,
        forms.JoinForm(posted(request), recipient=one),
        partial(actions.join_recipients, recipient=one),
        title=one,
        lede=_(
            "This line and its link are removed. The institution that you choose stays, with the newer of the two "
            "answers."
        ),
        button=_("Merge the two"),
        back=_lead_to(one.area),
        done=_("They count as one now."),
    )


@login_required
def remove_recipient(request: Request, public_id: str) -> HttpResponse:
    """Ask an institution no more, after asking."""
    one = find_recipient(request, public_id)
    return answer_form(
        request,
        RefusableForm(posted(request)),
        partial(actions.remove_recipient, recipient=one),
        title=_("Take out “%(name)s”?") % {"name": one},
        lede=_("Its link stops working, and it no longer counts among those that were asked."),
        obstacle=one.answered_on and policies.HAS_ANSWERED,
        button=_("Take it out"),
        is_danger=True,
        back=_lead_to(one.area),
        done=_("It was taken out."),
    )


def find_recipient(request: Request, public_id: str) -> Recipient:
    """Return a recipient that this reader keeps; 404 if they may not know of it, 403 if they may not change it."""
    known = queries.areas_of(request.jurisdiction, request.actor)
    found = get_object_or_404(queries.recipients(), area__in=known, public_id=public_id)
    require(policies.can_keep_recipients(request.actor, found.area))
    return found


def _describe_activation(area: Area) -> dict[str, Any]:
    addresses = list(area.recipients.values_list("email", flat=True))
    count = sum(map(bool, addresses))
    said = ngettext("%(n)s institution is told by email.", "%(n)s institutions are told by email.", count)
    return {
        "warnings": [Link(said % {"n": count}, "")] if count else [],
        "obstacle": not addresses and policies.IS_EMPTY,
    }


def _count_recipients(every: list[Recipient]) -> dict[str, int]:
    silent = [one for one in every if not one.answered_on]
    return {
        "asked": len(every),
        "answered": len(every) - len(silent),
        "unreached": sum(not one.email for one in silent),
    }


def _search_recipients(every: list[Recipient], search: forms.RecipientSearch) -> list[Recipient]:
    search.is_valid()
    text, wanted = search.cleaned_data.get("text", ""), search.cleaned_data.get("answered", "")
    return [
        one
        for one in every
        if matches_search(text, one.name, one.email) and wanted in ("", "yes" if one.answered_on else "no")
    ]


def _find_area(request: Request, public_id: str) -> Area:
    area = get_object_or_404(queries.areas_of(request.jurisdiction, request.actor), public_id=public_id)
    require(policies.can_see_area(request.actor, area))
    return area


def _lead_to(area: Area) -> Link:
    return Link(area, area.get_absolute_url())
