"""The public list of successions."""

from __future__ import annotations

from datetime import date

from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _

from tequio.succession import policies, queries
from tequio.succession.models import Succession
from tequio.succession.vocab import SuccessionState
from tequio.web.lists import DATA, FILES, PAGE, Column, ForPrograms, Order, PublicList, Urn
from tequio.web.ways import Link, Way


def _link_successors(one: Succession) -> list[Link]:
    return [Link(heir.name, heir.get_absolute_url()) for heir in one.successors]


SUCCESSIONS = PublicList(
    name="successions",
    route="sucesiones",
    title=_("Institutions that ended"),
    lede=_("Which institutions ended or are about to, by which decree, and who answers for what they held."),
    empty=_("When a decree ends an institution, the coordination records it from that institution's page."),
    rows=queries.public_successions,
    every=queries.successions,
    keeps=policies.can_keep_successions,
    columns=(
        Column("succession", _("Permanent name"), Urn, lambda one: one.urn, where=FILES),
        Column("institution_name", _("Institution"), value=lambda one: one.institution.name, where=PAGE | FILES),
        Column("institution", _("Institution (urn)"), value=lambda one: one.institution.urn, where=DATA),
        Column("ends_on", _("First day without it"), date),
        Column("state", _("How it stands"), SuccessionState),
        Column(
            "successor_names",
            _("Successors"),
            list[str],
            lambda one: [heir.name for heir in one.successors],
            _link_successors,
            where=PAGE | FILES,
        ),
        Column("successor", _("Main successor (urn)"), value=lambda one: one.successor.urn, where=DATA),
        Column(
            "successors",
            _("All successors, the main one first (urn)"),
            list[str],
            lambda one: [heir.urn for heir in one.successors],
            where=DATA,
        ),
        Column("decree_title", _("Title of the decree"), where=DATA),
        Column("gazette", _("Gazette that published it"), where=DATA),
        Column("published_on", _("Day on which it was published"), date, where=DATA),
        Column("decree_url", _("Address of the decree"), where=DATA),
        Column("decree_sha256", _("Fingerprint of the file (SHA-256)"), where=DATA),
        Column("note", _("Public note"), cell=lambda one: Truncator(one.note).chars(120)),
        Column("reason", _("Why it was last corrected, or called off"), where=DATA),
    ),
    url=Succession.get_absolute_url,
    searched=("institution__name", "institution__short_name", "successor__name", "decree_title"),
    orders=(Order("", ("-ends_on", "-pk")),),
    beside=(Way(_("Who takes part"), "people:institutions"),),
    programs=ForPrograms("succession", "The end of an institution by a decree, and who follow it."),
)
