"""Writing a letter: units, templates, the draft and its folio."""

from __future__ import annotations

from functools import partial
from typing import Any, cast

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.formalities.correspondence import actions, forms, policies, queries
from tequio.formalities.correspondence.lists import REGISTER
from tequio.formalities.correspondence.models import LetterTemplate
from tequio.formalities.correspondence.views.reading import find_letter, link_letter
from tequio.formalities.correspondence.vocab import TEMPLATED
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Officer, Request
from tequio.web.forms import posted, showing_refusals
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages
from tequio.web.ways import Link


def _link_stationery(request: Request) -> Link:
    return Link(_("Write a letter"), reverse("formalities:stationery", args=[request.jurisdiction.slug]))


def _find_template(request: Request, template_id: str) -> LetterTemplate | None:
    found = queries.find_template(request.jurisdiction, template_id) if template_id else None
    if template_id and found is None:
        raise Http404
    return found


def _find_own_template(request: Request, template_id: str) -> LetterTemplate:
    require(policies.can_keep_templates(request.actor, request.jurisdiction))
    return get_object_or_404(request.jurisdiction.letter_templates, public_id=template_id)


TEMPLATE_PAGES = WorkflowPages(
    actions.TEMPLATE_WORKFLOW, _find_own_template, lambda request, *_ids, **_keys: _link_stationery(request).url
)


@login_required
@require_safe
def show_stationery(request: Request) -> HttpResponse:
    """Offer the templates of a place, and show the units of an institution with their next folios."""
    require(policies.can_register_letters(request.actor, request.jurisdiction))
    return page(
        request,
        "formalities/correspondence/stationery.html",
        templates=queries.list_templates(request.jurisdiction),
        units=queries.list_units(request.actor, request.jurisdiction.day_of(now()).year),
        may_keep=policies.can_keep_templates(request.actor, request.jurisdiction),
        board=REGISTER.link(request),
    )


@login_required
def draft_letter(request: Request, template_id: str = "") -> HttpResponse:
    """Write a draft: from nothing, from a template, or as the answer to a letter."""
    require(policies.can_register_letters(request.actor, request.jurisdiction))
    template, back = _find_template(request, template_id), _link_stationery(request)
    if not queries.units_of(request.actor).exists():
        return redirect(back.url)
    start = _offer_start(request)
    form = forms.DraftForm(
        posted(request), template=template, actor=request.actor, place=request.jurisdiction, initial=start
    )
    lede, title = _("You will see it in full before it gets its folio."), template or _("Write a letter")
    button = _("See the draft")
    return answer_form(
        request, form, actions.draft_letter, title=title, lede=lede, button=button, back=back, then=redirect
    )


@login_required
@require_POST
def issue_letter(request: Request, public_id: str, revision: str) -> HttpResponse:
    """Give the draft that was looked at its folio."""
    letter = find_letter(request, public_id)
    with showing_refusals(request):
        issued = actions.issue_letter(letter=letter, revision=int(revision), actor=request.actor, at=now())
        messages.success(request, _("It was issued with the folio %(folio)s.") % {"folio": issued.number})
    return redirect(letter)


@login_required
def request_signature(request: Request, public_id: str) -> HttpResponse:
    """Put an issued letter to whoever signs it."""
    letter = find_letter(request, public_id)
    require(policies.can_request_signature(request.actor, letter))
    form = forms.SignerForm(posted(request), offices=letter.unit.institution.offices.all())
    title, save = _("Send for signature"), partial(actions.request_signature, letter=letter)
    return answer_form(request, form, save, title=title, lede=letter, button=title, back=link_letter(letter))


@login_required
def save_unit(request: Request, public_id: str = "") -> HttpResponse:
    """Say how a unit of one's institution numbers its letters."""
    require(policies.can_register_letters(request.actor, request.jurisdiction))
    unit = get_object_or_404(queries.units_of(request.actor), public_id=public_id) if public_id else None
    start: dict[str, Any] = {"digits": 3, "first_number": 1}
    if unit:
        first = unit.count_on(None, request.jurisdiction.day_of(now()).year)
        start = {"name": unit.name, "pattern": unit.pattern, "digits": unit.digits, "first_number": first}
    save = partial(actions.save_unit, institution=cast("Officer", request.actor).office.institution, unit=unit)
    form, title = forms.UnitForm(posted(request), initial=start), _("Folios of a unit")
    return answer_form(request, form, save, title=title, back=_link_stationery(request), done=_("It was saved."))


@login_required
def save_template(request: Request, template_id: str = "") -> HttpResponse:
    """Write a template of the place, or change one; a ready one is copied."""
    require(policies.can_keep_templates(request.actor, request.jurisdiction))
    model = _find_template(request, template_id)
    own = model if model and model.pk else None
    start = {name: getattr(model, name) for name in (*TEMPLATED, *(["name"] if own else []))} if model else {}
    save = partial(actions.save_template, jurisdiction=request.jurisdiction, template=own)
    form, title = forms.TemplateForm(posted(request), initial=start), _("Template of a letter")
    return answer_form(request, form, save, title=title, back=_link_stationery(request), done=_("It was saved."))


def _offer_start(request: Request) -> dict[str, Any]:
    """Begin a letter as the last one of its office, and an answer with whom it answers."""
    office, offered = (
        cast("Officer", request.actor).office,
        queries.letters_in_hand(request.actor, request.jurisdiction),
    )
    last = offered.filter(office=office, unit__isnull=False).order_by("-pk").values("unit", "place", "sender").first()
    start: dict[str, Any] = dict(last or {"place": request.jurisdiction.name, "sender": office.full_title})
    answered = request.GET.get("responde", "").replace("\0", "")
    if answered and (asked := offered.filter(public_id=answered).first()):
        start |= {"answers": asked, "addressee": asked.sender, "subject": _("Answer to %(letter)s") % {"letter": asked}}
    return start
