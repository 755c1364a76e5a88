"""What people write about proposals."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.consultations.proposals import queries
from tequio.consultations.proposals.models import Proposal
from tequio.consultations.proposals.vocab import CHANNELS, LONGEST_TEXT, LONGEST_TITLE, Origin
from tequio.contributions.vocab import LONGEST_ANSWER, LONGEST_NAME, RULING_WORDS, RULINGS, Kind
from tequio.files.vocab import ACCEPT, CONSENT_FIELD
from tequio.people.models import Institution, Jurisdiction
from tequio.people.queries import GROUPS_QUESTION, profile_fields, sensitive_fields
from tequio.web.fields import FilesField, NumberField, SeveralFiles
from tequio.web.forms import RefusableForm, TrappedForm


class SupportForm(TrappedForm):
    """What somebody may tell of themselves, and a trap: whoever fills `website` is no person."""

    IS_TYPED_IN = False

    def __init__(
        self, data: Any, files: Any = None, *, place: Jurisdiction, asks_groups: bool = False, **kwargs: Any
    ) -> None:
        super().__init__(data, files, **kwargs)
        self.traits = profile_fields(place)
        self.traits |= sensitive_fields([GROUPS_QUESTION] * asks_groups, is_typed_in=self.IS_TYPED_IN)
        self.fields |= self.traits

    @property
    def arguments(self) -> dict[str, Any]:
        """What was written, with the profile as one."""
        said = {field.name: self.cleaned_data[field.name] for field in self.fields_to_fill}
        return said | {"profile": {name: self.cleaned_data[name] for name in self.traits}}

    @property
    def fields_to_fill(self) -> list[Any]:
        """The fields that are neither the trap nor the profile."""
        return [self[name] for name in self.fields if name != "website" and name not in self.traits]

    @property
    def trait_fields(self) -> list[Any]:
        """The fields of the profile."""
        return [self[name] for name in self.traits]


class ProposalForm(SupportForm):
    """Propose something."""

    title = forms.CharField(label=_("Your proposal, in one line"), max_length=LONGEST_TITLE)
    text = forms.CharField(
        label=_("What would change, and for whom?"),
        required=False,
        max_length=LONGEST_TEXT * 2,  # the action counts characters as the page does
        widget=forms.Textarea(attrs={"rows": 6}),
        help_text=_("It is published as you write it: leave out personal data, yours and others'."),
    )
    files = FilesField(  # type: ignore[assignment] # a field here, and what was sent in an instance
        label=_("Files"),
        required=False,
        help_text=_(
            "Up to three documents or pictures. They are published with what you write, without their metadata."
        ),
        widget=SeveralFiles(attrs={"accept": ACCEPT}),
    )
    consent = forms.ChoiceField(**CONSENT_FIELD)
    consent.is_needed = True  # type: ignore[attr-defined]  # of a picture
    name = forms.CharField(
        label=_("Your name or a pseudonym"),
        required=False,
        max_length=LONGEST_NAME,
        help_text=_("As you want it to appear. If you leave it empty, it says “Somebody”."),
        widget=forms.TextInput(attrs={"autocomplete": "off"}),
    )
    email = forms.EmailField(
        label=_("Your email"),
        required=False,
        help_text=_("Only to send you the answer. It is never shown, and it is deleted some days after the answer."),
    )
    is_of_core = forms.BooleanField(
        label=_("It is a project of the civil-society core, for the secretariat"), required=False
    )

    def without(self, *names: str) -> ProposalForm:
        """Leave out what this person is not asked."""
        for name in names:
            del self.fields[name]
        return self


class EnteredForm(ProposalForm):
    """Type in what somebody proposed elsewhere."""

    origin = forms.ChoiceField(
        label=_("Where does it come from?"),
        choices=[one for one in Origin.choices if one[0] in CHANNELS],
        initial=Origin.PAPER,
        widget=forms.RadioSelect,
    )
    gathering: Any = forms.ModelChoiceField(None, label=_("Which event"), required=False, to_field_name="public_id")
    organisation: Any = forms.ModelChoiceField(
        None, label=_("Which organisation"), required=False, to_field_name="public_id"
    )
    field_order = ("origin", "gathering", "organisation")
    IS_TYPED_IN = True

    def __init__(self, data: Any, files: Any = None, *, place: Jurisdiction, **kwargs: Any) -> None:
        super().__init__(data, files, place=place, **kwargs)
        fields: Any = self.without("is_of_core").fields
        fields["gathering"].queryset = queries.public_gatherings(place)
        fields["organisation"].queryset = Institution.objects.listed().filter(jurisdiction=place, merged_into=None)
        fields["title"].label = _("The proposal, in one line")
        fields["name"].label, fields["name"].help_text = _("Name or pseudonym, if they want it published"), ""
        fields["email"].label = _("Their email, for their private link and the answer")
        fields["email"].help_text = ""


class MergeForm(RefusableForm):
    """Name the proposal that stays, by its number."""

    kept = NumberField(label=_("Number of the proposal that stays"), min_value=1, max_value=10**9, is_whole=True)

    def __init__(self, data: Any, *, proposal: Proposal) -> None:
        super().__init__(data)
        self.among = queries.proposals().filter(consultation=proposal.consultation_id)

    def clean_kept(self) -> Any:
        """Find it."""
        if found := self.among.filter(number=self.cleaned_data["kept"]).first():
            return found
        raise forms.ValidationError(_("This consultation has no proposal with that number."))


class ProposalAnswerForm(RefusableForm):
    """Answer a proposal."""

    SCREENED = ("text",)

    ruling = forms.ChoiceField(
        label=_("What is decided"),
        choices=[(one.value, RULING_WORDS[Kind.PROPOSAL][one]) for one in RULINGS[Kind.PROPOSAL]],
        widget=forms.RadioSelect,
    )
    text = forms.CharField(
        label=_("The answer and its reasons"),
        widget=forms.Textarea(attrs={"rows": 5}),
        max_length=LONGEST_ANSWER * 2,
        help_text=_("It is published with your role and the date. Write it for whoever asked, in plain words."),
    )

    def __init__(self, data: Any, *, proposal: Proposal) -> None:
        """Begin with its answer or, without one, with that of the proposal that it was merged into."""
        model = proposal.merged_into if proposal.merged_into and not queries.answer_of(proposal) else proposal
        last, became = queries.answer_of(model), model.commitment.public_id if model.commitment else ""
        super().__init__(data, initial={"ruling": last.ruling, "text": last.text, "commitment": became} if last else {})
        offered = {one.public_id: one for one in queries.public_commitments(proposal.consultation.jurisdiction)}
        self.fields["commitment"] = forms.TypedChoiceField(
            label=_("Commitment or axis that it became"),
            choices=[("", "—"), *((key, one.title) for key, one in offered.items())],
            coerce=offered.get,
            empty_value=None,
            required=False,
        )
