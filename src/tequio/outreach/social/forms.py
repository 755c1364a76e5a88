"""What people bring to a report of social networks, and what they correct in it."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.outreach.social import vocab
from tequio.outreach.social.imports.opening import read_sources
from tequio.outreach.social.models import SocialReport
from tequio.outreach.vocab import Network
from tequio.web.fields import DayInput, FilesField, list_box
from tequio.web.forms import RefusableForm, reason_field


class ReviewForm(RefusableForm):
    """A change of a report; of a public one, with its reason."""

    def __init__(
        self, data: Any, files: Any = None, *, report: SocialReport | None = None, initial: Any = None
    ) -> None:
        super().__init__(data, files, initial=initial)
        if report and report.is_public:
            self.fields["reason"] = reason_field()


class SourcesForm(ReviewForm):
    """Files, a pasted text, or both."""

    NEEDED: tuple[str, ...] = ("uploads", "pasted")

    uploads = FilesField(
        label=_("Files"),
        help_text=_("As the networks export them (CSV, Excel), or a report in Word or PDF. You may choose several."),
        required=False,
    )
    pasted = forms.CharField(
        label=_("Or paste the report"), widget=list_box(8), required=False, strip=False, max_length=500_000
    )
    network = forms.ChoiceField(
        label=_("Social network"),
        help_text=_("Only for sources that do not name their network. Upload those of another network afterwards."),
        choices=[("", _("The one that each source names")), *Network.choices],
        required=False,
    )

    @property
    def arguments(self) -> dict[str, Any]:
        """What each source says. Raises Refused."""
        said = dict(super().arguments)
        sources = read_sources(said.pop("uploads"), said.pop("pasted"), said.pop("network"))
        return said | {"sources": sources}


class PeriodForm(ReviewForm):
    """The days that count."""

    NEEDED: tuple[str, ...] = ("starts_on", "ends_on")

    starts_on = forms.DateField(
        label=_("First day"),
        help_text=_("Leave both days empty to take those of the sources, if they name any."),
        widget=DayInput,
        required=False,
    )
    ends_on = forms.DateField(label=_("Last day"), widget=DayInput, required=False)

    def clean(self) -> None:
        """Take both days, or none."""
        days = [day for name in ("starts_on", "ends_on") if (day := self.cleaned_data.pop(name, None))]
        self.cleaned_data["period"] = days
        if len(days) == 1:
            self.add_error("ends_on", _("Write both days, or neither."))


class ImportForm(PeriodForm, SourcesForm):
    """A new report."""

    NEEDED = (*PeriodForm.NEEDED, *SourcesForm.NEEDED)

    field_order = ("title",)
    title = forms.CharField(label=_("Title"), max_length=vocab.LONGEST_LINE)


class FigureForm(ReviewForm):
    """A figure as a report would write it, which may be rounded."""

    value = forms.CharField(
        label=_("The right figure"),
        help_text=_(
            "If empty, it is shown as “–” and left out of all sums. To undo a correction, write what was read."
        ),
        max_length=30,
        required=False,
    )


class PostForm(ReviewForm):
    """The day and the words of a post."""

    day = forms.DateField(label=_("Day of the post"), widget=DayInput, required=False)
    text = forms.CharField(
        label=_("Text"),
        help_text=_("Take out the name of any private person. Accounts (@) are never published."),
        widget=list_box(5),
        max_length=vocab.LONGEST_POST,
        required=False,
    )


class DoubtForm(ReviewForm):
    """The explanation of a doubt."""

    answer = forms.CharField(
        label=_("Answer"),
        help_text=_("It is published beside the doubt. Without an answer, the doubt stays open."),
        widget=forms.Textarea(attrs={"rows": 4}),
        max_length=2000,
        required=False,
    )
