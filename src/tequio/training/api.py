"""Training, for programs: figures of people, never names."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext_lazy as _
from ninja import Router

from tequio.kit.canonical import hash_text
from tequio.training.library.lists import MATERIALS
from tequio.training.lists import CYCLES
from tequio.training.reporting.lists import WORKSHOPS
from tequio.web.api.lists import add_list, extend_list

router = Router(tags=["training"])
ROUTERS = (router,)
_WORKSHOPS = extend_list(
    WORKSHOPS,
    lambda: ["survey", "certificate_lists"],
    (
        "survey_closes_on",
        _("Last day to answer its survey"),
        date | None,
        lambda one: one.survey.closes_on if hasattr(one, "survey") else None,
    ),
    (
        "certificates",
        _("The lists of certificates that were issued, by their SHA-256"),
        dict[str, bool],
        lambda one: {hash_text(issued.document): True for issued in one.certificate_lists.all()},
    ),
)

add_list(router, CYCLES)
add_list(router, _WORKSHOPS, "activity")
add_list(router, MATERIALS, "kind")
