"""The public lists of what data a place has, lacks, asks of its datasets and means to do."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from functools import partial
from typing import Any

from django.urls import reverse
from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.inventory import policies, queries
from tequio.catalogue.inventory.models import Appraisal, Attribute, Holding, Line, Need, Phase, Strategy, Want
from tequio.catalogue.inventory.vocab import CHECKS, STANDINGS, Existence, Medium, Outcome, Priority, Quality, Result
from tequio.catalogue.vocab import State
from tequio.kit.figures import write_part
from tequio.kit.text import matches_search
from tequio.people.models import Jurisdiction
from tequio.web.lists import API, DATA, FILES, PAGE, Badge, Code, Column, Filter, ForPrograms, Order, PublicList, Urn
from tequio.web.ways import Link, Way

WAYS = (
    Way(_("Missing data"), "catalogue:wanted"),
    Way(_("Inventory of data"), "catalogue:inventory"),
    Way(_("Inventory by institution"), "catalogue:inventory_sums"),
    Way(_("Quality reviews"), "catalogue:appraisals"),
    Way(_("Guide of technical characteristics"), "catalogue:attributes"),
    Way(_("Infrastructure needs"), "catalogue:needs"),
    Way(_("Repository strategy"), "catalogue:strategy"),
)
_BADGES: dict[str, str] = {State.DRAFT: "draft", State.WITHDRAWN: "incomplete"}
_URN = Column("urn", _("Permanent name"), Urn, where=FILES)


def _frame_list(name: str) -> dict[str, Any]:
    """Return the name and title of a list, and the ways to those around it."""
    title = next(one.text for one in WAYS if one.address == f"catalogue:{name}")
    beside = tuple(one for one in WAYS if one.text is not title)
    return {"name": name, "title": title, "beside": beside}


def _link_to(thing: Any) -> Link | None:
    return Link(str(thing), thing.get_absolute_url()) if thing else None


def link_institution(row: Any) -> Link | None:
    """Return the way to the page of a row's institution, whose place is the row's."""
    if row.institution is None:
        return None
    body = row.institution.current
    body.jurisdiction = row.jurisdiction
    return Link(body.name, body.name_url)


def _read_urn(name: str, row: Any) -> str | None:
    return one.urn if (one := getattr(row, name)) else None


def _name_columns(heading: Any, cell: Any = link_institution) -> tuple[Column, Column]:
    """Return the columns of a row's institution: its name for people, its urn for programs."""
    return (
        Column("institution", heading, value=lambda one: str(one.institution or ""), cell=cell, where=PAGE | FILES),
        Column("institution", heading, str | None, partial(_read_urn, "institution"), where=API),
    )


def _field_column(kind: type[Line], name: str, type: Any = str, **more: Any) -> Column:
    field: Any = kind._meta.get_field(name)
    return Column(name, field.verbose_name, type, **more)


def _describe_lines(kind: type[Line], *columns: Column, **more: Any) -> PublicList:
    """Describe the list of a kind of lines; a draft or a withdrawn one says so beside its name."""

    def name_line(line: Line) -> list[Any]:
        return [_link_to(line), None if line.stands else Badge(State(line.state).label, _BADGES[line.state])]

    reason = Column("reason", _("Why it was last corrected"), where=DATA)
    columns = (replace(columns[0], cell=name_line), *columns[1:], reason, _URN)
    more = {"keeps": policies.can_plan_repository} | more
    return PublicList(rows=partial(queries.published_lines, kind), columns=columns, **more)


def _show_existence(holding: Any) -> list[Any]:
    found, want = Existence(holding.existence), getattr(holding, "want", None)
    if found == Existence.OPEN:
        return [Badge(found.label, "done"), _link_to(holding.dataset)]
    if found == Existence.MISSING:
        return [Badge(found.label, "incomplete"), Link(_("I need them too"), want.get_absolute_url()) if want else None]
    return [Badge(found.label)]


def _count_holdings(place: Jurisdiction) -> Sequence[tuple[Any, Any]]:
    sums = queries.sum_holdings(place)
    listed = sum(one.listed for one in sums)
    return [(write_part(sum(getattr(one, code) for one in sums), listed), label) for code, label in Existence.choices]


