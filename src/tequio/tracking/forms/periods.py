"""Reporting periods: fixing one, reporting in it, closing it; and the rules of a place."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _
from django.utils.translation import ngettext

from tequio.kit.days import write_day
from tequio.kit.policy import Refused
from tequio.people.models import Institution
from tequio.tracking.actions import ReasonsLacking
from tequio.tracking.models import Period, Rules
from tequio.tracking.queries import Owed, Span, find_added_answerers
from tequio.tracking.vocab import ANSWERERS, USUAL_ANSWERERS
from tequio.web.fields import NumberField
from tequio.web.forms import RefusableForm, question_long_period, reason_field

_DAY = {"type": "date"}


def _date_field(label: Any, **more: Any) -> forms.DateField:
    return forms.DateField(label=label, widget=forms.DateInput(attrs=_DAY, format="%Y-%m-%d"), **more)


class SpanForm(RefusableForm):
    """One period more."""

    name = forms.CharField(label=_("Name"), max_length=80, help_text=_("For example: first half of 2024."))
    starts_on = _date_field(_("First day"))
    ends_on = _date_field(_("Last day"))
    opens_on = _date_field(_("Reports open on"))
    closes_on = _date_field(_("Reports are due by"))

    def __init__(self, data: Any = None, *, earliest: date) -> None:
        """`earliest` is the first day that leaves institutions their days to report."""
        super().__init__(data)
        said = {"day": write_day(earliest)}
        self.fields["closes_on"].help_text = _("Not before %(day)s, so that institutions have time to report.") % said

    def clean(self) -> dict[str, Any]:
        """Ask about a far deadline: the period cannot close before it."""
        question_long_period(self, since=self.cleaned_data.get("opens_on"))
        return self.cleaned_data

    @property
    def span(self) -> Span:
        """What the action takes."""
        return Span(**self.cleaned_data)


class SpanCorrectionForm(SpanForm):
    """A period as it should read, and why."""

    reason = reason_field()

    def __init__(self, data: Any, *, period: Period, earliest: date, today: date) -> None:
        super().__init__(data, earliest=min(earliest, period.closes_on))
        self.initial = {name: getattr(period, name) for name in SpanForm.base_fields}
        if period.closes_on < today:
            self.fields["closes_on"].disabled = True
            self.fields["closes_on"].help_text = _("This day has passed, so it stays: it tells who reported on time.")

    @property
    def arguments(self) -> dict[str, Any]:
        """What the action takes."""
        values = {name: self.cleaned_data[name] for name in SpanForm.base_fields}
        return {"values": values, "reason": self.cleaned_data["reason"]}


class PeriodReportForm(RefusableForm):
    """What an institution tells of a period: a reason for each thing that needs one, and one for several at once."""

    summary = forms.CharField(
        label=_("The period in a few words"), required=False, max_length=4000, widget=forms.Textarea(attrs={"rows": 3})
    )
    shared = forms.CharField(
        label=_("One reason for several milestones"),
        help_text=_(
            "Write it once and choose for which ones. If you write another reason below for one of them, that reason "
            "is used."
        ),
        required=False,
        max_length=2000,
        widget=forms.Textarea(attrs={"rows": 3}),
    )
    chosen = forms.MultipleChoiceField(
        label=_("For which ones"), required=False, widget=forms.CheckboxSelectMultiple, choices=()
    )

    def __init__(self, *args: Any, owed: Owed, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["summary"].initial = owed.report.summary if owed.report else ""
        self._names = {}
        rows = owed.rows_to_explain
        told = {row.milestone.public_id: owed.reasons.get(row.milestone.pk) or row.note for row in rows}
        for row in rows:
            name = f"r-{row.milestone.public_id}"
            self._names[name] = row.milestone.public_id
            self.fields[name] = forms.CharField(
                label=row.milestone.short,
                help_text=_("Why it has not started, or has made little progress."),
                initial=told[row.milestone.public_id],
                max_length=2000,
                required=False,
                widget=forms.Textarea(attrs={"rows": 2}),
                show_hidden_initial=True,  # what somebody changes by hand counts before the shared reason
            )
            self.fields[name].is_needed = True  # type: ignore[attr-defined]
        if len(rows) < 2:
            del self.fields["shared"], self.fields["chosen"]
            return
        choices = [(row.milestone.public_id, row.milestone.short) for row in rows]
        self.fields["chosen"].choices = choices  # type: ignore[attr-defined]
        self.fields["chosen"].initial = [key for key, words in told.items() if not words]

    def clean_chosen(self) -> list[str]:
        """Ask for which milestones a shared reason holds."""
        chosen: list[str] = self.cleaned_data["chosen"]
        if self.cleaned_data.get("shared") and not chosen:
            raise forms.ValidationError(_("Choose which milestones this reason applies to."))
        return chosen

    def refuse(self, refusal: Refused) -> None:
        """Say beside each milestone that lacks its reason that it does, and above that the others are kept."""
        if not isinstance(refusal, ReasonsLacking):
            return super().refuse(refusal)
        if refusal.kept:
            kept = ngettext("%(n)s reason is saved.", "%(n)s reasons are saved.", refusal.kept) % {"n": refusal.kept}
            lacking = len(refusal.milestones)
            self.error_title = f"{kept} " + ngettext(
                "%(n)s milestone still needs a reason:", "%(n)s milestones still need a reason:", lacking
            ) % {"n": lacking}
        for key in refusal.milestones:
            self.add_error(f"r-{key}", _("Say why."))
        return None

    @property
    def values(self) -> dict[str, Any]:
        """What the action takes."""
        said = self.cleaned_data
        own = {key: said[name] for name, key in self._names.items()}
        by_hand = {self._names[name] for name in self.changed_data if name in self._names and said[name]}
        shared = dict.fromkeys(set(said.get("chosen", ())) - by_hand, said.get("shared"))
        return {"summary": said["summary"], "reasons": own | {key: words for key, words in shared.items() if words}}


class CloseForm(RefusableForm):
    """Why a period closes though something is missing."""

    reason = forms.CharField(
        label=_("Why it closes with gaps"),
        help_text=_("The snapshot names the gaps and this reason."),
        error_messages={"required": _("Say why it closes though something is missing.")},
        max_length=2000,
        widget=forms.Textarea(attrs={"rows": 3}),
    )

    def __init__(self, data: Any = None, *, has_gaps: bool) -> None:
        super().__init__(data, prefix="close")
        if not has_gaps:
            del self.fields["reason"]


class RulesForm(RefusableForm):
    """The rules by which a place follows its plans."""

    substantial_from = NumberField(
        label=_("Substantial from (% reported)"), min_value=1, max_value=100,
        help_text=_("From this reported progress on, what the government says counts as substantial."), is_whole=True,
    )  # fmt: skip
    complete_from = NumberField(label=_("Complete from (% reported)"), min_value=1, max_value=100, is_whole=True)
    quiet_days = NumberField(
        label=_("Days without movement before an alert"), min_value=1, max_value=3650, is_whole=True
    )
    period_months = NumberField(label=_("Months of a reporting period"), min_value=1, max_value=12, is_whole=True)
    report_days = NumberField(label=_("Days to report once a period ends"), min_value=1, max_value=365, is_whole=True)

    def __init__(self, data: Any = None, *, rules: Rules) -> None:
        first = {name: getattr(rules, name) for name in self.base_fields}
        super().__init__(data, initial=first)


class LinkRulesForm(RefusableForm):
    """How often published links are followed, and when one is called broken."""

    failing_days = NumberField(
        label=_("Days of failing before a link counts as broken"), min_value=1, max_value=30, is_whole=True,
        help_text=_(
            "Different days, so that a link that is down for an afternoon does not count as broken. 3 is usual."
        ),
    )  # fmt: skip
    recheck_days = NumberField(
        label=_("Days until a link that works is checked again"), min_value=1, max_value=90,
        help_text=_("One that failed is always tried again the next day."), is_whole=True,
    )  # fmt: skip

    def __init__(self, data: Any = None, *, rules: Rules) -> None:
        first = {name: getattr(rules, name) for name in self.base_fields}
        super().__init__(data, initial=first)


class AnswerersForm(RefusableForm):
    """Who answers for milestones, and so reports on them."""

    answerers = forms.MultipleChoiceField(
        label=_("Who reports"),
        help_text=_("The coordination always may. Everybody else asks, comments, and sends files with what they say."),
        choices=list(ANSWERERS.items()),
        widget=forms.CheckboxSelectMultiple,
    )

    is_understood = forms.BooleanField(label=_("Yes, they report too"), required=False)

    def __init__(self, data: Any = None, *, rules: Rules) -> None:
        super().__init__(data, initial={"answerers": rules.answerers or USUAL_ANSWERERS})
        self._rules = rules
        if data is None:
            del self.fields["is_understood"]

    def clean(self) -> dict[str, Any]:
        """Ask once more, naming them, before more institutions report."""
        cleaned: dict[str, Any] = super().clean() or self.cleaned_data
        is_understood = cleaned.pop("is_understood", False)
        added = find_added_answerers(self._rules, cleaned.get("answerers", ()))
        if not added:
            del self.fields["is_understood"]
        elif not is_understood:
            self.add_error("is_understood", _describe_added(added))
        return cleaned


def _describe_added(added: Sequence[Institution]) -> str:
    said = ngettext(
        "This adds %(n)s responsible institution: %(who)s. The milestones keep their dates, so what is past due shows"
        " as overdue at once. If that is right, tick this and save again.",
        "This adds %(n)s responsible institutions: %(who)s. The milestones keep their dates, so what is past due "
        "shows as overdue at once. If that is right, tick this and save again.",
        len(added),
    )
    return said % {"n": len(added), "who": "; ".join(one.name for one in added)}
