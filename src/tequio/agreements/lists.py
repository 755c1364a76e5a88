"""The public board of pledges."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.agreements import policies, queries
from tequio.agreements.models import Pledge
from tequio.agreements.vocab import BADGES, State
from tequio.kit.proactive import Progress
from tequio.people.models import Jurisdiction
from tequio.web.heirs import HEIR
from tequio.web.lists import API, DATA, FILES, PAGE, Badge, Column, Filter, ForPrograms, Order, PublicList, Urn
from tequio.web.ways import Way, name_download


def _count_figures(jurisdiction: Jurisdiction) -> Sequence[tuple[int, Any]]:
    counted = queries.count_pledges(jurisdiction)
    return [
        (counted["institutions"], _("Institutions that pledged")),
        (counted["practices"], _("Pledged practices")),
        (counted["published"], _("Of those, reported as published")),
        (counted["unreported"], _("Of those, with no report")),
    ]


def _progress_badge(pledge: Any) -> Badge:
    found = Progress(pledge.progress)
    is_reported = any(one.reported_on for one in pledge.practices.all())
    return Badge(found.label, BADGES[found]) if is_reported else Badge(_("No report"), "not-started")


def _commitment_urn(pledge: Pledge) -> str | None:
    return pledge.commitment.urn if pledge.commitment else None


def _count_practices(pledge: Pledge) -> int:
    return len(pledge.practices.all())


def _count_unreported(pledge: Pledge) -> int:
    return sum(not one.reported_on for one in pledge.practices.all())


def _describe_practices(pledge: Pledge) -> list[dict[str, str]]:
    return [one.public_data for one in pledge.practices.all()]


def _practice_lines(pledge: Pledge) -> str:
    return "\n".join(f"{one.progress}: {one.title} {one.url}".strip() for one in pledge.practices.all())


def _name_practices(pledge: Pledge) -> list[str]:
    """Name the practices; those with a report, with how they stand."""
    return [f"{one.title} ({one.standing})" if one.reported_on else one.title for one in pledge.practices.all()]


PLEDGES = PublicList(
    name="pledges",
    route="cartas-compromiso",
    title=_("Pledges"),
    lede=_("Institutions that voluntarily pledged to publish new proactive transparency practices."),
    empty=_("The letters in which institutions pledge new practices will be here, with how each practice stands."),
    rows=queries.published_pledges,
    every=queries.pledges,
    keeps=policies.can_keep_pledges,
    columns=(
        Column("pledge", _("Permanent name"), Urn, lambda one: one.urn, where=FILES),
        Column("institution", _("Institution"), value=lambda one: one.institution.name, where=PAGE | FILES),
        Column("institution", _("Institution (urn)"), value=lambda one: one.institution.urn, where=API),
        Column("topic", _("Topic")),
        Column("signed_on", _("Day of the letter"), date),
        Column("signatory", _("Office or post that signs"), where=DATA),
        Column("commitment", _("Commitment that it cites (urn)"), str | None, _commitment_urn, where=DATA),
        Column("stated", _("How many new practices the letter states"), int, _count_practices, where=DATA),
        Column("practices", _("Practices"), cell=_name_practices, where=PAGE),
        Column("practices", _("Each practice on a line: progress, title, address"), value=_practice_lines, where=FILES),
        Column(
            "practices",
            _("Each practice: title, progress, url, reported_on"),
            list[dict[str, str]],
            _describe_practices,
            where=API,
        ),
        Column("progress", _("How it stands as a whole"), Progress, cell=_progress_badge),
        Column("unreported", _("Practices with no report; they count as pending"), int, _count_unreported, where=FILES),
        Column("reason", _("Why it was last corrected"), where=DATA),
        Column("state", _("Publication"), State, is_internal=True),
        HEIR,
    ),
    url=lambda one: one.get_absolute_url(),
    searched=("institution__name", "institution__short_name", "topic", "practices__title"),
    filters=(Filter("progress", _("How it stands"), Progress.choices),),
    orders=(
        Order(_("The newest first"), ("-signed_on", "institution__name")),
        Order(_("By institution"), ("institution__name", "-signed_on"), "institution"),
    ),
    figures=_count_figures,
    buttons=(Way(_("Record a pledge"), "agreements:draft", policies.can_keep_pledges),),
    beside=(Way(name_download("pdf", _("the blank form")), "agreements:blank_letter"),),
    programs=ForPrograms("pledge", "An institution's voluntary pledge to publish new practices."),
)
