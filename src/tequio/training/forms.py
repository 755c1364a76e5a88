"""What people write about cycles, workshops and programmes."""

from __future__ import annotations

from typing import Any

from django import forms
from django.db.models import Q
from django.forms import BaseFormSet, formset_factory
from django.utils.translation import gettext_lazy as _

from tequio.gatherings.models import Gathering
from tequio.gatherings.queries import describe_move
from tequio.gatherings.vocab import FOR_SERVANTS, LONGEST_LINE, LONGEST_TITLE, PLACE_NEEDED, Presence
from tequio.kit.clock import now
from tequio.kit.when import when
from tequio.people.models import Institution, Jurisdiction
from tequio.people.vocab import Sector
from tequio.plans.models import Commitment
from tequio.training.models import Cycle, Stage, Workshop
from tequio.training.queries import workshop_of
from tequio.training.queries.cycles import name_stages
from tequio.training.queries.workshops import commitments_served, commitments_to_serve
from tequio.training.vocab import COLUMNS, FIRST_YEAR, LAST_YEAR, MOST_HOURS, MOST_SEGMENTS, SEGMENT, Activity
from tequio.web.fields import NumberField, WhenField, list_box
from tequio.web.forms import RefusableForm, ValuesForm, reason_field

MORE_ROWS = 3
_PROSE = forms.Textarea(attrs={"rows": 3})


def ask_line(label: Any, help_text: Any = "", longest: int = LONGEST_TITLE) -> forms.CharField:
    """Return a line of words that may stay empty."""
    return forms.CharField(label=label, help_text=help_text, max_length=longest, required=False)


def ask_about_change(thing: Any) -> dict[str, forms.Field]:
    """Return the fields of a change: which revision was seen and, of what is public, why."""
    seen: dict[str, forms.Field] = {"revision": forms.IntegerField(widget=forms.HiddenInput, initial=thing.revision)}
    return seen | ({"reason": reason_field()} if thing.is_public else {})


