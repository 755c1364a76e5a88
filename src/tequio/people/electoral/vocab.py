"""The words of the electoral guard (R170, C06; Constitution, art. 41, base III, apartado C)."""

from __future__ import annotations

from datetime import timedelta

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class Channel(models.TextChoices):
    """By what something goes out."""

    INTERNAL = "internal", pgettext_lazy("channel", "Internal channels")
    MAIL = "mail", pgettext_lazy("channel", "Mail")
    EVENT = "event", pgettext_lazy("channel", "Events and workshops")
    PRINT = "print", pgettext_lazy("channel", "Printed material")
    PORTAL = "portal", pgettext_lazy("channel", "Portals")
    NETWORKS = "networks", pgettext_lazy("channel", "Social networks")
    MEDIA = "media", pgettext_lazy("channel", "Press, radio and television")


class Audience(models.TextChoices):
    """For whom it is."""

    SERVANTS = "servants", pgettext_lazy("audience", "Public servants")
    CIVIL_SOCIETY = "civil-society", pgettext_lazy("audience", "Civil society")
    ACADEMIA = "academia", pgettext_lazy("audience", "Academia")
    PUBLIC = "public", pgettext_lazy("audience", "The general public")


class Clearance(models.TextChoices):
    """What the legal office said of something that was held."""

    WAITING = "waiting", _("Waiting for a sign-off")
    SIGNED = "signed", _("Signed off")
    REFUSED = "refused", _("Sign-off refused")
    WITHDRAWN = "withdrawn", _("Sign-off withdrawn")


class Ground(models.TextChoices):
    """Why something may go out: it is no propaganda, or one of the Constitution's exceptions."""

    INSTITUTIONAL = "institutional", _("Institutional information that promotes no achievement and no person")
    EDUCATION = "education", _("Educational services")
    HEALTH = "health", _("Health services")
    EMERGENCY = "emergency", _("Civil protection in an emergency")
    AUTHORITY = "authority", _("Information of the electoral authority, or allowed by it")


# What goes by these reaches everybody, whoever it is meant for.
OPEN_CHANNELS = (Channel.PORTAL, Channel.NETWORKS, Channel.MEDIA)
PUBLIC_CLEARANCES = (Clearance.SIGNED, Clearance.WITHDRAWN)
BADGES = {
    Clearance.WAITING: "draft",
    Clearance.SIGNED: "done",
    Clearance.REFUSED: "incomplete",
    Clearance.WITHDRAWN: "incomplete",
}
USUAL_BASIS = _(
    "Constitution of Mexico, article 41, part III, section C; General Law of Electoral Institutions and Procedures, "
    "article 209; General Law of Social Communication, article 21."
)
NO_SIGNER = _(
    "Nobody here could give the sign-off today. The coordination can invite, with the role “Legal office”, somebody "
    "of another institution of the directory; in a municipality, of the syndic's or the comptroller's office."
)
LONGEST_NAME, LONGEST_BASIS = 200, 2000
MOST_DAYS = 550  # a whole electoral process is shorter: more is a mistyped year
WARN_BEFORE = timedelta(days=60)
KEEP_WORDS = timedelta(days=365)  # after its period: the words of what was held, and whose account it was

# What invites or promotes: `record()` and `audit()` ask the guard before they take one of these. All other facts, and
# all mails, stand with their reason in tests/house/outgoing.csv.
GUARDED = frozenset(
    {
        "consultations.call-corrected",
        "consultations.call-extended",
        "consultations.call-published",
        "forum.appeal-corrected",
        "forum.appeal-published",
        "gatherings.gathering-announced",
        "gatherings.gathering-corrected",
        "gatherings.gathering-restored",
        "gatherings.registration-offered",
        "lab.work-corrected",
        "lab.work-published",
        "outreach.bulletin-released",
        "outreach.item-corrected",
        "outreach.item-published",
        "practices.call-corrected",
        "practices.call-extended",
        "practices.call-published",
        "practices.ceremony-set",
        "questionnaires.questionnaire-drafted",
        "questionnaires.questionnaire-reopened",
        "questionnaires.version-published",
        "training.invitations-sent",
    }
)
# A trace that tells what there was before is guarded only where one of these changes.
TELLING = ("title", "purpose", "audience")
# The fields of a document that hold no words for people.
CODES = frozenset({"id", "type", "code", "kind", "sector", "stage", "activity", "shown_if"})
