"""Changes of the milestones or the weights of a commitment after everybody knew them."""

from __future__ import annotations

from typing import Any

from django.db import models
from django.utils.translation import gettext_lazy as _

from tequio.kit import ids
from tequio.kit.route import address_of
from tequio.people.models import Office
from tequio.plans.models.commitment import Commitment
from tequio.plans.models.tree import Milestone
from tequio.plans.vocab import AmendmentKind, AmendmentState
from tequio.record import queries as record


class Amendment(models.Model):
    """One amendment, with its reason (decision 0004). Once in force it is never changed; to undo it is another.

    `asked` holds the new `steps`, or the `weights` by urn.
    """

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    commitment = models.ForeignKey(Commitment, on_delete=models.CASCADE, related_name="amendments")
    kind = models.CharField(max_length=12, choices=AmendmentKind.choices)
    state = models.CharField(max_length=10, choices=AmendmentState.choices, default=AmendmentState.WAITING)
    # The one that is dropped, split or restored, or after which a new one stands.
    milestone = models.ForeignKey(Milestone, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    asked = models.JSONField(default=dict, blank=True)
    reason = models.TextField(_("reason"))
    reference = models.CharField(_("session or agreement"), max_length=200, blank=True)
    # Why it was withdrawn while it waited.
    answer = models.TextField(blank=True)
    # Empty: the installation itself.
    office = models.ForeignKey(Office, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    at = models.DateTimeField()
    # When it came into force or was withdrawn; and, in force, the number of the version of the text that it made.
    decided_at = models.DateTimeField(null=True, blank=True)
    version = models.PositiveIntegerField(null=True, blank=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.get_kind_display())

    def get_absolute_url(self) -> str:
        whole = self.commitment
        page = address_of("plans:amendments", whole.plan.jurisdiction.slug, whole.public_id, whole.slug)
        return f"{page}#m-{self.public_id}"

    @property
    def urn(self) -> str:
        return record.urn("commitment-amendment", self.public_id)

    @property
    def changes(self) -> dict[str, Any]:
        """What it did, once it is in force; its commitment must be at hand."""
        return next((one for one in self.commitment.amended if one["id"] == self.urn), {})

    @property
    def is_waiting(self) -> bool:
        return self.state == AmendmentState.WAITING
