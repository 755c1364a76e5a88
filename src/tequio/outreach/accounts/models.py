"""The accounts that institutions have on social networks."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _

from tequio.kit.policy import Refused
from tequio.kit.text import fold
from tequio.outreach.accounts.words import read_handle
from tequio.outreach.events import LISTS, ItemPassedOn
from tequio.outreach.models import Item
from tequio.outreach.vocab import LONGEST_LINE, Network, State
from tequio.people.models import Inheritable, Institution
from tequio.plans.models import Commitment


class Handle(Item, Inheritable):
    """An institution's account, never a person's (R174); without a `profile` where only its name is known."""

    PASSED = ItemPassedOn

    NOUN, TOLD = "cuenta", LISTS["handle"].told
    RELATED = ("institution__merged_into", "heir", "commitment__plan__jurisdiction")

    name = models.CharField(
        _("Official account"), max_length=LONGEST_LINE, help_text=_("Its @handle, or its address as you copy it.")
    )
    network = models.CharField(
        _("Social network"),
        max_length=12,
        choices=Network.choices,
        blank=True,
        help_text=_("Not needed with an address."),
    )
    profile = models.TextField(_("Its page on the network"), blank=True)
    institution = models.ForeignKey(Institution, models.PROTECT, "+", verbose_name=_("Institution"))
    commitment = models.ForeignKey(
        Commitment, models.PROTECT, "+", null=True, blank=True, verbose_name=_("Commitment or axis")
    )

    def __str__(self) -> str:
        return f"{self.get_network_display()}: {self.name}"

    def clean(self) -> None:
        self.network, self.name, self.profile = read_handle(self.name, self.network)
        others = Handle.objects.filter(jurisdiction=self.jurisdiction, network=self.network, commitment=self.commitment)
        if fold(self.name) in {fold(one.name) for one in others.exclude(state=State.WITHDRAWN) if one != self}:
            raise Refused("name", _("That account is in the list already."))
