"""Becoming witnesses of each other, and being one."""

from tequio.observatory.witnessing.actions.agreeing import accept_partner, end_partnership, follow_card, invite_partner
from tequio.observatory.witnessing.actions.signing import cosign_checkpoint, keep_sighting
