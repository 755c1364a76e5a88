"""Every change of cycles and workshops."""

from tequio.training.actions.cycles import CYCLE_WORKFLOW, save_cycle
from tequio.training.actions.workshops import change_workshop, draft_workshop, save_programme
