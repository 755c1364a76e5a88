"""Where the pages of this app stand in the menu, and what officials can begin in it."""

from __future__ import annotations

from functools import reduce
from operator import or_

from django.utils.translation import gettext_lazy as _

from tequio.outreach import policies, vocab
from tequio.outreach.accounts.lists import HANDLES
from tequio.outreach.campaigns.lists import BULLETINS, CAMPAIGNS, HANDOUTS, LAUNCHES
from tequio.outreach.coverage.lists import COVERAGE, OUTINGS
from tequio.outreach.inbox.lists import REPLIES
from tequio.outreach.inbox.policies import can_work_inbox
from tequio.outreach.media.lists import APPEARANCES
from tequio.outreach.social.lists import SOCIAL_REPORTS
from tequio.people.policies import coordinates
from tequio.web.navigation import MenuEntry, Section, Task, has_rows

_LISTS = (HANDLES, BULLETINS, LAUNCHES, OUTINGS, COVERAGE, HANDOUTS, APPEARANCES, SOCIAL_REPORTS, REPLIES, CAMPAIGNS)
OUTREACH = Section(
    MenuEntry.RESULTS,
    _("Spreading the word"),
    _("How the plan is publicised, where it has reached, and where it has not."),
    vocab.ROUTE,
    lambda place: reduce(or_, (has_rows(one.rows, one.place)(place) for one in _LISTS)),
    below=_LISTS,
    rank=8,
)
SECTIONS = (OUTREACH,)
TASKS = (
    Task(MenuEntry.RESULTS, _("Plan and publish outreach"), "outreach:front", policies.can_keep_outreach),
    Task(
        MenuEntry.PARTICIPATION,
        _("Answer messages from social networks"),
        "outreach:inbox",
        can_work_inbox,
        rank=3,
        surely=coordinates,
    ),
)
