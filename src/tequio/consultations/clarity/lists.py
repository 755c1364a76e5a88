"""The texts that readers rate, with the indicator of each."""

from __future__ import annotations

from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as _

from tequio.consultations.clarity import queries
from tequio.consultations.clarity.models import ClaritySurvey
from tequio.consultations.clarity.vocab import NAMES, Quality
from tequio.kit.figures import write_amount
from tequio.people.policies import can_act_in
from tequio.web.lists import API, DATA, FILES, PAGE, Column, Filter, ForPrograms, Order, PublicList, Urn
from tequio.web.ranges import list_bound_columns
from tequio.web.ways import Link, Way

_ENDS = {"low": _("lowest possible percentage of yes"), "high": _("highest possible percentage of yes")}
_COUNTS = _("By answer, channel and quarter, rounded to multiples of rounded_to; null is that many or fewer")


def _indicator_column(quality: Quality) -> Column:
    def read_percent(survey: ClaritySurvey) -> int | None:
        return queries.tell_indicator(survey, quality)

    def show_percent(survey: ClaritySurvey) -> str:
        return queries.say_indicator(survey, quality)

    meaning = _("Of a hundred readers, those who said yes; empty where they are few, or the rounding leaves it unsure")
    return Column(quality.value, NAMES[quality], int | None, read_percent, show_percent, meaning)


def _bound_column(quality: Quality, end: str) -> Column:
    def read_end(survey: ClaritySurvey) -> int | None:
        return getattr(queries.bound_indicator(survey, quality), f"percent_{end}", None)

    heading = format_lazy("{}: {}", NAMES[quality], _ENDS[end])
    return Column(f"{quality}_{end}", heading, int | None, read_end, where=DATA)


CLARITY_SURVEYS = PublicList(
    name="clarity_surveys",
    route="encuestas-de-lenguaje",
    title=_("Surveys of plain language"),
    lede=_("Whether readers find what institutions write clear, simple and direct."),
    empty=_("Anybody with a role can open a three-question survey here, and put it on their institution's pages."),
    rows=queries.listed_surveys,
    columns=(
        Column("survey", _("Permanent name"), Urn, lambda one: one.urn, where=FILES),
        Column("title", _("Document or site that readers rate")),
        Column(
            "institution",
            _("Institution"),
            value=lambda one: one.institution.name,
            cell=lambda one: Link(one.institution.name, one.institution.name_url),
            where=PAGE | FILES,
        ),
        Column("institution", _("Institution (urn)"), value=lambda one: one.institution.urn, where=API),
        Column("address", _("Where it is read"), where=DATA),
        Column("readers", _("Answers counted"), int, where=DATA),
        Column("people", _("Answers"), cell=lambda one: write_amount(queries.bound_readers(one)), where=PAGE),
        *map(_indicator_column, Quality),
        Column("is_open", _("It takes answers"), bool),
        *(_bound_column(quality, end) for quality in Quality for end in _ENDS),
        *list_bound_columns("answers", _("Answers"), queries.bound_readers, DATA),
        Column("rounded_to", _("Step of the rounding"), int, lambda one: one.ruled_least, where=DATA),
        Column("counts", _COUNTS, dict[str, int | None], queries.tell_counts, where=API),
    ),
    url=lambda one: one.get_absolute_url(),
    searched=("title", "institution__name", "institution__short_name"),
    filters=(Filter("is_open", _("It takes answers")),),
    orders=(
        Order(_("By title"), ("title", "pk")),
        Order(_("By institution"), ("institution__name", "title"), "institution"),
    ),
    buttons=(Way(_("Open a survey"), "consultations:add_clarity", can_act_in),),
    programs=ForPrograms("rating", "What readers say of the language of one text.", many="ratings"),
)
