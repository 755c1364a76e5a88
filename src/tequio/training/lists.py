"""The public list of cycles; that of workshops is the matrix, in `reporting`."""

from __future__ import annotations

from operator import attrgetter

from django.utils.translation import gettext_lazy as _

from tequio.gatherings.policies import can_manage_gatherings
from tequio.people.vocab import Publicity
from tequio.training.models import Cycle
from tequio.training.queries.cycles import name_stages, public_cycles
from tequio.web.lists import API, DATA, FILES, Address, Badge, Column, ForPrograms, Order, PublicList, Urn
from tequio.web.ways import Way

TO_WORKSHOPS = Way(_("Workshops"), "training:workshops")


def _show_state(cycle: Cycle) -> Badge | str:
    return "" if cycle.stands else Badge(Publicity(cycle.state).label, "incomplete" if cycle.is_withdrawn else "draft")


CYCLES = PublicList(
    name="cycles",
    route="ciclos",
    title=_("Training cycles"),
    lede=_("Workshops that build on each other, stage by stage."),
    empty=_("Each cycle will be here, with its stages and their workshops."),
    rows=lambda: public_cycles().prefetch_related("stages"),
    every=lambda: Cycle.objects.select_related("jurisdiction").prefetch_related("stages"),
    keeps=can_manage_gatherings,
    columns=(
        Column("cycle", _("Permanent name"), Urn, attrgetter("urn"), where=FILES),
        Column("title", _("Title"), is_title=True),
        Column(
            "year",
            _("Year"),
            int,
            cell=lambda one: [str(one.year), _show_state(one)],
        ),
        Column("purpose", _("What for"), where=DATA),
        Column("stages", _("Stages"), list[str], name_stages),
        Column("reason", _("Why it was last corrected"), where=API),
        Column("url", _("Page"), Address, Cycle.get_absolute_url, where=FILES),
    ),
    url=Cycle.get_absolute_url,
    searched=("title", "purpose", "stages__title"),
    orders=(Order("", ("-year", "-pk")),),
    above=(TO_WORKSHOPS,),
    buttons=(Way(_("Add a cycle"), "training:create_cycle", can_manage_gatherings),),
    programs=ForPrograms("cycle", "Workshops that build on each other, in stages."),
)
