"""What people ask of the front pages."""

from __future__ import annotations

from collections.abc import Container, Iterable, Sequence
from datetime import date
from typing import Any

from django import forms
from django.core.validators import MaxValueValidator, MinValueValidator
from django.forms.utils import flatatt
from django.utils.html import format_html, format_html_join
from django.utils.http import urlencode
from django.utils.safestring import SafeString
from django.utils.translation import gettext_lazy as _

from tequio.files.queries import shrink_picture
from tequio.files.vocab import CREDIT_LENGTH, PICTURES, TITLE_LENGTH, Consent
from tequio.kit.policy import Refused
from tequio.kit.text import fold
from tequio.portal import queries
from tequio.portal.queries.desk import COUNTED, GROUPS, OLD_DAYS
from tequio.portal.states import name_state
from tequio.portal.vocab import COVER_BYTES
from tequio.web.fields import NumberField
from tequio.web.forms import RefusableForm

_DAY = forms.DateInput(format="%Y-%m-%d", attrs={"type": "date"})
_YEARS = [MinValueValidator(date(1900, 1, 1)), MaxValueValidator(date(2999, 12, 31))]


class DutySearch(forms.Form):
    """A search among what an office owes."""

    q = forms.CharField(label=_("Search"), required=False, max_length=120)
    kind = forms.ChoiceField(label=_("What it is"), required=False)
    about = forms.ChoiceField(label=_("Commitment"), required=False)
    when = forms.ChoiceField(
        label=_("How urgent it is"),
        choices=[("", _("Everything")), *((code, GROUPS[code]) for code in COUNTED)],
        required=False,
    )
    old = forms.BooleanField(label=_("Overdue for over a month"), required=False)

    def __init__(self, data: Any, *, desk: queries.Desk) -> None:
        super().__init__(data)
        kinds = [(kind, queries.kind_word(kind)) for kind in desk.kinds]
        self.fields["kind"].choices = [("", _("Everything")), *kinds]  # type: ignore[attr-defined]
        abouts = [(about, about) for about in desk.abouts]
        self.fields["about"].choices = [("", _("Every commitment")), *abouts]  # type: ignore[attr-defined]

    @property
    def is_narrowed(self) -> bool:
        """Tell whether anything was asked."""
        return self.is_valid() and any(self.cleaned_data.values())

    def narrow(self, lines: Sequence[queries.Line]) -> list[queries.Line]:
        """Keep the lines asked for."""
        asked = self.cleaned_data if self.is_valid() else {}
        words = fold(asked.get("q", "")).split()
        return [
            line
            for line in lines
            if asked.get("kind", "") in ("", line.duty.kind)
            and asked.get("when", "") in ("", line.group)
            and (line.days_late > OLD_DAYS or not asked.get("old"))
            and asked.get("about", "") in ("", str(line.duty.about))
            and all(word in fold(f"{line.duty.what} {line.duty.about}") for word in words)
        ]


class SiteSearch(forms.Form):
    """What somebody looks for in the whole site, or in a place."""

    q = forms.CharField(label=_("Look for"), required=False, max_length=200)
    tipo = forms.CharField(required=False, widget=forms.HiddenInput)

    def __init__(self, data: Any, *, kinds: Container[str]) -> None:
        super().__init__(data)
        self.is_valid()
        tipo = self.cleaned_data.get("tipo", "")
        self.text: str = self.cleaned_data.get("q", "").replace("\0", "")
        self.kind: str = tipo if tipo in kinds else ""


class SynonymsForm(RefusableForm):
    """The words that a place teaches its search."""

    lines = forms.CharField(
        label=_("Synonyms, one on each line"),
        help_text=_(
            "What people type, the sign =, and what to look for: a topic or the name of a section. "
            "For example: tram, subway = public transport"
        ),
        required=False,
        max_length=20_000,
        widget=forms.Textarea({"rows": 12}),
    )


