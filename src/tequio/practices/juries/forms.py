"""What the convener says of a jury, and what jurors say before they score."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.kit.clock import now
from tequio.kit.criteria import LONGEST_CRITERION, MOST_CRITERIA
from tequio.people.models import Institution
from tequio.people.vocab import PASSWORD_HELP
from tequio.practices.applications.models import Application
from tequio.practices.juries.models import Juror, Jury, JuryMotion, JurySeat
from tequio.practices.juries.vocab import BEST_MARK, DEFAULT_CRITERIA, LONGEST_LINE, LONGEST_WORDS, MOST_SEATS
from tequio.web.fields import DayInput, NumberField, list_box, read_criteria
from tequio.web.forms import RefusableForm, question_long_period, reason_field


def words_field(label: Any, help_text: Any, rows: int = 3) -> forms.CharField:
    """Return a box for a few sentences, which may stay empty."""
    return forms.CharField(
        label=label,
        help_text=help_text,
        required=False,
        max_length=LONGEST_WORDS,
        widget=forms.Textarea(attrs={"rows": rows}),
    )


class AmendingForm(RefusableForm):
    """A change of a jury, which asks why once its list is public."""

    def __init__(self, data: Any, jury: Jury) -> None:
        super().__init__(data)
        if jury.is_public:
            self.fields["reason"] = reason_field()


class JuryRulesForm(AmendingForm):
    """The rules of a jury; once it has a rubric, only its last day."""

    scores_due = forms.DateField(
        label=_("Last day to score"),
        help_text=_("After that day, you may note the absence of anyone who has not sealed their ballot."),
        widget=DayInput,
    )
    quorum = NumberField(
        label=_("Ballots that make a quorum"),
        help_text=_("If you leave it empty: more than half of the members."),
        required=False,
        is_whole=True,
        min_value=1,
        max_value=MOST_SEATS,
    )
    least_scores = NumberField(
        label=_("Minimum scores for each application"), is_whole=True, min_value=1, max_value=MOST_SEATS
    )
    outlier_points = NumberField(
        label=_("Points from the median that make an outlier"),
        help_text=_("Out of 100. Such a score is pointed out to the jury, and counts like any other."),
        is_whole=True,
        min_value=1,
        max_value=100,
    )
    tie_days = NumberField(
        label=_("Days to break a tie before lots may be drawn"), is_whole=True, min_value=1, max_value=365
    )
    stalled_days = NumberField(
        label=_("Days of delay after which the call may be cancelled"), is_whole=True, min_value=1, max_value=365
    )

    def __init__(self, data: Any, jury: Jury) -> None:
        super().__init__(data, jury)
        self.initial = {name: getattr(jury, name) for name in self.base_fields}
        if jury.rubric:
            self.fields = {name: self.fields[name] for name in ("scores_due", "reason")}
        self.since = jury.place.day_of(max(now(), jury.call.closes_at))

    def clean(self) -> None:
        """Ask about a last day that is unusually far."""
        question_long_period(self, since=self.since, name="scores_due")

    @property
    def arguments(self) -> dict[str, Any]:
        """The rules, and why."""
        return {"values": self.cleaned_data, "reason": self.cleaned_data.get("reason", "")}


class JurySeatForm(AmendingForm):
    """A new seat, or somebody else for one."""

    institution = forms.ModelChoiceField(
        Institution.objects.listed().none(), label=_("Institution"), to_field_name="public_id"
    )
    email = forms.EmailField(
        label=_("Email of the person who will hold the seat"),
        help_text=_("It is never published. They need no account yet."),
        max_length=254,
    )
    post = forms.CharField(label=_("Their post in that institution"), required=False, max_length=LONGEST_LINE)
    designated_by = forms.CharField(label=_("Institution that designates"), required=False, max_length=LONGEST_LINE)

    def __init__(self, data: Any, jury: Jury, seat: JurySeat | None = None) -> None:
        super().__init__(data, jury)
        if seat:
            del self.fields["institution"]
            self.initial = {"post": seat.post, "designated_by": seat.designated_by}
        else:
            offered = Institution.objects.listed().existing().filter(jurisdiction=jury.place, merged_into=None)
            self.fields["institution"].queryset = offered  # type: ignore[attr-defined]


class NewJurorForm(RefusableForm):
    """Whoever accepts a seat and has no account."""

    password = forms.CharField(
        label=_("Choose a password"),
        help_text=PASSWORD_HELP,
        widget=forms.PasswordInput(attrs={"autocomplete": "new-password"}),
        strip=False,
    )


def name_candidate(application: Application) -> str:
    """Say what somebody must know of an application to tell whether they have a conflict."""
    return " · ".join(filter(None, (application.folio, application.title, application.applicant)))


class ConflictsForm(RefusableForm):
    """A juror's declaration."""

    conflicts = forms.MultipleChoiceField(
        label=_("I have a conflict with"), required=False, widget=forms.CheckboxSelectMultiple
    )
    explanation = words_field(
        _("What the conflict is, if you ticked any"), _("Only the jury and the convener read this.")
    )
    explanation.is_needed = True  # type: ignore[attr-defined]
    is_whole = forms.BooleanField(label=_("I declare that I have no other conflict of interest"))

    def __init__(self, data: Any, member: Juror, offered: Sequence[Application]) -> None:
        ticked = [one.public_id for one in offered if one.urn in member.conflicts]
        super().__init__(data, initial={"conflicts": ticked, "explanation": member.explanation})
        self.offered = {one.public_id: one for one in offered}
        self.fields["conflicts"].choices = [(one.public_id, name_candidate(one)) for one in offered]  # type: ignore[attr-defined]

    @property
    def arguments(self) -> dict[str, Any]:
        """The applications, and why."""
        return {
            "conflicts": [self.offered[key] for key in self.cleaned_data["conflicts"]],
            "explanation": self.cleaned_data["explanation"],
        }


