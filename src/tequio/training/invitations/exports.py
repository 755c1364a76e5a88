"""Who was invited, registered and came, as a file for whoever keeps the list."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from tequio.kit.dictionary import column
from tequio.training.invitations.models import Invitee
from tequio.training.invitations.vocab import Reply

FIELDS = (
    column("name", "string", "Nombre de la persona", "Name of the person", heading=("Nombre", "Name")),
    column("email", "string", "Su correo", "Their mail address", heading=("Correo", "E-mail")),
    column("institution", "string", "De dónde viene", "Where they come from", heading=("Institución", "Institution")),
    column("profile", "string", "Por qué se le invita", "Why they are invited", heading=("Perfil", "Profile")),
    column("invited_on", "date", "Día de la invitación", "Day of the invitation", heading=("Invitación", "Invited")),
    column("reminded_on", "date", "Día del recordatorio", "Day of the reminder", heading=("Recordatorio", "Reminded")),
    column("reply", "string", "Qué hizo", "What they did", heading=("Respuesta", "Reply"), codes=Reply.choices),
)
_KEPT = ("name", "email", "institution", "profile", "invited_on", "reminded_on")


def list_replies(invitees: Iterable[Invitee]) -> Iterator[dict[str, Any]]:
    """Yield a record for each person who has not been erased."""
    return ({name: getattr(one, name) for name in _KEPT} | {"reply": one.reply.value} for one in invitees if one.email)
