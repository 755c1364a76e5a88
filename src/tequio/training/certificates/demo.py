"""How the demo tells certificates."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.training.certificates.actions import issue_certificates
from tequio.training.queries import workshops_of


def tell_certificates(plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Issue theirs to the invented people who came to a workshop."""
    workshop = workshops_of(plan.jurisdiction, who["actor"]).get(gathering__title=told["workshop"])
    issue_certificates(workshop=workshop, **who)


TELLERS = {"workshop_certificates": tell_certificates}
