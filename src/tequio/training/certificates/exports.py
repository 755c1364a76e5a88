"""A certificate as a sheet, and several in one file."""

from __future__ import annotations

import json
from collections.abc import Iterable
from dataclasses import replace
from datetime import date
from io import BytesIO
from zipfile import ZipFile

from django.conf import settings
from django.urls import reverse
from django.utils.text import slugify
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from tequio.kit.days import spell_day
from tequio.kit.text import fold
from tequio.paper.diploma import Diploma, write_diploma
from tequio.people.queries import make_letterhead, name_government
from tequio.training.certificates.models import Certificate
from tequio.training.certificates.queries import read_signers
from tequio.training.vocab import Activity


def write_certificate(certificate: Certificate) -> bytes:
    """Typeset a certificate with the words that were signed, whatever became of its workshop."""
    return _fill_sheet(_build_sheet(certificate), certificate)


def _build_sheet(certificate: Certificate) -> Diploma:
    """Return what all the certificates of one's list say alike."""
    says, met = json.loads(certificate.issued_in.document), certificate.workshop.gathering
    on, issued_on = (spell_day(date.fromisoformat(says[name])) for name in ("on", "issued_on"))
    form = settings.BASE_URL + reverse("training:verify", args=[met.jurisdiction.slug])
    lasted = _("%(day)s · Duration: %(hours)s hours") if float(says["hours"]) != 1 else _("%(day)s · Duration: 1 hour")
    return Diploma(
        authority=says["authority"],
        letterhead=make_letterhead(met.jurisdiction, institution=met.answerer),
        government=name_government(met.jurisdiction, met.answerer),
        signers=read_signers(says),
        title=_("Certificate of attendance"),
        lead=_("Awarded to"),
        holder="",
        reason=_say_reason(Activity(certificate.workshop.activity), says["title"]),
        matter=says["title"],
        details=lasted % {"day": on, "hours": says["hours"]},
        place_and_day=_("%(place)s, %(day)s") % {"place": says["place"], "day": issued_on},
        verify=_("Verify it with this code at %(address)s") % {"address": form.partition("://")[2]},
        address="",
        language=get_language() or settings.LANGUAGE_CODE,
        dated=says["issued_on"],
    )


def _say_reason(activity: Activity, title: str) -> str:
    """Name the kind of activity, unless its title begins with that."""
    if fold(title).split()[:1] == fold(str(activity.label)).split()[:1]:
        return _("for taking part in")
    return {
        Activity.WORKSHOP: _("for taking part in the workshop"),
        Activity.WEBINAR: _("for taking part in the webinar"),
        Activity.AWARENESS: _("for taking part in the awareness session"),
        Activity.PLAIN: _("for taking part in the session in plain language"),
        Activity.TABLE: _("for taking part in the round table"),
        Activity.EXCHANGE: _("for taking part in the exchange of experiences"),
        Activity.SUMMIT: _("for taking part in the presentation"),
    }[activity]


def _fill_sheet(sheet: Diploma, certificate: Certificate) -> bytes:
    address = settings.BASE_URL + certificate.get_absolute_url()
    return write_diploma(replace(sheet, holder=certificate.name, code=certificate.spoken_code, address=address))


def name_certificate(certificate: Certificate) -> str:
    """Return what its file is called: namesakes get different ones."""
    return slugify(f"constancia {certificate.name[:60]} {certificate.public_id}")


def pack_certificates(certificates: Iterable[Certificate]) -> bytes:
    """Return a ZIP with the sheets of some certificates."""
    packed = BytesIO()
    sheets: dict[int, Diploma] = {}
    with ZipFile(packed, "w") as archive:
        for one in certificates:
            if one.issued_in_id not in sheets:
                sheets[one.issued_in_id] = _build_sheet(one)
            archive.writestr(f"{name_certificate(one)}.pdf", _fill_sheet(sheets[one.issued_in_id], one))
    return packed.getvalue()
