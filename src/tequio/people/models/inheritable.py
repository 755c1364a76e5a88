"""What keeps the name of an institution that ended, while a successor answers for it."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, ClassVar

from django.db import models
from django.db.models import F, Q, QuerySet

from tequio.kit.passing import PassedOn
from tequio.people.models.people import Institution


class Inheritable(models.Model):
    """A thing whose published words name an institution. Rights and desks follow its `answerer`."""

    HOLDER: ClassVar[str] = "institution"  # the field that names it
    PASSED: ClassVar[type[PassedOn]]  # the fact of its room
    IS_SIGNED: ClassVar[bool] = False  # if so, even its draft keeps the name

    # Who took it over, and whom its words named then: once a correction names another, that one answers.
    heir = models.ForeignKey(Institution, models.PROTECT, "+", null=True, blank=True, editable=False)
    heir_of = models.ForeignKey(Institution, models.PROTECT, "+", null=True, blank=True, editable=False)

    class Meta:
        abstract = True

    @classmethod
    def answered_by(cls, institutions: Iterable[Institution], through: str = "") -> Q:
        """Return the condition for those that some institutions answer for; `through` is the way from another table."""
        named = through + cls.HOLDER
        passed = Q(**{f"{through}heir_of__isnull": False, f"{through}heir_of": F(named)})
        return (passed & Q(**{f"{through}heir__in": institutions})) | (~passed & Q(**{f"{named}__in": institutions}))

    def keep_offered(self, offered: QuerySet[Institution]) -> QuerySet[Institution]:
        """Add to the choices of its form the institution that it names: a correction need not take that name away."""
        named = getattr(self, self.HOLDER) if self.pk else None
        return offered | Institution.objects.listed().filter(pk=named.current_id) if named else offered

    @property
    def is_inherited(self) -> bool:
        return self.heir_id is not None and self.heir_of_id == getattr(self, f"{self.HOLDER}_id")

    @property
    def answerer(self) -> Any:
        """The institution that answers for it today; None where it may name none."""
        return self.heir if self.is_inherited else getattr(self, self.HOLDER)

    @property
    def heir_urn(self) -> str | None:
        return self.heir.urn if self.heir else None

    @property
    def main_thing(self) -> Any:
        """What has its urn and its page: itself, or what it is a part of."""
        return self

    @property
    def names_in_public(self) -> bool:
        """Whether everybody can read which institution it names."""
        return bool(self.main_thing.is_public)

    @property
    def subject_urn(self) -> str:
        """The subject of its facts."""
        return str(self.main_thing.urn)
