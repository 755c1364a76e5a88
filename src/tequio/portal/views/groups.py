"""What was promised to groups in a situation of vulnerability, in the whole site or in one place."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from django import forms
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.http import require_safe

from tequio.kit import clock
from tequio.people.queries import Request
from tequio.plans.models import Commitment
from tequio.portal import exports
from tequio.portal.queries import groups
from tequio.web.downloads import hand_over
from tequio.web.filters import make_search
from tequio.web.page import page

PER_PAGE = 20


@require_safe
def by_group(request: Request) -> HttpResponse:
    """List the commitments that name a group, or any, each with how it stands."""
    counted = groups.count_by_group(request.jurisdiction)
    chosen = next((term for term, _count in counted if term.code == request.GET.get("grupo")), None)
    found = groups.commitments_naming(chosen, request.jurisdiction)
    if request.GET.get("formato") in ("csv", "xlsx"):
        return _hand_over_groups(request, list(found))
    shown = Paginator(found, PER_PAGE).get_page(request.GET.get("page"))
    heading = _("What was promised to groups in vulnerable situations")
    said = _say_count(shown.paginator.count, chosen.name if chosen else _("Every group"))
    where = f" · {request.jurisdiction.name}" if request.jurisdiction else ""
    return page(
        request,
        "portal/groups.html",
        heading=heading,
        counted=said,
        description=f"{heading}{where}. {said}",
        search=_offer_groups(counted, chosen),
        chosen=chosen,
        unnamed=[term for term, count in counted if not count],
        shown=shown,
        rows=groups.judge_with_groups(list(shown), clock.now()),
    )


def _offer_groups(counted: Sequence[tuple[Any, int]], chosen: Any) -> forms.Form:
    choices = [("", _("Every group")), *((term.code, f"{term.name} ({count:,})") for term, count in counted)]
    field = forms.ChoiceField(label=_("Group"), choices=choices, required=False)
    return make_search({"grupo": chosen and chosen.code}, words="", grupo=field)


def _say_count(count: int, group: str) -> str:
    said = ngettext("%(group)s: %(n)s commitment.", "%(group)s: %(n)s commitments.", count)
    return said % {"group": group, "n": f"{count:,}"}


def _hand_over_groups(request: Request, found: Sequence[Commitment]) -> HttpResponse:
    records = exports.group_records(groups.judge_with_groups(found, clock.now()), request.build_absolute_uri("/")[:-1])
    return hand_over(request.GET["formato"], "compromisos-por-grupo", exports.GROUP_FIELDS, records)
