"""What the Partnership asks that a forum proves, as data.

Source: its Participation and Co-Creation Standards, approved on 24 November 2021 and in force since 2022. They bind
national members; for a state or a municipality they are a yardstick.
"""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.forum.vocab import BodyKind
from tequio.kit.requirement import Light, Requirement
from tequio.people.vocab import Sector

WARNING_DAYS = 45  # time enough to call a session, and to call it again
MOST_SHOWN = 6  # meetings under one light
# Bodies that steer a plan. A jury or a working group is no such space, whoever sits in it.
SPACES = (BodyKind.SECRETARIAT, BodyKind.COALITION, BodyKind.COMMITTEE, BodyKind.NATIONAL)
STATE_SECTORS = (Sector.GOVERNMENT,)
CIVIL_SECTORS = (Sector.CIVIL_SOCIETY,)

# The word of each light, and the status whose shape and dye it borrows.
LIGHTS = {
    Light.MET: (pgettext_lazy("requirement", "Met"), "finished"),
    Light.SOON: (pgettext_lazy("requirement", "Met, but about to lapse"), "stuck"),
    Light.UNMET: (pgettext_lazy("requirement", "Not proven"), "incomplete"),
}

_SOURCE = _("Participation and Co-Creation Standards of the Open Government Partnership (2021)")
_URL = "https://www.opengovpartnership.org/ogp-participation-co-creation-standards/"

SPACE = Requirement(
    key="space",
    code="1.1",
    title=_("Do government and civil society meet?"),
    asks=_("A space for dialogue between government and civil society that meets at least every six months."),
    counted=_(
        "Sessions that a secretariat, a coalition, a coordinating committee or a national space held and closed, with "
        "a seat of the government and one of civil society present. Of several such bodies, the one that stands best."
    ),
    source=_SOURCE,
    source_url=_URL,
    is_confirmed=True,
    times=1,
    months=6,
)
RULES = Requirement(
    key="rules",
    code="1.1",
    title=_("Are its rules public?"),
    asks=_("Anybody can read the basic rules of that space."),
    counted=_("The rules of that same body that are in force today and published on this site."),
    source=_SOURCE,
    source_url=_URL,
    is_confirmed=True,
)
IMPLEMENTATION = Requirement(
    key="implementation",
    code="5.1",
    title=_("Is progress discussed with civil society?"),
    asks=_("At least two meetings a year with civil society on how the plan is carried out."),
    counted=_(
        "Sessions that were held with a seat of civil society present, and gatherings whose report counts civil "
        "society, if they are marked as dealing with implementation. A year is the last twelve months; "
        "a day counts once."
    ),
    source=_SOURCE,
    source_url=_URL,
    is_confirmed=False,
    times=2,
    months=12,
)
