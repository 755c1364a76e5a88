"""Who may write a place's lines, review a version, and ask for, support and answer wanted data."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.catalogue.inventory.models import Appraisal, Holding, Line, Want
from tequio.catalogue.models import Version
from tequio.catalogue.policies.datasets import can_open_data
from tequio.catalogue.queries.datasets import has_rows, opens_data
from tequio.catalogue.vocab import State
from tequio.contributions.policies import can_answer
from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Jurisdiction
from tequio.people.policies import can_judge, coordinates
from tequio.people.queries import Officer
from tequio.people.vocab import CIVIL_SOCIETY, MONITORING

_REVIEWERS = (CIVIL_SOCIETY, MONITORING)
_GONE = _("This request was hidden, erased or withdrawn.")


def can_plan_repository(actor: Actor, jurisdiction: Jurisdiction | int) -> Decision:
    """Write attributes, needs and the strategy: the coordination of the place."""
    return YES if coordinates(actor, jurisdiction) else no(_("Only the coordination can write this."))


def can_keep_inventory(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Write an inventory: whoever opens the data of an institution, its own; the coordination, all."""
    if opens_data(actor, jurisdiction):
        return YES
    return no(_("This is written by the liaison of each institution, or by the coordination."))


def can_map_quality(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Review datasets at all: civil society and the monitoring bodies of the place."""
    if isinstance(actor, Officer) and actor.role in _REVIEWERS and actor.jurisdiction_id == jurisdiction.pk:
        return YES
    return no(_("Only local civil society and monitoring bodies can review the quality of these data."))


def can_review_version(actor: Actor, version: Version) -> Decision:
    """Review a published version: never one of an institution to which one belongs."""
    dataset = version.dataset
    if not (allowed := can_map_quality(actor, dataset.jurisdiction)):
        return allowed
    if version.published_at is None or not has_rows(version):
        return no(_("Only a version that is still published can be reviewed."))
    since = dataset.jurisdiction.day_of(version.published_at)
    return can_judge(actor, by=None, bodies=(dataset.institution.current_id,), since=since)


def can_keep_line(actor: Actor, line: Line) -> Decision:
    """Have a line in one's hands. A review is its reviewer's: the coordination neither corrects nor withdraws it."""
    if isinstance(line, Holding):
        return can_open_data(actor, line.institution)
    if not isinstance(line, Appraisal):
        return can_plan_repository(actor, line.jurisdiction_id)
    if not isinstance(actor, Officer) or actor.institution_id != line.institution.current_id:
        return no(_("Only whoever wrote this review can change it."))
    # What was said of a version may be corrected or taken back also when the version is gone.
    return can_review_version(actor, line.version) if has_rows(line.version) else YES


def can_change_line(actor: Actor, line: Line) -> Decision:
    """Change or correct it, unless it was withdrawn."""
    allowed = can_keep_line(actor, line)
    return no(_("This was withdrawn: write it again.")) if allowed and line.state == State.WITHDRAWN else allowed


def can_publish_line(actor: Actor, line: Line) -> Decision:
    """Write it down for the first time, or make it public."""
    allowed = can_change_line(actor, line)
    return can_review_version(actor, line.version) if allowed and isinstance(line, Appraisal) else allowed


def can_withdraw_line(actor: Actor, line: Line) -> Decision:
    """Take it from its public list."""
    return can_keep_line(actor, line) if line.is_public else no(_("It is a draft: delete it instead."))


def can_want_data(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Ask for data: anybody."""
    return YES


def can_support_want(actor: Actor, want: Want) -> Decision:
    """Support a want: anybody, while it is shown and its data are not open."""
    if not want.is_shown:
        return no(_GONE)
    if want.opened_as and want.opened_as.state == State.PUBLISHED:
        return no(_("These data are open already."))
    return YES


def can_address_want(actor: Actor, want: Want) -> Decision:
    """Say which institution answers what somebody asked for: the coordination of the place."""
    if want.holding:
        return no(_("These data are in an institution's inventory: that institution must reply."))
    return can_plan_repository(actor, want.jurisdiction_id) if want.is_shown else no(_GONE)


def can_answer_want(actor: Actor, want: Want) -> Decision:
    """Answer: its institution and the coordination; never what one's own institution asked for."""
    if not want.is_shown:
        return no(_GONE)
    if want.contribution:
        return can_answer(actor, want.contribution)
    if want.holding is None or not isinstance(actor, Officer):
        return no(_("Sign in with your role to answer."))
    return can_open_data(actor, want.holding.institution)
