"""What rulings say in the pages of others."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from django.db.models import OuterRef, Subquery
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from tequio.formalities.signing import queries as signing
from tequio.formalities.signing.models import Instrument
from tequio.gatherings.queries import Panel
from tequio.kit import finding
from tequio.kit.actor import Actor
from tequio.kit.aspect import Outcome, take_first
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.duty import Duty
from tequio.kit.urn import parse
from tequio.people import queries as people
from tequio.people.electoral.queries import Outgoing, Outlet, outlets
from tequio.people.electoral.vocab import Channel
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates
from tequio.practices import queries as calls
from tequio.practices.applications.models import Application
from tequio.practices.applications.queries import application_panels
from tequio.practices.applications.vocab import SENT
from tequio.practices.juries.models import Jury
from tequio.practices.juries.queries import split_set_aside
from tequio.practices.juries.vocab import Stage
from tequio.practices.models import Call
from tequio.practices.policies import can_run_call
from tequio.practices.rulings import policies, queries
from tequio.practices.rulings.lists import RULINGS
from tequio.practices.rulings.models import Ruling
from tequio.practices.vocab import CallState
from tequio.record import queries as record
from tequio.web import page
from tequio.web.ways import Link


def fill() -> None:
    """Speak in the slots below."""
    outlets.add(lambda: OUTLET)
    calls.is_ruled.add(queries.has_ruling)
    calls.is_stalled.add(queries.was_never_signed)
    calls.panels.add(lead_to_ruling)
    application_panels.add(give_reasons)
    signing.keepers.add(find_kept_ruling)
    signing.kept_pages.add(find_kept_ruling)
    signing.stakes.add(tell_stake)
    people.duties.add_if_used(list_owed_results)
    page.place_outcomes.add_if_used(tell_last_ruling)
    record.resolvers.add(queries.resolve_urns)
    finding.add_rows("ruling", RULINGS.title, queries.public_rulings, "winners", "ceremony", place="call.jurisdiction")
    dictionaries.add(lambda: RULINGS.fields)
    open_tables.add(lambda: [RULINGS.open_table(part="practices")])


def tell_last_ruling(place: Jurisdiction | None) -> list[Outcome]:
    """Lead to the winners of the last call that has results."""
    found = take_first(queries.public_rulings(), place, "-published_on", "-pk", field="call__jurisdiction")
    what, text, verb = _("Call for practices"), _("The jury has ruled, and its results are final."), _("See who won")
    return [
        Outcome(what, one.call.title, one.get_absolute_url(), one.published_on, one.call.jurisdiction, text, verb)
        for one in found[:1]
        if one.published_on
    ]


def lead_to_ruling(call: Call, actor: Actor, at: datetime) -> Panel | None:
    """Lead from a call to its results; before, its convener and its jurors to the act."""
    if at <= call.closes_at:
        return None
    ruling = queries.rulings().filter(call=call).first()
    if ruling:
        is_shown = bool(policies.can_read_ruling(actor, ruling))
    else:
        is_shown = bool(can_run_call(actor, call)) and Jury.objects.filter(call=call, stage=Stage.CLOSED).exists()
    told: dict[str, Any] = {"ruling": ruling, "ceremony": ruling and queries.describe_ceremony(ruling)}
    told["may_freeze"] = is_shown and not ruling and policies.can_freeze_ruling(actor, call)
    return Panel(5, "practices/rulings/_of_call.html", told) if is_shown else None


def give_reasons(application: Application, _actor: Actor, _at: datetime) -> Panel | None:
    """Say on the page of an application how it did, once the results are public."""
    ruling = queries.public_rulings().filter(call=application.call_id).first() if application.state in SENT else None
    if not (ruling and queries.is_as_recorded(ruling)):
        return None
    return Panel(5, "practices/rulings/_reasons.html", queries.explain_results(ruling, [application])[0])


def tell_stake(instrument: Instrument) -> str | None:
    """Say what published results lose with a signature."""
    said = _("Without one of these signatures, the published results are provisional until the sheet is closed again.")
    return str(said) if instrument.is_public and instrument.about.startswith(record.urn("ruling", "")) else None


def find_kept_ruling(actor: Actor, instrument: Instrument) -> Link | None:
    """Return the way from an act to its ruling, for every office of the convener."""
    if not instrument.about.startswith(record.urn("ruling", "")):
        return None
    ruling = queries.rulings().filter(public_id=parse(instrument.about).id).first()
    return Link(ruling, ruling.get_absolute_url()) if ruling and can_run_call(actor, ruling.call) else None


def list_owed_results(officer: people.Officer, _at: datetime) -> list[Duty]:
    """Say which results a convener has yet to publish, once their jury has ended or set a score aside."""
    ended = (Stage.CLOSED, Stage.PUBLISHED)
    acts = Ruling.objects.filter(call=OuterRef("pk"))
    found = (
        calls.calls()
        .filter(jurisdiction=officer.jurisdiction_id, state=CallState.PUBLISHED, jury__stage__in=ended)
        .select_related("jury")
        .annotate(ruling=Subquery(acts.values("public_id")), addendum=Subquery(acts.values("addendum")))
    )
    return [
        Duty(
            f"{one.urn}:rule",
            _("Call for practices"),
            _("Have the ruling signed, and publish it") if is_first else _("Have the addendum signed, and publish it"),
            _lead_on(one, one.ruling, "ruling" if is_first or one.addendum else "addendum_freeze"),
            one.results_by if is_first else None,
            one.title,
            is_awaited=True,
        )
        for one in (
            found if coordinates(officer, officer.jurisdiction_id) else found.filter(calls.convened_by(officer))
        )
        if (is_first := one.jury.stage == Stage.CLOSED) or split_set_aside(one.jury)[1]
    ]


def _lead_on(call: Call, ruling: str | None, step: str) -> str:
    return reverse(f"practices:{step}", args=[call.jurisdiction.slug, ruling]) if ruling else call.get_absolute_url()


def describe_prize_giving(ruling: Ruling) -> Outgoing:
    """Say to the electoral guard in which event the diplomas are handed over. The ruling itself is an act."""
    return Outgoing(
        place=ruling.call.jurisdiction,
        subject=ruling.urn,
        title=ruling.ceremony,
        url=ruling.get_absolute_url(),
        read=lambda: [ruling.call.title, ruling.venue],
        channel=Channel.EVENT,
        on=ruling.ceremony_on,
        institution=ruling.call.answerer.pk,
    )


OUTLET = Outlet(
    "ruling",
    gettext_lazy("Award ceremony"),
    lambda place, today: queries.public_rulings().filter(call__jurisdiction=place, ceremony_on__gte=today),
    describe_prize_giving,
    {"practices:ruling_ceremony"},
)
