"""Data agreements: their approved words, their parties, and the datasets that these promise."""

from __future__ import annotations

from datetime import date
from typing import Any, ClassVar

from django.db import models
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.agreements.pacts.events import TEMPLATE_FIELDS, PactPassedOn
from tequio.agreements.pacts.vocab import STATE_BADGES, OpenFormat, PactState
from tequio.agreements.vocab import LONGEST_LINE
from tequio.catalogue.models import Dataset
from tequio.catalogue.vocab import Frequency
from tequio.files.vocab import Licence
from tequio.formalities.signing.models import Instrument
from tequio.gatherings.models import Gathering
from tequio.kit import ids
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Inheritable, Institution, Jurisdiction, Office, Organisation, Publishable
from tequio.people.vocab import Sector
from tequio.plans.models import Commitment
from tequio.web.ways import Link


class PactTemplate(Publishable):
    """The words of a place's agreements, with placeholders (R094). Once approved it is public, and never changes."""

    ROUTE, TOLD = "agreements:{}_template", TEMPLATE_FIELDS
    state, reason, revision = "", "", 0  # no columns: the day of its approval says all

    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="pact_templates")
    version = models.PositiveSmallIntegerField()
    text = models.TextField()
    # A body or a unit, never a person.
    approved_by = models.CharField(max_length=LONGEST_LINE, blank=True)
    approved_on = models.DateField(null=True, blank=True)

    objects: ClassVar[models.Manager[PactTemplate]] = models.Manager()

    class Meta:
        ordering = ["-version"]
        constraints = [models.UniqueConstraint(fields=["jurisdiction", "version"], name="agreements_template_once")]

    def __str__(self) -> str:
        return _("Template for data agreements, version %(n)s") % {"n": self.version}

    def get_absolute_url(self) -> str:
        return reverse("agreements:pact_template", args=[self.jurisdiction.slug, self.public_id])

    def get_step_url(self, step: str) -> str:
        return super().get_step_url("approve" if step == "publish" else step)

    @property
    def urn_kind(self) -> str:
        return "pact-template"

    @property
    def is_public(self) -> bool:
        return self.approved_on is not None

    stands = is_public


