"""Describing a dataset, correcting it and taking it back; the texts that the record cites."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.catalogue import actions
from tequio.catalogue.forms.datasets import DatasetForm, RulesForm
from tequio.catalogue.models import Dataset, Series, Version
from tequio.catalogue.policies import datasets as policies
from tequio.catalogue.queries import texts
from tequio.catalogue.queries.datasets import datasets_for, rules_of
from tequio.catalogue.views.asked import find_dataset, find_own, find_version, link_catalogue, link_thing
from tequio.catalogue.vocab import Standing
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.web.downloads import answer_file
from tequio.web.forms import WithdrawalForm, posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages
from tequio.web.ways import Link

PAGES = WorkflowPages(actions.WORKFLOW, find_dataset, lambda request, public_id: link_catalogue(request).url)


@login_required
def draft_dataset(request: Request) -> HttpResponse:
    """Describe a dataset; `?como=` is the id of another one, whose words it begins with."""
    place = request.jurisdiction
    require(policies.can_draft_datasets(request.actor, place))
    like = DatasetForm.initial_of(find_dataset(request, request.GET["como"])) if "como" in request.GET else None
    form = DatasetForm(posted(request), jurisdiction=place, institution=find_own(request), initial=like)
    if form.is_valid():
        with form.showing_refusals():
            dataset = actions.draft_dataset(**form.arguments, actor=request.actor, at=now())
            messages.success(request, _("The draft was saved. Now upload its file."))
            return redirect(dataset)
    return _show_form(request, form, title=_("Describe a dataset"))


@login_required
def change_dataset(request: Request, public_id: str) -> HttpResponse:
    """Change a draft, or correct what is said of a public dataset."""
    dataset = find_dataset(request, public_id)
    require(policies.can_change_dataset(request.actor, dataset))
    form = DatasetForm(
        posted(request), jurisdiction=request.jurisdiction, institution=find_own(request), dataset=dataset
    )
    if form.is_valid():
        with form.showing_refusals():
            saved = actions.change_dataset(dataset=dataset, **form.arguments, actor=request.actor, at=now())
            if saved.revision == dataset.revision:
                messages.info(request, _("Nothing changed: the description says the same."))
            else:
                messages.success(request, _("The description was saved."))
            return redirect(saved)
    title = _("Correct the description") if dataset.is_public else _("Change the description")
    return _show_form(request, form, title=title, dataset=dataset)


@login_required
def withdraw_version(request: Request, public_id: str, number: str) -> HttpResponse:
    """Stop serving one version."""
    version = find_version(request, public_id, number)
    require(policies.can_withdraw_version(request.actor, version))
    action, done = partial(actions.withdraw_version, version=version), _("It was withdrawn, and its page says why.")
    title = _("Withdraw version %(number)s") % {"number": version.number}
    form, back = WithdrawalForm(posted(request)), link_thing(version.dataset)
    told: dict[str, Any] = {"lede": version.dataset, "warnings": _list_warnings(version), "is_danger": True}
    return answer_form(request, form, action, title=title, button=title, back=back, done=done, **told)


@login_required
def restore_version(request: Request, public_id: str, number: str) -> HttpResponse:
    """Serve a withdrawn version again."""
    version = find_version(request, public_id, number)
    require(policies.can_restore_version(request.actor, version))
    return answer_form(
        request,
        WithdrawalForm(posted(request)),
        partial(actions.restore_version, version=version),
        title=_("Publish “%(name)s” again?") % {"name": version},
        lede=_("It returns as it was. The public record keeps that it was withdrawn."),
        button=_("Publish again"),
        back=link_thing(version.dataset),
        done=_("The version is public again."),
    )


@login_required
def set_rules(request: Request) -> HttpResponse:
    """Decide what holds for the catalogue of the place."""
    place = request.jurisdiction
    require(policies.can_set_rules(request.actor, place))
    return answer_form(
        request,
        RulesForm(posted(request), rules=rules_of(place)),
        partial(actions.set_catalogue_rules, jurisdiction=place),
        title=_("Rules of the catalogue"),
        lede=_("They apply to every file uploaded from now on. What is already published does not change."),
        back=link_catalogue(request),
        done=_("The rules of the catalogue were saved."),
    )


@require_safe
def download_description(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Hand over the description that the record cites, as it was hashed."""
    dataset = find_dataset(request, public_id)
    if not dataset.is_public:
        raise Http404
    return answer_file("json", dataset.slug, texts.write_description(dataset)[0])


@require_safe
def download_contents(request: Request, public_id: str, number: str) -> HttpResponse:
    """Hand over the text of a version that the record cites, as it was hashed."""
    version = find_version(request, public_id, number)
    return answer_file("json", f"{version.dataset.slug}-v{version.number}", texts.write_contents(version)[0])


def _list_warnings(version: Version) -> list[Link]:
    left = version.dataset.versions.filter(standing=Standing.PUBLISHED).exclude(pk=version.pk).first()
    follows = _("The dataset will have no rows until you publish another version.")
    if left:
        follows = _("The dataset will show version %(number)s.") % {"number": left.number}
    erase = reverse("catalogue:erase_version", args=version.address)
    return [
        Link(_("Nobody will read or download its rows any more. Whoever cited it will find your reason."), ""),
        Link(follows, ""),
        Link(_("Its files stay on the server. If they hold personal data, erase them instead."), erase),
    ]


def _show_form(request: Request, form: DatasetForm, *, title: str, dataset: Dataset | None = None) -> HttpResponse:
    known = Series.objects.filter(datasets__in=datasets_for(request.actor, request.jurisdiction)).distinct()
    back = link_thing(dataset) if dataset else link_catalogue(request)
    return page(request, "catalogue/describe.html", form=form, title=title, dataset=dataset, back=back, known=known)
