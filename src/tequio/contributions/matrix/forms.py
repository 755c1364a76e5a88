"""What people ask of a matrix, and what offices write in it."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from html import escape
from typing import Any

from django import forms
from django.forms.utils import flatatt
from django.utils.html import format_html
from django.utils.safestring import SafeString
from django.utils.translation import gettext_lazy as _
from django.utils.translation import ngettext

from tequio.contributions.forms import AnswerForm
from tequio.contributions.matrix.vocab import LONGEST_SEARCH, NONE, Order, Standing
from tequio.contributions.vocab import LONGEST_GROUP, REVIEW_RULINGS, Channel, Passage
from tequio.people.models import Institution
from tequio.web.fields import DayInput, list_box
from tequio.web.forms import RefusableForm

_EMPTY_LINE = re.compile(r"\n\s*\n")


class LongSelect(forms.Select):
    """A list to choose from, written without a template for each option: a document has thousands of paragraphs."""

    def render(self, name: str, value: Any, attrs: Any = None, renderer: Any = None) -> SafeString:
        options = SafeString(
            "".join(
                f'<option value="{escape(code)}"{" selected" * (code == (value or ""))}>{escape(str(said))}</option>'
                for code, said in self.choices
            )
        )
        return format_html('<select name="{}"{}>{}</select>', name, flatatt(self.attrs | (attrs or {})), options)


def _offer_choices(label: Any, first: Any, choices: Sequence[tuple[str, Any]] = (), **more: Any) -> forms.ChoiceField:
    return forms.ChoiceField(label=label, required=False, choices=[("", first), *choices], widget=LongSelect, **more)


def _offer_outcomes(outcomes: Sequence[Passage]) -> forms.ChoiceField:
    return _offer_choices(
        _("What came of it"),
        _("Nothing, or not yet"),
        [(one.urn, one.label) for one in outcomes],
        help_text=_("The paragraph that changed, or the commitment that it became. It is published as a link."),
    )


class FilterForm(forms.Form):
    """Shows what is asked of a matrix; `queries.read_filters` reads it."""

    q = forms.CharField(label=_("Search"), required=False, max_length=LONGEST_SEARCH, widget=forms.SearchInput)
    state = _offer_choices(_("Answer"), _("Anything"), Standing.choices)
    ruling = _offer_choices(_("What was decided"), _("Anything"), [(k.value, v) for k, v in REVIEW_RULINGS.items()])
    channel = _offer_choices(_("Where it was said"), _("Anywhere"), Channel.choices)
    passage = _offer_choices(_("Passage"), _("Anything"), [(NONE, _("The whole text"))])
    assignee = _offer_choices(_("Assigned to"), _("Anything"), [(NONE, _("Nobody in particular"))])
    group = _offer_choices(_("Group of points"), _("Anything"), [(NONE, _("Without a group"))])
    order = _offer_choices(_("Order"), _("The oldest first"), Order.choices)
    late = forms.BooleanField(label=_("Only those overdue"), required=False)
    mine = forms.BooleanField(label=_("Only those assigned to my institution"), required=False)

    def __init__(self, asked: Mapping[str, str], facets: Mapping[str, Sequence[Any]], *, is_officer: bool) -> None:
        """Offer only the passages, assignees and groups that the matrix has."""
        super().__init__(initial=dict(asked))
        for name, choices in facets.items():
            field: Any = self.fields[name]
            field.choices = [*field.choices, *choices]
            if not choices and name not in asked:
                del self.fields[name]
        if not is_officer:
            del self.fields["mine"]


class PointForm(AnswerForm):
    """Answer a point of a matrix. `seen` is how it stood when the form was shown."""

    seen = forms.CharField(required=False, widget=forms.HiddenInput)

    def __init__(self, *args: Any, outcomes: Sequence[Passage], companions: int, **kwargs: Any) -> None:
        super().__init__(*args, is_review=True, **kwargs)
        if outcomes:
            self.fields["outcome"] = _offer_outcomes(outcomes)
        if companions:
            label = ngettext(
                "Give the same answer to %(n)s other point of its group",
                "Give the same answer to %(n)s other points of its group",
                companions,
            )
            self.fields["with_group"] = forms.BooleanField(
                label=label % {"n": companions},
                required=False,
                initial=True,
                help_text=_("Those that have an answer of their own keep it."),
            )

    def clean(self) -> None:
        """Stop once whoever answers what changed while they wrote; sent again, it is taken."""
        if self.cleaned_data.get("seen", "") not in ("", self.initial["seen"]):
            self.data = {**dict(self.data.items()), "seen": self.initial["seen"]}
            said = _("Somebody answered or divided this point while you wrote. Read it again; then send yours, or not.")
            self.add_error(None, said)


class SplitForm(RefusableForm):
    """Cut a contribution in points."""

    texts = forms.CharField(
        label=_("Leave an empty line wherever another point begins"),
        widget=list_box(14),
        help_text=_("Change nothing else: every word stays. To join two points, remove the empty line between them."),
    )

    @property
    def point_texts(self) -> list[str]:
        """Return the points."""
        return _EMPTY_LINE.split(self.cleaned_data["texts"])


class AssignForm(RefusableForm):
    """Say who answers some points, and by when."""

    institution = forms.ChoiceField(label=_("Responsible"))
    due_on = forms.DateField(
        label=_("Deadline"),
        required=False,
        widget=DayInput,
        help_text=_("It does not move the day that was promised to whoever wrote: both are published."),
    )

    def __init__(self, *args: Any, assignees: Sequence[Institution], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.assignees = {one.public_id: one for one in assignees}
        field: Any = self.fields["institution"]
        named = [(one.public_id, one.name) for one in assignees]
        field.choices = [("", _("Choose an institution")), *named, (NONE, _("Nobody: take back the assignment"))]

    def clean_institution(self) -> Institution | None:
        """Return the institution itself."""
        return self.assignees.get(self.cleaned_data["institution"])


class GroupForm(RefusableForm):
    """Name what some points have in common."""

    NEEDED = ("title", "known")

    title = forms.CharField(
        label=_("What do they have in common?"),
        required=False,
        max_length=LONGEST_GROUP,
        help_text=_("The title of a new group, in your words. It is published."),
    )

    def __init__(self, *args: Any, titles: Sequence[str], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["title"].required = not titles
        if titles:
            offered = [(one, one) for one in titles]
            self.fields["known"] = _offer_choices(_("Or add them to a group"), _("A new group"), offered)

    def clean(self) -> None:
        """Take one group: the new one or the chosen one."""
        if self.cleaned_data.get("known") and self.cleaned_data.get("title"):
            self.add_error("title", _("Write a new title or choose a group, not both."))

    @property
    def arguments(self) -> dict[str, Any]:
        """The title of the group."""
        return {"title": self.cleaned_data["title"] or self.cleaned_data.get("known", "")}


class OutcomeForm(RefusableForm):
    """Say what came of some points."""

    def __init__(self, *args: Any, outcomes: Sequence[Passage], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["outcome"] = _offer_outcomes(outcomes)
