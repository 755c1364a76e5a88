"""Writing down the allies inside the administration; `lists.ALLIES` shows them."""

from __future__ import annotations

from functools import partial

from django.http import HttpResponse
from django.shortcuts import get_object_or_404
from django.utils.translation import gettext as _

from tequio.kit.policy import require
from tequio.people import actions, policies
from tequio.people.forms import AllyForm, AllyPublicationForm
from tequio.people.lists import ALLIES
from tequio.people.models import Ally
from tequio.people.queries import Request
from tequio.web.forms import posted
from tequio.web.views.forms import answer_form, ask_to_delete


def add_ally(request: Request) -> HttpResponse:
    """Note an ally."""
    require(policies.can_keep_allies(request.actor, request.jurisdiction))
    form = AllyForm(posted(request), jurisdiction=request.jurisdiction)
    done = _("Noted: only the coordination sees it until you publish it.")
    return answer_form(request, form, actions.keep_ally, title=_("Note an ally"), back=ALLIES.link(request), done=done)


def edit_ally(request: Request, public_id: str) -> HttpResponse:
    """Correct what was noted of an ally."""
    ally = _find_ally(request, public_id)
    form = AllyForm(posted(request), jurisdiction=request.jurisdiction, initial=AllyForm.initial_of(ally))
    if ally.is_public:
        lede = _("Everybody sees its institution, unit and data; only the coordination sees the rest.")
    else:
        lede = _("Only the coordination sees it.")
    save, done = partial(actions.keep_ally, ally=ally), _("The data was corrected.")
    return answer_form(request, form, save, title=ally, lede=lede, back=ALLIES.link(request), done=done)


def publish_ally(request: Request, public_id: str) -> HttpResponse:
    """Put an ally in the public directory, or take it out, after showing what everybody will see."""
    ally = _find_ally(request, public_id)
    if ally.is_public:
        title = _("Take “%(ally)s” out of the public directory?")
        lede, button = _("Only the coordination will see it."), _("Take it out of the public directory")
    else:
        title, button = _("Publish “%(ally)s”?"), _("Publish it")
        lede = _("Everybody will see its institution, its unit and this: %(shares)s") % {"shares": ally.shares}
    return answer_form(
        request,
        AllyPublicationForm(posted(request), initial={"is_public": not ally.is_public}),
        partial(actions.publish_ally, ally=ally),
        title=title % {"ally": ally},
        lede=lede,
        button=button,
        back=ALLIES.link(request),
        done=_("Done: everybody can see that it changed."),
    )


def remove_ally(request: Request, public_id: str) -> HttpResponse:
    """Remove an ally that is not public, after asking."""
    ally = _find_ally(request, public_id)
    remove, back = partial(actions.remove_ally, ally=ally), ALLIES.link(request)
    lede = _("All that the coordination noted of it is erased.")
    obstacle = _("Take it out of the public directory first.") if ally.is_public else ""
    return ask_to_delete(request, remove, name=ally, lede=lede, obstacle=obstacle, back=back, then=back.url)


def _find_ally(request: Request, public_id: str) -> Ally:
    # Before looking: which units are not public is private.
    require(policies.can_keep_allies(request.actor, request.jurisdiction))
    rows = Ally.objects.select_related("institution__jurisdiction", "post__merged_into")
    return get_object_or_404(rows, public_id=public_id, institution__jurisdiction=request.jurisdiction)
