"""What this subject says in the pages of others."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext as _

from tequio.files import queries as files
from tequio.formalities.signing import queries as signing
from tequio.formalities.signing.models import Instrument
from tequio.forum import queries as bodies
from tequio.forum.charter import actions, policies
from tequio.forum.charter.exports import print_reform
from tequio.forum.charter.lists import CHARTERS, REFORMS
from tequio.forum.charter.queries import charters, names
from tequio.forum.charter.vocab import UNDER_WAY
from tequio.forum.floor.models import Agreement
from tequio.forum.floor.queries import undoers
from tequio.forum.models import Body
from tequio.forum.sessions.queries import Matter, waiting_matters
from tequio.gatherings import queries as gatherings
from tequio.gatherings.models import Gathering
from tequio.gatherings.queries import Panel
from tequio.gatherings.vocab import REPORT_NAMES
from tequio.kit import finding
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.policy import Refused
from tequio.record import queries as record
from tequio.web.printouts import printers


def fill() -> None:
    """Speak in the slots below."""
    bodies.body_panels.add(tell_rules)
    waiting_matters.add(offer_rules)
    undoers.add(hold_approval)
    gatherings.concerned.add(name_reforms)
    files.visibility.add(charters.files_shown)
    files.judges.add(charters.files_judged)
    signing.keepers.add(charters.keeps_sheet)
    signing.stakes.add(tell_stake)
    signing.undoers.add(suspend_unsigned)
    record.resolvers.add(names.resolve_urns)
    printers.add(lambda: {"forum:reform": print_reform})
    finding.sources.add(names.findable_rules)
    dictionaries.add(lambda: [*CHARTERS.fields, *REFORMS.fields])
    open_tables.add(lambda: [one.open_table(part="forum") for one in (CHARTERS, REFORMS)])


def tell_rules(body: Body, actor: Actor, at: datetime) -> Panel:
    """Name the versions of a body's rules on its page, and their reforms."""
    may_keep = bodies.keeps(actor, body)
    versions = charters.list_versions(body, body.jurisdiction.day_of(at), with_draft=may_keep)
    told = {
        "versions": versions,
        "is_under_way": any(one.charter.state in UNDER_WAY for one in versions),
        "reforms": [one for one in body.reforms.all() if one.is_public or may_keep],
        "may_keep": may_keep and not body.dissolved_on,
    }
    return Panel(bodies.MEMBERS + 20, "forum/charter/_panel.html", told)


def offer_rules(body: Body, at: datetime) -> list[Matter]:
    """Put before a body the rules that wait for its approval."""
    del at
    return [
        Matter(one.urn, _("Discussion and approval of “%(rules)s”") % {"rules": one}, one.get_absolute_url(), str(one))
        for one in charters.charters_waiting(body)
    ]


def hold_approval(agreement: Agreement, actor: Actor, at: datetime) -> None:
    """Refuse that an agreement is struck out while rules are in force by it."""
    del actor, at
    if charter := charters.charters().filter(agreement=agreement).first():
        said = _("“%(rules)s” is in force by this agreement: first correct there how it was approved.")
        raise Refused("step", said % {"rules": charter})


def tell_stake(instrument: Instrument) -> str | None:
    """Say what rules lose with a signature."""
    said = _("Without one of these signatures, the rules are no longer in force, and wait for approval again.")
    return said if charters.find_signed(instrument) else None


def suspend_unsigned(instrument: Instrument, at: datetime) -> None:
    """Take out of force the rules that lost a signature."""
    if (charter := charters.find_signed(instrument)) and policies.can_enact_charter(SYSTEM, charter):
        actions.suspend_charter(charter=charter, actor=SYSTEM, at=at)


def name_reforms(gathering: Gathering, actor: Actor) -> list[tuple[str, str]]:
    """Name the public reforms that a meeting worked on."""
    del actor
    if gathering.kind not in REPORT_NAMES:
        return []
    found = gathering.reforms.filter(is_public=True).select_related("body__jurisdiction")
    return [(one.title, one.get_absolute_url()) for one in found]
