"""What people write about calls."""

from __future__ import annotations

from datetime import UTC, date, datetime, time
from typing import Any
from zoneinfo import ZoneInfo

from django import forms
from django.core.validators import MaxValueValidator, MinValueValidator, URLValidator
from django.utils.translation import gettext_lazy as _

from tequio.kit.clock import today
from tequio.kit.text import split_points
from tequio.kit.when import EARLIEST, LATEST
from tequio.people.policies import offer_institutions
from tequio.people.queries import Request
from tequio.people.vocab import Sector
from tequio.practices.models import Call
from tequio.practices.vocab import LIMITED, LONGEST_LINE, LONGEST_TEXT, RULES, WORDS, YEARS, Component, Maturity
from tequio.web.fields import DayInput, NumberField, list_box
from tequio.web.forms import RefusableForm, posted, question_long_period, reason_field

_POINTS = ("considerations", "objectives", "bases")
_USUAL_CALL, _USUAL_EXTENSION = 45, 15  # days
_LINES = _("One on each line.")


def ask_day(label: Any, **more: Any) -> forms.DateField:
    """Return a field for a day that a calendar can hold."""
    wrong = _("Check the year.")
    bounds = [MinValueValidator(date(EARLIEST, 1, 1), wrong), MaxValueValidator(date(LATEST, 1, 1), wrong)]
    return forms.DateField(label=label, widget=DayInput(), validators=bounds, **more)


def ask_text(label: Any, rows: int = 4, **more: Any) -> forms.CharField:
    """Return a box that the browser never cuts: what is too long comes back whole, with its error."""
    field = forms.CharField(label=label, widget=forms.Textarea(attrs={"rows": rows}), max_length=LONGEST_TEXT, **more)
    del field.widget.attrs["maxlength"]
    return field


def ask_several(label: Any, choices: Any, **more: Any) -> forms.MultipleChoiceField:
    """Return boxes to tick."""
    return forms.MultipleChoiceField(label=label, choices=choices, widget=forms.CheckboxSelectMultiple, **more)


def _ask_second(label: Any, initial: time) -> forms.TimeField:
    widget = forms.TimeInput(attrs={"type": "time", "step": "1"}, format="%H:%M:%S")
    return forms.TimeField(label=label, initial=initial, widget=widget)


def _join_instant(said: dict[str, Any], name: str, zone: str) -> datetime:
    return datetime.combine(said[f"{name}_at"], said[f"{name}_time"], ZoneInfo(zone)).astimezone(UTC)


