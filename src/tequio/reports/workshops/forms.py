"""The form in which a workshop is reported, and the yes to its report."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.files.vocab import CREDIT_LENGTH, Licence
from tequio.gatherings.vocab import COUNTED_SECTORS, COUNTS, MOST_PEOPLE, UNSORTED
from tequio.kit.policy import Refused
from tequio.kit.text import split_points
from tequio.people.vocab import Sector
from tequio.reports.vocab import KINDS, LONGEST_PASSAGE
from tequio.reports.workshops.queries import Answers
from tequio.reports.workshops.vocab import CHAPTERS, KIND, LONGEST_SUMMARY, MOST_LINES
from tequio.web.editor import RichTextarea
from tequio.web.fields import NumberField, list_box
from tequio.web.forms import RefusableForm, reason_field

_SEXES = dict(
    zip(COUNTS, (_("Women"), _("Men"), _("Another identity"), pgettext_lazy("sex", "Not broken down")), strict=True)
)


def _ask_lines(label: Any, help_text: Any, rows: int) -> forms.CharField:
    return forms.CharField(
        label=label, help_text=help_text, widget=list_box(rows), max_length=LONGEST_PASSAGE, required=False
    )


class ReportForm(RefusableForm):
    """All that the site does not know. Counts are asked if the door has none, or `by_sector` if somebody wishes."""

    summary = forms.CharField(
        label=_("What happened, in two or three sentences"),
        help_text=_("The workshop's page shows it too."),
        widget=forms.Textarea(attrs={"rows": 3}),
        max_length=LONGEST_SUMMARY,
        required=False,
    )
    parties = _ask_lines(_("Institutions that took part"), _("One on each line; no persons."), 4)
    recommendations = _ask_lines(_("Recommendations"), _("One recommendation on each line, in their order."), 4)
    links = _ask_lines(_("Links to recordings or documents"), _("One link on each line."), 2)
    credit = forms.CharField(label=_("Unit that writes the report"), max_length=CREDIT_LENGTH)
    licence = forms.ChoiceField(label=_("Licence"), choices=Licence.choices)
    seen = forms.CharField(widget=forms.HiddenInput)

    def __init__(self, data: Any, *, answers: Answers, by_sector: bool = False) -> None:
        said = answers.values
        super().__init__(data, initial=said | {"seen": answers.mark})
        for one in KINDS[KIND].chapters:
            if one["key"] in said.keys() & CHAPTERS:
                box = RichTextarea(attrs={"rows": 5}, has_headings=one["key"] == "course")
                asked = forms.CharField(label=_(one["prompt"]), widget=box, max_length=LONGEST_PASSAGE, required=False)
                self.fields[one["key"]] = asked
        self.sectors = self._choose_sectors(answers, by_sector)
        counts = said["counts"] or answers.door
        for sector in self.sectors:
            for name, label in _SEXES.items():
                self.fields[f"{sector}-{name}"] = NumberField(
                    label=f"{COUNTED_SECTORS[sector]}: {label}",
                    initial=counts.get(sector, {}).get(name) or None,
                    min_value=0,
                    max_value=MOST_PEOPLE,
                    is_whole=True,
                    required=False,
                )

    def _choose_sectors(self, answers: Answers, by_sector: bool) -> list[str]:
        if self.is_bound:
            return [one for one in COUNTED_SECTORS if any(f"{one}-{name}" in self.data for name in COUNTS)]
        if by_sector:
            return list(COUNTED_SECTORS)
        if (counts := answers.values["counts"]) or answers.door:
            return [one for one in COUNTED_SECTORS if one in counts]
        return [Sector.GOVERNMENT.value if answers.workshop.gathering.is_for_servants else UNSORTED]

    @property
    def count_rows(self) -> list[tuple[Any, list[tuple[Any, forms.BoundField]]]]:
        """Each sector that is asked for, with the heading and the field of each count."""
        return [
            (COUNTED_SECTORS[sector], [(label, self[f"{sector}-{name}"]) for name, label in _SEXES.items()])
            for sector in self.sectors
        ]

    @property
    def story(self) -> list[forms.BoundField]:
        """The fields in which it is told, in the order of the report."""
        return [self[name] for name in ("summary", *CHAPTERS, "recommendations") if name in self.fields]

    def clean(self) -> None:
        """Keep lists to a length that a page can show."""
        for name in ("parties", "recommendations", "links"):
            if len(split_points(self.cleaned_data.get(name, ""))) > MOST_LINES:
                self.add_error(name, _("Write at most %(n)s lines.") % {"n": MOST_LINES})

    def refuse(self, refusal: Refused) -> None:
        """Where somebody else was quicker, let the next save count."""
        super().refuse(refusal)
        if refusal.field == "seen":
            self.data = self.data.copy()  # type: ignore[attr-defined]
            self.data["seen"] = self.initial["seen"]

    @property
    def arguments(self) -> dict[str, Any]:
        """What was written, with the counts of the sectors that had people."""
        said = self.cleaned_data
        values = {name: one.replace("\r\n", "\n") for name, one in said.items() if isinstance(one, str)}
        rows = {sector: {name: int(said[f"{sector}-{name}"] or 0) for name in COUNTS} for sector in self.sectors}
        counts = {"counts": {sector: row for sector, row in rows.items() if any(row.values())}} if rows else {}
        return {"seen": values.pop("seen"), "values": values | counts}


class PublishForm(RefusableForm):
    """The yes to the report that was read; with its reason, where something that is public changes."""

    seen = forms.CharField(widget=forms.HiddenInput)

    def __init__(self, data: Any, *, answers: Answers) -> None:
        super().__init__(data, initial={"seen": answers.draft.preview.get("seen")})
        if answers.workshop.gathering.is_reported:
            self.fields["reason"] = reason_field()
            self.fields["reason"].required = bool(answers.report and answers.report.version)
