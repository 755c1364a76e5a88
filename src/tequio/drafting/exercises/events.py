"""What institutions fill in is their own work: it leaves a trace, and no public fact."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


class ExercisesSaved(Trace):
    """An institution saved its answers; `before` and `after` hold those that changed, by their anchors."""

    name = "drafting.exercises-saved"
    sentence = _("%(actor)s saved answers to the exercises of a guide.")

    institution: str
