"""Asking beneficiaries to confirm deliveries, their answers, and forgetting them."""

from __future__ import annotations

import secrets
from collections.abc import Sequence
from datetime import date, datetime
from typing import Any

from django.db import transaction
from django.db.models import Count
from django.utils.translation import gettext_lazy as _

from tequio.consultations.deliveries import policies, vocab
from tequio.consultations.deliveries.events import (
    DeliveriesErased,
    DeliveriesStated,
    DeliveryConfirmed,
    ProgrammePublished,
    ProgrammeWithdrawn,
)
from tequio.consultations.deliveries.models import Delivery, DeliveryComment, Programme
from tequio.consultations.deliveries.vocab import Outcome
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.ids import CROCKFORD
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Decision, Refused, no, require
from tequio.kit.row import has_changes
from tequio.kit.text import tidy
from tequio.people.actions import Workflow
from tequio.people.models import Institution
from tequio.people.policies import can_act_for
from tequio.questionnaires.queries import rules_of
from tequio.record.actions import audit, record


class ProgrammeWorkflow(Workflow[Programme]):
    """How a programme that was published by mistake is withdrawn. It has no draft."""

    model = Programme
    published, withdrawn = ProgrammePublished, ProgrammeWithdrawn

    def can_keep(self, actor: Actor, item: Programme) -> Decision:
        return can_act_for(actor, item.answerer)

    def can_withdraw(self, actor: Actor, item: Programme) -> Decision:
        if item.deliveries_stated:
            return no(_("It has deliveries, so it stays: correct it, or bring its last day forward."))
        return super().can_withdraw(actor, item)

    def lock(self, item: Programme) -> Programme:
        return _lock_programme(item.pk)

    def prepare(self, item: Programme, step: str, actor: Actor, at: datetime) -> None:
        item.is_erased = True  # it holds nothing, so nothing waits to be erased or passed on


WORKFLOW = ProgrammeWorkflow()


@transaction.atomic
def publish_programme(
    *,
    institution: Institution,
    title: str,
    support: str,
    closes_on: date,
    kept_days: int = vocab.KEPT_DAYS,
    programme: Programme | None = None,
    actor: Actor,
    at: datetime,
) -> Programme:
    """Ask the beneficiaries of a programme until a day, or correct that. Raises Refused for a day that is past."""
    kept = _lock_programme(programme.pk) if programme else Programme(institution=institution)
    require(policies.can_keep_programme(actor, kept))
    if institution.current_id != kept.institution.current_id:
        require(can_act_for(actor, institution))
    if closes_on != kept.closes_on and closes_on < institution.jurisdiction.day_of(at):
        raise Refused("closes_on", _("Choose today or a later day."))
    if programme and (kept.told or kept.untold) and kept_days > kept.kept_days:
        raise Refused("kept_days", _("This period was promised to those who have answered: it can only be shortened."))
    kept.jurisdiction, kept.institution = institution.jurisdiction, institution
    kept.title, kept.support, kept.closes_on, kept.kept_days = tidy(title), tidy(support), closes_on, kept_days
    for field in ("title", "support"):
        if not getattr(kept, field):
            raise Refused(field, _("Write something here."))
    if not has_changes(kept):
        return kept
    kept.save()
    said: dict[str, Any] = {
        "institution": institution.urn,
        "title": hash_text(kept.title),
        "support": hash_text(kept.support),
    }
    fact = ProgrammePublished(tenant=kept.jurisdiction.urn, subject=kept.urn, closes_on=closes_on, **said)
    record(fact, actor=actor, at=at)
    return kept


@transaction.atomic
def state_deliveries(*, programme: Programme, folios: Sequence[str], actor: Actor, at: datetime) -> int:
    """Give a code to each folio that has none yet; return how many are new."""
    programme = _lock_programme(programme.pk)
    require(policies.can_keep_programme(actor, programme))
    known = set(programme.deliveries.values_list("folio", flat=True))
    new = [one for one in dict.fromkeys(tidy(folio).upper() for folio in folios) if one and one not in known]
    if not new:
        return 0
    if len(known) + len(new) > vocab.MOST_DELIVERIES:
        said = _("A programme holds %(most)s deliveries: open another for the rest.")
        raise Refused("folios", said % {"most": f"{vocab.MOST_DELIVERIES:,}"})
    Delivery.objects.bulk_create(Delivery(programme=programme, folio=folio, code=_make_code()) for folio in new)
    programme.deliveries_stated += len(new)
    programme.save()
    place = programme.jurisdiction.urn
    record(
        DeliveriesStated(tenant=place, subject=programme.urn, deliveries=programme.deliveries_stated),
        actor=actor,
        at=at,
    )
    return len(new)


@transaction.atomic
def confirm_delivery(
    *, delivery: Delivery, outcome: str, comment: str = "", wants_review: bool = False, actor: Actor, at: datetime
) -> None:
    """Say whether a delivery arrived. Another answer than the first makes it disputed, and replaces nothing."""
    programme = _lock_programme(delivery.programme_id)
    require(policies.can_confirm_delivery(actor, programme, on=programme.jurisdiction.day_of(at)))
    if outcome not in dict(vocab.ANSWERS):
        raise Refused("outcome", _("Choose one of the options."))
    delivery = reload_row(programme.deliveries, delivery.pk)
    before, comment = delivery.outcome, tidy(comment)
    delivery.outcome = outcome if before in ("", outcome) else Outcome.DISPUTED
    if comment or wants_review:
        if delivery.comments >= vocab.MOST_COMMENTS:
            raise Refused("comment", _("No more comments fit for this delivery. Send your answer without one."))
        delivery.comments += 1
        folio = delivery.folio if wants_review else ""
        DeliveryComment.objects.create(programme=programme, outcome=outcome, text=comment, folio=folio)
    delivery.save()
    programme.untold += delivery.outcome != before
    least = rules_of(programme.jurisdiction).least
    if programme.untold >= least:  # by steps, so that whoever reads before and after learns no single answer
        counted = programme.deliveries.exclude(outcome="").order_by().values_list("outcome").annotate(Count("pk"))
        programme.told, programme.untold = dict(counted), 0
    programme.save()
    audit(DeliveryConfirmed(tenant=programme.jurisdiction.urn, subject=programme.urn), actor=actor, at=at)


@transaction.atomic
def erase_deliveries(*, programme: Programme, actor: Actor, at: datetime) -> None:
    """Erase the folios, codes and comments of a programme; its sums stay."""
    programme = _lock_programme(programme.pk)
    require(policies.can_erase_deliveries(actor, programme, on=programme.jurisdiction.day_of(at)))
    programme.deliveries.all().delete()
    programme.comments.all().delete()
    programme.is_erased = True
    programme.save()
    audit(DeliveriesErased(tenant=programme.jurisdiction.urn, subject=programme.urn), actor=actor, at=at)


def _make_code() -> str:
    return "".join(secrets.choice(CROCKFORD) for _place in range(vocab.CODE_LENGTH))


def _lock_programme(key: int) -> Programme:
    related = Programme.objects.select_related("jurisdiction", "institution")
    return lock_row(related, key)
