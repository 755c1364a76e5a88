"""What is asked of a version. No answer is stored: it is the version's to give, as long as that stands."""

from __future__ import annotations

from dataclasses import dataclass
from urllib.parse import urlencode

from django.db import models
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.models import Version
from tequio.kit.route import address_of
from tequio.lab.models import WorkKind
from tequio.lab.questions.vocab import SQL


@dataclass(frozen=True)
class Asking:
    """A question to a version: a SELECT, or else the query of an address of the explorer."""

    version: Version
    wish: str = ""
    sql: str = ""

    @property
    def query(self) -> str:
        """What stands for it in an address."""
        return urlencode({SQL: self.sql}) if self.sql else self.wish

    def address(self, name: str, *more: str) -> str:
        """Return the address of a page that takes a version and a question."""
        return f"{address_of(name, *map(str, self.version.address), *more)}?{self.query}".removesuffix("?")

    def get_absolute_url(self) -> str:
        """The page where it is answered, and can be changed."""
        return self.address("lab:ask" if self.sql else "catalogue:explore")


class Asked(WorkKind):
    """The columns of whatever keeps a question."""

    version = models.ForeignKey(Version, on_delete=models.PROTECT, related_name="+", verbose_name=_("Version"))
    wish = models.TextField(_("What was chosen"), blank=True)
    sql = models.TextField(_("Your question in SQL"), blank=True)

    class Meta:
        abstract = True

    @property
    def asking(self) -> Asking:
        return Asking(self.version, self.wish, self.sql)

    def forget_version(self, version: Version) -> bool:
        """All its words are about that one answer, and its title is mostly written from the filters."""
        if self.version_id != version.pk:
            return super().forget_version(version)
        for name in set(self.TOLD) - {"version"}:
            setattr(self, name, "")
        self.title = str(_("A work whose data were erased"))
        return False


class SavedQuestion(Asked):
    """A question under a title, for others to read, cite and go on from."""

    NOUN = "pregunta"
    LABEL, PLURAL = _("Question to the data"), _("Questions to the data")
    TOLD = ("title", "summary", "version", "wish", "sql")
    RELATED = ("version__dataset__jurisdiction", "version__dataset__institution")
    FORKS = True
