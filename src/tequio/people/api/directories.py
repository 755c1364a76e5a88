"""The published directories for programs: organisations, allies and posts; never a person or a contact."""

from __future__ import annotations

from ninja import Field, Router

from tequio.people.electoral.lists import PERIODS, SIGN_OFFS
from tequio.people.lists import ALLIES, DIRECTORY, ORGANISATIONS, POPULATIONS
from tequio.people.oversight.lists import JUDGING_RULES, LINES
from tequio.people.terms.lists import TERM_DAYS
from tequio.web.api import ONE_ID, OfPlace
from tequio.web.api.lists import add_list

router = Router(tags=["people"])


class OfInstitutions(OfPlace):
    """Of which institutions."""

    institution: str = Field("", pattern=ONE_ID, description="Only of the institution of this id")


_WITHIN = {"jurisdiction": "institution__jurisdiction__public_id", "institution": "institution__public_id"}
add_list(router, ORGANISATIONS, "scope", "has_gender_focus", "is_interested")
add_list(router, ALLIES, asks=OfInstitutions, **_WITHIN)
add_list(router, DIRECTORY, asks=OfInstitutions, **_WITHIN)
add_list(router, POPULATIONS)
add_list(router, PERIODS)
add_list(router, SIGN_OFFS)
add_list(router, LINES, "kind")
add_list(router, JUDGING_RULES)
add_list(router, TERM_DAYS)
