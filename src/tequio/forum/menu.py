"""Where the pages of this app stand in the menu, and what officials can begin in it."""

from __future__ import annotations

from django.db.models import Value
from django.utils.translation import gettext_lazy as _

from tequio.forum import policies
from tequio.forum.acts.lists import ACTS
from tequio.forum.charter.lists import CHARTERS, REFORMS
from tequio.forum.followup.lists import AGREEMENTS, NOTES, VOTES
from tequio.forum.joining.lists import APPEALS, INTERESTS
from tequio.forum.ledger.lists import ATTENDANCE
from tequio.forum.lists import BODIES, COMMISSIONS, MEMBERS
from tequio.forum.rotation.lists import ROTATIONS
from tequio.forum.sessions.lists import SESSIONS
from tequio.forum.vocab import BODY_TASKS
from tequio.web.lists import PublicList
from tequio.web.navigation import MenuEntry, Section, Task, has_rows

SECTIONS = (
    Section.of_list(
        MenuEntry.GOVERNANCE,
        BODIES,
        below=(MEMBERS, COMMISSIONS, ROTATIONS, CHARTERS, REFORMS),
        routes=("asientos",),
        rank=1,
    ),
    Section.of_list(
        MenuEntry.GOVERNANCE,
        SESSIONS,
        below=(
            ACTS,
            VOTES,
            Section.of_list(MenuEntry.GOVERNANCE, ATTENDANCE, condition=has_rows(SESSIONS.rows, SESSIONS.place)),
        ),
        routes=("importar-actas",),
        rank=2,
    ),
    Section.of_list(MenuEntry.GOVERNANCE, AGREEMENTS, below=(NOTES,), rank=3),
    Section.of_list(MenuEntry.PARTICIPATION, APPEALS, below=(INTERESTS,)),
    Section(
        MenuEntry.RESULTS,
        _("Minimum requirements"),
        _("What the Open Government Partnership asks for, what is due next, and the evidence."),
        "requisitos-minimos",
        lambda place: Value(place.follows_ogp),
        rank=7,
    ),
)


def _make_task(step: str, listing: PublicList, rank: int = 6, entry: MenuEntry = MenuEntry.GOVERNANCE) -> Task:
    """Describe what is begun for a body, with the list that has its button."""
    may, surely = policies.can_keep_some_body, policies.can_found_body
    return Task(entry, BODY_TASKS[step], f"forum:choose_to_{step}", may, (listing.route,), rank, surely)


TASKS = (
    _make_task("draft_session", SESSIONS, rank=1),
    _make_task("import_acts", ACTS),
    _make_task("add_seat", MEMBERS),
    _make_task("found_commission", COMMISSIONS),
    _make_task("draft_charter", CHARTERS),
    _make_task("open_reform", REFORMS),
    _make_task("plan_rotation", ROTATIONS),
    _make_task("draft_appeal", APPEALS, entry=MenuEntry.PARTICIPATION),
)