class ChallengeForm(RefusableForm):
    """Which sealed score has a conflict."""

    seat = forms.TypedChoiceField(label=_("Member who has the conflict"))
    application = forms.TypedChoiceField(label=_("With which application"))

    def __init__(self, data: Any, jury: Jury, offered: Sequence[Application], own: Juror | None) -> None:
        super().__init__(data, initial={"seat": own.seat.public_id if own else ""})
        sealed = [one for one in jury.seats.all() if one.is_sealed]
        choices: dict[str, Any] = {"seat": (sealed, str), "application": (offered, name_candidate)}
        for name, (rows, label) in choices.items():
            field: Any = self.fields[name]
            field.choices = [("", _("Choose one…")), *((one.public_id, label(one)) for one in rows)]
            field.coerce = {one.public_id: one for one in rows}.get


class LateConflictForm(RefusableForm):
    """What that conflict is."""

    reason = forms.CharField(
        label=_("What the conflict is"),
        help_text=_("It is public at once, and for ever. Name no person."),
        max_length=LONGEST_WORDS,
        widget=forms.Textarea(attrs={"rows": 3}),
    )


class RubricForm(RefusableForm):
    """A proposed rubric; it begins as the newest proposal."""

    criteria = forms.CharField(
        label=_("Criteria and their weights"),
        help_text=_("One on each line, with its weight after a colon. The weights need not add up to 100."),
        max_length=MOST_CRITERIA * LONGEST_CRITERION * 2,
        widget=list_box(8),
    )
    best_mark = NumberField(
        label=_("Highest mark"), help_text=_("Each criterion is marked from 0 to this number."), is_whole=True
    )
    guide = words_field(
        _("What each mark means"), _("Jurors read this while they score. It is public with the rubric."), 5
    )

    def __init__(self, data: Any, newest: JuryMotion | None) -> None:
        rubric = newest.content if newest else {"best_mark": BEST_MARK}
        pairs = [(one["name"], one["weight"]) for one in newest.content["criteria"]] if newest else DEFAULT_CRITERIA
        super().__init__(data, initial=rubric | {"criteria": "\n".join(f"{name}: {weight}" for name, weight in pairs)})

    def clean_criteria(self) -> list[tuple[str, int]]:
        """Read its lines."""
        return read_criteria(self.cleaned_data["criteria"])
