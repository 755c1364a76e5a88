"""The pages where an office lets machines bring the files of a dataset."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.catalogue.machines import actions, queries, tasks
from tequio.catalogue.machines.forms import SourceForm, TokenForm
from tequio.catalogue.machines.models import Source
from tequio.catalogue.machines.policies import can_set_machine, can_stop_machine, find_token_obstacle
from tequio.catalogue.machines.vocab import FINE, MOST_FAILURES
from tequio.catalogue.models import Dataset
from tequio.catalogue.uploads.queries.receiving import MB, most_at_once, most_bytes
from tequio.catalogue.views.asked import find_dataset
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.web.forms import RefusableForm, posted
from tequio.web.page import keep_private, page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@login_required
@require_safe
def show_machines(request: Request, public_id: str) -> HttpResponse:
    """Show the address and the tokens of a dataset, and what they brought last."""
    dataset, at = find_dataset(request, public_id), now()
    require(can_stop_machine(request.actor, dataset))
    source = queries.source_of(dataset)
    return page(
        request,
        "catalogue/machines/machines.html",
        **_describe_use(request, dataset),
        may_set=can_set_machine(request.actor, dataset),
        full=find_token_obstacle(dataset),
        source=source,
        is_due=source and source.next_at and source.next_at <= at,
        has_failed=source and source.outcome and source.outcome not in FINE,
        most_failures=MOST_FAILURES,
        tokens=[(one, queries.officer_of(one, at)) for one in queries.tokens().filter(dataset=dataset)],
        brought=dataset.uploads.exclude(machine="").defer("report")[:5],
    )


@login_required
def make_token(request: Request, public_id: str) -> HttpResponse:
    """Ask what a token is for, and show its secret."""
    dataset = find_dataset(request, public_id)
    require(can_set_machine(request.actor, dataset))
    shown = partial(page, request, "catalogue/machines/token.html")
    return answer_form(
        request,
        TokenForm(posted(request)),
        partial(actions.make_token, dataset=dataset),
        title=_("Make a token"),
        lede=_(
            "A program uses it to send files for this dataset in the name of your role, for as long as you hold it."
        ),
        button=_("Make a token"),
        obstacle=find_token_obstacle(dataset),
        back=_link_back(dataset),
        then=lambda secret: keep_private(shown(secret=secret, **_describe_use(request, dataset, secret))),
    )


@login_required
def revoke_token(request: Request, public_id: str, token_id: str) -> HttpResponse:
    """Ask before a token is revoked."""
    dataset = find_dataset(request, public_id)
    require(can_stop_machine(request.actor, dataset))
    token = get_object_or_404(dataset.tokens, public_id=token_id)
    return answer_form(
        request,
        RefusableForm(posted(request)),
        partial(actions.revoke_token, token=token),
        title=_("Revoke “%(name)s”?") % {"name": token.name},
        lede=_("The program that uses it can send no more files. What it sent stays."),
        button=_("Revoke"),
        is_danger=True,
        back=_link_back(dataset),
        done=_("The token was revoked."),
    )


@login_required
def set_source(request: Request, public_id: str) -> HttpResponse:
    """Ask from where a dataset is fetched."""
    dataset = find_dataset(request, public_id)
    require(can_set_machine(request.actor, dataset))
    form = SourceForm(posted(request), queries.source_of(dataset))
    if form.is_valid():
        with form.showing_refusals():
            source = actions.set_source(dataset=dataset, **form.arguments, actor=request.actor, at=now())
            tasks.fetch_source.enqueue(source_id=source.pk)
            return redirect(_link_back(dataset).url)
    return page(request, "catalogue/machines/source.html", dataset=dataset, form=form, back=_link_back(dataset))


@login_required
@require_POST
def pause_source(request: Request, public_id: str) -> HttpResponse:
    """Pause an address."""
    source = _find_source(request, public_id)
    actions.pause_source(source=source, actor=request.actor, at=now())
    messages.success(request, _("It is paused: nothing is fetched until you resume it."))
    return redirect(_link_back(source.dataset).url)


@login_required
@require_POST
def fetch_now(request: Request, public_id: str) -> HttpResponse:
    """Have an address fetched at once, also one that was paused."""
    source = _find_source(request, public_id)
    actions.ask_fetch(source=source, actor=request.actor, at=now())
    tasks.fetch_source.enqueue(source_id=source.pk)
    return redirect(_link_back(source.dataset).url)


@login_required
def remove_source(request: Request, public_id: str) -> HttpResponse:
    """Ask before an address is forgotten."""
    source = _find_source(request, public_id)
    return answer_form(
        request,
        RefusableForm(posted(request)),
        partial(actions.remove_source, source=source),
        title=_("Remove the address?"),
        lede=_(
            "We will fetch no more files from this address, and will delete it with its key. Files already received "
            "are kept."
        ),
        button=_("Remove the address"),
        is_danger=True,
        back=_link_back(source.dataset),
        done=_("The address was removed."),
    )


def _find_source(request: Request, public_id: str) -> Source:
    dataset = find_dataset(request, public_id)
    require(can_stop_machine(request.actor, dataset))
    if (source := queries.source_of(dataset)) is None:
        raise Http404
    return source


def _link_back(dataset: Dataset) -> Link:
    url = reverse("catalogue:machines", args=[dataset.jurisdiction.slug, dataset.public_id])
    return Link(_("Automatic updates"), url)


def _describe_use(request: Request, dataset: Dataset, bearer: str = "$TOKEN") -> dict[str, Any]:
    """Return how a program sends a file. curl adds the file's name to an address that ends in a slash."""
    named = [dataset.jurisdiction.slug, dataset.public_id]
    whole = request.build_absolute_uri(reverse("catalogue:put_file", args=[*named, "-"])).removesuffix("-")
    return {
        "dataset": dataset,
        "version": dataset.current,
        "command": f'curl --fail-with-body -T datos.csv -H "Authorization: Bearer {bearer}" {whole}',
        "by_pieces": request.build_absolute_uri(reverse("catalogue:transfers", args=named)),
        "most": most_bytes(dataset) // MB,
        "most_at_once": most_at_once(dataset) // MB,
    }
