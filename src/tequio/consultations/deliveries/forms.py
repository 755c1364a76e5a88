"""What an institution says that it delivered, and what a beneficiary answers."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.consultations.deliveries import queries, vocab
from tequio.consultations.deliveries.models import Delivery, Programme
from tequio.kit.text import fold, tidy
from tequio.people.models import Jurisdiction
from tequio.people.policies import offer_institutions
from tequio.people.queries import Request
from tequio.tables.mexico import curp
from tequio.web.fields import DayInput, NumberField, list_box
from tequio.web.forms import RefusableForm, TrappedForm


class ProgrammeForm(RefusableForm):
    """What was delivered, and until when people answer."""

    title = forms.CharField(label=_("Programme and round"), max_length=160)
    support = forms.CharField(label=_("What each person should have received"), max_length=300)
    closes_on = forms.DateField(label=_("Last day to answer"), widget=DayInput())
    kept_days = NumberField(
        label=_("Days that folios and comments are kept after that"),
        initial=vocab.KEPT_DAYS,
        is_whole=True,
        min_value=1,
        max_value=730,
    )

    def __init__(self, data: Any, *, request: Request, programme: Programme | None) -> None:
        names = (*self.base_fields, "institution")
        super().__init__(data, initial={name: getattr(programme, name) for name in names} if programme else {})
        self.fields["institution"] = forms.ModelChoiceField(
            (programme or Programme()).keep_offered(offer_institutions(request.actor, request.jurisdiction).existing()),
            label=_("Institution"),
            empty_label=None,
        )
        self.order_fields(["title", "institution"])


class FoliosForm(RefusableForm):
    """The institution's own numbers for its deliveries, and nothing of who got them."""

    folios = forms.CharField(
        label=_("Folios"),
        help_text=_(
            "Paste only the column of folios, one on each line: no names and no CURP. "
            "One that is here already is skipped."
        ),
        widget=list_box(12),
    )

    def __init__(self, *args: Any, programme: Programme | None = None, **more: Any) -> None:
        super().__init__(*args, **more)
        self.programme = programme

    def clean(self) -> None:
        """Ask first, with their number: a wrong column would count for ever."""
        if not (self.programme and "folios" in self.cleaned_data):
            return
        known = set(self.programme.deliveries.values_list("folio", flat=True))
        if new := sorted({tidy(one).upper() for one in self.cleaned_data["folios"]} - known):
            said = _("New deliveries: %(n)s, from “%(first)s” to “%(last)s”. The public total will be %(total)s.")
            told = {"n": len(new), "first": new[0], "last": new[-1], "total": len(known) + len(new)}
            self.ask_first(said % told, _("Yes, these are the folios"))

    @property
    def arguments(self) -> dict[str, Any]:
        """The folios."""
        return {"folios": self.cleaned_data["folios"]}

    def clean_folios(self) -> list[str]:
        """Return them without a heading; refuse a line that tells more than a folio."""
        lines = [one for line in self.cleaned_data["folios"].splitlines() if (one := line.strip().strip(',;"'))]
        if lines and fold(lines[0]).startswith("folio") and not any(map(str.isdigit, lines[0])):
            lines = lines[1:]
        if len(lines) > vocab.MOST_AT_ONCE:
            raise forms.ValidationError(_("At most %(most)s lines fit.") % {"most": f"{vocab.MOST_AT_ONCE:,}"})
        for line in lines:
            is_folio = any(map(str.isdigit, line)) and len(line.split()) < 3 and not set(line) & set("\t,;@")
            if not is_folio or len(line) > vocab.LONGEST_FOLIO or curp.is_valid(line.upper()):
                raise forms.ValidationError(
                    _("“%(line)s” is not a folio. Paste only the column of folios.") % {"line": line[:60]}
                )
        return lines


class ConfirmForm(TrappedForm):
    """Whether it arrived."""

    UNSCREENED = ("delivery",)

    delivery = forms.CharField(
        label=_("The code on your receipt"),
        help_text=_("Twelve letters and numbers, such as 7K2M-9QXD-4BTA."),
        max_length=40,
        widget=forms.TextInput(attrs={"autocomplete": "off", "autocapitalize": "characters", "spellcheck": "false"}),
    )
    outcome = forms.ChoiceField(label=_("Did you receive the aid?"), choices=vocab.ANSWERS, widget=forms.RadioSelect)
    comment = forms.CharField(
        label=_("Do you want to add something?"),
        help_text=_("It is not published. The institution and the coordination read it, without your folio."),
        required=False,
        max_length=vocab.LONGEST_COMMENT,
        widget=forms.Textarea(attrs={"rows": 3}),
    )
    wants_review = forms.BooleanField(
        label=_("Let them see my folio with my answer, so that they look into my case"), required=False
    )

    def __init__(self, data: Any, *, place: Jurisdiction, code: str) -> None:
        super().__init__(data, initial={"delivery": code[:40]})
        self.place = place

    def clean_delivery(self) -> Delivery:
        """Return the delivery that the code names."""
        found = queries.delivery_by_code(self.place, self.cleaned_data["delivery"])
        if found is None:
            raise forms.ValidationError(
                _(
                    "No delivery has this code. Check each letter and number; if the code is old, the time to answer "
                    "is over."
                )
            )
        return found
