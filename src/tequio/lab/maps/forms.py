"""The forms of a map, and of the address of a server."""

from __future__ import annotations

import re
from copy import copy
from typing import Any
from urllib.parse import parse_qsl, urlsplit

from django import forms
from django.core import signing
from django.core.exceptions import BadRequest
from django.utils.translation import gettext_lazy as _

from tequio.files.vocab import Licence
from tequio.kit import link
from tequio.kit.text import tidy
from tequio.lab.forms import WorkForm
from tequio.lab.maps import queries
from tequio.lab.maps.models import Map, Reading
from tequio.lab.maps.queries.layers import Opened, open_layers
from tequio.lab.maps.queries.painting import surround_layers
from tequio.lab.maps.vocab import BY_AMOUNT, LONGEST_ADDRESS, LONGEST_NAME, Hue, Style
from tequio.web.forms import RefusableForm

_SECRET = re.compile(r"(?i).*(token|key|secret|password|signature)|sig|auth")


class MapForm(WorkForm):
    """A map, with some fields for each layer. It carries the layers that it was drawn for, so trying saves nothing."""

    KEPT = ("layers",)

    shown = forms.CharField(widget=forms.HiddenInput)
    added = forms.ChoiceField(label=_("Add a layer from the catalogue"), required=False)

    def __init__(self, data: Any, *, item: Map) -> None:
        super().__init__(data, item=item)
        signer = signing.Signer(salt="lab.maps")
        try:
            told = signer.unsign_object(data["shown"]) if data and "shown" in data else item.layers
        except signing.BadSignature as error:
            raise BadRequest from error
        self.initial["shown"], self.layers = signer.sign_object(told), open_layers(told)
        self.offered = {one.public_id: one for one in queries.offer_layers(item.jurisdiction)}
        added: Any = self.fields["added"]
        added.choices = [("", _("Choose one…")), *((key, one.dataset.title) for key, one in self.offered.items())]
        self.is_tried = bool(data) and data.get("then") == "try"
        for number, layer in enumerate(self.layers, start=1):
            for name, field in self._build_layer(layer).items():
                field.initial = number if name == "position" else layer.told.get(name)
                field.required &= self.data.get(f"{number}-position") != "0"
                self.fields[f"{number}-{name}"] = field
        for name in self.fields if self.is_tried else ():
            self.fields[name].required &= not name.endswith(("title", "reason", "source", "licence"))

    def _build_layer(self, layer: Opened) -> dict[str, forms.Field]:
        fields: dict[str, forms.Field] = {
            "title": forms.CharField(label=_("Name in the legend"), max_length=LONGEST_NAME)
        }
        if layer.reading:
            fields["source"] = forms.CharField(label=_("Who publishes this layer?"), max_length=LONGEST_NAME)
            licences = [("", _("Choose one…")), *Licence.choices]
            fields["licence"] = forms.ChoiceField(label=_("Under which licence do they offer it?"), choices=licences)
        if layer.rows:
            columns = [("", "—"), *((name, one.label) for name, one in layer.fields.items())]
            fields |= {
                "style": forms.ChoiceField(label=_("Layer style"), choices=Style.choices),
                "column": forms.ChoiceField(
                    label=_("Column of the category or amount"), choices=columns, required=False
                ),
                "hue": forms.ChoiceField(label=_("Colour, where there is only one"), choices=Hue.choices),
                "label": forms.ChoiceField(label=_("Column that names each location"), choices=columns, required=False),
            }
            fields["column"].is_needed = True  # type: ignore[attr-defined]
            fields["column"].help_text = _("Needed for categories, ranges and sizes.")
        if self._find_newer(layer):
            fields["renews"] = forms.BooleanField(label=_("Use the newest version of these data"), required=False)
        places = [*((n, str(n)) for n in range(1, len(self.layers) + 1)), (0, _("Remove this layer"))]
        return fields | {
            "position": forms.TypedChoiceField(
                label=_("Order (1 is at the bottom), or remove"), choices=places, coerce=int
            )
        }

    def _find_newer(self, layer: Opened) -> dict[str, str]:
        own = layer.own.version if layer.own else None
        newer = (one for one in self.offered.values() if own and one.dataset_id == own.dataset_id and one != own)
        return next(({"version": one.public_id, "sha256": one.sha256} for one in newer), {})

    @property
    def own_fields(self) -> list[forms.BoundField]:
        """What is asked of the map as a whole."""
        return [one for one in self if "-" not in one.name and one.name != "added"]

    @property
    def groups(self) -> list[tuple[Opened, list[forms.BoundField]]]:
        """Each layer with its fields."""
        return [
            (layer, [one for one in self if one.name.startswith(f"{n}-")])
            for n, layer in enumerate(self.layers, start=1)
        ]

    def clean(self) -> None:
        if self.errors:
            return
        kept = []
        for number, (layer, fields) in enumerate(self.groups, start=1):
            said = {one.name.partition("-")[2]: self.cleaned_data[one.name] for one in fields}
            if position := said.pop("position"):
                # Of two that want one position, that which was moved gets it.
                kept.append(((position, position - number), self._read_layer(number, layer, said)))
        layers = [told for _order, told in sorted(kept, key=lambda one: one[0])]
        if added := self.offered.get(self.cleaned_data["added"]):
            layers.append(queries.pin_version(added, len(layers)))
        self.cleaned_data["layers"] = layers
        with self.showing_refusals():
            Map(layers=layers).clean()

    def _read_layer(self, number: int, layer: Opened, said: dict[str, Any]) -> dict[str, Any]:
        newer = self._find_newer(layer) if said.pop("renews", False) else {}
        told = layer.told | said | newer | {name: tidy(said[name]) for name in ("title", "source") if name in said}
        if not layer.rows or told["style"] in (Style.ONE, Style.OUTLINE):
            return told | {"column": ""}
        column = (open_layers([told])[0] if newer else layer).fields.get(told["column"])
        if told["style"] in BY_AMOUNT and not (column and column.is_amount):
            self.add_error(
                f"{number}-column", _("Ranges and sizes need a column of amounts: choose one, or another style.")
            )
        elif not column:
            self.add_error(f"{number}-column", _("Choose the column that says the category of each location."))
        return told

    def carry_on(self) -> MapForm:
        """Return the form of what was tried, with all that was typed."""
        item = copy(self.item)
        item.layers = self.cleaned_data["layers"]
        form = MapForm(None, item=item)
        form.initial.update({one.name: one.data for one in self.own_fields if one.name != "shown"})
        return form


