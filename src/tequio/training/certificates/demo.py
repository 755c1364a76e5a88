"""How the demo tells certificates."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.training.certificates.actions import issue_certificates
from tequio.training.certificates.exports import write_certificate
from tequio.training.library.actions import save_material
from tequio.training.queries import workshops_of


def tell_certificates(plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Issue theirs to the invented people who came to a workshop, and perhaps publish one for visitors to verify."""
    workshop = workshops_of(plan.jurisdiction, who["actor"]).get(gathering__title=told["workshop"])
    first, *_rest = issue_certificates(workshop=workshop, **who)
    if "sample" in told:
        values = told["sample"] | {"upload": SimpleUploadedFile("constancia.pdf", write_certificate(first))}
        save_material(jurisdiction=plan.jurisdiction, values=values | {"publish": True}, workshop=workshop, **who)


TELLERS = {"workshop_certificates": tell_certificates}
