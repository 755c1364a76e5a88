"""How the demo tells a privacy notice, which names no real institution: `demo/people/`."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.people.privacy.actions import publish_notice


def tell_privacy_notice(plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Publish an example of a notice."""
    publish_notice(jurisdiction=plan.jurisdiction, **told, **who)


TELLERS = {"privacy_notice": tell_privacy_notice}