class Pact(Publishable):
    """An agreement to publish data (R095: convenio, also adhesión al compromiso)."""

    ROUTE, PUBLISHED = "agreements:{}_pact", PactState.IN_FORCE
    revision = 0  # no column: what is published is the PDF that was signed

    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="pacts")
    # 001/2023: given when it first goes to signature, and never given again. Its addenda: 001/2023-M1.
    number = models.CharField(max_length=12, blank=True)
    title = models.CharField(max_length=LONGEST_LINE)
    purpose = models.TextField()
    commitment = models.ForeignKey(Commitment, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    presented_on = models.DateField(null=True, blank=True)
    meeting = models.ForeignKey(Gathering, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    ends_on = models.DateField()
    state = models.CharField(max_length=8, choices=PactState.choices, default=PactState.PROPOSED)
    template = models.ForeignKey(PactTemplate, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    instrument = models.ForeignKey(Instrument, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # The day of the last signature, once it is in force.
    signed_on = models.DateField(null=True, blank=True)
    ended_on = models.DateField(null=True, blank=True)
    # Why it came back from signature, or ended early.
    reason = models.TextField(blank=True)
    # Of an addendum (convenio modificatorio), which restates all terms: the one whose place it takes, and why.
    amends = models.ForeignKey("self", on_delete=models.PROTECT, null=True, blank=True, related_name="addenda")
    motive = models.TextField(blank=True)
    # Each end that was taken back: its `ended_on` and `reason`, and `on` which day and `why` it was taken back.
    undone_ends = models.JSONField(default=list, blank=True)

    objects: ClassVar[models.Manager[Pact]] = models.Manager()

    class Meta:
        ordering = ["-pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["jurisdiction", "number"], condition=~models.Q(number=""), name="agreements_pact_numbered_once"
            )
        ]

    def __str__(self) -> str:
        return f"{self.heading}: {self.title}" if self.number else self.title

    def get_absolute_url(self) -> str:
        return reverse("agreements:pact", args=[self.jurisdiction.slug, self.public_id])

    def get_step_url(self, step: str) -> str:
        return super().get_step_url("enact" if step == "publish" else step)

    @property
    def heading(self) -> str:
        """What it is called by its number."""
        if self.amends_id:
            return (
                _("Amending agreement %(number)s") % {"number": self.number}
                if self.number
                else _("Proposed amending agreement")
            )
        return _("Data agreement %(number)s") % {"number": self.number} if self.number else _("Proposed data agreement")

    @property
    def former_ends(self) -> list[dict[str, Any]]:
        """The ends that were taken back, with their days as dates."""
        return [one | {name: date.fromisoformat(one[name]) for name in ("ended_on", "on")} for one in self.undone_ends]

    @property
    def addenda_prefix(self) -> str:
        """How the numbers of all addenda to its first agreement begin."""
        return f"{self.number.partition('-')[0]}-M"

    @property
    def link(self) -> Link:
        """The way to its page."""
        return Link(str(self), self.get_absolute_url())

    @property
    def is_deletable(self) -> Decision:
        return no(_("It cannot be deleted: it has a number and was sent for signature.")) if self.number else YES

    @property
    def is_public(self) -> bool:
        return self.signed_on is not None

    @property
    def badge(self) -> str:
        """How pages mark its state."""
        return STATE_BADGES.get(PactState(self.state), "")


class PactParty(Inheritable):
    """An institution or a mapped organisation that signs. Its name and sector stay as they were signed."""

    PASSED = PactPassedOn
    IS_SIGNED = True

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    pact = models.ForeignKey(Pact, on_delete=models.CASCADE, related_name="parties")
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    organisation = models.ForeignKey(Organisation, on_delete=models.SET_NULL, null=True, blank=True, related_name="+")
    name = models.CharField(max_length=LONGEST_LINE)
    sector = models.CharField(max_length=16, choices=Sector.choices)
    # The post, never a person; and the office that signs for it here, if it has an account.
    signatory = models.CharField(max_length=LONGEST_LINE)
    office = models.ForeignKey(Office, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    declaration = models.TextField(blank=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.name

    @property
    def body_id(self) -> int | None:
        """The key of the institution that owes its promises today."""
        return self.answerer.current_id if self.answerer else None

    @property
    def name_url(self) -> str:
        """Where its name leads; nowhere once an organisation left the mapping."""
        if self.institution:
            return self.institution.name_url
        return self.organisation.get_absolute_url() if self.organisation else ""

    @property
    def edit_link(self) -> Link:
        """The page of its agreement."""
        return self.pact.link

    @property
    def public_data(self) -> dict[str, str]:
        """What the record's text and programs are told of it."""
        urn = self.institution.urn if self.institution else ""
        return {"name": self.name, "sector": self.sector, "signatory": self.signatory, "institution": urn}

    def get_sector_display(self) -> str:  # type: ignore[no-redef]
        """Call its sector by the word of the day of the signature."""
        return self.pact.jurisdiction.name_sector(self.sector, self.pact.signed_on)

    @property
    def main_thing(self) -> Pact:
        return self.pact


class PromisedDataset(models.Model):
    """What a party is to publish, how and how often, and the dataset of the catalogue that does it."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    pact = models.ForeignKey(Pact, on_delete=models.CASCADE, related_name="promises")
    party = models.ForeignKey(PactParty, on_delete=models.CASCADE, related_name="promises")
    title = models.CharField(max_length=LONGEST_LINE)
    format = models.CharField(max_length=8, choices=OpenFormat.choices)
    frequency = models.CharField(max_length=10, choices=Frequency.choices)
    licence = models.CharField(max_length=20, choices=Licence.choices)
    first_due_on = models.DateField()
    dataset = models.ForeignKey(Dataset, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # The last day in time of which its party was last reminded.
    reminded_of = models.DateField(null=True, blank=True)
    # In an addendum: the public id of the promise as it was first made.
    continues = models.CharField(max_length=10, blank=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.title

    @property
    def origin(self) -> str:
        """What names the same promise through all addenda."""
        return self.continues or self.public_id

    @property
    def licence_name(self) -> str:
        """Its licence, without the explanation."""
        return self.get_licence_display().partition(":")[0]

    @property
    def public_data(self) -> dict[str, str]:
        """What the record's text and programs are told of it."""
        said = {
            name: str(getattr(self, name))
            for name in ("title", "party", "format", "frequency", "licence", "first_due_on")
        }
        return said | {"dataset": self.dataset.urn if self.dataset else ""}
