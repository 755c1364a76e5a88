"""Who may write down, issue and publish letters; and the reason when not."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.formalities.correspondence import queries
from tequio.formalities.correspondence.models import Letter, Routing, Unit
from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Jurisdiction
from tequio.people.policies import can_act_in
from tequio.people.queries import Officer


def can_register_letters(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Write down and write letters: every office of the place, for its institution."""
    return YES if isinstance(actor, System) else can_act_in(actor, jurisdiction)


def can_keep_templates(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Write the templates of a place: its coordination and its facilitation."""
    if queries.files_for_place(actor, jurisdiction.pk):
        return YES
    return no(_("Only the coordination and the facilitation write templates."))


def can_keep_letter(actor: Actor, letter: Letter) -> Decision:
    """Look after a letter: the institution that wrote it down or its heir, the coordination and the facilitation."""
    is_own = isinstance(actor, Officer) and letter.office and letter.office.institution_id == actor.institution_id
    if is_own or queries.inherits(actor, letter) or queries.files_for_place(actor, letter.jurisdiction_id):
        return YES
    return no(_("Only the institution that holds this letter and the coordination can do that."))


def can_note_letter(actor: Actor, letter: Letter) -> Decision:
    """Stamp, turn or void a letter that stands in the register."""
    if letter.is_draft:
        return no(_("It is a draft: issue it first."))
    return no(_("This letter was voided.")) if letter.is_voided else can_keep_letter(actor, letter)


def can_route_letter(actor: Actor, letter: Letter) -> Decision:
    """Turn it to somebody: whoever keeps it, and whoever it was turned to."""
    has_it = isinstance(actor, Officer) and queries.routings_on_desk(actor).filter(letter=letter).exists()
    return YES if has_it else can_note_letter(actor, letter)


def can_settle_routing(actor: Actor, routing: Routing) -> Decision:
    """Say that it was seen to: whoever it was turned to, and whoever keeps it."""
    if (isinstance(actor, Officer) and actor.office.pk == routing.office_id) or queries.inherits(actor, routing):
        return YES
    return can_keep_letter(actor, routing.letter)


def can_change_letter(actor: Actor, letter: Letter) -> Decision:
    """Change the words or the annexes of a draft, or of a letter that was copied from paper."""
    if letter.is_voided:
        return no(_("This letter was voided."))
    if letter.folio_id:
        return no(_("An issued letter does not change. Void it and issue another."))
    return can_use_unit(actor, letter.unit) if letter.unit else can_keep_letter(actor, letter)


def can_attach_file(actor: Actor, letter: Letter, *, is_scan: bool) -> Decision:
    """Add or remove a file. The scan of an issued letter comes later: it is the copy that was signed or stamped."""
    return can_keep_letter(actor, letter) if is_scan else can_change_letter(actor, letter)


def can_use_unit(actor: Actor, unit: Unit) -> Decision:
    """Take its folios and say how they are written: its own institution, and no other."""
    if isinstance(actor, System) or (isinstance(actor, Officer) and actor.institution_id == unit.institution_id):
        return YES
    return no(_("Only the institution of this unit writes its letters and takes its folios."))


def can_issue_letter(actor: Actor, letter: Letter) -> Decision:
    """Give a letter its folio: the institution of its unit."""
    if letter.unit is None:
        return no(_("This letter was not written here."))
    return no(_("This letter was voided.")) if letter.is_voided else can_use_unit(actor, letter.unit)


def can_request_signature(actor: Actor, letter: Letter) -> Decision:
    """Put an issued letter to be signed; again only if that was taken back."""
    if letter.is_draft:
        return no(_("It is a draft: issue it first."))
    if letter.instrument and not letter.instrument.voided_at:
        return no(_("It has already been sent for signature."))
    return can_issue_letter(actor, letter)
