"""How the demo tells a ruling: what `demo/rulings/` says, by the actions that people would use."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any

from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.formalities.signing.actions import add_scan
from tequio.paper import typeset
from tequio.paper.writing import Paper, Paragraph
from tequio.plans.models import ActionPlan
from tequio.practices.rulings import actions


def tell_ruling(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Freeze the act, attest it with a page that says that nobody signed, publish it and announce the ceremony."""
    ruling = actions.freeze_ruling(call=plan.jurisdiction.practice_calls.latest("pk"), city=told["city"], **who)
    sample = Paper("Muestra: hoja de firmas", "es-mx", ruling.document["ruled_on"], blocks=(Paragraph(told["scan"]),))
    scan, numbers = (
        SimpleUploadedFile("muestra.pdf", typeset.pdf(sample)),
        [one.order for one in ruling.instrument.signatories.all()],
    )
    add_scan(instrument=ruling.instrument, upload=scan, numbers=numbers, shows_personal_data=False, **who)
    actions.publish_ruling(ruling=ruling, **who)
    actions.set_ceremony(
        ruling=ruling, ceremony=told["ceremony"], ceremony_on=date.fromisoformat(told["on"]), venue=told["venue"], **who
    )


TELLERS = {"ruling": tell_ruling}
