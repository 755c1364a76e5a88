"""The bank of practices, and those of its practices that bring a national commitment home."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from operator import attrgetter
from typing import Any

from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as _

from tequio.kit.part import leads_on
from tequio.kit.proactive import Progress
from tequio.people.models import Jurisdiction
from tequio.people.policies import can_act_in, coordinates
from tequio.people.vocab import Level, Sector
from tequio.practices.bank import queries
from tequio.practices.bank.models import PracticeSheet
from tequio.practices.bank.vocab import HEADINGS, Award, NationalRelation, PracticeKind, PracticeTag, SheetState
from tequio.practices.vocab import Component
from tequio.web.lists import (
    API,
    DATA,
    FILES,
    PAGE,
    Badge,
    Column,
    Filter,
    ForPrograms,
    Order,
    PublicList,
    Rows,
    Urn,
    keys_of,
)
from tequio.web.ways import Way


def _count_bank(place: Jurisdiction) -> Sequence[tuple[int, Any]]:
    counted = queries.count_sheets(place)
    return [
        (counted["practices"], _("Practices")),
        (counted["recognised"], _("Recognised by a jury")),
        (counted["copied"], _("Copies reported here")),
    ]


def _count_local(place: Jurisdiction) -> Sequence[tuple[int, Any]]:
    counted = queries.count_replications(place)
    return [
        (sum(counted.values()), _("Local practices")),
        (counted[NationalRelation.REPLICATES], _("Replicate a commitment")),
        (counted[NationalRelation.COMPLEMENTS], _("Complement one")),
    ]


def _find_local(place: Jurisdiction, **asked: Any) -> Sequence[PracticeSheet]:
    rows = queries.replications_in(place)
    return Rows(rows, keys_of(REPLICATIONS, rows, asked))


def _mark_kind(sheet: PracticeSheet) -> list[Any]:
    return [sheet.get_kind_display(), Badge(sheet.honour, "done") if sheet.award else ""]


def _read_english(sheet: PracticeSheet, name: str) -> str:
    return str(sheet.english.get(name, ""))


def _urn_column(name: str, heading: Any) -> Column:
    return Column(name, heading, str | None, partial(queries.name_related, name=name), where=DATA)


_NAMING = (
    Column("practice", _("Permanent name"), Urn, attrgetter("urn"), where=FILES),
    Column("title", _("Practice")),
    Column(
        "whose", _("Who carried it out"), value=attrgetter("whose.text"), cell=attrgetter("whose"), where=PAGE | FILES
    ),
)
_RELATION = Column("relation", _("Relation to the national plan"), NationalRelation | str)
_NATIONAL = Column("national", _("National commitment"), value=attrgetter("national.text"), cell=attrgetter("national"))
_CITED = (
    _urn_column("commitment", _("Commitment that it cites (urn)")),
    Column("commitment_url", _("Link to that commitment"), where=DATA),
)
_BY_SCOPE = Filter("scope", _("Reach of the practice"), Level.choices)
_NAMES = ("author", "institution__name", "institution__short_name", "commitment_name")

PRACTICES = PublicList(
    name="bank",
    route="banco-de-practicas",
    title=_("Bank of practices"),
    lede=_("What worked for others: what it cost, what is needed to repeat it, and whom to ask."),
    empty=_("Practices are added with the results of a call. Any institution here can also add its own."),
    rows=queries.published_sheets,
    every=queries.sheets,
    keeps=coordinates,
    columns=(
        *_NAMING,
        _urn_column("institution", _("Institution (urn)")),
        Column("author", _("Organisation, if it is not in the directory"), where=API),
        Column("kind", _("Kind of practice"), PracticeKind, cell=_mark_kind),
        Column("award", _("What the jury gave it"), Award | str, where=DATA),
        Column("prize", _("Place that it won"), int | None, where=DATA),
        Column("sector", _("Sector"), Sector | str, where=DATA),
        Column("scope", _("Reach of the practice"), Level | str),
        Column("components", _("Components that it has"), list[Component], where=DATA),
        Column("tags", _("What it is good for"), list[PracticeTag], where=DATA),
        *(Column(name, heading, where=DATA) for name, heading in HEADINGS.items() if name != "title"),
        Column("progress", _("How it stands"), Progress | str, attrgetter("standing"), where=DATA),
        Column("link", _("Where it can be seen"), value=attrgetter("seen_at"), where=DATA),
        Column("exercises", _("Exercises of the guide that led to it"), list[str], where=DATA),
        Column("source", _("Source"), where=DATA),
        _urn_column("application", _("Application from which it comes (urn)")),
        replace(_RELATION, where=DATA),
        replace(_NATIONAL, where=FILES),
        Column("commitment_name", _("Name of the commitment, if it is not on this site"), where=API),
        *_CITED,
        Column("copied", _("Copies reported here"), int),
        Column("copies", _("Who copied it"), list[dict[str, str]], queries.describe_copies, where=API),
        Column("english", _("Its texts in English"), dict[str, str], where=API),
        *(
            Column(
                f"{name}_en",
                format_lazy("{} ({})", heading, _("in English")),
                value=partial(_read_english, name=name),
                where=FILES,
            )
            for name, heading in HEADINGS.items()
        ),
        Column("reason", _("Why it was last corrected"), where=DATA),
        Column("state", _("Publication"), SheetState, is_internal=True),
    ),
    url=PracticeSheet.get_absolute_url,
    searched=(*HEADINGS, *_NAMES, "source", *(f"english__{name}" for name in HEADINGS)),
    filters=(
        Filter("kind", _("Kind of practice"), PracticeKind.choices),
        Filter("component", _("Component"), Component.choices, "components"),
        Filter("tag", _("What it is good for"), PracticeTag.choices, "tags"),
        Filter("sector", _("Sector"), Sector.choices),
        _BY_SCOPE,
        Filter("award", _("What the jury gave it"), Award.choices),
    ),
    orders=(
        Order(_("The newest first"), ("-pk",)),
        Order(_("The most copied first"), ("-copied", "title"), "copied"),
        Order(_("By title"), ("title",), "title"),
    ),
    figures=_count_bank,
    beside=(
        Way(_("Local replications of national commitments"), "practices:replications"),
        Way(_("Rulings of juries"), "practices:rulings"),
    ),
    buttons=(
        Way(_("Add a practice"), "practices:bank_draft", can_act_in),
        Way(_("Add one of proactive transparency"), "practices:bank_draft_proactive", can_act_in),
    ),
    programs=ForPrograms(
        "practice",
        "A practice, told so that others can repeat it.",
        many="practices",
        rows=lambda: queries.published_sheets().prefetch_related("copies"),
    ),
)

REPLICATIONS = PublicList(
    name="replications",
    route="replicas-locales",
    title=_("Local replications of national commitments"),
    lede=_(
        "Practices of this government, and of those within its territory, that replicate or complement a national "
        "commitment."
    ),
    empty=_("A practice is counted here once its sheet in the bank names the national commitment."),
    rows=queries.published_sheets,
    finds=_find_local,
    columns=(
        *_NAMING,
        Column("place", _("Place"), value=attrgetter("jurisdiction.name")),
        _RELATION,
        _NATIONAL,
        *_CITED,
    ),
    url=lambda one: url if leads_on(url := one.get_absolute_url()) else "",
    searched=("title", *_NAMES, "commitment__title", "jurisdiction__name"),
    filters=(Filter("relation", _RELATION.heading, NationalRelation.choices), _BY_SCOPE),
    orders=(Order("", ("commitment_name", "commitment_id", "title")),),
    figures=_count_local,
    above=(Way(PRACTICES.title, "practices:bank"),),
)
