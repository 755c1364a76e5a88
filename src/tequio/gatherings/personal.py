"""What this app keeps about people: who registered for a gathering, or came to it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as _

from tequio.gatherings.registration import actions
from tequio.gatherings.registration.models import Registration, RegistrationLink, Seating
from tequio.gatherings.registration.vocab import KEEP_DAYS
from tequio.kit.actor import SYSTEM
from tequio.kit.personal import PersonalData, Table
from tequio.people.vocab import ELSEWHERE, Sector, Sex, Trait


def _erase_registration(person: Registration, at: datetime) -> None:
    if Registration.objects.filter(pk=person.pk).exclude(name="").exists():
        actions.cancel_registration(registration=person, has_link=True, actor=SYSTEM, at=at)


def _correct_registration(person: Registration, values: Mapping[str, Any], at: datetime) -> None:
    """Correct it as its private link does: whoever came only mends the spelling."""
    kept = {name: getattr(person, name) for name in ("name", "email", "needs", "institution", "other_institution")}
    actions.correct_registration(registration=person, values={**kept, **values}, has_link=True, actor=SYSTEM, at=at)


REGISTER = (
    PersonalData(
        code="registrations",
        name=_("Registrations for events"),
        whose=_("Whoever registers for an event or a workshop, or comes to it."),
        what=_(
            "Your name, email and institution, the support that you ask for, and whether you came. Only the "
            "organisers read them. If you give them, also your sector, sex and municipality, which are only counted. "
            "The phones at the door hold your name, institution and code, and stop showing them at the end of the "
            "day after the event."
        ),
        purpose=_("To keep your place, write to you about the event and count who took part."),
        period=format_lazy(
            _(
                "Until you cancel with your private link, or some days after the event: {days}, unless its form says "
                "otherwise."
            ),
            days=KEEP_DAYS,
        ),
        public=_(
            "Only counts, and none of fewer than five people from what you say about yourself. A report may name "
            "your institution."
        ),
        stays=_(
            "If you came, you are still counted, without your name or your email: the report of the event rests on it."
        ),
        tables=(
            Table(
                Registration,
                {
                    "name": _("Name"),
                    "email": _("Email"),
                    "institution": _("Institution"),
                    "other_institution": _("Other institution"),
                    "needs": _("Support that you asked for"),
                    "code": _("Code"),
                    "standing": _("Your place"),
                    "has_arrived": _("You came"),
                    **{one.value: one.label for one in (Trait.SECTOR, Trait.SEX, Trait.MUNICIPALITY)},
                },
                internal=("language", "plain_name", "marks", "joined_codes", "namesakes"),
                addresses=("email",),
                words={
                    "sector": dict(Sector.choices),
                    "sex": dict(Sex.choices),
                    "municipality": {ELSEWHERE: _("Another municipality")},
                },
            ),
            Table(RegistrationLink, internal=("token_hash",), parent="registration"),
            Table(Seating, internal=("walked_in",)),
        ),
        part="gatherings",
        routes=("gatherings:register", "gatherings:register_invited", "gatherings:correct_own", "gatherings:walk_in"),
        title="seating__gathering__title",
        place="seating__gathering__jurisdiction",
        erase=_erase_registration,
        correctable=("name",),
        correct=_correct_registration,
    ),
    PersonalData(
        code="support-requests",
        name=_("Requests for support to take part"),
        whose=_("Whoever asks for support at an event or with a booking, and expressly consents."),
        what=_("The support that you need, which can reveal your health or a disability. It is kept with your name."),
        purpose=_("To give you that support."),
        period=_("It is erased with your registration or your booking."),
        stays=_("None of it stays once your registration or your booking is erased."),
        is_sensitive=True,
        routes=("gatherings:register", "gatherings:register_invited", "gatherings:correct_own", "lab:book_space"),
    ),
)
