"""The register of data agreements, and the versions of their template."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from datetime import date
from functools import partial
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.agreements.pacts.models import Pact
from tequio.agreements.pacts.policies import can_keep_pacts
from tequio.agreements.pacts.queries import owing, reading
from tequio.agreements.pacts.queries.telling import describe_parts, read_urn
from tequio.agreements.pacts.vocab import DELIVERY_BADGES, Delivery, PactState
from tequio.kit.clock import now
from tequio.people.models import Jurisdiction
from tequio.people.vocab import Sector
from tequio.web.lists import API, DATA, FILES, PAGE, Badge, Column, Filter, ForPrograms, Order, PublicList, Urn
from tequio.web.ways import Link, Way


def _count_promises(place: Jurisdiction) -> Sequence[tuple[int, Any]]:
    found = owing.promised_datasets().filter(pact__jurisdiction=place, pact__state=PactState.IN_FORCE)
    judged = [owing.judge_promise(one, place.day_of(now())) for one in found.select_related("pact")]
    return [
        (len({one.promise.pact_id for one in judged}), _("Data agreements in force")),
        (len(judged), _("Datasets that those promise")),
        (sum(one.delivery == Delivery.KEPT for one in judged), _("Of those, up to date")),
    ]


def _count_kept(pact: Pact) -> int | None:
    found = [one.delivery for one in owing.judge_promises(pact, now())]
    return found.count(Delivery.KEPT) if any(found) else None


def _count_deliveries(pact: Pact) -> Counter[Delivery | None]:
    return Counter(one.delivery for one in owing.judge_promises(pact, now()))


def _write_deliveries(pact: Pact) -> str:
    return "\n".join(f"{how}: {n}" for how, n in _count_deliveries(pact).items() if how)


def _show_deliveries(pact: Pact) -> list[Any]:
    counted = _count_deliveries(pact)
    return [Badge(f"{how.label}: {n}", DELIVERY_BADGES[how]) if how else str(n) for how, n in counted.items()]


def _write_parties(pact: Pact) -> str:
    return "\n".join(f"{one.name} ({one.sector})" for one in pact.parties.all())


def _write_promises(pact: Pact) -> str:
    return "\n".join("; ".join(one.values()) for one in describe_parts("promises", pact))


_PROMISES = _("Each dataset: title, party, format, frequency, licence, first delivery and urn in the catalogue")
_URN = Column("urn", _("Permanent name"), Urn, where=FILES)

PACTS = PublicList(
    name="pacts",
    route="convenios",
    title=_("Data agreements"),
    lede=_("Who signed to publish which data, how often, and whether they are up to date."),
    empty=_("The coordination proposes each data agreement. It will be here once every party has signed."),
    rows=reading.public_pacts,
    every=reading.pacts,
    keeps=can_keep_pacts,
    columns=(
        _URN,
        Column("number", _("Number")),
        Column("title", _("Title"), is_title=True),
        Column("purpose", _("Its object"), where=DATA),
        Column(
            "parties",
            _("Its parties"),
            value=_write_parties,
            cell=lambda pact: [Link(one.name, one.name_url) for one in pact.parties.all()],
            where=PAGE | FILES,
        ),
        Column("parties", _("Its parties"), list[dict[str, str]], partial(describe_parts, "parties"), where=API),
        Column("state", _("State"), PactState, cell=lambda one: Badge(one.get_state_display(), one.badge)),
        Column("presented_on", _("Day of the presentation meeting"), date, where=DATA),
        Column("signed_on", _("Day of the last signature"), date, where=DATA),
        Column("ends_on", _("Last day of its term"), date),
        Column("ended_on", _("Day on which it ended"), date | None, where=DATA),
        Column("reason", _("Why it ended early"), where=DATA),
        Column(
            "promises",
            _("Promised datasets"),
            value=_write_promises,
            cell=_show_deliveries,
            meaning=_PROMISES,
            where=PAGE | FILES,
        ),
        Column("promises", _PROMISES, list[dict[str, str]], partial(describe_parts, "promises"), where=API),
        Column("kept", _("Datasets that are up to date"), int | None, _count_kept, where=FILES),
        Column(
            "deliveries", _("How many datasets stand each way, one way on a line"), str, _write_deliveries, where=FILES
        ),
        Column(
            "commitment", _("Commitment that it cites (urn)"), str | None, partial(read_urn, "commitment"), where=DATA
        ),
        Column("meeting", _("Presentation meeting (urn)"), str | None, partial(read_urn, "meeting"), where=API),
        Column("template", _("Its template (urn)"), str, partial(read_urn, "template"), where=API),
        Column("instrument", _("Its signature sheet (urn)"), str, partial(read_urn, "instrument"), where=API),
        Column("amends", _("Data agreement that it amends (urn)"), str | None, partial(read_urn, "amends"), where=DATA),
        Column("motive", _("Why it is amended"), str | None, lambda one: one.motive or None, where=DATA),
    ),
    url=lambda one: one.get_absolute_url(),
    searched=("number", "title", "parties__name", "parties__promises__title"),
    filters=(
        Filter("state", _("State"), PactState.choices),
        Filter("sector", _("Sector"), Sector.choices, "parties__sector"),
    ),
    orders=(Order(_("The newest first"), ("-id",)), Order(_("By the end of their term"), ("ends_on",), "term")),
    figures=_count_promises,
    beside=(
        Way(_("Template for data agreements"), "agreements:pact_templates"),
        Way(_("Pledges"), "agreements:pledges"),
    ),
    buttons=(Way(_("Propose a data agreement"), "agreements:propose_pact", can_keep_pacts),),
    programs=ForPrograms("pact", "A signed agreement (convenio) to publish datasets."),
)

TEMPLATES = PublicList(
    name="pact_templates",
    route="formatos-de-convenio",
    title=_("Template for data agreements"),
    lede=_("The clauses that an ally signs. Each data agreement takes the newest approved version."),
    empty=_("None is approved yet. The coordination begins with a ready text, and its legal unit reviews it."),
    rows=reading.approved_templates,
    every=reading.pact_templates,
    keeps=can_keep_pacts,
    columns=(
        _URN,
        Column("version", _("Version"), int, cell=str),
        Column("approved_by", _("Who approved it"), cell=lambda one: one.approved_by or Badge(_("Draft"), "draft")),
        Column("approved_on", _("Day of the approval"), date),
        Column("text", _("Declarations and clauses"), where=DATA),
    ),
    url=lambda one: one.get_absolute_url(),
    orders=(Order(_("The newest first"), ("-version",)),),
    above=(Way(_("Data agreements"), "agreements:pacts"),),
    buttons=(Way(_("Write the template"), "agreements:word_template", can_keep_pacts),),
    programs=ForPrograms("pact_template", "An approved version of the clauses of data agreements."),
)
