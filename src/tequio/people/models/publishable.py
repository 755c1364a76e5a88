"""What a place writes in private, publishes, corrects with a reason and withdraws (decision 0054).

These steps save nothing: `people.actions.Workflow` takes them.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, ClassVar, Self

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import ProtectedError, Q, QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.kit import ids
from tequio.kit.canonical import encode_document
from tequio.kit.event import json_value
from tequio.kit.locking import lock_row
from tequio.kit.policy import YES, Decision, Refused, no
from tequio.kit.reason import take_reason
from tequio.kit.text import tidy
from tequio.people.models.people import Institution
from tequio.people.models.places import Jurisdiction
from tequio.people.vocab import Publicity
from tequio.record import queries as record

# What a thing of a place may point at, by the name of the table.
OFFERS: Mapping[str, Callable[[Jurisdiction], Q]] = {
    "commitment": lambda place: Q(plan__jurisdiction=place, state=Publicity.PUBLISHED),
    "gathering": lambda place: Q(jurisdiction=place, state__in=("announced", "reported")),
    "institution": lambda place: Q(jurisdiction=place, merged_into=None, ended_on=None),
}


class Publishable(models.Model):
    """A thing that is private until published. What its fields cannot say together is Refused by its `clean()`."""

    NOUN: ClassVar[str]  # in its address
    ROUTE: ClassVar[str]  # the names of the addresses that publish, change, withdraw and delete it: "room:{}_noun"
    PUBLISHED: ClassVar[str] = Publicity.PUBLISHED  # its `state` once it is public
    WITHDRAWN: ClassVar[str] = Publicity.WITHDRAWN  # and once it is withdrawn
    TOLD: ClassVar[tuple[str, ...]]  # the fields of its form, and of its public text
    RELATED: ClassVar[tuple[str, ...]] = ()  # what is read with it
    PROMOTES: ClassVar[bool] = False  # if so, it is described to the electoral guard; else it only informs

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, models.PROTECT, related_name="+")
    revision = models.PositiveIntegerField(default=0)
    state = models.CharField(max_length=10, choices=Publicity.choices, default=Publicity.DRAFT)
    reason = models.TextField(blank=True)  # of its withdrawal or last correction: public

    is_kept: Any  # a column only of the kinds that have an `ErasableWorkflow`

    objects: ClassVar[models.Manager[Self]] = models.Manager()

    class Meta:
        abstract = True

    def __str__(self) -> str:
        return str(getattr(self, self.TOLD[0]))

    @property
    def urn_kind(self) -> str:
        return str(self._meta.model_name)

    @property
    def urn(self) -> str:
        return record.urn(self.urn_kind, self.public_id)

    @property
    def history_url(self) -> str:
        return record.history_url(self.envelope["subject"])

    @property
    def is_public(self) -> bool:
        return self.state != Publicity.DRAFT

    @property
    def stands(self) -> bool:
        return self.state == self.PUBLISHED

    @property
    def is_withdrawn(self) -> bool:
        return self.state == self.WITHDRAWN

    @property
    def why_withdrawn(self) -> str:
        return self.reason

    @property
    def public_data(self) -> dict[str, Any]:
        """What the text that the record cites says of it; other things by their urn."""
        told = ((name, getattr(self, name)) for name in self.TOLD)
        return {name: json_value(getattr(value, "urn", value)) for name, value in told}

    @property
    def envelope(self) -> dict[str, Any]:
        """How its events name it."""
        return {"tenant": self.jurisdiction.urn, "subject": self.urn}

    @property
    def is_changeable(self) -> Decision:
        return no(_("This was withdrawn: write it again.")) if self.is_withdrawn else YES

    @property
    def is_deletable(self) -> Decision:
        return no(_("It cannot be deleted: it has been public and is in the public record.")) if self.is_public else YES

    @property
    def is_withdrawable(self) -> Decision:
        return YES if self.is_public else no(_("It is a draft: delete it instead."))

    def move_to(self, state: str, reason: str = "") -> None:
        """Make it `PUBLISHED`, or `WITHDRAWN` for a reason."""
        self.state, self.reason = state, reason

    def get_step_url(self, step: str) -> str:
        """Return the address at which it is published, changed, withdrawn or deleted."""
        return reverse(self.ROUTE.format(step), args=[self.jurisdiction.slug, self.public_id])

    def write_text(self) -> tuple[str, str]:
        """Return its public text as canonical JSON, and the SHA-256 that its facts cite."""
        named = {"type": self.urn_kind, "id": self.urn, "jurisdiction": self.jurisdiction.urn}
        return encode_document(named | self.public_data)

    def lock_row(self) -> Self:
        """Return it as it is now, and make others wait for this transaction."""
        found: Self = lock_row(type(self).objects, self.pk, of=())
        return found

    def narrow_offer(self, table: Any) -> Q:
        """Keep the rows of a table at which it may point."""
        offer = OFFERS.get(table._meta.model_name)
        return offer(self.jurisdiction) if offer else Q(jurisdiction=self.jurisdiction) & ~Q(state=Publicity.WITHDRAWN)

    def offer_rows(self, name: str) -> QuerySet[Any]:
        """Return what one of its fields may point at; also what it does point at."""
        field: Any = self._meta.get_field(name)
        table = field.related_model
        rows: QuerySet[Any] = Institution.objects.listed() if table is Institution else table.objects.all()
        return rows.filter(self.narrow_offer(table) | Q(pk=getattr(self, field.attname)))

    def take_values(self, values: Mapping[str, Any]) -> None:
        """Give it its words, and refuse what it cannot say."""
        for name in self.TOLD:
            held = getattr(self, name, None)
            value = values.get(name, held)
            if isinstance(value, models.Model) and value != held and not self.offer_rows(name).contains(value):
                raise Refused(name, _("Choose one of the available options."))
            if isinstance(value, Publishable) and self.is_public and not value.is_public:
                raise Refused(name, _("Publish “%(name)s” first.") % {"name": value})
            setattr(self, name, tidy(value) if isinstance(value, str) else value)
        try:
            self.clean_fields(exclude=[one.name for one in self._meta.fields if one.is_relation])
        except ValidationError as wrong:
            name, (message, *_more) = min(wrong.message_dict.items())
            raise Refused(name, message) from wrong
        self.clean()

    def check_revision(self, revision: int | None) -> None:
        """Refuse to go on if somebody else saved since the revision that was looked at."""
        if revision not in (None, self.revision):
            raise Refused(None, _("Somebody else saved this meanwhile: look at it again before you save."))

    def count_change(self, reason: str, revision: int | None) -> None:
        """Make it the next revision; once it is public, with a reason."""
        self.check_revision(revision)
        self.revision += 1
        self.reason = take_reason(reason) if self.is_public else ""


class FlaggedPublishable(Publishable):
    """A kind whose state is stored as two flags, as it was released."""

    is_public = models.BooleanField(default=False)
    is_withdrawn = models.BooleanField(default=False)

    class Meta:
        abstract = True

    @property
    def state(self) -> str:
        if self.is_withdrawn:
            return Publicity.WITHDRAWN
        return Publicity.PUBLISHED if self.is_public else Publicity.DRAFT

    @state.setter
    def state(self, state: str) -> None:
        self.is_public, self.is_withdrawn = state != Publicity.DRAFT, state == Publicity.WITHDRAWN


def refuse_deletion(held: ProtectedError) -> Refused:
    """Say what keeps a draft from being deleted."""
    name = min(map(str, held.protected_objects))
    return Refused(None, _("“%(name)s” belongs to it: delete or move that first.") % {"name": name})
