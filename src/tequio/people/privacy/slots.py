"""What the privacy notice says in the pages of others."""

from __future__ import annotations

from typing import Any

from django.conf import settings
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.people import queries as people
from tequio.people.privacy import policies, queries
from tequio.web import page
from tequio.web.register import place_notices
from tequio.web.ways import Link


def fill() -> None:
    """Speak in the slots below."""
    place_notices.add(queries.list_notices)
    page.cautions.add(warn_of_notice)
    people.abilities.add(lambda: [people.Ability(_("Publish the privacy notice"), policies.can_publish_notice)])


def warn_of_notice(request: Any) -> list[Link]:
    """Say above the desk that the notice is missing or outdated. As a duty, it would hide a new place's first steps."""
    actor, route = getattr(request, "actor", None), getattr(request.resolver_match, "view_name", "")
    if route != settings.LOGIN_REDIRECT_URL or not isinstance(actor, people.Officer):
        return []
    place = actor.office.institution.jurisdiction
    if not policies.can_publish_notice(actor, place):
        return []
    if not place.short_notice:
        said = _("The privacy notice is missing. Complete it and publish it.")
    elif queries.list_changes(place):
        said = _("The data that the site keeps have changed. Publish a new version of the privacy notice.")
    else:
        return []
    return [Link(said, reverse("people:write_privacy_notice", args=[place.slug]))]
