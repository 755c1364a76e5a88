"""The facts of cycles. What a workshop says is part of its gathering's text, which the gathering's facts cite."""

from __future__ import annotations

from dataclasses import dataclass

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


@dataclass(frozen=True, kw_only=True)
class WorkshopWritten(Trace):
    """Somebody wrote down a workshop or its programme, or changed either."""

    name = "training.workshop-written"
    sentence = _("%(actor)s wrote a workshop or its programme.")
