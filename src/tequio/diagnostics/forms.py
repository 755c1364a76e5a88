"""What people write about diagnoses."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _
from django.utils.translation import ngettext, pgettext_lazy

from tequio.diagnostics import queries, vocab
from tequio.diagnostics.models import Area, Brief, Diagnosis, Recipient
from tequio.diagnostics.queries import Wording
from tequio.diagnostics.vocab import LONGEST_LINE, LONGEST_TEXT, LONGEST_TOPIC
from tequio.people.models import Institution
from tequio.tables.mexico.names import is_name
from tequio.web.fields import NumberField, list_box
from tequio.web.forms import RefusableForm, reason_field


def _day_field(label: Any, **more: Any) -> forms.DateField:
    return forms.DateField(label=label, widget=forms.DateInput(attrs={"type": "date"}, format="%Y-%m-%d"), **more)


def _prose_field(label: Any, rows: int, longest: int = LONGEST_TEXT, **more: Any) -> forms.CharField:
    return forms.CharField(label=label, widget=forms.Textarea(attrs={"rows": rows}), max_length=longest, **more)


def _name_institution(one: Institution) -> str:
    return f"{one.name} ({one.jurisdiction.name})"


class PartForm(RefusableForm):
    """A diagnosis or a part of it; where the change would be public, it asks why."""

    def __init__(self, data: Any = None, *, diagnosis: Diagnosis | None, part: Any = None, **initial: Any) -> None:
        held = {name: getattr(part, name) for name in self.base_fields if hasattr(part, name)}
        current = {name: one.current_id for name, one in held.items() if isinstance(one, Institution)}
        super().__init__(data, initial=initial | held | current)
        for name, field in self.fields.items():
            if diagnosis and isinstance(field, forms.ModelChoiceField):
                field.queryset = queries.offer_institutions(diagnosis.jurisdiction).existing(current.get(name))
                field.label_from_instance = _name_institution  # type: ignore[method-assign,assignment]
        if diagnosis:
            self.fit_to(diagnosis)

    def fit_to(self, diagnosis: Diagnosis) -> None:
        """Add what the state of the diagnosis asks for."""
        if diagnosis.is_published:
            self.fields["reason"] = reason_field()

    @property
    def arguments(self) -> dict[str, Any]:
        """What was written, and beside it what the action takes apart."""
        values = dict(self.cleaned_data)
        apart: dict[str, Any] = {
            name: values.pop(name) for name in ("reason", "revision", "is_ready") if name in values
        }
        return {"values": values, **apart}


class DiagnosisForm(PartForm):
    """What a diagnosis studies, and how it asks."""

    title = forms.CharField(label=_("Title"), max_length=LONGEST_LINE)
    scope = _prose_field(_("What it studies, and where"), 3)
    starts_on = _day_field(_("First day of the period that is studied"))
    ends_on = _day_field(_("Last day of the period that is studied"))
    closes_on = _day_field(_("Last day to answer"))
    reminder_days = NumberField(
        label=_("Days between automatic reminders"),
        help_text=_("They are sent on working days, and on the last day. With 0 they are only sent by hand."),
        initial=vocab.REMINDER_DAYS,
        min_value=0,
        max_value=90,
        is_whole=True,
    )
    theory = _prose_field(
        _("Theoretical part"),
        8,
        vocab.LONGEST_THEORY,
        help_text=_("The concepts, norms and indices that were reviewed. It is private until you publish the whole."),
        required=False,
    )
    caveat = _prose_field(
        _("Before you trust its figures"),
        2,
        500,
        help_text=_("Its limitations, if any. They appear at the top of its page and in its files."),
        required=False,
    )

    def fit_to(self, diagnosis: Diagnosis) -> None:
        """Ask which questions are counted, until it is published; and why, once anything is public."""
        self.fields["revision"] = forms.IntegerField(widget=forms.HiddenInput, initial=diagnosis.revision)
        if diagnosis.is_published:
            del self.fields["closes_on"], self.fields["reminder_days"]
        for name, label, kinds in () if diagnosis.is_published else _COUNTED:
            choices = [("", pgettext_lazy("question", "None")), *queries.offer_questions(diagnosis, kinds).items()]
            initial = getattr(diagnosis, name)
            self.fields[name] = forms.ChoiceField(label=label, choices=choices, initial=initial, required=False)
        if diagnosis.is_public:
            self.fields["reason"] = reason_field()
            self.fields["reason"].required = diagnosis.is_published
            self.fields["reason"].is_needed = True  # type: ignore[attr-defined]


_COUNTED = (
    ("topics_code", _("Question whose answers are grouped as topics"), vocab.TOPIC_KINDS),
    ("reasons_code", _("Question whose options are ranked as reasons"), vocab.REASON_KINDS),
)


class NewDiagnosisForm(DiagnosisForm):
    """A diagnosis, and which form it begins with."""

    is_ready = forms.BooleanField(
        label=_("Begin with the ready form on proactive transparency"),
        help_text=_("You can change its questions afterwards. Without it, the form begins empty."),
        initial=True,
        required=False,
    )


class AreaForm(PartForm):
    """A jurisdiction, and who activates the form there."""

    name = forms.CharField(
        label=_("Jurisdiction"), help_text=_("The state government, or a municipality."), max_length=LONGEST_LINE
    )
    comptroller = forms.ModelChoiceField(
        Institution.objects.none(),
        label=_("Comptroller's office"),
        help_text=_("Anyone with a role in this institution can activate the form and follow up on it."),
        empty_label=_("Choose one…"),
    )

    def fit_to(self, diagnosis: Diagnosis) -> None:
        """Ask why, once the jurisdictions are public."""
        if diagnosis.is_public:
            self.fields["reason"] = reason_field()


class NoteForm(PartForm):
    """A source, a finding or a good practice."""

    kind = forms.ChoiceField(label=_("What it is"), choices=vocab.NoteKind.choices)
    title = forms.CharField(label=_("Title"), max_length=LONGEST_LINE)
    text = _prose_field(_("What it says"), 5, required=False)
    url = forms.URLField(label=_("Where it can be seen"), assume_scheme="https", max_length=500, required=False)


class RecommendationForm(PartForm):
    """What is recommended, to whom, and what became of it."""

    topic = forms.CharField(label=_("Topic"), max_length=LONGEST_LINE)
    text = _prose_field(_("Recommendation"), 4)
    order = forms.ChoiceField(
        label=_("Order of government that it is addressed to"), choices=vocab.Order.choices, initial=vocab.Order.STATE
    )
    institution = forms.ModelChoiceField(
        Institution.objects.none(),
        label=_("Institution"),
        empty_label=pgettext_lazy("institution", "None"),
        required=False,
    )
    state = forms.ChoiceField(label=_("How it stands"), choices=vocab.Uptake.choices)


class RemovalForm(RefusableForm):
    """Why something public is taken out."""

    def __init__(self, data: Any = None, *, is_public: bool) -> None:
        super().__init__(data)
        if is_public:
            self.fields["reason"] = reason_field()


class ReopeningForm(RefusableForm):
    """Until when a published diagnosis asks again, and why."""

    closes_on = _day_field(_("Last day to answer"))
    reason = reason_field()


class RecipientsForm(RefusableForm):
    """Institutions to ask."""

    NEEDED = ("pasted", "institutions")

    pasted = forms.CharField(
        label=_("Paste a list"),
        help_text=_(
            "One institution on each line, with its office's email address if you have it. You can copy the columns "
            "of a spreadsheet."
        ),
        widget=list_box(10),
        strip=False,
        required=False,
    )
    institutions = forms.ModelMultipleChoiceField(
        Institution.objects.none(),
        label=_("Or choose from the directory"),
        help_text=_("Its obliged institutions and those of government that are not asked yet."),
        widget=forms.CheckboxSelectMultiple,
        required=False,
    )

    def __init__(self, data: Any = None, *, area: Area) -> None:
        super().__init__(data)
        field: Any = self.fields["institutions"]
        field.queryset, field.label_from_instance = queries.offer_recipients(area.diagnosis), _name_institution


class RecipientForm(RefusableForm):
    """The name and the address of an institution that is asked."""

    name = forms.CharField(label=_("Institution"), max_length=LONGEST_LINE)
    email = forms.EmailField(
        label=_("Email address"),
        help_text=_("Use an office's email address. If you change it, the link changes too."),
        max_length=254,
        required=False,
    )
    is_renewed = forms.BooleanField(label=_("Cancel its link and create another"), required=False)


class JoinForm(RefusableForm):
    """Which line of the list is the same institution."""

    kept = forms.ModelChoiceField(Recipient.objects.none(), label=_("It is the same as"), empty_label=_("Choose one…"))

    def __init__(self, data: Any = None, *, recipient: Recipient) -> None:
        super().__init__(data)
        field: Any = self.fields["kept"]
        field.queryset = recipient.area.recipients.exclude(pk=recipient.pk).order_by("name")


class LetterForm(RefusableForm):
    """The letter by which a comptroller's office activated the form."""

    letter = forms.CharField(
        label=_("Number of the letter"), help_text=_("This is public. Name no person."), max_length=LONGEST_LINE
    )
    activated_on = _day_field(_("Date of the official letter"))


