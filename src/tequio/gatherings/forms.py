"""What people write about gatherings."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any

from django import forms
from django.forms import BaseFormSet, formset_factory
from django.http import QueryDict
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.gatherings.models import Gathering, Lesson
from tequio.gatherings.queries import Host, describe_move
from tequio.gatherings.vocab import (
    COUNTED_SECTORS,
    COUNTS,
    FOR_SERVANTS,
    LONGEST_LINE,
    LONGEST_TITLE,
    MINUTE,
    MOMENTS,
    MOST_PEOPLE,
    PLACE_NEEDED,
    REPORT_NAMES,
    Kind,
    LessonKind,
    Presence,
)
from tequio.kit.clock import now
from tequio.kit.when import when
from tequio.people.models import Institution, Jurisdiction
from tequio.web.fields import DayInput, NumberField, WhenField, list_box
from tequio.web.forms import RefusableForm, ValuesForm, add_blank_rows, reason_field

MORE_LINES, MOST_LINES = 4, 100
_LONG = forms.Textarea(attrs={"rows": 4})


class GatheringForm(RefusableForm):
    """When, where and what for."""

    kind = forms.ChoiceField(label=_("What people meet for"), choices=Kind.choices)
    title = forms.CharField(label=_("Title"), max_length=LONGEST_TITLE)
    on = WhenField(label=_("Day"), help_text=_("For example, 14/12/2023; or 12/2023 if only the month is known."))
    hours = forms.CharField(
        label=_("Hours"), max_length=60, required=False, help_text=_("For example, 10:00 to 12:00.")
    )
    presence = forms.ChoiceField(
        label=_("How people take part"),
        choices=[("", _("According to the venue and the link")), *Presence.choices],
        required=False,
    )
    venue = forms.CharField(label=_("Place"), max_length=LONGEST_LINE, required=False, help_text=PLACE_NEEDED)
    url = forms.URLField(label=_("Link to take part remotely"), assume_scheme="https", max_length=500, required=False)
    region = forms.CharField(
        label=_("Region"), max_length=LONGEST_TITLE, required=False, help_text=_("If it is the meeting of a region.")
    )
    accessibility = forms.CharField(
        label=_("Accessibility of the venue"),
        max_length=LONGEST_LINE,
        required=False,
        help_text=_("Ramps, sign language, captions, transport, care of children."),
    )
    purpose = forms.CharField(label=_("What for"), required=False, widget=_LONG)
    convener = forms.ModelChoiceField(Institution.objects.none(), label=_("Who calls it"), required=False)
    is_for_servants = forms.BooleanField(label=_("Only for public servants"), required=False, help_text=FOR_SERVANTS)
    on_implementation = forms.BooleanField(
        label=_("It is about how the action plan is being carried out"),
        required=False,
        help_text=_("Once it is reported with civil society present, it counts for the minimum requirements."),
    )

    def __init__(
        self,
        *args: Any,
        jurisdiction: Jurisdiction,
        gathering: Gathering | None = None,
        like: Gathering | None = None,
        **kwargs: Any,
    ) -> None:
        if start := gathering or like:
            names = ("kind", "title", "hours", "venue", "url", "accessibility", "purpose", "convener")
            more = ("presence", "region", "on_implementation", "is_for_servants")
            day: dict[str, Any] = {"on": when(start.on, start.precision)} if gathering else {"url": ""}
            kwargs["initial"] = {name: getattr(start, name) for name in (*names, *more)} | day
        super().__init__(*args, **kwargs)
        self.gathering, self.question = gathering, ""
        for name in ("venue", "url"):
            self.fields[name].is_needed = True  # type: ignore[attr-defined]
        field = self.fields["convener"]
        assert isinstance(field, forms.ModelChoiceField)  # noqa: S101 - declared above
        field.queryset = Institution.objects.listed().filter(jurisdiction=jurisdiction).order_by("name")
        if gathering is not None:
            self.fields["revision"] = forms.IntegerField(widget=forms.HiddenInput, initial=gathering.revision)
        if gathering is not None and gathering.is_public:
            self.fields["reason"] = reason_field()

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
        """What was written, with how exact the day is; of what is there already, which revision changes and why."""
        said = self.cleaned_data["on"]
        values = self.cleaned_data | {"on": said.on, "precision": said.precision}
        return {"values": values} | {name: values[name] for name in ("revision", "reason") if name in values}


class ReportForm(RefusableForm):
    """What happened, as a whole."""

    summary = forms.CharField(label=_("What happened"), required=False, widget=forms.Textarea(attrs={"rows": 6}))
    parties = forms.CharField(
        label=_("Who met"),
        required=False,
        widget=list_box(3),
        help_text=_("One body, institution or organisation on each line; no persons."),
    )
    decisions = forms.CharField(
        label=_("What was decided"), required=False, widget=_LONG, help_text=_("One decision on each line.")
    )
    practices = forms.CharField(
        label=_("Practices that were shared"),
        required=False,
        widget=_LONG,
        help_text=_("One on each line, with the institution that told of it."),
    )
    links = forms.CharField(
        label=_("Photographs, recordings and documents"),
        required=False,
        widget=list_box(4),
        help_text=_("One link on each line. Say in the title of each picture whose work it is."),
    )

    def __init__(self, *args: Any, gathering: Gathering, host: Host | None = None, **kwargs: Any) -> None:
        kwargs["initial"] = {name: said for name in ("summary", "links", *MINUTE) if (said := getattr(gathering, name))}
        super().__init__(*args, **kwargs)
        if host:
            self.fields |= host.list_fields()
            if not gathering.decisions:
                del self.fields["decisions"]
        if gathering.kind == Kind.DIALOGUE:
            self.fields["summary"].label = gathering.report_name
        elif not gathering.practices:
            del self.fields["practices"]
        self.fields["revision"] = forms.IntegerField(widget=forms.HiddenInput, initial=gathering.revision)
        if gathering.is_reported:
            self.fields["reason"] = reason_field()

    @property
    def arguments(self) -> dict[str, Any]:
        """What was written, with the lists of the minute together."""
        said = self.cleaned_data
        minute = {name: said[name] for name in MINUTE if name in said}
        return {name: value for name, value in said.items() if name not in minute} | {"minute": minute}


class AttendanceForm(forms.Form):
    """How many people of one sector took part."""

    sector = forms.ChoiceField(label=_("Sector"), choices=COUNTED_SECTORS, widget=forms.HiddenInput)
    women = NumberField(label=_("Women"), required=False, min_value=0, max_value=MOST_PEOPLE, is_whole=True)
    men = NumberField(label=_("Men"), required=False, min_value=0, max_value=MOST_PEOPLE, is_whole=True)
    other = NumberField(label=_("Another identity"), required=False, min_value=0, max_value=MOST_PEOPLE, is_whole=True)
    unsaid = NumberField(
        label=pgettext_lazy("sex", "Not broken down"), required=False, min_value=0, max_value=MOST_PEOPLE, is_whole=True
    )

    @property
    def sector_label(self) -> Any:
        """The words of the sector of this line."""
        return COUNTED_SECTORS.get(self["sector"].value(), "")


class MomentForm(forms.Form):
    """A part of what happened."""

    title = forms.CharField(label=_("Moment"), max_length=LONGEST_TITLE, required=False)
    text = forms.CharField(label=_("What was said"), required=False, widget=forms.Textarea(attrs={"rows": 3}))


class LessonRowForm(forms.Form):
    """Something that everybody takes away."""

    NEEDED = ("kind",)

    pk = forms.IntegerField(required=False, widget=forms.HiddenInput)
    kind = forms.ChoiceField(label=_("What it is"), choices=LessonKind.choices, required=False)
    text = forms.CharField(label=_("What"), required=False, widget=forms.Textarea(attrs={"rows": 2}))
    addressee = forms.CharField(label=_("For whom"), max_length=LONGEST_TITLE, required=False)


class TaskRowForm(forms.Form):
    """Something that an institution took upon itself."""

    text = forms.CharField(label=_("What has to be done"), widget=forms.Textarea(attrs={"rows": 2}))
    owner = forms.ChoiceField(label=_("Who has to see to it"))
    due_on = forms.DateField(label=_("By when"), required=False, widget=forms.DateInput(attrs={"type": "date"}))

    def __init__(self, *args: Any, owners: Mapping[str, Institution], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.owners = owners
        field: Any = self.fields["owner"]
        field.choices = [("", "—"), *((key, one.name) for key, one in owners.items())]

    def clean_owner(self) -> Institution:
        """Return the institution that was chosen."""
        return self.owners[self.cleaned_data["owner"]]


class LessonForm(ValuesForm):
    """Something learned that no gathering said."""

    kind = forms.ChoiceField(label=_("What it is"), choices=LessonKind.choices)
    text = forms.CharField(label=_("What"), widget=_LONG)
    source = forms.CharField(label=_("Where it comes from"), max_length=LONGEST_TITLE)
    addressee = forms.CharField(label=_("For whom"), max_length=LONGEST_TITLE, required=False)
    said_on = WhenField(label=_("Day"), required=False)

    def clean_said_on(self) -> date | None:
        """Return the day, or the first of the month or year."""
        said = self.cleaned_data["said_on"]
        return said.on if said else None


class LessonCorrectionForm(LessonForm):
    """The words of a lesson, for whoever `may_reword` it, and what was done about it."""

    outcome = forms.CharField(label=_("What was done"), widget=_LONG)
    reason = reason_field()

    def __init__(self, data: Any, *, lesson: Lesson, may_reword: bool) -> None:
        super().__init__(data, initial=vars(lesson) | {"said_on": when(lesson.said_on, "day"), "reason": ""})
        asked = [*(LessonForm.base_fields if may_reword else ()), *(["outcome"] if lesson.settled_on else []), "reason"]
        self.fields = {name: self.fields[name] for name in asked}

    @property
    def arguments(self) -> dict[str, Any]:
        """What was written, and why."""
        return {"values": self.cleaned_data, "reason": self.cleaned_data["reason"]}


class AssignForm(RefusableForm):
    """Who has to see to a recommendation, and by when."""

    owner = forms.ModelChoiceField(Institution.objects.none(), label=_("Who has to see to it"))
    due_on = forms.DateField(label=_("By when"), required=False, widget=DayInput())

    def __init__(self, *args: Any, lesson: Lesson, **kwargs: Any) -> None:
        kwargs.setdefault("initial", {"owner": lesson.owner_id, "due_on": lesson.due_on})
        super().__init__(*args, **kwargs)
        field = self.fields["owner"]
        assert isinstance(field, forms.ModelChoiceField)  # noqa: S101 - declared above
        field.queryset = (
            Institution.objects.listed()
            .existing(lesson.owner_id)
            .filter(jurisdiction=lesson.jurisdiction_id)
            .order_by("name")
        )


class SettleForm(RefusableForm):
    """What was done about a recommendation."""

    outcome = forms.CharField(label=_("What was done"), widget=_LONG, help_text=_("It is published."))


Attendances = formset_factory(AttendanceForm, extra=0, max_num=len(COUNTED_SECTORS), validate_max=True)
Moments = formset_factory(MomentForm, extra=2, max_num=40)
Lessons = formset_factory(LessonRowForm, extra=MORE_LINES, max_num=MOST_LINES)
Tasks = formset_factory(TaskRowForm, extra=MORE_LINES, max_num=MOST_LINES)


def report_data(data: QueryDict) -> QueryDict | None:
    """Return what was typed in a report, if anything, with more empty lines in the table that asked for them."""
    if "more" in data:
        return add_blank_rows(data, str(data["more"]), more=MORE_LINES, most=MOST_LINES)
    return data or None


def rows_of(
    gathering: Gathering, data: Any, offered: Mapping[str, Any] | None = None
) -> tuple[BaseFormSet[Any], BaseFormSet[Any], BaseFormSet[Any]]:
    """Return the three tables of a report, with what is there or `offered`; a new one has the usual moments."""
    counted = {row.sector: {name: getattr(row, name) for name in COUNTS} for row in gathering.attendance.all()}
    counted = counted or dict(offered or {})
    attendance = [{"sector": sector} | counted.get(sector, {}) for sector in COUNTED_SECTORS]
    moments = [{"title": one.title, "text": one.text} for one in gathering.moments.all()]
    if not moments and gathering.kind == Kind.ACCOUNTABILITY and not gathering.is_reported:
        moments = [{"title": str(title), "text": ""} for title in MOMENTS]
    lessons = [
        {"pk": one.pk, "kind": one.kind, "text": one.text, "addressee": one.addressee}
        for one in gathering.lessons.all()
    ]
    return (
        Attendances(data, initial=attendance, prefix="personas"),
        Moments(data, initial=moments, prefix="momentos"),
        Lessons(data, initial=lessons, prefix="lecciones"),
    )


def task_rows(gathering: Gathering, data: Any) -> list[BaseFormSet[Any]]:
    """Return the table for new tasks, if a gathering is of a kind that has them and the page that was sent had it."""
    if gathering.kind not in (*REPORT_NAMES, Kind.WORKSHOP) or (data and "tareas-TOTAL_FORMS" not in data):
        return []
    listed = Institution.objects.listed().filter(jurisdiction=gathering.jurisdiction_id).order_by("name")
    return [Tasks(data, prefix="tareas", form_kwargs={"owners": {str(one.pk): one for one in listed}})]
