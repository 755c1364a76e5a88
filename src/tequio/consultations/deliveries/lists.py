"""The programmes whose beneficiaries are asked, with their sums."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext_lazy as _

from tequio.consultations.deliveries import queries
from tequio.consultations.deliveries.vocab import Outcome
from tequio.kit.figures import write_amount
from tequio.people.policies import can_act_in
from tequio.web.lists import API, DATA, FILES, PAGE, Column, ForPrograms, Order, PublicList, Urn
from tequio.web.ranges import list_bound_columns
from tequio.web.ways import Link, Way

_ANSWERED = _("Deliveries with an answer")


def _outcome_column(outcome: Outcome) -> Column:
    return Column(
        outcome.value,
        outcome.label,
        int | None,
        lambda one: queries.tell_outcome(one, outcome),
        lambda one: write_amount(
            queries.make_outcome_bars(one)[list(Outcome).index(outcome)].people if one.answered else None
        ),
        meaning=_("Deliveries with this answer; rounded, and empty where they are few"),
        where=DATA | PAGE if outcome == Outcome.WHOLE else DATA,
    )


PROGRAMMES = PublicList(
    name="programmes",
    route="entregas",
    title=_("Deliveries of aid"),
    lede=_(
        "Whether the aid that institutions say they delivered arrived, according to those who should have received it."
    ),
    empty=_("Programmes whose beneficiaries are asked will be here, with totals only."),
    rows=queries.listed_programmes,
    columns=(
        Column("programme", _("Permanent name"), Urn, lambda one: one.urn, where=FILES),
        Column("title", _("Programme and round")),
        Column(
            "institution",
            _("Institution"),
            value=lambda one: one.institution.name,
            cell=lambda one: Link(one.institution.name, one.institution.name_url),
            where=PAGE | FILES,
        ),
        Column("institution", _("Institution (urn)"), value=lambda one: one.institution.urn, where=API),
        Column("support", _("What each person should have received"), where=DATA),
        Column("deliveries", _("Deliveries stated"), int, lambda one: one.deliveries_stated),
        Column("answered", _("Answers counted"), int, where=DATA),
        Column("people", _ANSWERED, cell=lambda one: write_amount(queries.bound_answered(one)), where=PAGE),
        *map(_outcome_column, Outcome),
        Column("closes_on", _("Last day to answer"), date),
        *list_bound_columns("answered", _ANSWERED, queries.bound_answered, DATA),
        Column("rounded_to", _("Step of the rounding"), int, lambda one: one.ruled_least, where=DATA),
    ),
    url=lambda one: one.get_absolute_url(),
    searched=("title", "support", "institution__name", "institution__short_name"),
    orders=(Order(_("The newest first"), ("-closes_on", "-pk")), Order(_("By title"), ("title", "pk"), "title")),
    buttons=(
        Way(_("Say whether I received mine"), "consultations:confirm_delivery"),
        Way(_("Add a programme"), "consultations:add_programme", can_act_in),
    ),
    programs=ForPrograms("programme", "A round of support, and what its beneficiaries say in sum."),
)
