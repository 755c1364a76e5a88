"""What people write about rules and their reforms."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _

from tequio.forum.charter.models import Charter, Reform, ReformTopic
from tequio.forum.charter.queries import charters as queries
from tequio.forum.charter.vocab import LONGEST_TOPIC, ReformState, TopicState
from tequio.forum.floor.models import Agreement
from tequio.forum.models import Body
from tequio.forum.vocab import LONGEST_LINE, LONGEST_TEXT, LONGEST_TITLE
from tequio.gatherings.models import Gathering
from tequio.gatherings.vocab import Kind, State
from tequio.web.forms import RefusableForm, ValuesForm, reason_field
from tequio.web.templatetags.tequio import period


def _box(rows: int) -> forms.Textarea:
    return forms.Textarea(attrs={"rows": rows})


def _revision_field(revision: int) -> forms.IntegerField:
    return forms.IntegerField(widget=forms.HiddenInput, initial=revision)


class CharterForm(ValuesForm):
    """A version of the rules. A new one begins with the words of the last."""

    NEEDED = ("clauses", "upload", "changes")
    title = forms.CharField(label=_("Title"), max_length=LONGEST_TITLE)
    clauses = forms.CharField(
        label=_("Clauses"),
        required=False,
        widget=_box(18),
        help_text=_("One paragraph on each line. Say who takes part, how the body is organised and how it works."),
    )
    upload = forms.FileField(
        label=_("Or the rules as a PDF"),
        required=False,
        widget=forms.FileInput(attrs={"accept": ".pdf"}),
        help_text=_("If you upload a file, that is what the parties sign."),
    )
    drops_file = forms.BooleanField(label=_("Remove the current file"), required=False)
    changes = forms.CharField(
        label=_("What changes, in a few words"), required=False, max_length=LONGEST_TEXT, widget=_box(3)
    )
    reform = forms.ModelChoiceField(Reform.objects.none(), label=_("Reform that it comes from"), required=False)

    def __init__(self, *args: Any, body: Body, charter: Charter | None = None) -> None:
        source = charter or body.charters.first()
        names = ("title", "clauses", "changes", "reform") if charter else ("title", "clauses")
        first = {"title": _("Rules of integration and operation")}
        super().__init__(*args)
        self.initial = {name: getattr(source, name) for name in names} if source else first
        reforms: Any = self.fields["reform"]
        reforms.queryset = body.reforms.filter(is_public=True)
        if not reforms.queryset:
            del self.fields["reform"]
        if source is None or (charter and charter.number == 1):
            del self.fields["changes"]
        if not (charter and charter.file):
            del self.fields["drops_file"]
        if charter:
            self.fields["revision"] = _revision_field(charter.revision)


class EnactForm(RefusableForm):
    """From when a version is in force, and by what."""

    NEEDED = ("agreement", "basis")
    in_force_on = forms.DateField(label=_("In force from"), widget=forms.DateInput({"type": "date"}, "%Y-%m-%d"))
    agreement = forms.ModelChoiceField(
        Agreement.objects.none(),
        label=_("Agreement that approved them"),
        help_text=_("Needed unless all the parties have signed, or you say below how they were approved."),
        required=False,
    )
    basis = forms.CharField(
        label=_("Or how they were approved"),
        required=False,
        max_length=LONGEST_LINE,
        help_text=_("Only if it happened outside this site: in which session, or where they were published."),
    )

    def __init__(self, *args: Any, charter: Charter) -> None:
        agreement = charter.agreement or queries.find_approval(charter)
        super().__init__(*args)
        self.initial = {"in_force_on": charter.in_force_on, "agreement": agreement, "basis": charter.basis}
        field: Any = self.fields["agreement"]
        field.queryset = queries.approvals_of(charter.body)
        field.label_from_instance = lambda one: f"{one.session}, {one.ordinal}: {Truncator(one.text).chars(70)}"
        if charter.in_force_on:
            self.fields["reason"] = reason_field()


class ReformForm(ValuesForm):
    """A reform as a whole."""

    title = forms.CharField(label=_("Title"), max_length=LONGEST_TITLE)
    considerations = forms.CharField(label=_("Considerations"), required=False, max_length=LONGEST_TEXT, widget=_box(6))
    topics = forms.CharField(
        label=_("Topics to add"), required=False, widget=_box(8), help_text=_("One topic on each line.")
    )
    meetings = forms.ModelMultipleChoiceField(
        Gathering.objects.none(),
        label=_("Working meetings"),
        required=False,
        widget=forms.CheckboxSelectMultiple,
        help_text=_("A meeting appears here once it is announced or reported under events."),
    )
    state = forms.ChoiceField(label=_("How it stands"), choices=ReformState.choices)

    def __init__(self, *args: Any, body: Body, reform: Reform | None = None) -> None:
        super().__init__(*args)
        offered = Gathering.objects.filter(
            jurisdiction=body.jurisdiction_id,
            kind__in=(Kind.MEETING, Kind.DIALOGUE),
            state__in=(State.ANNOUNCED, State.REPORTED),
        )
        if reform:
            chosen = [one.pk for one in reform.meetings.all()]
            offered |= Gathering.objects.filter(pk__in=chosen)
            self.initial = {name: getattr(reform, name) for name in ("title", "considerations", "state")}
            self.initial["meetings"] = chosen
            self.fields["revision"] = _revision_field(reform.revision)
        field: Any = self.fields["meetings"]
        field.queryset = offered
        field.label_from_instance = lambda one: f"{one.title}, {period(one.on, one.precision)}"


class TopicForm(ValuesForm):
    """One topic of a reform."""

    NEEDED = ("text",)
    text = forms.CharField(label=_("Topic"), required=False, max_length=LONGEST_TOPIC, widget=_box(4))
    proposal = forms.CharField(label=_("Proposed wording"), required=False, max_length=LONGEST_TEXT, widget=_box(6))
    state = forms.ChoiceField(label=_("How it stands"), choices=TopicState.choices, widget=forms.RadioSelect)

    def __init__(self, *args: Any, topic: ReformTopic) -> None:
        super().__init__(*args)
        self.initial = {name: getattr(topic, name) for name in self.base_fields}
        self.fields["revision"] = _revision_field(topic.reform.revision)
        self.fields["text"].required = topic.reform.is_public
        if not topic.reform.is_public:
            self.fields["text"].help_text = _("Leave it empty to remove this topic.")
