"""All that is saved in the lab is a work: one table, and one more for what each kind adds (decision 0038)."""

from __future__ import annotations

import re
from collections.abc import Iterable
from datetime import date
from typing import Any, ClassVar

from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.models import Version
from tequio.catalogue.queries.datasets import readable_versions
from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision
from tequio.kit.route import address_of
from tequio.lab.vocab import LONGEST_LINE, LONGEST_SUMMARY, State, Writer
from tequio.people.models import Publishable, User


class Work(Publishable):
    """Something that somebody made in the lab, of whichever kind."""

    ROUTE = "lab:{}_work"
    TOLD: ClassVar[tuple[str, ...]] = ("title", "summary")
    LABEL: ClassVar[Any]
    PLURAL: ClassVar[Any]
    WRITER: ClassVar[Writer] = Writer.ANYBODY
    FORKS: ClassVar[bool] = False  # whether others may begin from a copy
    RETURNS: ClassVar[bool] = True  # whether the coordination may keep it when it withdraws it
    TAKES_COMMENTS: ClassVar[bool] = False

    kind = models.CharField(max_length=30)  # the NOUN of its kind
    title = models.CharField(_("Title"), max_length=LONGEST_LINE)
    summary = models.TextField(_("In a few words"), max_length=LONGEST_SUMMARY, blank=True)
    author = models.ForeignKey(User, models.SET_NULL, "+", null=True, blank=True)
    credit = models.CharField(
        _("How you want to be credited"),
        max_length=LONGEST_LINE,
        blank=True,
        help_text=_("Your name, a nickname or your group. It is public, and you can erase it at any time."),
    )
    origin = models.ForeignKey("self", models.PROTECT, "+", null=True, blank=True)
    versions = models.ManyToManyField(Version, "+")
    published_at = models.DateTimeField(null=True, blank=True)
    is_kept = models.BooleanField(default=False)  # withdrawn and not erased, so it can be published again
    # The review, all private: since when it waits, who sent it, and why it came back.
    sent_at = models.DateTimeField(null=True, blank=True, db_index=True)
    sender = models.ForeignKey(User, models.SET_NULL, "+", null=True, blank=True)
    objection = models.TextField(blank=True)
    # A correction that is not public yet: the columns that would change, with `reason` among them.
    proposal = models.JSONField(default=dict, blank=True)

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return self.address("work")

    def address(self, name: str) -> str:
        """Return one of its pages, by the name of the address."""
        return address_of(f"lab:{name}", self.jurisdiction.slug, self.public_id)

    @property
    def urn_kind(self) -> str:
        return "work"

    @property
    def own_table(self) -> type[Work]:
        return list_kinds()[self.kind]

    @property
    def kind_label(self) -> Any:
        return self.own_table.LABEL

    @property
    def public_data(self) -> dict[str, Any]:
        origin = self.origin.urn if self.origin else None
        return {"kind": self.kind, "title": self.title, "summary": self.summary, "origin": origin} | super().public_data

    @classmethod
    def shared_with(cls, account: User) -> Q:
        """Keep those of this kind that an account writes without being their author; an empty Q keeps none."""
        return Q()

    @classmethod
    def keep_unreviewed(cls) -> Q:
        """Keep the works of this kind of which a part waits for review, though they were not sent."""
        return Q()

    @property
    def is_left_to_author(self) -> Decision:
        """Whether its author may still withdraw it without the coordination."""
        return YES

    @property
    def is_of_others(self) -> bool:
        """Whether it stays when its author is erased."""
        return self.WRITER is not Writer.ANYBODY

    def can_write(self, actor: Actor) -> Decision:
        """Ask one more condition of whoever writes it, once it is filled in."""
        return YES

    def list_losses(self) -> Iterable[str]:
        """Return what others lose if it is withdrawn, in sentences."""
        return ()

    def list_versions(self) -> Iterable[Any]:
        """Return the versions of the catalogue that it uses, or their keys."""
        return filter(None, [getattr(self, "version_id", None)])

    def forget_version(self, version: Version) -> bool:
        """Drop what it asks of an erased version, since a filter or a column may name a person; save nothing.

        Return whether anything is left to show. Any of its texts may hold an address with a question.
        """
        asking = re.compile(rf"({version.dataset.public_id}/v{version.number}/[\w./-]*)[?#]\S*[^\s).,;>]")
        for name in self.TOLD:
            if isinstance(text := self.serializable_value(name), str):
                setattr(self, name, asking.sub(r"\1", text))
        return True

    def forget_words(self) -> None:
        """Drop its credit and all that was written in it; save nothing. Its title, days, numbers and choices stay."""
        written = (models.CharField, models.TextField, models.JSONField)
        for name in {*self.TOLD, "credit"} - {"title"}:
            if isinstance(field := self._meta.get_field(name), written) and not field.choices:
                setattr(self, name, field.get_default())

    def span_days(self) -> tuple[date | None, date | None]:
        """Return the first and the last day on which it happens, for the electoral guard."""
        return None, None

    def narrow_offer(self, table: Any) -> Q:
        if table is Version:
            return Q(pk__in=readable_versions().filter(dataset__jurisdiction=self.jurisdiction))
        if issubclass(table, Work):
            return Q(jurisdiction=self.jurisdiction, state=State.PUBLISHED)
        return super().narrow_offer(table)


class WorkKind(Work):
    """What a kind inherits. Its link has a name that leaves `team` and `chart` free for the fields of other kinds."""

    work = models.OneToOneField(Work, models.CASCADE, parent_link=True, primary_key=True, related_name="as_%(class)s")

    class Meta:
        abstract = True


def list_kinds(parent: type[Work] = WorkKind) -> dict[str, type[Work]]:
    """Return the kinds of works, by their noun."""
    found: dict[str, type[Work]] = {}
    for one in parent.__subclasses__():
        found |= list_kinds(one) if one._meta.abstract else {one.NOUN: one}
    return found