class QuickSelect(forms.Select):
    """A select without groups, written at once: Django renders two templates for each of its options."""

    def render(self, name: str, value: Any, attrs: Any = None, renderer: Any = None) -> SafeString:
        rows = ((key, " selected" if key == (value or "") else "", words) for key, words in self.choices)
        options = format_html_join("", '<option value="{}"{}>{}</option>', rows)
        return format_html('<select name="{}"{}>{}</select>', name, flatatt(attrs or {}), options)


class PlaceSearch(forms.Form):
    """Which places somebody wants to see."""

    lugar = forms.CharField(label=_("Name of the state or municipality"), required=False, max_length=120)
    estado = forms.ChoiceField(label=_("State of the Republic"), required=False, widget=QuickSelect)

    def __init__(self, data: Any, *, states: Iterable[str]) -> None:
        super().__init__(data)
        choices = [("", _("The whole country")), *((key, name_state(key)) for key in states)]
        self.fields["estado"].choices = choices  # type: ignore[attr-defined]
        self.is_valid()
        self.asked = {name: value for name, value in self.cleaned_data.items() if value}
        self.query = f"?{urlencode(self.asked)}" if self.asked else ""


class LateSearch(PlaceSearch):
    """Which late commitments somebody wants to see, and in what order."""

    field_order = ("q", "estado", "lugar")
    error_title = _("This filter was not applied. Correct it:")

    q = forms.CharField(label=_("Words of the commitment"), required=False, max_length=120)
    institucion = forms.CharField(
        label=_("Responsible institution"),
        help_text=_("For the commitment, or for one of its overdue milestones. Enter its name or its initials."),
        required=False,
        max_length=200,
    )
    plan = forms.CharField(label=_("Name of the plan"), required=False, max_length=200)
    dias = NumberField(
        is_whole=True, signs="", label=_("Minimum days overdue"), required=False, min_value=0, max_value=36_500
    )
    orden = forms.ChoiceField(
        label=_("What comes first"),
        widget=QuickSelect,
        required=False,
        choices=[
            ("", _("The longest delay")),
            ("reciente", _("The newest delay")),
            ("lugar", _("By government, from A to Z")),
        ],
    )


class SpanForm(forms.Form):
    """From which day to which, both included; either may be left open."""

    desde = forms.DateField(label=_("From the day"), required=False, widget=_DAY, validators=_YEARS)
    hasta = forms.DateField(label=_("To the day"), required=False, widget=_DAY, validators=_YEARS)

    def clean(self) -> None:
        """Refuse a span that ends before it begins."""
        first, last = self.cleaned_data.get("desde"), self.cleaned_data.get("hasta")
        if first and last and last < first:
            self.add_error("hasta", _("The last day cannot come before the first."))


class CoverForm(RefusableForm):
    """The picture of an event, a consultation or a call."""

    upload = forms.FileField(
        label=_("Picture"),
        help_text=_("JPG, PNG, WebP or HEIC, wider than high. Only a small copy of its middle is kept."),
        widget=forms.FileInput(attrs={"accept": PICTURES}),
    )
    alt = forms.CharField(
        label=_("What it shows"), help_text=_("For people who cannot see it."), max_length=TITLE_LENGTH
    )
    credit = forms.CharField(label=_("Who made it"), max_length=CREDIT_LENGTH)
    consent = forms.ChoiceField(label=_("The people in it"), choices=Consent.choices, widget=forms.RadioSelect)
    is_clean = forms.BooleanField(label=_("I looked at it: it shows nobody's documents, address or private telephone"))

    def clean_upload(self) -> Any:
        """Make the picture small, before anything is locked."""
        try:
            return shrink_picture(self.cleaned_data["upload"], COVER_BYTES)
        except Refused as refused:
            raise forms.ValidationError(str(refused)) from refused

    @property
    def arguments(self) -> dict[str, Any]:
        """What `set_cover` takes."""
        return {"values": self.cleaned_data}
