"""What is begun for a body from the menu or from a list: first, which body."""

from __future__ import annotations

from django.contrib.auth.decorators import login_required
from django.db.models import F
from django.http import HttpResponse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.forum import policies, queries
from tequio.forum.vocab import BODY_TASKS
from tequio.kit.policy import require
from tequio.kit.route import address_of
from tequio.people.queries import Request
from tequio.web.views.choosing import answer_choice
from tequio.web.ways import Link


@login_required
@require_safe
def choose_body(request: Request, step: str) -> HttpResponse:
    """Lead to a step of one of the bodies that somebody keeps."""
    place = request.jurisdiction
    require(policies.can_keep_some_body(request.actor, place))
    found = queries.bodies_kept(request.actor, place).order_by(F("parent").asc(nulls_first=True), "name")
    if step == "found_commission":
        found = found.filter(parent=None)
    bodies = [one for one in found if one.is_public or step != "import_acts"]
    may_found = policies.can_found_body(request.actor, place)
    return answer_choice(
        request,
        [Link(one.name, address_of(f"forum:{step}", place.slug, one.public_id)) for one in bodies],
        title=BODY_TASKS[step],
        question=_("For which body?"),
        empty=_("First there has to be a body, such as a committee or a technical secretariat."),
        first=Link(_("Add a body"), address_of("forum:found_body", place.slug)) if may_found else None,
    )
