"""What applicants and conveners write."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.files.vocab import ACCEPT
from tequio.kit.text import length, tidy
from tequio.people.models import Institution
from tequio.people.vocab import Sector
from tequio.practices.applications.checks import find_limits
from tequio.practices.applications.models import Application
from tequio.practices.applications.vocab import CRITERIA, SENT, WRITTEN, AttachmentKind, Partner
from tequio.practices.checks import state_requirements
from tequio.practices.forms import ask_day, ask_several, ask_text
from tequio.practices.models import Call
from tequio.practices.vocab import LIMITED, LONGEST_LINE, Component, Maturity
from tequio.web.forms import PublicForm, RefusableForm

ANOTHER = "otra"
_NONE = ("", _("Choose one…"))
_HEADINGS = {
    "applicant": _("Who applies"),
    "began_on": _("About the practice"),
    "cost": _("For whoever would repeat it"),
}


class ApplicationForm(PublicForm):
    """An application. It is saved however little or much it says: its checklist decides whether it can be sent."""

    UNSCREENED, SHOWS_SAVED = ("contact",), True

    title = forms.CharField(label=_("Name of the practice"), max_length=LONGEST_LINE)
    applicant = forms.CharField(label=_("Organisation, institution or person that applies"), max_length=LONGEST_LINE)
    is_individual = forms.BooleanField(label=_("I apply in my own name"), required=False)
    sector = forms.ChoiceField(label=_("Sector"), choices=[_NONE, *Sector.choices])
    institution: Any = forms.ModelChoiceField(
        None,
        label=_("Institution whose practice it is"),
        help_text=_("Choose it if it is on this list. Nobody from that institution will judge your application."),
        empty_label="—",
        required=False,
    )
    contact = forms.CharField(
        label=_("Another way to reach you"),
        help_text=_("We write to your account's email address. Only the convener reads this."),
        max_length=LONGEST_LINE,
        required=False,
    )
    began_on = ask_day(_("When it began"))
    stage = forms.ChoiceField(label=_("How far it has come"), choices=[_NONE, *Maturity.choices])
    components = ask_several(_("Components that it has"), Component.choices)
    partners = ask_several(_("Who took part in it"), Partner.choices)
    objective = ask_text(LIMITED["objective"], 5)
    before = ask_text(LIMITED["before"], 5)
    milestones = ask_text(LIMITED["milestones"], 3)
    participation = ask_text(
        CRITERIA["participation"],
        2,
        help_text=_("This box and the next four share one limit. Fill in those that apply."),
    )
    transparency = ask_text(CRITERIA["transparency"], 2)
    accountability = ask_text(CRITERIA["accountability"], 2)
    social_innovation = ask_text(CRITERIA["social_innovation"], 2)
    technology = ask_text(CRITERIA["technology"], 2)
    results = ask_text(LIMITED["results"], 5)
    cost = ask_text(_("What it cost"), 2, required=False)
    needs = ask_text(_("What is needed to repeat it"), 3, required=False)
    allows_bank = forms.BooleanField(
        label=_("It may appear in the bank of practices"),
        help_text=_(
            "Its texts and its organisation are published, and we pass on messages to you. Saying no costs no points."
        ),
        required=False,
    )
    accepts_bases = forms.BooleanField(
        label=_("I accept the rules, and that a recognised practice is published with its organisation")
    )

    def __init__(
        self, data: Any, *, call: Call, application: Application | None = None, earlier: Application | None = None
    ) -> None:
        super().__init__(data, initial={name: getattr(application, name) for name in WRITTEN} if application else None)
        self.call = call
        fields: dict[str, Any] = self.fields
        fields["institution"].queryset = (
            Institution.objects.listed()
            .existing(self.initial.get("institution"))
            .filter(jurisdiction=call.jurisdiction, merged_into=None)
        )
        asked = state_requirements(call)
        for name, field in fields.items():
            field.is_needed, field.required = field.required, name == "title"
            field.help_text = asked.get(name, field.help_text)
        if application:
            fields["revision"] = forms.IntegerField(widget=forms.HiddenInput, initial=application.revision)
        if earlier:
            self._ask_if_same(earlier)

    def _ask_if_same(self, earlier: Application) -> None:
        asked = _("Is this your draft “%(title)s”, or another practice?") % {"title": earlier.title}
        self.fields["continues"] = forms.ChoiceField(
            label=asked,
            choices=[
                (earlier.public_id, _("The same one: save what I wrote here in that draft")),
                (ANOTHER, _("Another one: begin a new application")),
            ],
            widget=forms.RadioSelect,
            error_messages={"required": _("Choose one, and save again.")},
        )
        self.order_fields(["continues"])

    def lay_fields(self) -> Iterator[tuple[Any, forms.BoundField, dict[str, Any] | None]]:
        """Yield each field with the heading above it and the counter below it, where it has them."""
        limits = find_limits(self.call)
        for field in self:
            boxes = [self[name] for name in CRITERIA] if field.name in CRITERIA else [field]
            limit = limits.get("criteria" if field.name in CRITERIA else field.name)
            count = sum(length(tidy(one.value() or "")) for one in boxes) if limit else 0
            counter = {"ids": [one.auto_id for one in boxes], "count": count, "limit": limit}
            yield _HEADINGS.get(field.name), field, counter if limit else None

    @property
    def arguments(self) -> dict[str, Any]:
        """What was written, and upon which revision."""
        said = self.cleaned_data
        return {"values": said} | ({"revision": said["revision"]} if "revision" in said else {})


class AttachmentForm(PublicForm):
    """A piece of evidence."""

    kind = forms.ChoiceField(label=_("What kind of evidence it is"), choices=[_NONE, *AttachmentKind.choices])
    title = forms.CharField(label=_("What it shows"), max_length=LONGEST_LINE)
    upload = forms.FileField(label=_("File"), required=False, widget=forms.FileInput(attrs={"accept": ACCEPT}))
    url = forms.URLField(
        label=_("Or a link"), help_text=_("For videos, recordings and portals."), assume_scheme="https", required=False
    )
    upload.is_needed = url.is_needed = True  # type: ignore[attr-defined]
    has_consent = forms.BooleanField(
        label=_("Nobody appears in it, or those who do agreed that the jury sees it; for minors, their guardians")
    )


class AdmissionForm(RefusableForm):
    """Whether an application goes on to the jury."""

    is_admitted = forms.TypedChoiceField(
        label=_("Does it meet the rules?"),
        choices=[("yes", _("Yes: it goes on to the jury")), ("no", _("No: it is not admitted"))],
        coerce=lambda said: said == "yes",
        widget=forms.RadioSelect,
    )
    reason = ask_text(_("Why?"), 3, help_text=_("The applicant reads it. It is not published."))
    seen = forms.CharField(widget=forms.HiddenInput, required=False)


class InboxSearch(forms.Form):
    """What a convener looks for."""

    text = forms.CharField(label=_("Search"), required=False, max_length=200, widget=forms.SearchInput)
    state = forms.ChoiceField(
        label=_("How it stands"), required=False, choices=[("", _("All")), *((one.value, one.label) for one in SENT)]
    )
