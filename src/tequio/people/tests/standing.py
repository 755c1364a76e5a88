"""What this room adds to the standing world (`tests/contracts/world.py`)."""

from __future__ import annotations

from datetime import datetime, timedelta
from types import SimpleNamespace

from tequio.people import actions
from tequio.people.electoral.actions import hold_item
from tequio.people.models import Contact, Tenure
from tequio.people.privacy.actions import publish_notice
from tequio.people.rights.actions import note_request
from tequio.people.rights.queries import write_token
from tequio.people.terms.actions import set_term_day
from tequio.people.tests import worlds, worlds_electoral, worlds_oversight


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add another place with a stranger to this one, an open invitation, a tenure to end and a contact to publish."""
    world.other = worlds.mexico(at)
    world.foreign = world.other.coordination
    world.anonymous = None
    world.invitation = actions.invite(
        institution=world.institutions.monitoring,
        role="monitoring-body",
        email="invitada@nl.example",
        starts_on=at.date(),
        ends_on=at.date() + timedelta(days=300),
        actor=world.coordination,
        at=at,
    )
    world.token = actions.write_invitation(invitation=world.invitation, actor=worlds.SYSTEM, at=at)
    world.tenure = Tenure.objects.get(user=world.other_liaison.user)
    world.contact = Contact.objects.filter(post=world.post).first()
    _add_allies(world, at)
    census = {"name": "Habitantes", "source": "Censo", "total": 1000, "counts": {"sex": {"women": 510, "men": 490}}}
    world.population = actions.publish_population(
        jurisdiction=world.jurisdiction, **census, actor=world.coordination, at=at
    )
    _add_organisations(world, at)
    _add_leader(world, at)
    _merge_posts(world, at)
    _add_electoral_period(world, at)
    _add_oversight(world, at)
    stated = {"controller": "Contraloría", "address": "Calle 1", "unit_address": "Calle 2", "legal_basis": "Ley local"}
    publish_notice(jurisdiction=world.jurisdiction, **stated, actor=world.coordination, at=at)
    _add_rights(world, at)


def _add_rights(world: SimpleNamespace, at: datetime) -> None:
    """Add the link to a leader's data, and a request that the office noted."""
    world.data_token, world.own_item = write_token("lider@c.example", at), f"leader.{world.leader.pk}"
    said = {"right": "access", "email": "lider@c.example", "text": "Mi expediente.", "received_on": at.date()}
    world.rights_request = note_request(jurisdiction=world.jurisdiction, **said, actor=world.coordination, at=at)


def _add_oversight(world: SimpleNamespace, at: datetime) -> None:
    """Add a watcher whom the watched appoints, a rule of the place, and the day of a word."""
    watcher, culture = world.institutions.monitoring, world.institutions.culture
    world.oversight_line = worlds_oversight.line(watcher, "watches", culture, at)
    worlds_oversight.line(watcher, "appointed-by", culture, at, source_url="https://example.org/ley")
    world.judging_rule = worlds_oversight.rule(world, "direct", at)
    world.term_day = set_term_day(
        jurisdiction=world.jurisdiction,
        term="guarantor",
        since=None,
        source="Ley local",
        actor=world.coordination,
        at=at,
    )


def _add_electoral_period(world: SimpleNamespace, at: datetime) -> None:
    """Add a period years ahead, with something that was signed off and something that waits."""
    first = at.date() + timedelta(days=2000)
    world.electoral_period = worlds_electoral.period(world, at, first, first + timedelta(days=90))
    (held,) = hold_item(item=worlds_electoral.item(world, on=first), actor=world.coordination, at=at)
    (world.sign_off,) = worlds_electoral.sign(world, held.subject, at)
    (world.held_item,) = hold_item(item=worlds_electoral.item(world, "Ven.", on=first), actor=world.liaison, at=at)


def _add_allies(world: SimpleNamespace, at: datetime) -> None:
    """Add a private ally, a public one, and a network with an approach."""
    by = {"actor": world.coordination, "at": at}
    culture = world.institutions.culture
    world.ally = actions.keep_ally(institution=culture, shares="Padrones", interest="high", **by)
    shared = actions.keep_ally(institution=culture, unit="Archivo", shares="Fondos", interest="low", **by)
    world.public_ally = actions.publish_ally(ally=shared, is_public=True, **by)
    world.network = actions.publish_network(
        jurisdiction=world.jurisdiction, name="Red de agentes", strategy="Invitar.", **by
    )
    world.approach = actions.note_approach(
        network=world.network, role="fellow", state="NL", name="Colectivo", result="joined", **by
    )


def _add_organisations(world: SimpleNamespace, at: datetime) -> None:
    """Add a published organisation with its link and a message, and one that has yet to confirm."""
    by = {"actor": world.coordination, "at": at}
    told = {"name": "Vecinas en red", "scope": "local", "topics": ["agua"], "groups": ["older-persons"]}
    registered = actions.register_organisation(
        jurisdiction=world.jurisdiction, told=told, contact_email="a@red.example", **by
    )
    world.organisation_token = actions.write_organisation_link(organisation=registered, actor=worlds.SYSTEM, at=at)
    actions.confirm_organisation(organisation=registered, token=world.organisation_token, **by)
    world.organisation = actions.publish_organisation(organisation=registered, **by)
    world.registration = actions.register_organisation(
        jurisdiction=world.jurisdiction,
        told=told | {"name": "Colectivo sin confirmar"},
        contact_email="o@c.example",
        **by,
    )
    relay = actions.write_to_organisation(organisation=world.organisation, sender="b@c.example", text="Hola", **by)
    world.relay_token = actions.write_relay_link(relay=relay, actor=worlds.SYSTEM, at=at)


def _add_leader(world: SimpleNamespace, at: datetime) -> None:
    """Add the leader of a neighbourhood, with the consent that was given."""
    world.leader = actions.note_leader(
        jurisdiction=world.jurisdiction,
        municipality="Monterrey",
        neighbourhood="Centro",
        name="Persona de prueba",
        channel="visit",
        value="La plaza, o lider@c.example",
        purpose="Invitarla a la consulta",
        consent_text="Acepto.",
        consent_on=at.date() - timedelta(days=1),
        consent_means="spoken",
        expires_on=at.date() + timedelta(days=300),
        actor=world.coordination,
        at=at,
    )


def _merge_posts(world: SimpleNamespace, at: datetime) -> None:
    """Add a post that was merged into another."""
    by = {"actor": world.coordination, "at": at}
    kept = actions.add_post(institution=world.institutions.monitoring, title="Dirección", **by)
    merged = actions.add_post(institution=world.institutions.monitoring, title="Directora", **by)
    actions.merge_posts(kept=kept, merged=merged, **by)
    world.merge = world.jurisdiction.merges.get()
