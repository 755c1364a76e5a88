"""The forms of requests for information."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from typing import Any

from django import forms
from django.conf import settings
from django.utils.timezone import localtime
from django.utils.translation import gettext_lazy as _

from tequio.diagnostics.requests.models import RequestAddressee, RequestReport, RequestTally, RequestTopic
from tequio.diagnostics.requests.queries.counting import count_period, list_topics
from tequio.diagnostics.requests.vocab import FIELDS, IN_TOTAL, LEFT_OUT, Matching
from tequio.diagnostics.vocab import LONGEST_LINE, LONGEST_TEXT, LONGEST_TOPIC
from tequio.kit.days import write_digits
from tequio.kit.text import fold
from tequio.people.models import Jurisdiction
from tequio.people.queries import institutions_of
from tequio.plans.models import Commitment
from tequio.plans.vocab import State
from tequio.web.fields import NumberField, WhenField, list_box
from tequio.web.forms import UNKEPT, RefusableForm, reason_field
from tequio.web.templatetags.tequio import moment, thousands


class ExportForm(RefusableForm):
    """An export of the national platform, or an office's own register."""

    def __init__(self, *args: Any, place: Jurisdiction | None = None) -> None:
        super().__init__(*args)
        says = _(
            "CSV, Excel, JSON or a zip of them, of up to %(most)s MB. Is yours larger? Right-click it, compress it "
            "and upload the zip. If it still does not fit, download shorter periods and import them one by one: they "
            "add up, and nothing counts twice."
        )
        self.fields[UNKEPT] = forms.FileField(label=_("File"), help_text=says % {"most": settings.FILES_LIMIT >> 20})
        if place:
            self.fields["institution"] = _ask_institution(place)

    def clean(self) -> None:
        """Refuse a file of which only the beginning was taken in."""
        if UNKEPT in self.cleaned_data and self.cleaned_data[UNKEPT].size > settings.FILES_LIMIT:
            self.add_error(UNKEPT, _("This file is too large. Pack it as a zip, or export a shorter period."))

    @property
    def arguments(self) -> dict[str, Any]:
        """The file, and whose it is."""
        return {"file": self.cleaned_data[UNKEPT], "institution": self.cleaned_data.get("institution", "")}


class ColumnsForm(RefusableForm):
    """Which column holds each field, or only whose the requests are. Columns travel by their number."""

    def __init__(self, data: Any, place: Jurisdiction, question: Matching) -> None:
        super().__init__(data, initial={"institution": question.institution})
        self.question, is_short = question, question.missing == ["addressee"]
        numbers = {heading: str(number) for number, heading in enumerate(question.headings)}
        for name in ["addressee"] if is_short else ["folio", "day", "text", "kind", "addressee"]:
            is_needed = name not in ("addressee", "kind")
            self.fields[name] = forms.TypedChoiceField(
                label=_("Column for “%(field)s”") % {"field": FIELDS[name]},
                choices=[("", _("Choose a column") if is_needed else _("The file has none"))]
                + [(number, heading) for heading, number in numbers.items()],
                coerce=lambda number: question.headings[int(number)],
                initial=numbers.get(question.columns.get(name, "")),
                required=is_needed,
            )
        self.fields["institution"] = _ask_institution(place, is_lacking="addressee" in question.missing)
        if is_short:
            self.NEEDED = ("institution",)
            self.order_fields(["institution"])

    def clean(self) -> None:
        """Take each column once, and no file without its institution."""
        said, taken = self.cleaned_data, set()
        if "addressee" in self.question.missing and not said.get("addressee") and not said.get("institution"):
            self.add_error("institution", _("Choose the institution, or the column that names it."))
        for name, heading in self.arguments["matching"].columns.items():
            if heading and heading in taken and name in self.fields:
                self.add_error(name, _("You chose this column twice. Choose another."))
            taken.add(heading)

    @property
    def arguments(self) -> dict[str, Any]:
        """The answer. What was not asked stays as it was found."""
        said = self.question.columns | self.cleaned_data
        return {
            "matching": Matching(
                {name: said[name] for name in FIELDS if said.get(name) or name in self.question.columns},
                said.get("institution", ""),
            )
        }


class WordsForm(RefusableForm):
    """Words that may be kept of a request."""

    words = forms.CharField(
        label=_("Words and phrases"),
        help_text=_(
            "With commas between them. Accents, capitals and plurals make no difference. Never a person's name."
        ),
        widget=list_box(6),
        required=False,
        max_length=60_000,
    )

    def clean_words(self) -> list[str]:
        """Part them."""
        return re.split(r"[,;\n\t]", self.cleaned_data["words"])


class TopicForm(WordsForm):
    """A topic."""

    name = forms.CharField(label=_("Name"), max_length=LONGEST_TOPIC)
    field_order = ("name", "words")

    def __init__(self, data: Any, place: Jurisdiction, topic: RequestTopic) -> None:
        axes = topic.axes.all() if topic.pk else ()
        super().__init__(data, initial={"name": topic.name, "words": ", ".join(topic.words), "axes": axes})
        self.fields["words"].required = True
        offered = Commitment.objects.filter(
            plan__jurisdiction=place, plan__state=State.PUBLISHED, state=State.PUBLISHED
        ).select_related("plan")
        if offered.exists():
            self.fields["axes"] = forms.ModelMultipleChoiceField(
                offered,
                label=_("Axes or commitments that count it"),
                help_text=_("Whoever fills in their indicators sees how many such requests came since each began."),
                widget=forms.CheckboxSelectMultiple,
                required=False,
            )


