"""Personal data in a field of a form: pointed out once, and masked when the form is sent again.

What was pointed out travels in a hidden field, and what its author calls an office's in boxes. The field itself writes
both below its widget, so no template has to know of them.
"""

from __future__ import annotations

from collections.abc import Mapping
from copy import copy
from dataclasses import dataclass
from types import MappingProxyType
from typing import Any

from django import forms
from django.forms.utils import ErrorDict
from django.template.loader import render_to_string
from django.utils.safestring import SafeString
from django.utils.translation import gettext_lazy as _

from tequio.kit.canonical import hash_text
from tequio.kit.text import visible
from tequio.tables.mexico.shape import words
from tequio.tables.personal import prose
from tequio.tables.personal.prose import Find

KINDS = {
    prose.CURP: _("CURP %(datum)s"),
    prose.RFC: _("RFC %(datum)s"),
    prose.INE: _("voter key %(datum)s"),
    prose.CARD: _("bank card %(datum)s"),
    prose.CLABE: _("CLABE %(datum)s"),
    prose.TELEPHONE: _("telephone %(datum)s"),
    prose.EMAIL: _("email address %(datum)s"),
}
MOST_NAMED = 20  # different data of one field that are named, and may be called an office's
LONGEST = 200_000  # characters: no form takes so many, and a longer text is not searched


def describe_find(find: Find) -> str:
    """Say what a datum is, and how it was written."""
    return str(KINDS[find.kind] % {"datum": " ".join(find.text.split())})


def mark_find(find: Find) -> str:
    """Return how a form names a datum, however it is written."""
    return hash_text(find.key)[:10]


def takes_words(field: forms.Field) -> bool:
    """Tell whether anything may be typed in a field: it is no address, number, choice or password."""
    is_box = isinstance(field.widget, forms.Textarea | forms.TextInput) and "inputmode" not in field.widget.attrs
    return is_box and isinstance(field, forms.CharField) and not field.disabled


@dataclass(frozen=True)
class Screening:
    """What was typed in one field, what was found in it, and what its author said to that."""

    name: str
    typed: str
    finds: list[Find]
    seen: frozenset[str]
    claimed: frozenset[str]

    @property
    def different(self) -> dict[str, Find]:
        """Each datum once, by its mark."""
        return {mark_find(one): one for one in self.finds}

    @property
    def is_new(self) -> bool:
        """Whether something in it was not pointed out yet."""
        return not self.seen.issuperset(self.different)

    @property
    def masked(self) -> str:
        """The text as it is saved."""
        return prose.mask_finds(self.typed, [one for one in self.finds if not self.is_left(one)])

    @property
    def warning(self) -> str:
        """What stands beside the field."""
        named = [describe_find(one) for one in self.different.values()]
        said = _("This seems to hold personal data: %(data)s. Take it out, or send it again and we will mask it.")
        return str(said % {"data": ", ".join(named[:MOST_NAMED]) + ("…" if named[MOST_NAMED:] else "")})

    def is_left(self, find: Find) -> bool:
        """Tell whether a datum can be an office's, and its author says that it is."""
        return find.kind in prose.OF_OFFICES and mark_find(find) in self.claimed

    def write_choices(self) -> SafeString:
        """Return what stands below the field."""
        offered = [(mark, one) for mark, one in self.different.items() if one.kind in prose.OF_OFFICES]
        context = {
            "name": self.name,
            "mask": prose.MASK,
            "seen": ",".join(self.different),
            "boxes": [(mark, one.text, self.is_left(one)) for mark, one in offered[:MOST_NAMED]],
            "has_keys": len(offered) < len(self.different),
        }
        return SafeString(render_to_string("components/screening.html", context))  # noqa: S703 the template escapes


