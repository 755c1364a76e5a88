"""What people write when they follow a commitment: reports, evidence, reviews."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import Any

from django import forms
from django.conf import settings
from django.utils.text import Truncator, format_lazy
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.models import Version
from tequio.catalogue.queries.citing import name_version
from tequio.evidence.vocab import EvidenceKind, ReviewDecision
from tequio.files.models import File
from tequio.files.queries import list_unanswered_scans
from tequio.files.vocab import CONSENT_FIELD, CREDIT_LENGTH, SCAN_FIELD, TITLE_LENGTH, Licence
from tequio.kit.days import write_day
from tequio.plans.models import Milestone
from tequio.tracking.queries import day_of_undone_end
from tequio.tracking.vocab import Status
from tequio.web.fields import NumberField
from tequio.web.forms import RefusableForm

_DAY = forms.DateInput(attrs={"type": "date"}, format="%Y-%m-%d")


class QuickReportForm(RefusableForm):
    """How a milestone stands, in the row of a list."""

    SCREENED: tuple[str, ...] = ("note",)

    status = forms.ChoiceField(label=_("How it stands"), choices=Status.choices)
    value = NumberField(label=_("Value reached"), required=False, min_value=0, decimal_places=2, max_digits=14)
    happened_on = forms.DateField(
        label=_("When did it happen?"),
        help_text=_(
            "Leave empty for today. Any delay is counted up to this day, not the day of the report. The page shows "
            "both days."
        ),
        required=False,
        widget=_DAY,
    )
    note = forms.CharField(
        label=_("Note or reason"),
        help_text=_("It is public. If it is stuck, say what stops it."),
        required=False,
        widget=forms.Textarea(attrs={"rows": 3}),
    )
    note.is_needed = True  # type: ignore[attr-defined]  # if it is stuck, or was verified

    def __init__(self, *args: Any, milestone: Milestone, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if milestone.target:
            unit = {"target": f"{milestone.target.normalize():,f}", "unit": milestone.unit}
            self.fields["value"].help_text = _("The target is %(target)s %(unit)s.") % unit
        else:
            del self.fields["value"]


class ReportForm(QuickReportForm):
    """The same in the page of the milestone, with all statuses in sight and the day that was said before."""

    status = forms.ChoiceField(label=_("How it stands"), choices=Status.choices, widget=forms.RadioSelect)

    def __init__(self, *args: Any, milestone: Milestone, **kwargs: Any) -> None:
        super().__init__(*args, milestone=milestone, **kwargs)
        if day := day_of_undone_end(milestone):
            said = _("It had been reported as finished on %(day)s. If that day still holds, write it here.")
            self.fields["happened_on"].help_text = said % {"day": write_day(day)}


class PieceForm(RefusableForm):
    """A file or an address that proves something."""

    kind = forms.ChoiceField(label=_("What it is"), choices=EvidenceKind.choices)
    upload = forms.FileField(
        label=_("File"),
        required=False,
        help_text=format_lazy(
            _(
                "PDF, image (HEIC too), text, spreadsheet or word-processor file, of {limit} MB at most. Each file of "
                "a ZIP becomes a piece of evidence."
            ),
            limit=settings.FILES_LIMIT // 2**20,
        ),
    )
    url = forms.URLField(label=_("Or a link to it"), required=False, assume_scheme="https", max_length=500)
    upload.is_needed = url.is_needed = True  # type: ignore[attr-defined]  # one of the two
    title = forms.CharField(
        label=_("What it shows"),
        help_text=_("For somebody who cannot see it: this is also the text that a screen reader says."),
        max_length=TITLE_LENGTH,
    )
    consent = forms.ChoiceField(**CONSENT_FIELD)
    consent.is_needed = True  # type: ignore[attr-defined]  # of a picture
    credit = forms.CharField(label=_("Whose work it is"), max_length=CREDIT_LENGTH)
    licence = forms.ChoiceField(label=_("What others may do with it"), choices=Licence.choices)
    dated_on = forms.DateField(label=_("Date of the document"), required=False, widget=_DAY)


def build_version_field(versions: Sequence[Version]) -> forms.Field:
    """Return the field in which a published version of a dataset is chosen as evidence."""
    offered = {one.public_id: one for one in versions}
    return forms.TypedChoiceField(
        label=_("Or a dataset that you published"),
        help_text=_("The public record cites this exact version. Its licence is the dataset's."),
        choices=[("", _("None")), *((key, name_version(one)) for key, one in offered.items())],
        coerce=offered.get,
        empty_value=None,
        required=False,
    )


class EvidenceForm(PieceForm):
    """One piece that proves a milestone, as programs and pages of earlier releases send it."""

    value = NumberField(label=_("Value that it proves"), required=False, min_value=0, decimal_places=2, max_digits=14)

    def __init__(
        self, *args: Any, milestone: Milestone, versions: Sequence[Version] = (), asks_day: bool = False, **kwargs: Any
    ) -> None:
        super().__init__(*args, **kwargs)
        if asks_day:
            why = _("It was noted as finished without a day. This day decides whether it was on time.")
            self.fields["happened_on"] = forms.DateField(label=_("Day it was finished"), help_text=why, widget=_DAY)
        if not milestone.target:
            del self.fields["value"]
        if versions:
            self.fields["version"] = build_version_field(versions)
            self.order_fields(["kind", "upload", "url", "version"])
            self.fields["title"].required = False
            self.fields["title"].is_needed = self.fields["version"].is_needed = True  # type: ignore[attr-defined]
            self.fields["title"].help_text = _("Needed for a file or a link. A dataset already has its title.")

    def clean_title(self) -> str:
        """Call a version by its own name where nobody gave it another; anything else needs a title."""
        title: str = self.cleaned_data["title"]
        if not title and (version := self.cleaned_data.get("version")):
            return Truncator(name_version(version)).chars(TITLE_LENGTH)
        if not title:
            raise forms.ValidationError(self.fields["title"].error_messages["required"], code="required")
        return title


class ResubmissionForm(RefusableForm):
    """Whether the report of “finished” that fell with a withdrawn piece comes back with it."""

    def __init__(self, data: Any, *, finished_on: date | None) -> None:
        super().__init__(data)
        self.finished_on = finished_on
        if finished_on:
            label = _("Report the milestone again as finished on %(day)s") % {"day": write_day(finished_on)}
            self.fields["is_finished"] = forms.BooleanField(label=label, required=False, initial=True)

    @property
    def arguments(self) -> dict[str, Any]:
        """The day that is reported again, if any."""
        return {"finished_on": self.finished_on if self.cleaned_data.get("is_finished") else None}


class ReviewForm(RefusableForm):
    """What a second person says of a piece."""

    decision = forms.ChoiceField(label=_("Decision"), choices=ReviewDecision.choices, widget=forms.RadioSelect)
    reason = forms.CharField(
        label=_("Reason"),
        help_text=_("Needed to return it: say what is missing and how to correct it."),
        required=False,
        widget=forms.Textarea(attrs={"rows": 3}),
    )
    reason.is_needed = True  # type: ignore[attr-defined]  # to return it

    def __init__(self, *args: Any, file: File | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.scans = list_unanswered_scans(file)
        # An answer that was sent counts, though somebody else gave one meanwhile.
        if self.scans or self.add_prefix("shows_personal_data") in self.data:
            asked: Any = forms.TypedChoiceField(**SCAN_FIELD, required=False, widget=forms.RadioSelect)
            asked.is_needed = True
            self.fields = {"shows_personal_data": asked, **self.fields}

    def clean_shows_personal_data(self) -> bool | None:
        """Require the answer to accept a piece, not to return it."""
        answer: bool | None = self.cleaned_data["shows_personal_data"]
        if answer is None and self["decision"].data == ReviewDecision.ACCEPTED:
            raise forms.ValidationError(SCAN_FIELD["error_messages"]["required"])
        return answer
