"""What people write about letters."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from django import forms
from django.db.models import QuerySet
from django.utils.safestring import mark_safe
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.files.vocab import ACCEPT, TITLE_LENGTH
from tequio.formalities.correspondence import queries, words
from tequio.formalities.correspondence.models import Letter, LetterTemplate
from tequio.formalities.correspondence.vocab import LONGEST_NOTE, TEMPLATED, Direction
from tequio.kit.actor import Actor
from tequio.kit.articles import fill_sentence
from tequio.kit.policy import Refused
from tequio.people.models import Jurisdiction, Office
from tequio.web.fields import DayInput, NumberField, list_box
from tequio.web.forms import RefusableForm, ValuesForm, reason_field

if TYPE_CHECKING:  # only its stubs take a parameter
    _Choice = forms.ModelChoiceField[Any]
else:
    _Choice = forms.ModelChoiceField

_FILLING = "fill_"


def _make_file_field(label: Any, **more: Any) -> forms.FileField:
    told = _("It is searched for personal data. The page of the letter tells what was found, and who may read it.")
    return forms.FileField(label=label, help_text=told, widget=forms.FileInput(attrs={"accept": ACCEPT}), **more)


class LetterChoice(_Choice):
    """A letter of the register."""

    def label_from_instance(self, obj: Letter) -> str:
        """Name it by its number and the beginning of its subject."""
        return queries.title_letter(obj)[:90]


class OfficeChoice(_Choice):
    """An office, with its institution."""

    def label_from_instance(self, obj: Office) -> str:
        """Name it."""
        return obj.full_title


class WordsForm(ValuesForm):
    """What every letter says."""

    subject = forms.CharField(label=_("Subject of the letter"))
    place = forms.CharField(label=_("Where it is written"), required=False)
    sender = forms.CharField(
        label=_("Who sends it"), help_text=_("The post; on a second line, its institution."), widget=list_box(2)
    )
    addressee = forms.CharField(label=_("To whom it is addressed"), widget=list_box(2), required=False)
    text = forms.CharField(label=_("What the letter says"), widget=forms.Textarea(attrs={"rows": 9}), required=False)
    legal_basis = forms.CharField(
        label=_("Legal basis"),
        help_text=_("Word for word, as the letter cites it."),
        widget=list_box(2),
        required=False,
    )
    copies = forms.CharField(label=_("Copies (cc), one on each line"), widget=list_box(2), required=False)
    initials = forms.CharField(label=_("Initials of whoever wrote it"), required=False)
    answers = LetterChoice(None, label=_("It answers the letter"), required=False, empty_label="–")

    def __init__(
        self, data: Any = None, files: Any = None, *, actor: Actor, place: Jurisdiction, letter: Any = None, **more: Any
    ) -> None:
        super().__init__(data, files, **more)
        offered = queries.offer_letters(actor, place)
        if letter:
            offered = offered.exclude(pk=letter.pk)
            self.initial = {name: getattr(letter, name) for name in self.fields}
            self.fields["revision"] = forms.IntegerField(widget=forms.HiddenInput, initial=letter.revision)
        if letter and letter.is_public:
            self.fields["reason"] = reason_field()
        for field in self.fields.values():
            if isinstance(field, LetterChoice):
                field.queryset = offered

    @property
    def arguments(self) -> dict[str, Any]:
        """What the letter says, and beside it what only its action asks."""
        said = dict(self.cleaned_data)
        apart: dict[str, Any] = {
            name: said.pop(name) for name in ("revision", "reason", "scan", "is_other", "unit") if name in said
        }
        return {"values": said, **apart}


class FiledForm(WordsForm):
    """A letter that exists on paper."""

    direction = forms.ChoiceField(
        label=_("In or out"), choices=Direction.choices, initial=Direction.IN, widget=forms.RadioSelect
    )
    number = forms.CharField(
        label=_("Number of the letter"), help_text=_("As it is written. Any spelling will find it."), required=False
    )
    dated_on = forms.DateField(label=pgettext_lazy("letter", "Day of the letter"), widget=DayInput(), required=False)
    cited_in = LetterChoice(
        None, label=_("It is only known because this letter cites it"), required=False, empty_label="–"
    )
    field_order = ["direction", "number", "dated_on", "subject", "sender", "scan"]


class RegisterForm(FiledForm):
    """A letter that enters the register."""

    scan = _make_file_field(_("Its scan"), required=False)
    is_other = forms.BooleanField(
        label=_("It is another letter, though one like it is in the register"), required=False
    )

    def __init__(self, *sent: Any, **more: Any) -> None:
        super().__init__(*sent, **more)
        self.order_fields(["direction", "number", "is_other"])
        if not self.is_bound:  # nothing was found alike yet
            del self.fields["is_other"]

    def refuse(self, refusal: Refused) -> None:
        """Say too that the scan is gone: no browser keeps a file in a form that comes back."""
        super().refuse(refusal)
        if self.cleaned_data.get("scan"):
            self.add_error("scan", _("Choose the scan again: it was not kept."))


class DraftForm(WordsForm):
    """A letter that is written here. A template says its words, and asks for what it leaves open."""

    def __init__(self, data: Any = None, *, template: LetterTemplate | None = None, **more: Any) -> None:
        super().__init__(data, **more)
        self.template = template
        self.fields["addressee"].required = self.fields["text"].required = True
        said = {name: text for name in TEMPLATED if (text := getattr(template, name, ""))}
        for name in said:
            del self.fields[name]
        asked = words.find_placeholders(said.values())
        for name, written in asked.items():
            around = words.quote_placeholder(name, [said["text"], *said.values()])
            self.fields[_FILLING + name] = forms.CharField(
                label=written[0].upper() + written[1:],
                help_text=around,
                widget=forms.TextInput if around else list_box(3),
            )
        if not more.get("letter"):
            units = queries.units_of(more["actor"])
            self.fields["unit"] = forms.ModelChoiceField(units, label=_("Unit that gives the folio"), empty_label=None)
        self.order_fields(["unit", *(_FILLING + name for name in asked)])

    def refuse(self, refusal: Refused) -> None:
        """Name the part of the letter that is to blame, where a template writes it."""
        if refusal.field in TEMPLATED and refusal.field not in self.fields:
            refusal = Refused(None, f"{self.base_fields[refusal.field].label}: {refusal.reason}")
        super().refuse(refusal)

    @property
    def arguments(self) -> dict[str, Any]:
        """What the letter says, and what fills its template."""
        told = super().arguments
        if self.template is None:
            return told
        fillings = {name: told["values"].pop(_FILLING + name) for name in self.template.placeholders}
        return told | {"template": self.template, "fillings": fillings}


class NoteForm(ValuesForm):
    """What a stamp and a routing share."""

    on = forms.DateField(label=_("On which day"), widget=DayInput())
    time = forms.TimeField(
        label=_("At what time"), widget=forms.TimeInput(attrs={"type": "time"}, format="%H:%M"), required=False
    )

    def __init__(self, data: Any = None, *, letter: Letter, corrects: Any = None, **more: Any) -> None:
        super().__init__(data, **more)
        if corrects:
            self.initial = {name: getattr(corrects, name) for name in self.fields}
            self.fields["reason"] = forms.CharField(label=_("What was wrong"))
        if isinstance(field := self.fields["office"], OfficeChoice):
            offices = Office.objects.existing().filter(institution__jurisdiction=letter.jurisdiction_id)
            field.queryset = offices.select_related("institution")
            if corrects and corrects.is_stranded:
                why = fill_sentence(_("%(name)s no longer exists."), {"name": corrects.office.institution.name})
                self.initial = {**self.initial, **more.get("initial", {}), "office": None, "post": "", "reason": why}


class StampForm(NoteForm):
    """What the stamp of a filing office says."""

    office = forms.CharField(label=_("Office that received it"))
    annexes = forms.CharField(label=_("Annexes that came with it"), required=False)
    field_order = ["office"]


class RoutingForm(NoteForm):
    """To whom a letter is turned."""

    office = OfficeChoice(None, label=_("To the to-do list of"), required=False, empty_label="–")
    post = forms.CharField(label=_("Or to a post that has no account here"), required=False)
    instruction = forms.CharField(
        label=_("What is asked of them"), help_text=_("This is never published."), widget=list_box(2), required=False
    )
    due_on = forms.DateField(label=_("Deadline to deal with it"), widget=DayInput(), required=False)
    field_order = ["office", "post"]
    office.is_needed = True  # type: ignore[attr-defined]


class OutcomeForm(RefusableForm):
    """How a letter was seen to."""

    outcome = forms.CharField(
        label=_("What was done about it"), help_text=_("This is never published."), widget=list_box(3)
    )


class AnnexForm(RefusableForm):
    """A file of a letter. Only an annex has a title."""

    title = forms.CharField(label=_("What the annex is"), max_length=TITLE_LENGTH)
    upload = _make_file_field(_("File"))

    def __init__(self, data: Any, files: Any, *, is_scan: bool) -> None:
        super().__init__(data, files)
        if is_scan:
            del self.fields["title"]


class LetterReasonForm(RefusableForm):
    """Why a letter is voided or withdrawn, or loses a file."""

    reason = forms.CharField(
        label=_("Why?"), help_text=_("Whoever sees the letter reads this."), widget=list_box(3), max_length=LONGEST_NOTE
    )


class SignerForm(RefusableForm):
    """Who signs a letter."""

    def __init__(self, data: Any, *, offices: QuerySet[Office]) -> None:
        super().__init__(data)
        self.fields["office"] = OfficeChoice(offices, label=_("Who signs"), empty_label=None)


class UnitForm(ValuesForm):
    """How a unit numbers its letters."""

    name = forms.CharField(label=_("Name of the unit"))
    pattern = forms.CharField(
        label=_("How its folios are written"),
        help_text=mark_safe(_("For example: <code>SGA/DG/{folio}/{año}</code>")),
    )
    digits = NumberField(label=_("Digits of the folio, with zeros before"), is_whole=True, min_value=1, max_value=6)
    first_number = NumberField(
        label=_("First folio of this year"),
        help_text=_("Go on from the last one on paper. Each new year begins at 1."),
        is_whole=True,
        min_value=1,
        max_value=999_999,
    )


class TemplateForm(ValuesForm):
    """The words of a template."""

    name = forms.CharField(label=_("Name of the template"))
    subject = forms.CharField(label=_("Subject of the letter"))
    addressee = forms.CharField(label=_("To whom it is addressed"), widget=list_box(2), required=False)
    text = forms.CharField(
        label=_("What the letter says"),
        help_text=mark_safe(_("Write between braces what changes from letter to letter: <code>{sede}</code>")),
        widget=forms.Textarea(attrs={"rows": 9}),
    )
    legal_basis = forms.CharField(label=_("Legal basis"), widget=list_box(2), required=False)
    copies = forms.CharField(label=_("Copies (cc), one on each line"), widget=list_box(2), required=False)