class DraftForm(ValuesForm):
    """Something that is a draft until a box is ticked, and from then on is corrected with a reason."""

    def __init__(self, *args: Any, thing: Any = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if thing:
            self.initial.update({name: value for name, value in vars(thing).items() if name in self.fields})
            self.fields |= ask_about_change(thing)
        if not (thing and thing.is_public):
            until = _("Until you publish, only coordination and facilitation see it.")
            self.fields["publish"] = forms.BooleanField(label=_("Publish on saving"), help_text=until, required=False)


class CycleForm(DraftForm):
    """A cycle and its stages."""

    title = forms.CharField(label=_("Title"), max_length=LONGEST_TITLE)
    year = NumberField(label=_("Year"), min_value=FIRST_YEAR, max_value=LAST_YEAR, is_whole=True)
    purpose = forms.CharField(label=_("What for"), required=False, widget=_PROSE, max_length=2000)
    stages = forms.CharField(label=_("Stages"), widget=list_box(4), help_text=_("One on each line, in their order."))

    def __init__(self, data: Any, *, cycle: Cycle | None) -> None:
        super().__init__(data, thing=cycle, initial={"stages": "\n".join(name_stages(cycle)) if cycle else ""})


class WorkshopForm(RefusableForm):
    """What, for whom, when and where."""

    activity = forms.ChoiceField(label=_("Kind of activity"), choices=Activity.choices)
    title = forms.CharField(label=_("Title"), max_length=LONGEST_TITLE)
    purpose = forms.CharField(label=_("Objective"), widget=_PROSE)
    audience = forms.CharField(label=_("For whom"), max_length=LONGEST_LINE)
    is_for_servants = forms.BooleanField(label=_("Only for public servants"), required=False, help_text=FOR_SERVANTS)
    on = WhenField(label=_("Day"), help_text=_("For example, 14/12/2023; or 12/2023 if only the month is known."))
    starts = forms.TimeField(
        label=_("Time at which it begins"), required=False, widget=forms.TimeInput({"type": "time"}, "%H:%M")
    )
    duration = NumberField(label=_("Duration in hours"), help_text=_("An hour and a half is 1.5."), signs="h")
    presence = forms.ChoiceField(label=_("How people take part"), choices=Presence.choices)
    venue = ask_line(_("Place"), PLACE_NEEDED, LONGEST_LINE)
    accessibility = ask_line(
        _("Accessibility of the venue"), _("Ramps, sign language, captions, transport, care of children."), LONGEST_LINE
    )
    url = forms.URLField(label=_("Link to take part remotely"), assume_scheme="https", max_length=500, required=False)
    region = ask_line(_("Region"), _("If it is the meeting of a region."))
    convener = forms.ModelChoiceField(Institution.objects.none(), label=_("Who calls it"), required=False)
    facilitator = ask_line(_("Unit that facilitates"), _("An area or an organisation, not a person."))
    university = ask_line(_("University that takes part"))
    stage = forms.ModelChoiceField(
        Stage.objects.none(), label=_("Cycle and stage"), required=False, to_field_name="public_id"
    )
    commitment = forms.ModelChoiceField(Commitment.objects.none(), label=_("Commitment that it serves"), required=False)
    is_outreach = forms.BooleanField(
        label=_("It makes open government and the ways to take part known"),
        required=False,
        help_text=_("Once it is reported, it counts for minimum requirement 3.2."),
    )
    on_implementation = forms.BooleanField(
        label=_("It is about how the action plan is being carried out"), required=False
    )

    def __init__(
        self,
        data: Any,
        *,
        place: Jurisdiction,
        gathering: Gathering | None = None,
        like: Workshop | None = None,
        **kwargs: Any,
    ) -> None:
        super().__init__(data, **kwargs)
        self.gathering, self.question = gathering, ""
        fields: Any = self.fields
        fields["venue"].is_needed = fields["url"].is_needed = True
        own = Q(pk__in=Workshop.objects.filter(gathering=gathering).values("stage"))
        stages = Stage.objects.filter(own | Q(cycle__is_withdrawn=False), cycle__jurisdiction=place)
        stages = stages.select_related("cycle")
        fields["stage"].queryset = stages.order_by("-cycle__year", "cycle_id", "order")
        fields["stage"].label_from_instance = lambda one: f"{one.cycle}: {one.order}. {one}"
        fields["convener"].queryset = Institution.objects.listed().filter(jurisdiction=place).order_by("name")
        fields["commitment"].queryset = commitments_to_serve(place)
        if gathering:
            self._start_from(gathering)
            self.fields |= ask_about_change(gathering)
        elif like:
            self._start_from(like.gathering)
            self.initial = {**self.initial, "on": None, "url": ""}  # a call's link is of its day

    def _start_from(self, met: Gathering) -> None:
        self.initial = {name: getattr(met, name) for name in self.fields if hasattr(met, name)} | {
            "on": when(met.on, met.precision),
            "presence": met.how_to_attend,
            "commitment": commitments_served(met).first(),
        }
        if workshop := workshop_of(met):
            self.initial |= {name: getattr(workshop, name) for name in COLUMNS} | {"duration": workshop.hours}

    def clean(self) -> dict[str, Any]:
        """Ask before people are told of another day."""
        day = self.cleaned_data.get("on")
        if self.gathering and day and (question := describe_move(self.gathering, day, now())):
            self.ask_first(question, _("Yes, change the date"))
            self.question = question
        return self.cleaned_data

    def asks_of_move(self) -> bool:
        """Tell whether it came back with its question, which already says who will be told."""
        errors = self.non_field_errors()  # cleaning asks the question
        return self.question in errors

    @property
    def arguments(self) -> dict[str, Any]:
        """What was written, with the duration in minutes."""
        said = dict(self.cleaned_data)
        change: dict[str, Any] = {name: said.pop(name) for name in ("revision", "reason") if name in said}
        said |= {"on": said["on"].on, "precision": said["on"].precision, "minutes": round(said["duration"] * 60)}
        return {"values": said, **change}


class SegmentForm(forms.Form):
    """A part of the programme."""

    title = forms.CharField(label=_("What is done"), max_length=LONGEST_TITLE)
    minutes = NumberField(
        label=_("Minutes it takes"), required=False, min_value=1, max_value=MOST_HOURS * 60, is_whole=True
    )
    position = NumberField(label=_("Position in the programme"), required=False)
    role = ask_line(_("Role of whoever speaks"))
    organisation = ask_line(_("Institution or organisation"))
    sector = forms.ChoiceField(label=_("Sector"), choices=[("", "—"), *Sector.choices], required=False)


Segments = formset_factory(SegmentForm, extra=MORE_ROWS, max_num=MOST_SEGMENTS, can_delete=True, can_delete_extra=False)


class ProgrammeForm(RefusableForm):
    """The whole programme: its parts are in `rows`."""

    def __init__(self, data: Any, *, workshop: Workshop) -> None:
        super().__init__(data)
        self.fields |= ask_about_change(workshop.gathering)
        kept = [{**row, "position": n} for n, row in enumerate(workshop.segments.values(*SEGMENT), start=1)]
        self.rows: BaseFormSet[Any] = Segments(data, initial=kept, prefix="partes")

    @property
    def arguments(self) -> dict[str, Any]:
        """The parts by their positions. One that was moved goes past the one that had its number."""
        placed = []
        for was, row in enumerate(self.rows, start=1):
            if (said := row.cleaned_data) and not said.get("DELETE"):
                now = was if said["position"] is None else said["position"]
                placed.append((now, now - was, said))
        return self.cleaned_data | {"rows": [one[2] for one in sorted(placed, key=lambda one: one[:2])]}
