"""Every change of cycles and workshops."""

from tequio.training.actions.workshops import draft_workshop