def screen_field(field: forms.BoundField, saved: Any, *, is_official: bool) -> Screening | None:
    """Search what was typed in a field; None if nothing has to be said of it.

    Not pointed out: what a line asks for by its label; an office's data that were `saved` before; and the
    telephones and addresses that are usual in a text of an office.
    """
    typed = visible(field.data) if isinstance(field.data, str) else ""
    finds = [one for one in prose.find_personal(typed) if not (is_official and one.is_usual)]
    if finds and not isinstance(field.field.widget, forms.Textarea):
        finds = [one for one in finds if not prose.HEADERS[one.kind].search(words(str(field.label)))]
    if finds and saved:
        held = {one.key for one in prose.find_personal(str(saved)) if is_official or one.kind in prose.OF_OFFICES}
        finds = [one for one in finds if one.key not in held]
    if not finds:
        return None
    name, sent = field.html_name, field.form.data
    claimed = frozenset(mark for mark in map(mark_find, finds) if sent.get(f"{name}-office-{mark}"))
    return Screening(name, typed, finds, frozenset(str(sent.get(f"{name}-pointed", "")).split(",")), claimed)


class ScreenedField(forms.BoundField):
    """A field that comes back as it was typed, with what was found in it."""

    @property
    def screening(self) -> Screening | None:
        """What was found, once its form was judged."""
        found: Screening | None = getattr(self.form, "screenings", {}).get(self.name)
        return found

    def value(self) -> Any:
        """Return what the widget shows."""
        return self.screening.typed if self.screening else super().value()

    def as_widget(self, *args: Any, **kwargs: Any) -> SafeString:
        """Return the widget, and the choices below it."""
        widget = super().as_widget(*args, **kwargs)
        return widget + self.screening.write_choices() if self.screening else widget


class ScreeningForm(forms.Form):
    """The ground of all forms. Whatever reads its data or its cleaned data reads them masked."""

    SCREENED: tuple[str, ...] = ()  # what an office writes for everybody; a field may also say that it `is_screened`
    SHOWS_SAVED = False  # whether it opens with what was saved, and never with what a request says
    is_official = True  # whether an office writes, whose own telephone or address is usual
    error_title: Any = ""  # instead of saying that nothing was saved, where part of it was
    was_screened = False
    bound_field_class = ScreenedField
    screenings: Mapping[str, Screening] = MappingProxyType({})

    def is_screened(self, name: str) -> bool:
        """Tell whether a field is searched for personal data."""
        return name in self.SCREENED or getattr(self.fields[name], "is_screened", False)

    def is_asked(self, name: str) -> bool:
        """Tell, once the form is cleaned, whether its author sees a field. Any other is masked without a word."""
        return True

    def read_saved(self, name: str) -> Any:
        """Return what a field held before."""
        return self[name].initial if self.SHOWS_SAVED else ""

    @property
    def errors(self) -> ErrorDict:
        """Clean the form, at the first call, with personal data masked; it is kept until its author was told so."""
        if self.is_bound and not self.was_screened:
            self.was_screened = True
            typed = [name for name, field in self.fields.items() if takes_words(field) and self.is_screened(name)]
            too_long = [name for name in typed if not self._mask_field(name)]
            self._point_out(too_long, super().errors)
        return super().errors

    def _point_out(self, too_long: list[str], errors: ErrorDict) -> None:
        for name in set(too_long) - set(errors):
            self.add_error(name, _("It has more than %(most)s characters: shorten it.") % {"most": LONGEST})
        new = [name for name, one in self.screenings.items() if one.is_new and self.is_asked(name)]
        if new and not (errors or self.error_title):
            self.error_title = _("Nothing was saved yet: confirm this first.")
        for name in new:
            self.add_error(name, self.screenings[name].warning)

    def _mask_field(self, name: str) -> bool:
        """Put the masked text in the place of the typed one; tell whether it could be searched."""
        if len(str(self[name].data)) > LONGEST:
            return False
        if found := screen_field(self[name], self.read_saved(name), is_official=self.is_official):
            data: Any = copy(self.data)
            data[found.name] = found.masked
            self.data, self.screenings = data, {**self.screenings, name: self.screenings.get(name, found)}
        return True
