"""The public lists: diagnoses, and what they recommend."""

from __future__ import annotations

from datetime import date
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.catalogue.vocab import State
from tequio.diagnostics import policies, queries, vocab
from tequio.diagnostics.models import Brief, Diagnosis, Recommendation
from tequio.diagnostics.queries.briefs import all_briefs
from tequio.diagnostics.vocab import DiagnosisState, Uptake
from tequio.kit.figures import write_part
from tequio.web.lists import API, DATA, FILES, PAGE, Badge, Column, Filter, ForPrograms, Order, PublicList, Urn
from tequio.web.ways import Link, Way

_Rows = list[dict[str, Any]]


def _tell_part(name: str, heading: Any, kind: Any = _Rows) -> Column:
    """Return a column that tells programs a part of the text that the record cites."""
    return Column(name, heading, kind, lambda one: queries.describe_diagnosis(one)[name], where=API)


def _say_progress(diagnosis: Diagnosis) -> str:
    progress = queries.count_progress(diagnosis)
    return write_part(progress.answered, progress.asked) if progress.asked else "–"


def _name_addressee(one: Recommendation) -> list[Any]:
    body = one.institution
    return [one.get_order_display(), *([Link(body.name, body.name_url)] if body else [])]


DIAGNOSES = PublicList(
    name="diagnoses",
    route="diagnosticos",
    title=_("Diagnoses"),
    lede=_("Studies of how things stand: what institutions were asked, who answered, and what is recommended."),
    empty=_("The diagnoses that the coordination opens will be here, with who answered and what was found."),
    rows=queries.public_diagnoses,
    every=queries.diagnoses,
    keeps=policies.can_keep_diagnoses,
    columns=(
        Column("diagnosis", _("Permanent name"), Urn, lambda one: one.urn, where=FILES),
        Column("title", _("Title"), is_title=True),
        Column("scope", _("What it studies, and where"), where=DATA),
        Column("starts_on", _("First day of the period that is studied"), date, where=DATA),
        Column("ends_on", _("Last day of the period that is studied"), date, where=DATA),
        Column("state", _("How it stands"), DiagnosisState),
        Column("closes_on", _("Last day to answer"), date),
        Column("progress", _("Institutions that answered"), cell=_say_progress, where=PAGE),
        Column("asked", _("Institutions asked"), int, lambda one: queries.count_progress(one).asked, where=DATA),
        Column(
            "answered",
            _("Institutions that answered"),
            int,
            lambda one: queries.count_progress(one).answered,
            where=DATA,
        ),
        Column("caveat", _("Before you trust its figures"), where=DATA),
        Column("reason", _("Why it was last corrected"), where=DATA),
        Column(
            "participation",
            _("Institutions that answered, by jurisdiction"),
            _Rows,
            lambda one: queries.tell_participation(one)["rows"],
            where=API,
        ),
        _tell_part("areas", _("Each jurisdiction: name, comptroller, activated_on, letter")),
        _tell_part("theory", _("Theoretical part"), str),
        _tell_part("notes", _("Each source, finding and good practice: kind, title, text, url")),
        _tell_part("recommendations", _("Each recommendation: topic, text, order, institution, state")),
        _tell_part("figures", _("Each table: role, title, answered, and rows of label, count, of, rank")),
        Column("on_paper", _("Came on paper"), int, lambda one: queries.count_progress(one).on_paper, where=API),
    ),
    url=lambda one: one.get_absolute_url(),
    searched=("title", "scope"),
    filters=(
        Filter(
            "state",
            _("How it stands"),
            [(one.value, one.label) for one in (DiagnosisState.ASKING, DiagnosisState.PUBLISHED)],
        ),
    ),
    orders=(Order(_("The newest first"), ("-ends_on", "title")), Order(_("By title"), ("title",), "title")),
    beside=(
        Way(_("Recommendations"), "diagnostics:recommendations"),
        Way(_("Candidate practices"), "diagnostics:candidates"),
        Way(_("Indices"), "diagnostics:indices"),
        Way(_("Panorama of the country"), "diagnostics:panoramas"),
    ),
    buttons=(Way(_("Begin a diagnosis"), "diagnostics:draft", policies.can_keep_diagnoses),),
    programs=ForPrograms("diagnosis", "A study that asks obliged institutions; its findings once it is published."),
)

RECOMMENDATIONS = PublicList(
    name="recommendations",
    route="recomendaciones",
    title=_("Recommendations"),
    lede=_("What diagnoses recommend, to whom, and what became of it."),
    empty=_("The recommendations of each diagnosis will be here once it is published."),
    rows=queries.published_recommendations,
    place="diagnosis__jurisdiction",
    columns=(
        Column("topic", _("Topic"), is_title=True),
        Column("text", _("Recommendation")),
        Column("addressee", _("Addressed to"), cell=_name_addressee, where=PAGE),
        Column("order", _("Order of government that it is addressed to"), vocab.Order, where=DATA),
        Column("institution", _("Institution"), value=lambda one: getattr(one.institution, "name", ""), where=DATA),
        Column("state", _("How it stands"), Uptake, cell=lambda one: Badge(one.get_state_display(), one.badge)),
        Column("diagnosis", _("Diagnosis"), Urn, lambda one: one.diagnosis.urn, where=DATA),
    ),
    url=lambda one: one.get_absolute_url(),
    searched=("topic", "text", "institution__name", "diagnosis__title"),
    filters=(
        Filter("order", _("Addressed to"), vocab.Order.choices),
        Filter("state", _("How it stands"), Uptake.choices),
    ),
    orders=(Order(_("The newest first"), ("-diagnosis__ends_on",)), Order(_("By topic"), ("topic",), "topic")),
    above=(Way(_("Diagnoses"), "diagnostics:diagnoses"),),
)


def list_briefs(kind: type[Brief], *columns: Column, **more: Any) -> PublicList:
    """Describe the list of a kind of briefs, given what is its own."""
    word = kind.__name__.lower()
    more.setdefault("orders", (Order(_("By title"), ("title",)), Order(_("The newest first"), ("-pk",), "new")))
    return PublicList(
        name=vocab.BRIEFS[word][0],
        route=kind.NOUN,
        title=kind.PLURAL,
        rows=lambda: all_briefs(kind).filter(state=State.PUBLISHED),
        every=lambda: all_briefs(kind),
        keeps=policies.can_keep_diagnoses,
        columns=(
            Column(word, _("Permanent name"), Urn, lambda one: one.urn, where=FILES),
            Column("title", _("Title"), is_title=True),
            *columns,
            Column("state", _("How it stands"), where=PAGE, is_internal=True),
            Column("reason", _("Its last change"), where=DATA),
        ),
        url=lambda one: one.get_absolute_url(),
        searched=("title", *kind.SEARCHED),
        **more,
    )
