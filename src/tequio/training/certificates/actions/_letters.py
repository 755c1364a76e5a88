"""The mail to a holder. It is written when it leaves, so no name, address or link waits in line."""

from __future__ import annotations

from django.urls import reverse

from tequio.jobs.actions import deliver_letter, mail_job
from tequio.training.certificates import queries
from tequio.web.letters import write_letter


@mail_job
def send_certificate(certificate_id: int, is_corrected: bool = False) -> None:
    """Tell somebody how their certificate stands now. Nobody, if they gave no address or it was erased."""
    found = queries.all_certificates().defer("issued_in__document").filter(pk=certificate_id).first()
    if found is None or (person := found.registration) is None or not person.email:
        return
    place = found.workshop.jurisdiction
    link = reverse("training:own_certificate", args=[place.slug, queries.write_holder_token(found)])
    context = {
        "certificate": found,
        "title": found.workshop.gathering.title,
        "is_corrected": is_corrected,
        "has_other": bool(found.revoked_for) and person.certificates.filter(revoked_for="").exists(),
        "link": link,
    }
    deliver_letter(
        write_letter(
            to=person.email,
            template="training/mail/certificate",
            context=context,
            language=person.language,
            place=place,
        )
    )