class RemovalForm(RefusableForm):
    """What becomes of the words of a topic that goes."""

    def __init__(self, data: Any, topic: RequestTopic) -> None:
        super().__init__(data)
        self.fields["into"] = forms.ModelChoiceField(
            list_topics(topic.jurisdiction).exclude(pk=topic.pk),
            label=_("Topic that takes its words"),
            empty_label=_("None: only remove it"),
            required=False,
        )


class AddresseesForm(RefusableForm):
    """Which institution each of some names means."""

    def __init__(self, data: Any, place: Jurisdiction, named: Iterable[RequestAddressee]) -> None:
        super().__init__(data)
        choices: list[tuple[str, Any]] = [
            ("", _("Not decided: it counts only in the total")),
            (IN_TOTAL, _("Count it only in the total")),
            (LEFT_OUT, _("Do not count it: it belongs to another government")),
            *((one.public_id, one.name) for one in institutions_of(place, is_internal=True)),
        ]
        for one in named:
            said = LEFT_OUT if one.is_left_out else IN_TOTAL if one.is_decided else ""
            told = {"row": one.row, "day": moment(localtime(one.seen_in.begun_at))}
            self.fields[f"n{one.pk}"] = forms.ChoiceField(
                label=one.outline,
                help_text=_("Row %(row)s of the file imported on %(day)s.") % told,
                choices=choices,
                initial=one.institution.current.public_id if one.institution else said,
                required=False,
            )

    @property
    def arguments(self) -> dict[str, Any]:
        """Each decision, by the key of its name."""
        return {"decisions": {int(name[1:]): said for name, said in self.cleaned_data.items()}}


class ReportForm(RefusableForm):
    """A report, and the days that it counts."""

    title = forms.CharField(label=_("Title"), max_length=LONGEST_LINE)
    starts_on = WhenField(label=_("First day"), help_text=_("A day, a month or a year: 01/01/2024, 01/2024 or 2024."))
    ends_on = WhenField(label=_("Last day"), is_end=True)
    caveat = forms.CharField(
        label=_("What a reader should know"),
        help_text=_("Such as the day of the download, or which institutions are missing."),
        widget=forms.Textarea(attrs={"rows": 3}),
        max_length=LONGEST_TEXT,
        required=False,
    )

    def __init__(self, data: Any, place: Jurisdiction, report: RequestReport | None) -> None:
        super().__init__(data)
        self.place, self.report = place, report
        if report:
            days = {name: write_digits(getattr(report, name)) for name in ("starts_on", "ends_on")}
            self.initial = {"title": report.title, "caveat": report.caveat, "again": not report.is_public, **days}
            label = _("Count again, with the imports and topics of today")
            self.fields["again"] = forms.BooleanField(label=label, required=False)
            if report.is_public:
                self.fields["reason"] = reason_field()

    @property
    def arguments(self) -> dict[str, Any]:
        """What was written, and the count: it is made here, so that its action holds the database only a moment."""
        said = dict(self.cleaned_data)
        days, is_again = (said.pop("starts_on").on, said.pop("ends_on").last), said.pop("again", False)
        stays = self.report and not is_again and days == (self.report.starts_on, self.report.ends_on)
        return said | {"counted": None if stays else count_period(self.place, *days)}


class StaffForm(RefusableForm):
    """How many people answered requests in each institution of a report."""

    def __init__(self, data: Any, report: RequestReport) -> None:
        super().__init__(data)
        for key, name, tally in _name_tallies(report.tallies.all()):
            self.fields[f"s{key}"] = NumberField(
                label=name,
                help_text=_("Requests received: %(n)s.") % {"n": thousands(tally.received)},
                initial=tally.staff_words,
                min_value=0,
                max_digits=7,
                decimal_places=2,
                required=False,
            )
        if report.is_public:
            self.fields["reason"] = reason_field()

    @property
    def arguments(self) -> dict[str, Any]:
        """The staff, by the key of each institution."""
        said = dict(self.cleaned_data)
        return {"reason": said.pop("reason", ""), "staff": {int(name[1:]): count for name, count in said.items()}}


class RankingSearch(forms.Form):
    """Whose ranking is read; a wrong value asks for that of all."""

    def __init__(self, data: Any, tallies: Sequence[RequestTally]) -> None:
        super().__init__(data)
        named = {
            one.institution.public_id: (name, one) for _key, name, one in _name_tallies(tallies) if one.institution
        }
        choices = [("", _("All institutions")), *((key, name) for key, (name, _one) in named.items())]
        self.fields["institucion"] = forms.ChoiceField(label=_("Institution"), choices=choices, required=False)
        self.has_choice = bool(named)
        self.chosen = named.get(data.get("institucion"), ("", tallies[0]))[1]


def _ask_institution(place: Jurisdiction, *, is_lacking: bool = False) -> forms.ChoiceField:
    return forms.ChoiceField(
        label=_("Institution that received them"),
        help_text=_("For one office's own register: the rows that name no institution count for this one."),
        choices=[
            ("", _("Choose one from the directory") if is_lacking else _("The file says it")),
            *((one.name, one.name) for one in institutions_of(place, is_internal=True)),
        ],
        required=False,
    )


def _name_tallies(tallies: Iterable[RequestTally]) -> list[tuple[int, str, RequestTally]]:
    named = ((one.institution.pk, one.institution.name, one) for one in tallies if one.institution)
    return sorted(named, key=lambda one: fold(one[1]))
