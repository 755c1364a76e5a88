"""Every change of a ruling. Each locks the call first. A published one changes only by an addendum."""

from __future__ import annotations

import json
from datetime import date, datetime

from django.conf import settings
from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext_lazy as _

from tequio.formalities.signing import actions as signing
from tequio.formalities.signing.models import Instrument
from tequio.formalities.signing.queries import read_pdf
from tequio.formalities.signing.vocab import InstrumentState
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Refused, require
from tequio.kit.row import has_changes
from tequio.paper import typeset
from tequio.practices.applications.queries import admitted_to, find_altered
from tequio.practices.bank import actions as bank
from tequio.practices.bank.models import PracticeSheet
from tequio.practices.bank.policies import can_enter_application
from tequio.practices.bank.queries import name_related
from tequio.practices.checks import take_words
from tequio.practices.juries.actions import note_addendum, note_missing_signatures
from tequio.practices.juries.vocab import Amendment
from tequio.practices.models import Call
from tequio.practices.queries import lock_call
from tequio.practices.rulings import events, exports, policies, queries
from tequio.practices.rulings.models import Ruling
from tequio.practices.scoring import actions as scoring
from tequio.practices.scoring.queries import list_signers
from tequio.record.actions import audit, record


@transaction.atomic
def freeze_ruling(*, call: Call, city: str, actor: Actor, at: datetime) -> Ruling:
    """Write the act from the final ranking, in the site's language, and put it in private to those who scored."""
    call = lock_call(call)
    require(policies.can_freeze_ruling(actor, call))
    _refuse_altered(call)
    ruling = Ruling.objects.filter(call=call).select_related("instrument").first() or Ruling()
    if ruling.pk:
        _void_outdated(ruling.instrument, actor, at)
    ruling.call = call
    ruling.text = queries.write_ruling(
        ruling, city=take_words("city", city, is_needed=True), on=call.on_its_clock(at).date()
    )
    with translation.override(settings.LANGUAGE_CODE):
        act, signers = exports.build_act(ruling), list_signers(call)
        pdf = typeset.pdf(act)
    ruling.instrument = signing.freeze_instrument(
        jurisdiction=call.jurisdiction,
        about=ruling.urn,
        title=act.title,
        pdf=pdf,
        signatories=signers,
        is_public=False,
        actor=actor,
        at=at,
    )
    ruling.save()
    audit(events.RulingFrozen(**ruling.chain, after=queries.cite_ruling(ruling)), actor=actor, at=at)
    return ruling


@transaction.atomic
def publish_ruling(*, ruling: Ruling, reason: str = "", actor: Actor, at: datetime) -> Ruling:
    """Make public at once the results, the signed act, every score, and the practices that enter the bank.

    It takes a `reason` if half or more did not sign, or if it closes a sheet whose days are over.
    """
    call = lock_call(ruling.call)
    ruling = reload_row(queries.rulings(), ruling.pk)
    require(policies.can_publish_ruling(actor, ruling, at))
    _refuse_altered(call)
    ranking = queries.read_final(call)
    outcome, told = queries.describe_outcome(ranking), ruling.document
    if any(told[name] != outcome[name] for name in ("ranking", "decisions")) or not exports.is_text_of_act(ruling):
        raise Refused(None, _("The results kept here are not those that the jury signed."))
    _note_missing(ruling, ruling.instrument, reason, actor, at)
    ruling.published_on = call.on_its_clock(at).date()
    ruling.save()
    record(events.RulingPublished(**ruling.chain, **queries.cite_ruling(ruling)), actor=actor, at=at)
    ruling.instrument = signing.publish_instrument(instrument=ruling.instrument, actor=actor, at=at)
    scoring.publish_scores(call=call, actor=actor, at=at)
    for row in reversed(ranking.rows):  # the bank shows the newest first
        if can_enter_application(actor, row.application):
            bank.enter_application(
                application=row.application, award=queries.award_of(row), prize=row.prize, actor=actor, at=at
            )
    return ruling


@transaction.atomic
def freeze_addendum(*, ruling: Ruling, city: str, actor: Actor, at: datetime) -> Ruling:
    """Write the recount without the scores that were set aside since the ruling, and put it to those who scored."""
    call = lock_call(ruling.call)
    ruling = reload_row(queries.rulings(), ruling.pk)
    require(policies.can_freeze_addendum(actor, ruling))
    _refuse_altered_ruling(ruling)
    if ruling.addendum:
        _void_outdated(ruling.addendum, actor, at)
    city = take_words("city", city, is_needed=True)
    ruling.addendum_text = queries.write_addendum(ruling, city=city, on=call.on_its_clock(at).date())
    with translation.override(settings.LANGUAGE_CODE):
        act, signers = exports.build_addendum(ruling), list_signers(call)
        pdf = typeset.pdf(act)
    ruling.addendum = signing.freeze_instrument(
        jurisdiction=call.jurisdiction,
        about=ruling.urn,
        title=act.title,
        pdf=pdf,
        signatories=signers,
        is_public=False,
        actor=actor,
        at=at,
    )
    ruling.save()
    audit(events.RulingFrozen(**ruling.chain, after={"addendum": ruling.addendum.sha256}), actor=actor, at=at)
    return ruling


