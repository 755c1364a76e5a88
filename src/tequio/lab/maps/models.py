"""Maps of several layers, and the readings of others' servers."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from django.db import models
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.machines.vocab import Outcome
from tequio.catalogue.models import Version
from tequio.files.models import Blob
from tequio.kit import ids
from tequio.kit.policy import Refused
from tequio.lab.maps.vocab import LONGEST_ADDRESS, LONGEST_NAME, MOST_LAYERS, Style, Trouble
from tequio.lab.models import WorkKind
from tequio.lab.vocab import State
from tequio.people.models import Jurisdiction


class Map(WorkKind):
    """Layers from below, each as `queries.pin_version` or `pin_reading` tells it: data, hash and style."""

    NOUN = "mapa"
    LABEL, PLURAL = _("Map"), _("Maps")
    TOLD = ("title", "summary", "layers")
    FORKS = True

    layers = models.JSONField(_("Layers"), default=list, blank=True)

    def clean(self) -> None:
        if len(self.layers) > MOST_LAYERS:
            raise Refused(None, _("A map holds %(n)s layers at most: remove one.") % {"n": MOST_LAYERS})
        if self.is_public and not self.layers:
            raise Refused(None, _("A public map needs a layer: add one."))

    @property
    def hashes(self) -> list[str]:
        return self.list_keys("sha256")

    def list_keys(self, name: str) -> list[str]:
        """Return the public id of each `version` that it shows, or of each `reading`."""
        return [one[name] for one in self.layers if name in one]

    def list_versions(self) -> Iterable[Any]:
        return Version.objects.filter(public_id__in=self.list_keys("version")).values_list("pk", flat=True)

    def forget_version(self, version: Version) -> bool:
        self.layers = forget_columns(self.layers, version)
        return super().forget_version(version)


def forget_columns(layers: list[dict[str, Any]], version: Version) -> list[dict[str, Any]]:
    """Return some layers, those of an erased version without the names of its columns."""
    plain = {"style": Style.ONE.value, "column": "", "label": ""}
    return [one | plain if one.get("version") == version.public_id else one for one in layers]


class ReadingQuerySet(models.QuerySet["Reading"]):
    """Words for readings."""

    def usable(self) -> ReadingQuerySet:
        """Keep those with a copy that may be shown. It is withdrawn with its map, from forks and stories too."""
        return self.filter(blob__isnull=False, map__state__in=(State.DRAFT, State.PUBLISHED))


class Reading(models.Model):
    """One visit to another's server, for a map. Once it is done it never changes: to read again is to make another."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    jurisdiction = models.ForeignKey(Jurisdiction, models.PROTECT, "+")
    map = models.ForeignKey(Map, models.SET_NULL, "readings", null=True)
    url = models.CharField(max_length=LONGEST_ADDRESS)
    name = models.TextField(blank=True)  # of the layer that was chosen
    box = models.JSONField(default=list)  # to which it is cut, if it is
    at = models.DateTimeField()  # when it was asked for; once it is done, when it was read
    # What came: a trouble; or layers to choose from, as names and titles; or a copy.
    trouble = models.CharField(max_length=20, blank=True)
    detail = models.TextField(blank=True)
    protocol = models.CharField(max_length=20, blank=True)
    choices = models.JSONField(default=list)
    title = models.CharField(max_length=LONGEST_NAME, blank=True)
    blob = models.ForeignKey(Blob, models.PROTECT, "+", null=True)
    places = models.PositiveIntegerField(default=0)
    columns = models.JSONField(default=list)  # names and types
    left_out = models.JSONField(default=list)  # the columns that held personal data
    extent = models.JSONField(default=list)  # only of a picture
    was_public = models.BooleanField(default=False)  # then it stays: forks and stories may show it

    objects = ReadingQuerySet.as_manager()

    def __str__(self) -> str:
        return self.title or self.name or self.url

    @property
    def is_waiting(self) -> bool:
        return not (self.trouble or self.protocol)

    @property
    def advice(self) -> Any:
        return dict(Outcome.choices + Trouble.choices).get(self.trouble, "")