HOLDINGS = _describe_lines(
    Holding,
    _field_column(Holding, "title"),
    *_name_columns(_("Institution")),
    _field_column(Holding, "description", where=DATA),
    _field_column(Holding, "exists", bool, where=DATA),
    _field_column(Holding, "format"),
    _field_column(Holding, "quality", Quality | str),
    Column("existence", _("How they stand"), Existence, cell=_show_existence),
    _field_column(Holding, "dataset", str | None, value=partial(_read_urn, "dataset"), where=DATA),
    **_frame_list("inventory"),
    route="inventario-de-datos",
    lede=_("Which data each institution has, which of them are open, and which should exist and do not."),
    empty=_("Each institution will say here which data it has and which it lacks."),
    keeps=policies.can_keep_inventory,
    searched=("title", "description", "format", "institution__name", "institution__short_name"),
    filters=(
        Filter("institution", _("Institution"), (), "body"),
        Filter("existence", _("How they stand"), Existence.choices),
        Filter("quality", _("Quality"), Quality.choices),
    ),
    orders=(Order("", ("institution__name", "title")),),
    figures=_count_holdings,
    buttons=(
        Way(_("Add data"), "catalogue:draft_holding", policies.can_keep_inventory),
        Way(_("Upload a spreadsheet"), "catalogue:bring_inventory", policies.can_keep_inventory),
    ),
    programs=ForPrograms("holding", "Data that an institution has, or should have and does not.", many="holdings"),
)


def _find_sums(place: Jurisdiction, *, is_internal: bool, text: str = "") -> list[queries.Sum]:
    return [one for one in queries.sum_holdings(place) if matches_search(text, *one.institution.names)]


def _link_to_lines(row: queries.Sum) -> Link:
    address = reverse("catalogue:inventory", args=[row.institution.jurisdiction.slug])
    return Link(row.listed, f"{address}?institution={row.institution.public_id}")


def _show_poor(row: queries.Sum) -> str:
    return write_part(row.poor if row.rated else None, row.rated)


SUMS = PublicList(
    **_frame_list("inventory_sums"),
    route="inventario-por-institucion",
    lede=_("How many datasets each institution has listed, and how many of them are open."),
    empty=HOLDINGS.empty,
    rows=HOLDINGS.rows,
    finds=_find_sums,
    columns=(
        Column("institution", _("Institution"), value=lambda one: one.institution.name),
        Column("listed", _("In its inventory"), int, cell=_link_to_lines),
        *(Column(code, label, int) for code, label in Existence.choices),
        Column("poor", _("Of poor quality, among those rated"), int, cell=_show_poor, where=PAGE),
        Column("poor", _("Of poor quality"), int, where=DATA),
        Column("rated", _("With their quality rated"), int, where=DATA),
    ),
    url=lambda one: one.institution.name_url,
    figures=_count_holdings,
)


def _show_findings(appraisal: Appraisal) -> list[Any]:
    said = _("It meets %(met)s of %(all)s") % {"met": appraisal.met, "all": len(CHECKS)}
    issues = [f"{name}: {issue}" for name, _result, issue in appraisal.findings if issue]
    return [Badge(said, "done" if appraisal.met == len(CHECKS) else ""), *issues]


def _read_check(at: int, key: str, appraisal: Appraisal) -> Any:
    return appraisal.checks[at][key]


def _check_columns() -> list[Column]:
    found = []
    for at, (name, (label, _question)) in enumerate(CHECKS.items()):
        issue = format_lazy("{}: {}", label, _("problem found"))
        found.append(Column(name, label, Result, partial(_read_check, at, "result"), where=FILES))
        found.append(Column(f"{name}_issue", issue, str, partial(_read_check, at, "issue"), where=FILES))
    return found