class RecipientSearch(forms.Form):
    """Which institutions of an area are shown."""

    text = forms.CharField(label=_("Search"), required=False, max_length=200, widget=forms.SearchInput)
    answered = forms.ChoiceField(
        label=_("It answered"), choices=(("", _("All")), ("yes", _("Yes")), ("no", _("No"))), required=False
    )


class TopicsForm(RefusableForm):
    """The public name of each wording. One is proposed only where several institutions wrote it and it is no name."""

    def __init__(self, data: Any = None, *, diagnosis: Diagnosis, wordings: Sequence[Wording]) -> None:
        super().__init__(data)
        unread = _("Not read yet.")
        # A wording that came while the page was open was not read.
        for one in (one for one in wordings if data is None or one.key in data):
            said, count = one.spellings[0], len(one.responses)
            is_proposed = count > 1 and len(said) <= LONGEST_TOPIC and not is_name(said)
            proposed = said[0].upper() + said[1:] if is_proposed else ""
            mentions = ngettext("%(n)s institution wrote it.", "%(n)s institutions wrote it.", count) % {"n": count}
            self.fields[one.key] = forms.CharField(
                label=" / ".join(one.spellings[:3]),
                help_text=f"{mentions} {unread}" if one.name is None else mentions,
                initial=proposed if one.name is None else one.name,
                widget=forms.TextInput(attrs={"list": "topic-names"}),
                max_length=LONGEST_TOPIC,
                required=False,
            )
        if diagnosis.is_published:
            self.fields["reason"] = reason_field()

    @property
    def arguments(self) -> dict[str, Any]:
        """The names by their keys, and why."""
        names = dict(self.cleaned_data)
        return {"reason": names.pop("reason", ""), "names": names}


class BriefForm(RefusableForm):
    """Some columns of a brief; of one that is there already, which revision changes and, once it is public, why."""

    def __init__(self, data: Any, brief: Brief, names: Sequence[str]) -> None:
        super().__init__(data)
        self.brief = brief
        for name in names:
            column: Any = brief._meta.get_field(name)
            more: dict[str, Any] = {"assume_scheme": "https"} if name.endswith("_url") else {}
            if column.choices:
                more = {"widget": forms.RadioSelect, "choices": column.choices}
            self.fields[name] = field = column.formfield(initial=getattr(brief, column.attname), **more)
            if isinstance(field.widget, forms.Textarea):
                field.widget.attrs["rows"] = 3
        if brief.pk:
            self.fields["revision"] = forms.IntegerField(widget=forms.HiddenInput, initial=brief.revision)
        if brief.is_public:
            self.fields["reason"] = reason_field()

    @property
    def arguments(self) -> dict[str, Any]:
        """What it is to say, if anything, beside the revision and the reason."""
        values = dict(self.cleaned_data)
        beside = {name: values.pop(name) for name in ("revision", "reason") if name in values}
        return beside | ({"values": values} if values else {})
