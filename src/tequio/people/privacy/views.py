"""A place's privacy notice, its earlier versions, and its form."""

from __future__ import annotations

from functools import partial

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.kit.policy import require
from tequio.people.privacy import actions, policies, queries
from tequio.people.privacy.forms import NoticeForm
from tequio.people.queries import Request
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@require_safe
def show_notice(request: Request, number: int | None = None) -> HttpResponse:
    """Show a version, or the newest; before the first, what the site knows by itself."""
    place = request.jurisdiction
    versions = list(place.privacy_notices.defer("stated", "sections"))
    notice = (place.privacy_notices if number is None else place.privacy_notices.filter(number=number)).first()
    if number is not None and notice is None:
        raise Http404
    return page(
        request,
        "people/privacy/notice.html",
        notice=notice,
        sections=notice.sections if notice else queries.write_sections(place, {}),
        versions=versions,
        is_numbered=number is not None,
        is_replaced=notice and notice != versions[0],
        changes=queries.list_changes(place),
        may_publish=policies.can_publish_notice(request.actor, place),
    )


@login_required
def write_notice(request: Request) -> HttpResponse:
    """Complete the notice, beginning with what the last version stated."""
    place = request.jurisdiction
    require(policies.can_publish_notice(request.actor, place))
    stated = place.privacy_notices.values_list("stated", flat=True).first()
    return answer_form(
        request,
        NoticeForm(posted(request), initial=stated, place=place),
        partial(actions.publish_notice, jurisdiction=place),
        title=_("Publish the privacy notice"),
        back=Link(_("Privacy notice"), reverse("people:privacy_notice", args=[place.slug])),
        done=_("The privacy notice is published. Each form that asks for data shows its short version."),
        template="people/privacy/write.html",
    )
