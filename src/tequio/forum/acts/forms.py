"""What people write in acts."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from typing import Any

from django import forms
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.forum.acts.models import Act
from tequio.forum.acts.papers.phrases import begin_sentence, name_attendee
from tequio.forum.acts.vocab import CLOSING, LEGAL_BASIS, LONGEST_PLACE, OPENING
from tequio.forum.floor.models import Attendee
from tequio.forum.sessions.models import Item
from tequio.kit.text import tidy
from tequio.web.forms import RefusableForm, reason_field


def _make_box(label: Any, help_text: Any = "", rows: int = 3, *, required: bool = False) -> forms.CharField:
    widget = forms.Textarea(attrs={"rows": rows})
    return forms.CharField(label=label, help_text=help_text, required=required, max_length=LONGEST_PLACE, widget=widget)


class WordsForm(RefusableForm):
    """The free places of a draft."""

    revision = forms.IntegerField(widget=forms.HiddenInput)

    def __init__(self, data: Any, *, act: Act, items: Sequence[Item], is_approved: bool) -> None:
        super().__init__(data, initial=act.words | {"revision": act.revision})
        self.places = {
            OPENING: _make_box(
                _("Opening words"), _("Such as a welcome. The date, time and quorum are already included.")
            ),
            **{one.public_id: _make_box(begin_sentence(one.cite), Truncator(one.text).chars(160), 2) for one in items},
            CLOSING: _make_box(_("Closing remarks")),
            LEGAL_BASIS: _make_box(
                pgettext_lazy("act", "Legal basis"),
                _("Printed word for word after “The foregoing, on the basis of”: article 13 of the Rules, say."),
            ),
        }
        self.fields |= self.places
        if is_approved:
            label = _("I know that the minutes were approved, and that a change needs a new vote")
            self.fields["knows_approval"] = forms.BooleanField(label=label, required=False)
            self.fields["knows_approval"].is_needed = True  # type: ignore[attr-defined]

    @property
    def arguments(self) -> dict[str, Any]:
        """The places that were sent: one that the page did not have yet stays as it is."""
        words = {name: self.cleaned_data[name] for name in self.places if name in self.data}
        told = {name: self.cleaned_data.get(name, False) for name in ("revision", "knows_approval")}
        return {"words": words, **told}

    def show_other_words(self, act: Act) -> None:
        """Say what somebody else saved beside each place that differs; sent again, the form then replaces it."""
        if self.cleaned_data.get("revision", act.revision) == act.revision:
            return
        for name, text in self.arguments["words"].items():
            if tidy(text) != act.words.get(name, ""):
                self.add_error(name, _("What is saved now: “%(text)s”") % {"text": act.words.get(name, "")})
        self.data = self.data.copy()  # type: ignore[attr-defined]
        self.data["revision"] = act.revision


class SheetForm(RefusableForm):
    """Who stands on the signature sheet."""

    signers = forms.MultipleChoiceField(label=_("Who signs the minutes"), widget=forms.CheckboxSelectMultiple)

    def __init__(self, data: Any, *, came: Iterable[Attendee], signers: Collection[str]) -> None:
        super().__init__(data, initial={"signers": list(signers)})
        choices = [(one.key, f"{name_attendee(one)} · {one.get_capacity_display()}") for one in came]
        self.fields["signers"].choices = choices  # type: ignore[attr-defined]


class FreezeForm(RefusableForm):
    """Which draft was looked at."""

    seen = forms.CharField(widget=forms.HiddenInput, required=False, max_length=64)


class PaperForm(RefusableForm):
    """An act that was signed on paper."""

    upload = forms.FileField(label=_("The signed minutes"), help_text=_("A PDF, with its signature sheet."))


class OtherPaperForm(PaperForm):
    """The file that should have been published, and why."""

    reason = reason_field()


class AddendumForm(RefusableForm):
    """A correction of a frozen act."""

    part = forms.CharField(
        label=_("Part of the minutes"), help_text=_("For example: fifth agreement, or quorum list."), max_length=200
    )
    says = _make_box(
        pgettext_lazy("act", "It says"), _("Copy the exact wording. Leave it empty if something was left out.")
    )
    should_say = _make_box(pgettext_lazy("act", "It should say"), required=True)
    reason = reason_field()
    number = forms.IntegerField(widget=forms.HiddenInput)

    @property
    def correction(self) -> dict[str, str]:
        """What the addendum says."""
        return {name: self.cleaned_data[name] for name in ("part", "says", "should_say", "reason")}

    @property
    def arguments(self) -> dict[str, Any]:
        """What it says, and the number that its writer saw."""
        return {"values": self.correction, "number": self.cleaned_data["number"]}

    def renumber(self, number: int) -> None:
        """Carry the number that the addendum would have now."""
        self.data = self.data.copy()  # type: ignore[attr-defined]
        self.data["number"] = number
