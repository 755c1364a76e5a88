"""Every change of a ruling. Each locks the call first. None takes a published one back: there is no appeal."""

from __future__ import annotations

from datetime import date, datetime

from django.conf import settings
from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext_lazy as _

from tequio.formalities.signing import actions as signing
from tequio.formalities.signing.models import Instrument
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import reload_row
from tequio.kit.policy import Refused, require
from tequio.kit.row import has_changes
from tequio.paper import typeset
from tequio.practices.applications.queries import admitted_to, find_altered
from tequio.practices.bank import actions as bank
from tequio.practices.bank.policies import can_enter_application
from tequio.practices.checks import take_words
from tequio.practices.juries.actions import note_missing_signatures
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
    ruling = Ruling.objects.filter(call=call).first() or Ruling()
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

    It takes a `reason` if half or more did not sign.
    """
    call = lock_call(ruling.call)
    ruling = reload_row(queries.rulings(), ruling.pk)
    require(policies.can_publish_ruling(actor, ruling))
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


def _note_missing(ruling: Ruling, act: Instrument, reason: str, actor: Actor, at: datetime) -> None:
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