@transaction.atomic
def publish_addendum(*, ruling: Ruling, reason: str = "", actor: Actor, at: datetime) -> Ruling:
    """Let a signed recount hold, also in diplomas and in the bank. It takes a `reason` as a ruling does."""
    call = lock_call(ruling.call)
    ruling = reload_row(queries.rulings(), ruling.pk)
    require(policies.can_publish_addendum(actor, ruling, at))
    _refuse_altered_ruling(ruling)
    act, told = reload_row(Instrument.objects, ruling.addendum_id), json.loads(ruling.addendum_text)
    is_signed = hash_text(ruling.addendum_text).encode() in read_pdf(act.pdf)
    if not is_signed or told["ranking"] != queries.recount_ruling(ruling)["ranking"]:
        raise Refused(None, _("The results kept here are not those that the jury signed."))
    _note_missing(ruling, act, reason, actor, at)
    day = call.on_its_clock(at).date().isoformat()
    ruling.addenda.append({"published_on": day, "instrument": act.urn, "act_sha256": act.sha256, "text": told})
    ruling.addendum, ruling.addendum_text = None, ""
    ruling.save()
    record(events.RulingAmended(**ruling.chain, **queries.cite_addenda(ruling.addenda)), actor=actor, at=at)
    signing.publish_instrument(instrument=act, actor=actor, at=at)
    note_addendum(jury=call.jury, reason=act.title, actor=actor, at=at)
    awards = {one["application"]: one for one in told["awards"]}
    for sheet in PracticeSheet.objects.filter(application__call=call).order_by("pk"):
        won = awards.get(name_related(sheet, "application"), {"award": "", "prize": None})
        bank.change_award(sheet=sheet, award=won["award"], prize=won["prize"], reason=act.title, actor=actor, at=at)
    return ruling


@transaction.atomic
def set_ceremony(*, ruling: Ruling, ceremony: str, ceremony_on: date, venue: str, actor: Actor, at: datetime) -> Ruling:
    """Say in which event, when and where the diplomas are handed over; the same again changes nothing."""
    lock_call(ruling.call)
    ruling = reload_row(queries.rulings(), ruling.pk)
    require(policies.can_set_ceremony(actor, ruling))
    if ceremony_on < date.fromisoformat(ruling.document["ruled_on"]):
        raise Refused("ceremony_on", _("Choose a day that is not before the ruling."))
    ruling.ceremony = take_words("ceremony", ceremony, is_needed=True)
    ruling.venue = take_words("venue", venue, is_needed=True)
    ruling.ceremony_on = ceremony_on
    if not has_changes(ruling):
        return ruling
    ruling.save()
    fact = events.CeremonySet(
        **ruling.chain, on=ceremony_on, event=hash_text(ruling.ceremony), venue=hash_text(ruling.venue)
    )
    record(fact, actor=actor, at=at)
    return ruling


def _void_outdated(act: Instrument, actor: Actor, at: datetime) -> None:
    if act.state == InstrumentState.OPEN:
        with translation.override(settings.LANGUAGE_CODE):
            reason = str(Amendment.SET_ASIDE.label)
        signing.void_instrument(instrument=act, reason=reason, actor=actor, at=at)


def _refuse_altered_ruling(ruling: Ruling) -> None:
    if not queries.is_as_recorded(ruling):
        raise Refused(None, _("The results kept here are not those that the jury signed."))


def _note_missing(ruling: Ruling, act: Instrument, reason: str, actor: Actor, at: datetime) -> None:
    act = lock_row(Instrument.objects, act.pk)  # a signature that comes now counts, or finds the sheet closed
    for line in queries.list_overdue(act, at):
        signing.note_unsigned(signatory=line, reason=reason, actor=actor, at=at)
    if seats := queries.list_missing(act, ruling.call):
        note_missing_signatures(jury=ruling.call.jury, seats=seats, act=act.sha256, reason=reason, actor=actor, at=at)


def _refuse_altered(call: Call) -> None:
    if not queries.counts_all_admitted(call):
        raise Refused(
            None, _("The applications that compete are not those admitted in the record: restore them first.")
        )
    if altered := ", ".join(one.folio for one in find_altered(admitted_to(call))):
        raise Refused(
            None,
            _("These applications no longer say what was sent, and must be restored first: %(folios)s.")
            % {"folios": altered},
        )
