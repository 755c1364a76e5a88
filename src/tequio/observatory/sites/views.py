"""The page of an observed site, its last copy, and what the coordination decides about it."""

from __future__ import annotations

import json
from collections.abc import Callable
from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_POST, require_safe

from tequio.kit.clock import now
from tequio.kit.event import json_value
from tequio.kit.policy import require
from tequio.observatory.models import ObservedSite
from tequio.observatory.policies import can_keep_observatory
from tequio.observatory.sites import actions, forms, queries
from tequio.observatory.sites.checks import check_room
from tequio.observatory.sites.lists import SITES
from tequio.observatory.sites.models import SharedList
from tequio.observatory.sites.vocab import BADGES, MEANINGS, OVERDUE
from tequio.observatory.vocab import SiteStanding
from tequio.people.queries import Request
from tequio.web.downloads import answer_file
from tequio.web.forms import posted, read_obstacle
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link

_DECISIONS: dict[str, tuple[Callable[..., None], Any, Any]] = {
    "retire": (
        actions.retire_site,
        _("Stop reading this site"),
        _("Its commitments are no longer shown or counted. It stays in the list, and you can read it again later."),
    ),
    "trust": (
        actions.trust_anew,
        _("Accept its key and history again"),
        _(
            "Do this only after its people confirmed that they lost their key, changed witnesses or began again. "
            "What the site says then replaces the last copy. What was found stays in its history."
        ),
    ),
    "erase": (
        actions.erase_copy,
        _("Erase the copy of this site"),
        _("Its commitments and all its texts are erased for good. If the site is gone, they cannot be recovered."),
    ),
}


def _find_site(request: Request, public_id: str) -> ObservedSite:
    sites = ObservedSite.objects.select_related("jurisdiction")
    return get_object_or_404(sites, jurisdiction=request.jurisdiction, public_id=public_id)


@require_safe
def show_site(request: Request, public_id: str) -> HttpResponse:
    """Say how a site stands and why, what is kept of it, and all that changed."""
    site = _find_site(request, public_id)
    changes = Paginator(queries.told_changes().filter(site=site).order_by("-pk"), 25).get_page(request.GET.get("page"))
    return page(
        request,
        "observatory/sites/site.html",
        observed=site,
        description=MEANINGS[SiteStanding(site.standing)],
        badge=BADGES.get(site.standing, ""),
        is_overdue=site.next_at and site.next_at < now() - OVERDUE,
        findings=queries.say_findings(site.findings),
        counts=queries.count_copy(site),
        changes=changes,
        lines=[(one, queries.say_change(one), queries.say_findings(one.findings)) for one in changes],
        may_keep=can_keep_observatory(request.actor, request.jurisdiction),
    )


@require_safe
def download_site_copy(request: Request, public_id: str) -> HttpResponse:
    """Hand over the last copy of a site."""
    site = _find_site(request, public_id)
    if not site.copied_at or site.standing == SiteStanding.RETIRED:
        raise Http404
    told = json.dumps(queries.describe_copy(site), ensure_ascii=False, default=json_value)
    return answer_file("json", f"copia-{site.public_id}-{site.copied_at:%Y-%m-%d}", told)


@require_safe
def download_contradiction(request: Request, public_id: str, change: str) -> HttpResponse:
    """Hand over the file that proves that a site signed two histories."""
    found = get_object_or_404(_find_site(request, public_id).changes.exclude(proof=""), public_id=change)
    headers = {"Content-Disposition": f'attachment; filename="contradiccion-{found.public_id}.txt"'}
    return HttpResponse(found.proof, content_type="text/plain; charset=utf-8", headers=headers)


@require_safe
def show_shared_lists(request: Request) -> HttpResponse:
    """Say where the observatory finds sites, and so how one gets into it."""
    return page(
        request,
        "observatory/sites/lists.html",
        description=_("To be read by this observatory, a site only has to be named in one of these lists."),
        shared=SharedList.objects.filter(jurisdiction=request.jurisdiction).order_by("pk"),
        own=request.build_absolute_uri(reverse("observatory:sites_csv", args=[request.jurisdiction.slug])),
        still_days=queries.read_still_days(request.jurisdiction),
        may_keep=can_keep_observatory(request.actor, request.jurisdiction),
    )


@login_required
def set_reading_rules(request: Request) -> HttpResponse:
    """Choose the lists that are followed."""
    place = request.jurisdiction
    require(can_keep_observatory(request.actor, place))
    lists = "\n".join(SharedList.objects.filter(jurisdiction=place).order_by("pk").values_list("address", flat=True))
    return answer_form(
        request,
        forms.ReadingRulesForm(posted(request), initial={"lists": lists, "still_days": queries.read_still_days(place)}),
        partial(actions.set_reading_rules, place=place),
        title=_("Change lists and rules"),
        back=Link(_("Shared lists of sites"), reverse("observatory:shared_lists", args=[place.slug])),
        done=_("It is saved. A new list is read within five minutes."),
    )


@login_required
def add_site(request: Request) -> HttpResponse:
    """Add a site."""
    require(can_keep_observatory(request.actor, request.jurisdiction))
    return answer_form(
        request,
        forms.NewSiteForm(posted(request)),
        partial(actions.add_site, place=request.jurisdiction),
        title=_("Add a site"),
        obstacle=read_obstacle(request, check_room),
        lede=_("Any Tequio site, this one too. Its name and whatever is found on it are public at once."),
        button=_("Add the site"),
        back=SITES.link(request),
        then=redirect,
    )


@login_required
def describe_site(request: Request, public_id: str) -> HttpResponse:
    """Change what a site is called."""
    require(can_keep_observatory(request.actor, request.jurisdiction))
    site = _find_site(request, public_id)
    return answer_form(
        request,
        forms.SiteForm(posted(request), initial={"name": site.name, "state_key": site.state_key}),
        partial(actions.describe_site, site=site),
        title=_("Change its name or state"),
        back=Link(site.name, site.get_absolute_url()),
        done=_("It is saved. The map follows at the next reading."),
    )


@login_required
def decide_site(request: Request, public_id: str, decision: str) -> HttpResponse:
    """Retire a site, trust it anew or erase its copy, with a public reason."""
    require(can_keep_observatory(request.actor, request.jurisdiction))
    site, (action, title, lede) = _find_site(request, public_id), _DECISIONS[decision]
    return answer_form(
        request,
        forms.SiteReasonForm(posted(request)),
        partial(action, site=site),
        title=title,
        lede=lede,
        button=title,
        is_danger=True,
        back=Link(site.name, site.get_absolute_url()),
        done=_("Your decision is saved, with your role and the date."),
        then=lambda _made: redirect(SITES.link(request).url if decision == "erase" else site),
    )


@login_required
@require_POST
def ask_for_look(request: Request, public_id: str) -> HttpResponse:
    """Have a site read soon."""
    site = _find_site(request, public_id)
    actions.ask_for_look(site=site, actor=request.actor, at=now())
    messages.success(request, _("The site is in the queue. Come back in a quarter of an hour."))
    return redirect(site)
