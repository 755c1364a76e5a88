"""What cards, surveys and certificates add to the standing world."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.training.cards.actions import hand_out_cards, publish_cards
from tequio.training.certificates.actions import issue_certificates
from tequio.training.certificates.queries import write_holder_token
from tequio.training.seating.actions import arrange_tables
from tequio.training.surveys.actions import offer_survey
from tequio.training.tests import worlds_classroom as worlds


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a workshop of today with one of each."""
    worlds.hold_class(world, at, title="Taller con bloques")
    by = {"workshop": world.classroom, "actor": world.coordination, "at": at}
    arrange_tables(**by)
    world.data_card, team = worlds.make_card(world, world.dataset.current, at), world.classroom.teams.first()
    hand_out_cards(dealt={team.public_id: world.data_card.public_id}, **by)
    publish_cards(**by)
    world.class_picture = worlds.show_picture(world, at, team=team)
    offer_survey(closes_on=world.classroom.gathering.on, **by)
    world.attestation = issue_certificates(**by)[0]
    world.attestation_token = write_holder_token(world.attestation)
