"""The library as everybody reads it."""

from __future__ import annotations

from operator import attrgetter

from django.utils.translation import gettext_lazy as _

from tequio.files.vocab import Licence
from tequio.gatherings.policies import can_manage_gatherings
from tequio.people.vocab import Publicity
from tequio.training.library import queries
from tequio.training.library.models import Material
from tequio.training.library.vocab import MaterialKind
from tequio.training.lists import TO_WORKSHOPS
from tequio.web.lists import API, DATA, FILES, Address, Badge, Column, Filter, ForPrograms, Order, PublicList, Urn
from tequio.web.ways import Way

MATERIALS = PublicList(
    name="materials",
    route="materiales",
    title=_("Library of materials"),
    lede=_("Slides, worksheets, guides and videos to learn and teach with, each with its licence."),
    empty=_("The materials of the workshops will be here."),
    rows=queries.public_materials,
    every=queries.managed_materials,
    keeps=can_manage_gatherings,
    columns=(
        Column("material", _("Permanent name"), Urn, attrgetter("urn"), where=FILES),
        Column("title", _("Title"), is_title=True),
        Column(
            "kind",
            _("Kind"),
            MaterialKind,
            cell=lambda one: [one.get_kind_display(), "" if one.stands else Badge(Publicity(one.state).label, "draft")],
        ),
        Column("topic", _("Topic")),
        Column("credit", _("Whose work it is")),
        Column("licence", _("Licence"), Licence),
        Column("is_open", _("Whether its licence is open"), bool, where=DATA),
        Column("link", _("Link, if it is on another site"), where=DATA),
        Column("file", _("File"), Address, lambda one: one.address if one.file else "", where=API),
        Column("reason", _("Why it was last corrected"), where=API),
        Column("url", _("Page"), Address, Material.get_absolute_url, where=FILES),
    ),
    url=Material.get_absolute_url,
    searched=("title", "topic", "credit"),
    filters=(
        Filter("tipo", _("Kind"), MaterialKind.choices, field="kind"),
        Filter("licencia", _("Licence"), Licence.choices, field="licence"),
    ),
    orders=(Order("", ("title",)),),
    above=(TO_WORKSHOPS,),
    buttons=(Way(_("Add a material"), "training:create_material", can_manage_gatherings),),
    programs=ForPrograms("material", "A file or an address to learn with, with its credit and licence."),
)
