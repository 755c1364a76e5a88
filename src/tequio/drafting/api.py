"""Documents and their drafts, for programs."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext_lazy as _
from ninja import Field, Router, Schema

from tequio.drafting.lists import DOCUMENTS, DRAFTS
from tequio.web.api.lists import add_list, extend_list

router = Router(tags=["drafting"])
ROUTERS = (router,)


class FocusGroupOut(Schema):
    """Some people who went through a draft together."""

    held_on: date = Field(description="When they met")
    participants: int = Field(description="How many they were")


_DOCUMENTS = extend_list(
    DOCUMENTS,
    lambda: ["focus_groups"],
    (
        "focus_groups",
        _("Its focus groups, by their numbers"),
        dict[str, FocusGroupOut],
        lambda one: {
            str(it.number): {"held_on": it.held_on, "participants": it.total} for it in one.focus_groups.all()
        },
    ),
)

add_list(router, _DOCUMENTS, "kind", "phase")
add_list(router, DRAFTS)
