"""What this app keeps about people beside their registration: invitations, certificates and pictures."""

from __future__ import annotations

from datetime import datetime

from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as _

from tequio.gatherings.registration.models import Registration
from tequio.gatherings.registration.vocab import KEEP_DAYS
from tequio.kit.actor import SYSTEM
from tequio.kit.personal import PersonalData, Table
from tequio.training.cards.models import GalleryPicture
from tequio.training.certificates import actions as certificates
from tequio.training.certificates.models import Certificate, CertificateList
from tequio.training.invitations import actions as invitations
from tequio.training.invitations.models import Invitee
from tequio.training.vocab import PART_CODE


def _erase_certificate(certificate: Certificate, at: datetime) -> None:
    holder = Registration.objects.filter(pk__in=[certificate.registration_id] if certificate.registration_id else [])
    certificates.erase_holders(people=holder, actor=SYSTEM, at=at)


REGISTER = (
    PersonalData(
        code="workshop-invitations",
        name=_("Invitations to workshops"),
        whose=_("Whoever is invited to a workshop."),
        what=_(
            "Your name, email, institution and profile, which the organisers took from the directory or from a "
            "list of theirs."
        ),
        purpose=_("To invite you, remind you and count who answered."),
        period=format_lazy(
            _(
                "As long as the registrations: as a rule, {days} days after the workshop. They are erased at once if "
                "you use the link in your invitation."
            ),
            days=KEEP_DAYS,
        ),
        stays=_("That somebody of your profile was invited, for the counts."),
        tables=(
            Table(
                Invitee,
                {"name": _("Name"), "email": _("Email"), "institution": _("Institution"), "profile": _("Profile")},
                addresses=("email",),
            ),
        ),
        part=PART_CODE,
        routes=("training:map_people",),
        title="seating__gathering__title",
        place="seating__gathering__jurisdiction",
        erase=lambda one, at: invitations.erase_invitees(seating=one.seating, declining=[one], actor=SYSTEM, at=at),
        correctable=("name", "institution"),
    ),
    PersonalData(
        code="certificates",
        name=_("Certificates of attendance"),
        whose=_("Whoever attends a workshop."),
        what=_(
            "Your name and the code of your certificate. The organisers read them, and so does whoever has the code."
        ),
        purpose=_("To email you a certificate that others can check. We may also email you an anonymous survey."),
        period=_("They are erased with your registration."),
        stays=_(
            "A scrambled mark stays for ever, so that your certificate is still valid: only whoever has the code "
            "can check whether a name matches it."
        ),
        tables=(
            Table(
                Certificate,
                {"name": _("Name"), "code": _("Code")},
                internal=("plain_name", "key"),
                addresses=("registration__email",),
            ),
            Table(CertificateList, internal=("document",)),
        ),
        part=PART_CODE,
        title="workshop__gathering__title",
        place="workshop__gathering__jurisdiction",
        erase=_erase_certificate,
    ),
    PersonalData(
        code="workshop-pictures",
        name=_("Pictures of workshops"),
        whose=_("Whoever made a picture of a workshop, or appears in it."),
        what=_("The picture, its description and its credit."),
        purpose=_("To show what was made in the workshop."),
        period=_("Until you withdraw your consent: then it is taken down and its files are erased."),
        public=_("All of it, and only if whoever made it or appears in it agrees."),
        stays=_(
            "Your email does not lead to it: tell the organisers or the contact of this notice which picture it "
            "is. You need give no reason."
        ),
        tables=(
            Table(
                GalleryPicture,
                {"file": _("File"), "alt": _("Description"), "credit": _("Credit")},
                internal=("preview",),
            ),
        ),
        part=PART_CODE,
        routes=("training:add_picture",),
    ),
)
