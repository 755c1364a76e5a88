"""The public list of what was put to signature."""

from __future__ import annotations

from datetime import date, datetime
from operator import attrgetter

from django.utils.translation import gettext_lazy as _

from tequio.formalities.signing import queries
from tequio.formalities.signing.models import Instrument
from tequio.formalities.signing.vocab import InstrumentState
from tequio.web.lists import API, DATA, FILES, PAGE, Badge, Column, Filter, ForPrograms, Order, PublicList, Urn

_BADGES = {InstrumentState.COMPLETE.value: "done", InstrumentState.VOID.value: "incomplete"}


def _count_signed(instrument: Instrument) -> int:
    return sum(one.is_signed for one in instrument.signatories.all())


def _count_lines(instrument: Instrument) -> int:
    return len(instrument.signatories.all())


INSTRUMENTS = PublicList(
    name="instruments",
    route="firmas",
    title=_("Signed documents"),
    lede=_("Minutes, rules and letters as they were sent for signature: who signed, how and when."),
    empty=_("Minutes, rules and letters will be here as soon as they are sent for signature."),
    rows=queries.public_instruments,
    columns=(
        Column("instrument", _("Permanent name"), Urn, attrgetter("urn"), where=FILES),
        Column("title", _("Document")),
        Column("about", _("What it is the paper of (urn)"), where=DATA),
        Column(
            "frozen_on",
            _("Put to signature"),
            date,
            lambda one: one.jurisdiction.day_of(one.frozen_at),
            where=PAGE | FILES,
        ),
        Column("signatures", _("Signatures"), int, _count_signed, where=PAGE | FILES),
        Column("signatories", _("Lines of the sheet"), int, _count_lines, where=PAGE | FILES),
        Column(
            "state",
            _("How it stands"),
            InstrumentState,
            cell=lambda one: Badge(one.get_state_display(), _BADGES.get(one.state, "draft")),
        ),
        Column("sha256", _("SHA-256 of the PDF that was put to signature"), where=DATA),
        Column(
            "signed_sha256",
            _("SHA-256 of the PDF with the signatures by certificate"),
            value=lambda one: one.signed_id or "",
            where=DATA,
        ),
        Column("reason", _("Why it was voided"), where=DATA),
        Column("frozen_at", _("When it was put to signature"), datetime, where=API),
        Column("is_shown", _("Whether its files can be read"), bool, lambda one: not one.voided_at, where=API),
        Column("lines", _("Each line of the sheet"), list[dict[str, str]], queries.describe_lines, where=API),
    ),
    url=Instrument.get_absolute_url,
    searched=("title", "pdf_id", "signed_id", "signatories__title", "signatories__institution"),
    filters=(Filter("state", _("How it stands"), InstrumentState.choices),),
    orders=(Order(_("The newest first"), ("-frozen_at", "-pk")), Order(_("By title"), ("title",), "title")),
    programs=ForPrograms("instrument", "A PDF that was put to signature, with its sheet of signatories."),
)
