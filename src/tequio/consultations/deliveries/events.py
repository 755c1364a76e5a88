"""What is stated of deliveries. Nothing here names one of them."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.passing import PassedOn
from tequio.kit.shown import Shown, tenant
from tequio.kit.topic import Topic


class ProgrammePublished(Fact):
    """Beneficiaries may confirm the deliveries of a programme until a day. `title` and `support` are SHA-256."""

    name = "consultations.programme-published"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s asks the beneficiaries of %(institution)s to confirm its deliveries until %(closes_on)s.")
    shown = (
        Shown(
            "programmes",
            is_listed=True,
            says={"closes_on": "closes_on", "institution": "institution", "jurisdiction": tenant},
            cites={"title": "title", "support": "support"},
        ),
    )

    institution: str
    title: str
    support: str
    closes_on: date


class ProgrammeWithdrawn(Fact):
    """A programme without deliveries left the lists; its page stays, with the reason that `why` is the SHA-256 of."""

    name = "consultations.programme-withdrawn"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s withdrew a programme that had no deliveries.")
    shown = (Shown("programmes", is_listed=False),)

    why: str


class DeliveriesStated(Fact):
    """How many deliveries the institution says that it made, in all."""

    name = "consultations.deliveries-stated"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s stated %(deliveries)s deliveries of a programme, in all.")
    shown = (Shown("programmes", says={"deliveries": "deliveries"}),)

    deliveries: int


class DeliveryConfirmed(Trace):
    """Somebody answered about a delivery; neither which nor what is noted."""

    name = "consultations.delivery-confirmed"
    sentence = _("%(actor)s answered about a delivery.")


class DeliveriesErased(Trace):
    """The folios, codes and comments of a programme ran out of their time."""

    name = "consultations.deliveries-erased"
    sentence = _("%(actor)s erased the folios and comments of a programme.")


class ProgrammePassedOn(PassedOn):
    """A successor keeps a programme whose deliveries are being confirmed."""

    name = "consultations.programme-passed-on"
    shown = ()
