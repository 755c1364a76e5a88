"""The forms of the programme."""

from __future__ import annotations

from typing import Any

from django import forms
from django.core.validators import URLValidator
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.gatherings.vocab import Presence
from tequio.lab.forms import WorkForm
from tequio.lab.programme import queries
from tequio.lab.programme.models import Team
from tequio.lab.programme.vocab import LONGEST_LINK, LONGEST_NAME, LONGEST_NOTE
from tequio.lab.vocab import LONGEST_LINE, LONGEST_SUMMARY
from tequio.people.queries import ask_needs_consent
from tequio.web.fields import DayInput, NumberField
from tequio.web.forms import PublicForm, RefusableForm
from tequio.web.ways import Link


def _make_box(label: Any, most: int = LONGEST_NOTE, **more: Any) -> forms.CharField:
    return forms.CharField(label=label, max_length=most, widget=forms.Textarea(attrs={"rows": 3}), **more)


class PartForm(WorkForm):
    """A work that belongs to another; where there is only one, it is chosen already."""

    NEEDED = ("venue",)

    ABOVE, MISSING = "programme", _("The coordination has to publish a programme first.")

    def __init__(self, data: Any, *, item: Any) -> None:
        super().__init__(data, item=item)
        self.offered = list(item.offer_rows(self.ABOVE).values_list("pk", flat=True)[:2])
        if len(self.offered) == 1:
            self.initial[self.ABOVE] = self.offered[0]

    def list_missing(self) -> list[Link]:
        """Say what must be there first."""
        return [] if self.offered else [Link(self.MISSING, reverse("lab:front", args=[self.item.jurisdiction.slug]))]


class TeamForm(PartForm):
    """A team. Each member chooses their own credit."""

    ABOVE, MISSING = "challenge", _("No call is open today.")
    KEPT = ("credit",)

    title = forms.CharField(label=_("Name of the team"), max_length=LONGEST_LINE)
    summary = _make_box(_("What problem do you want to solve, and with what data?"), LONGEST_SUMMARY)


class MentorForm(PartForm):
    """An offer of mentoring."""

    title = forms.CharField(
        label=_("What can you advise on?"),
        max_length=LONGEST_LINE,
        help_text=_("Your offer is public. Only the coordination and the teams that you advise see your email."),
    )
    summary = _make_box(_("Your experience"), LONGEST_SUMMARY)


class BookingForm(RefusableForm):
    """Some hours of a space."""

    on = forms.DateField(label=_("Day"), widget=DayInput)
    starts = forms.TimeField(label=_("Start time"), widget=forms.TimeInput({"type": "time"}))
    ends = forms.TimeField(label=_("End time"), widget=forms.TimeInput({"type": "time"}))
    people = NumberField(label=_("How many people will come"), is_whole=True, initial=1)
    needs = _make_box(
        _("Does anybody need support to take part?"),
        required=False,
        help_text=_(
            "For example, a ramp or sign language. Do not give names. Only the coordination reads it, and it is "
            "deleted 30 days after your visit."
        ),
    )
    needs_consent = ask_needs_consent()

    @property
    def arguments(self) -> dict[str, Any]:
        """What was written, without the box."""
        return {name: value for name, value in self.cleaned_data.items() if name != "needs_consent"}


class CancellationForm(RefusableForm):
    """Why somebody else's booking is cancelled."""

    reason = _make_box(_("Why?"), help_text=_("Only whoever booked reads it."))


class LinkForm(RefusableForm):
    """The way into a virtual room."""

    link = forms.URLField(
        label=_("Link to the virtual room"),
        max_length=LONGEST_LINK,
        assume_scheme="https",
        validators=[URLValidator(["https"], message=_("Paste the whole link: it begins with https://"))],
        help_text=_("Only those who book get it. If you change it, they get the new one by email."),
    )


class MemberForm(PublicForm):
    """What somebody tells a team."""

    UNSCREENED = ("note",)

    name = forms.CharField(label=_("Your name or nickname"), max_length=LONGEST_NAME)
    presence = forms.ChoiceField(label=_("Way of taking part"), choices=Presence.choices, widget=forms.RadioSelect)
    note = _make_box(_("What you would like to contribute"), required=False)
    is_credited = forms.BooleanField(
        label=_("Publish my name in the team's credits"),
        required=False,
        help_text=_("The coordination reviews it first. You can take it back at any time."),
    )


class MentoringForm(RefusableForm):
    """Who will advise a team."""

    def __init__(self, data: Any, *, team: Team) -> None:
        super().__init__(data)
        offered = queries.offer_mentors(team).order_by("title", "pk")
        field: Any = forms.ModelChoiceField(offered, label=_("Offer of mentoring"), empty_label=_("Choose one…"))
        field.label_from_instance = lambda one: " · ".join(filter(None, [one.title, one.credit]))
        self.fields["mentor"] = field


class WeekForm(forms.Form):
    """Which days of the agenda are shown."""

    desde = forms.DateField(label=_("First day"), widget=DayInput)
