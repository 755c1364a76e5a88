"""What juries say in the pages of others."""

from __future__ import annotations

from datetime import datetime

from django.db.models import Q
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from tequio.gatherings.queries import Panel
from tequio.kit import finding
from tequio.kit.actor import Actor
from tequio.kit.duty import Duty
from tequio.people import queries as people
from tequio.people.models import User
from tequio.people.policies import coordinates
from tequio.people.queries import Officer, account_of
from tequio.practices import queries as calls
from tequio.practices.applications.models import Application
from tequio.practices.applications.queries import deputies, readers
from tequio.practices.juries import policies, queries
from tequio.practices.juries.models import Jury, JurySeat
from tequio.practices.juries.vocab import SeatState, Stage
from tequio.practices.models import Call
from tequio.practices.policies import can_run_call
from tequio.practices.vocab import CallState
from tequio.record import queries as record
from tequio.web.ways import Link

_AT_WORK = (Stage.RUBRIC, Stage.SCORING, Stage.CALIBRATION)


def fill() -> None:
    """Speak in the slots below."""
    record.resolvers.add(queries.resolve_urns)
    finding.add_rows(
        "jury",
        gettext_lazy("Juries"),
        lambda: queries.public_juries().prefetch_related(None),
        place="call.jurisdiction",
        rank=8,
    )
    calls.panels.add(lead_to_jury)
    calls.is_scored.add(lambda call: JurySeat.objects.filter(jury__call=call, state=SeatState.SEALED).exists())
    calls.is_stalled.add(has_stalled_jury)
    deputies.add(find_admitting_seat)
    readers.add(is_its_juror)
    people.account_pages.add(list_own_juries)
    people.duties.add_if_used(list_juries_owed)


def lead_to_jury(call: Call, actor: Actor, _at: datetime) -> Panel | None:
    """Lead from a call to its jury, and its convener to forming one."""
    jury = queries.juries().prefetch_related(None).filter(call=call).first()
    if (jury and jury.is_public) or (call.state == CallState.PUBLISHED and can_run_call(actor, call)):
        return Panel(calls.BASES + 10, "practices/juries/_in_call.html", {"jury": jury, "call": call})
    return None


def is_its_juror(application: Application, actor: Actor) -> bool:
    """Tell whether somebody reads an application because they judge it."""
    account = account_of(actor)
    jury = account and queries.juries().filter(call=application.call_id, seats__member__account=account).first()
    return bool(jury and policies.is_impartial(actor, jury, application))


def find_admitting_seat(application: Application, actor: Actor) -> JurySeat | None:
    """Return the seat from which somebody decides on an application of the convener's own."""
    account = account_of(actor)
    jury = account and queries.juries().filter(call=application.call_id, seats__member__account=account).first()
    if not (jury and policies.has_declared(actor, jury)):
        return None
    seat = queries.own_seat(actor, jury)
    return seat if application in queries.list_to_admit(seat) else None


def has_stalled_jury(call: Call, at: datetime) -> bool:
    """Tell whether the scores of a call are not final, long after its jury's last day."""
    today = call.jurisdiction.day_of(at)
    late = queries.juries().filter(call=call, stage__in=(Stage.SCORING, Stage.CALIBRATION), scores_due__lt=today)
    return any((today - one.scores_due).days > one.stalled_days and queries.is_as_signed(one) for one in late)


def list_own_juries(user: User) -> list[Link]:
    """Lead from an account to the juries in which it sits."""
    found = queries.juries().prefetch_related(None).filter(seats__member__account=user).order_by("-pk")
    return [Link(str(one), one.get_absolute_url()) for one in found]


def list_juries_owed(officer: Officer, _at: datetime) -> list[Duty]:  # `_at` is its released name
    """Say which calls of a convener have no public jury yet, or one that is overdue; one query."""
    own = (
        Q(jurisdiction=officer.jurisdiction_id)
        if coordinates(officer, officer.jurisdiction_id)
        else calls.convened_by(officer)
    )
    owed = Q(jury__published_on=None, jury_by__isnull=False) | Q(jury__stage__in=_AT_WORK)
    found = calls.calls().filter(own, owed, state=CallState.PUBLISHED).select_related("jury")
    return [duty for one in found if (duty := _find_duty(one, _at))]


def _find_duty(call: Call, at: datetime) -> Duty | None:
    jury: Jury | None = getattr(call, "jury", None)
    if not (jury and jury.is_public):
        url, what = f"{call.get_absolute_url()}#jurado", _("Publish the jury's list")
        return Duty(f"{call.urn}:jury", _("Jury"), what, url, call.jury_by, call.title, _("Form the jury"))
    # Its last day is for the ballots: it calibrates until the results are due.
    due = max(jury.scores_due, call.results_by) if jury.stage == Stage.CALIBRATION else jury.scores_due
    if call.jurisdiction.day_of(at) <= due:
        return None
    what = _("The jury is overdue: see what it lacks")
    return Duty(f"{jury.urn}:overdue", _("Jury"), what, jury.get_absolute_url(), due, call.title, is_awaited=True)