APPRAISALS = _describe_lines(
    Appraisal,
    Column("title", _("Version"), value=str, where=PAGE | FILES),
    Column("version", _("Version (urn)"), Urn, lambda one: one.version.urn, where=DATA),
    *_name_columns(_("Who reviewed")),
    Column("checks", _("What was found"), list[dict[str, str]], cell=_show_findings, where=PAGE | API),
    *_check_columns(),
    **_frame_list("appraisals"),
    route="revisiones-de-datos",
    lede=_("What civil society and monitoring bodies found when they used the data. Nobody reviews their own."),
    empty=_("Civil society and monitoring bodies review each dataset from its own page."),
    keeps=policies.can_map_quality,
    searched=("version__dataset__title", "version__dataset__institution__name", "institution__name"),
    orders=(Order("", ("-pk",)),),
    programs=ForPrograms("appraisal", "A citizens' review of the quality of a version of a dataset."),
)
ATTRIBUTES = _describe_lines(
    Attribute,
    _field_column(Attribute, "title"),
    _field_column(Attribute, "definition"),
    _field_column(Attribute, "is_mandatory", bool),
    _field_column(Attribute, "norm"),
    **_frame_list("attributes"),
    route="atributos-de-datos",
    lede=_("The attributes that this government's datasets must have, and those that are recommended."),
    buttons=(Way(_("Add an attribute"), "catalogue:draft_attribute", policies.can_plan_repository),),
    programs=ForPrograms("attribute", "Something that the datasets of a place must meet, or should."),
)
NEEDS = _describe_lines(
    Need,
    _field_column(Need, "title"),
    _field_column(Need, "medium", Medium),
    _field_column(Need, "users"),
    _field_column(Need, "priority", Priority),
    _field_column(Need, "solution"),
    **_frame_list("needs"),
    route="necesidades-de-datos",
    lede=_("What people need in order to use the data, digital or physical, and how it is to be met."),
    empty=_("The coordination will write down here what people need in order to use the data."),
    searched=("title", "users", "solution"),
    filters=(Filter("medium", _("Kind"), Medium.choices), Filter("priority", _("Priority"), Priority.choices)),
    orders=(Order("", ("priority", "title")),),
    buttons=(Way(_("Add a need"), "catalogue:draft_need", policies.can_plan_repository),),
    programs=ForPrograms("need", "Infrastructure that those who use data need."),
)
_RESPONSIBLE = _name_columns(
    _("Who is responsible"), lambda one: link_institution(one) or Badge(_("Nobody is responsible"), "warning")
)
PHASES = _describe_lines(
    Phase,
    _field_column(Phase, "title"),
    _field_column(Phase, "description"),
    _field_column(Phase, "starts_on", date),
    _field_column(Phase, "ends_on", date),
    *_RESPONSIBLE,
    **_frame_list("strategy"),
    route="estrategia-de-datos",
    lede=_(
        "How this government plans to open its data: which data, with whom, in which phases, and who is responsible."
    ),
    empty=_("The phases of the strategy will be here, each with its dates and who is responsible."),
    orders=(Order("", ("starts_on", "ends_on")),),
    buttons=(Way(_("Add a phase"), "catalogue:draft_phase", policies.can_plan_repository),),
    programs=ForPrograms("phase", "A phase of the strategy of a place's repository.", many="phases"),
)
# It stands above its phases, on their page.
STRATEGIES = _describe_lines(
    Strategy,
    Column("title", PHASES.title, value=str, where=PAGE),
    *(_field_column(Strategy, name) for name in ("scope", "participants", "infrastructure")),
    *_RESPONSIBLE,
    name="strategies",
    route=PHASES.route,
    title=PHASES.title,
    lede=PHASES.lede,
    programs=ForPrograms("strategy", "How a place means to bring about its repository of open data."),
)
LISTS: dict[type[Line], PublicList] = {
    Holding: HOLDINGS,
    Appraisal: APPRAISALS,
    Attribute: ATTRIBUTES,
    Need: NEEDS,
    Phase: PHASES,
    Strategy: STRATEGIES,
}


def list_terms(line: Line) -> list[tuple[Any, list[Any]]]:
    """Return what the page of a line defines: the columns of its list, and its description."""
    if isinstance(line, Appraisal):
        return []
    columns = [one for one in LISTS[type(line)].columns[1:] if PAGE in one.where or one.name == "description"]
    cells = ((one.heading, one.show_value(line)) for one in columns)
    return [(term, list(filter(None, cell)) if isinstance(cell, list) else [cell]) for term, cell in cells if cell]


def _read_asked(want: Want) -> date:
    return want.jurisdiction.day_of(want.created_at)


WANTED = PublicList(
    **_frame_list("wanted"),
    route="datos-que-faltan",
    lede=_("Data that should exist and do not. Ask for those that you need, or support what others asked for."),
    empty=_("Nobody has asked for data yet. Be the first: it takes a minute and you do not need an account."),
    rows=queries.shown_wants,
    columns=(
        Column("title", _("Which data"), meaning=_("Which data; empty once it is hidden, erased or withdrawn")),
        Column("purpose", _("What for"), where=DATA),
        *_name_columns(_("Institution")),
        # No fact tells of a support, and the answers of the API move only with facts.
        Column("supports", _("Supports"), int, where=PAGE | FILES),
        Column("asked_on", _("Since"), date, _read_asked),
        Column(
            "standing",
            _("How they stand"),
            Code,
            meaning=format_lazy("{}: {}", _("How they stand"), ", ".join(STANDINGS)),
        ),
        Column("outcome", _("What is decided"), Outcome | str, where=DATA),
        Column("answer", _("The answer and its reasons"), where=DATA),
        Column("promised_on", _("Day by which they will be open"), date | None, where=DATA),
        Column("dataset", _("Where they are open"), str | None, partial(_read_urn, "dataset"), where=DATA),
        Column("holding", _("Line of an inventory (urn)"), str | None, partial(_read_urn, "holding"), where=DATA),
        Column("contribution", _("Contribution (urn)"), str | None, partial(_read_urn, "contribution"), where=DATA),
        _URN,
    ),
    url=lambda one: one.get_absolute_url(),
    searched=("contribution__text", "holding__title", "holding__description", "institution__name"),
    filters=(Filter("standing", _("How they stand"), list(STANDINGS.items())),),
    orders=(Order(_("The most supported first"), ("-supports", "-pk")), Order(_("The newest first"), ("-pk",), "new")),
    buttons=(Way(_("Ask for data"), "catalogue:want"),),
    programs=ForPrograms("want", "Data that should exist and do not.", many="wants", rows=queries.wants),
)
