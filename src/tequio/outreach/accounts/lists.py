"""The public list of official accounts."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.outreach.accounts.models import Handle
from tequio.outreach.lists import describe_items, field_column, link_columns
from tequio.outreach.vocab import Network
from tequio.web.lists import Filter, ForPrograms, Order
from tequio.web.ways import Link

HANDLES = describe_items(
    Handle,
    field_column(Handle, "name"),
    field_column(Handle, "network", Network),
    field_column(Handle, "profile", cell=lambda one: one.profile and Link(one.profile, one.profile)),
    *link_columns(Handle, "institution"),
    *link_columns(Handle, "commitment"),
    name="handles",
    route="cuentas-oficiales",
    title=_("Official accounts"),
    lede=_("Where to follow each institution on social networks, and where to write to it."),
    empty=_("The coordination will list here the accounts of institutions, never those of persons."),
    new=_("Add an official account"),
    searched=(
        "name",
        "institution__name",
        "institution__short_name",
        "heir__name",
        "institution__merged_into__name",
        "commitment__title",
    ),
    filters=(Filter("network", _("Social network"), Network.choices),),
    orders=(Order("", ("institution__name", "network")),),
    programs=ForPrograms("handle", "An institution's account on a social network."),
)