class ServerForm(RefusableForm):
    """Which server is read; after an earlier reading, which of its layers, or the same again."""

    url = forms.CharField(
        label=_("Address of the service or of the layer"),
        help_text=_("GeoJSON, OGC API Features, WFS, ArcGIS or WMS. It is published as the source of the layer."),
        max_length=LONGEST_ADDRESS,
        widget=forms.URLInput,
    )

    def __init__(self, data: Any, work: Map, before: Reading | None) -> None:
        super().__init__(data, initial={"url": before and before.url, "is_cut": bool(before.box) if before else True})
        self.work, self.before = work, before
        if before and before.choices:
            self.fields["url"].widget = forms.HiddenInput()
            self.fields["name"] = forms.ChoiceField(label=_("Which of its layers?"), choices=before.choices)
        if work.layers:
            self.fields["is_cut"] = forms.BooleanField(label=_("Only the part that my map covers"), required=False)

    def clean_url(self) -> str:
        url = self.cleaned_data["url"].partition("#")[0]
        if link.slip(re.sub(r'[ "\[\]]', "%20", url)) or re.match(r"[^/]*//[^/]*\[", url):
            raise forms.ValidationError(_("Write a full address, starting with https:// or http://."))
        if "@" in url or any(_SECRET.fullmatch(name) for name, _value in parse_qsl(urlsplit(url).query)):
            raise forms.ValidationError(
                _("This address contains a key or a password, which would be public. Paste it without them.")
            )
        return str(url)

    @property
    def arguments(self) -> dict[str, Any]:
        """What is read. The same again is cut as it was, or each reading would reach farther."""
        said, before = self.cleaned_data, self.before
        same = before if before and before.url == said["url"] else Reading()
        box = (same.box or surround_layers(open_layers(self.work.layers))) if said.get("is_cut") else ()
        return {"work": self.work, "url": said["url"], "name": said.get("name", same.name), "box": box}