class CallForm(RefusableForm):
    """All of a draft; of a public call, what a correction may change."""

    NEEDED = ("guide_url",)

    title = forms.CharField(label=_("Title"), max_length=LONGEST_LINE)
    convener: Any = forms.ModelChoiceField(None, label=_("Who calls it"), empty_label=_("Choose one…"))
    legal_basis = ask_text(_("Legal basis"), 3, required=False)
    considerations = ask_text(_("Considerations"), help_text=_LINES, required=False)
    objective = ask_text(_("General objective"), 3)
    objectives = ask_text(_("Specific objectives"), help_text=_LINES, required=False)
    bases = ask_text(_("Rules of the call"), 10, help_text=_("One on each line. They are numbered for you."))
    contact = forms.CharField(
        label=_("Where to ask"),
        help_text=_("An office and its hours, never a person."),
        widget=list_box(2),
        max_length=1000,
    )
    guide_title = forms.CharField(
        label=_("Guide for applicants"),
        help_text=_("If you name one, give its link too."),
        max_length=LONGEST_LINE,
        required=False,
    )
    guide_url = forms.URLField(
        label=_("Link to the guide"),
        help_text=_("Needed only if you name a guide."),
        assume_scheme="https",
        max_length=500,
        required=False,
        validators=[URLValidator(["https", "http"])],
    )
    opens_at = ask_day(_("Opening date"))
    opens_time = _ask_second(_("Opening time"), time())
    closes_at = ask_day(_("Closing date"))
    closes_time = _ask_second(_("Closing time"), time(23, 59, 59))
    is_extensible = forms.BooleanField(
        label=_("It may be extended"),
        help_text=_("If you publish it without this, nobody can ever extend it."),
        required=False,
    )
    jury_by = ask_day(_("The jury is public by"), required=False)
    results_by = ask_day(_("The results are public by"))
    ceremony_on = ask_day(_("Day of the ceremony"), required=False)
    ceremony = forms.CharField(label=_("Where the ceremony is held"), max_length=LONGEST_LINE, required=False)
    winners = NumberField(label=_("Winning practices"), min_value=1, max_value=10, is_whole=True)
    mentions = NumberField(label=_("Honourable mentions"), min_value=0, max_value=10, is_whole=True)
    began_from = ask_day(_("Practices that began from"), required=False)
    began_until = ask_day(_("Practices that began until"), required=False)
    sectors = ask_several(_("Sectors that may apply"), Sector.choices)
    stages = ask_several(_("Stages that are accepted"), Maturity.choices)
    components = ask_several(_("Components that a practice must have"), Component.choices, required=False)
    needs_partners = forms.BooleanField(label=_("It must say which sectors took part"), required=False)
    needs_evidence = forms.BooleanField(label=_("It must come with evidence"), required=False)
    tolerance = NumberField(
        label=_("Tolerance over the limits, in percent"),
        help_text=_("With 0, no extra characters are accepted. Any tolerance is published."),
        min_value=0,
        max_value=50,
        is_whole=True,
        signs="%",
    )

    def __init__(self, request: Request, call: Call | None = None) -> None:
        self.zone = request.jurisdiction.time_zone
        year = today(self.zone).year
        self.call = call or Call(began_from=date(year - YEARS + 1, 1, 1), began_until=date(year, 12, 31))
        super().__init__(posted(request), initial=self.read_initial())
        offered = self.call.keep_offered(offer_institutions(request.actor, request.jurisdiction).existing())
        self.fields["convener"].queryset = offered  # type: ignore[attr-defined]
        self.fields["closes_time"].help_text = _("In local time.")
        for name, label in LIMITED.items():
            self.fields[f"limit_{name}"] = NumberField(
                label=label, initial=self.call.limits[name], min_value=50, max_value=10_000, is_whole=True
            )
        if self.call.is_public:
            self.fields = {name: self.fields[name] for name in WORDS} | {"reason": reason_field()}
        if call:
            self.fields["revision"] = forms.IntegerField(widget=forms.HiddenInput, initial=call.revision)

    def clean(self) -> None:
        """Ask about a call that is unusually long: once it is public, it cannot be shortened."""
        question_long_period(self, since=self.cleaned_data.get("opens_at"), usual=_USUAL_CALL, name="closes_at")

    @property
    def headed(self) -> list[tuple[Any, Any]]:
        """Each field, with the heading above it if it has one."""
        headings = {
            "opens_at": _("Calendar"),
            "winners": _("What is awarded"),
            "began_from": _("What may be put forward"),
            "tolerance": _("Limits, in characters"),
        }
        return [(headings.get(name), self[name]) for name in self.fields]

    def read_initial(self) -> dict[str, Any]:
        """Return what the form shows of its call."""
        shown = {name: getattr(self.call, name) for name in (*WORDS, *RULES)}
        for name in ("opens", "closes") if self.call.pk else ():
            local = self.call.on_its_clock(shown[f"{name}_at"])
            shown |= {f"{name}_at": local.date(), f"{name}_time": local.time()}
        return shown | {name: "\n".join(shown[name]) for name in _POINTS} | {"convener": self.call.convener_id}

    @property
    def arguments(self) -> dict[str, Any]:
        """What the call says; of one that is there already, which revision changes and why."""
        said = self.cleaned_data
        values = said | {name: split_points(said[name]) for name in _POINTS}
        if not self.call.is_public:
            values |= {f"{name}_at": _join_instant(said, name, self.zone) for name in ("opens", "closes")}
            values["limits"] = {name: said[f"limit_{name}"] for name in LIMITED}
        return {"values": values} | {name: said[name] for name in ("revision", "reason") if name in said}


class ExtensionForm(RefusableForm):
    """Until when a call is extended, and why."""

    closes_at = ask_day(_("Closing date"))
    closes_time = _ask_second(_("Closing time"), time(23, 59, 59))
    results_by = ask_day(_("The results are public by"))
    reason = reason_field()

    def __init__(self, data: Any, *, call: Call) -> None:
        super().__init__(data, initial={"results_by": call.results_by})
        self.zone, self.closes_on = call.time_zone, call.on_its_clock(call.closes_at).date()

    def clean(self) -> None:
        """Ask about an extension that is unusually long."""
        question_long_period(self, since=self.closes_on, usual=_USUAL_EXTENSION, name="closes_at")

    @property
    def arguments(self) -> dict[str, Any]:
        """The new closing, by the call's own clock."""
        said = self.cleaned_data
        return {
            "closes_at": _join_instant(said, "closes", self.zone),
            "results_by": said["results_by"],
            "reason": said["reason"],
        }
