"""What the record and the private trail keep about people."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.personal import PersonalData, Table
from tequio.record.models import Trail, Withheld

REGISTER = (
    PersonalData(
        "record",
        name=_("Proofs in the public record"),
        whose=_("Whoever says or sends something that is published."),
        what=_("A copy of your name and words, kept apart from the signed entry, which holds only a fingerprint."),
        purpose=_("To let anybody prove that nothing was changed."),
        period=_("The copy, until you erase what you sent; the entry, for ever."),
        stays=_(
            "Signed entries are never rewritten, and name nobody. The one of an erasure holds a coded mark of the "
            "address, which only this site can recognise, to erase again after a restore."
        ),
        tables=(Table(Withheld, internal=("value", "salt")),),
        folders=("log",),
        is_duty=True,
    ),
    PersonalData(
        "trail",
        name=_("Private trail"),
        whose=_("Whoever works in a role, or is named in what a role changes."),
        what=_("Which role changed what, and the values before and after."),
        purpose=_("To resolve disputes. Only the coordination and whoever runs the server read it."),
        period=_("For the time that each government sets."),
        stays=_("What each role did stays, so that it can answer for it. Your address is taken out."),
        tables=(Table(Trail, internal=("data", "before", "after")),),
        is_duty=True,
    ),
    PersonalData(
        "backups",
        name=_("Backups and technical logs"),
        whose=_("Everybody who uses the site."),
        what=_(
            "A copy of all that the site keeps. To count tries, a scrambled mark of your connection, for a day; the "
            "server may also note its address."
        ),
        purpose=_("To recover from a failure, and to resist attacks."),
        period=_("Until newer ones replace them."),
        stays=_("A backup is never edited. If one is restored, the site repeats your erasure."),
        folders=("backups",),
        is_duty=True,
    ),
)
