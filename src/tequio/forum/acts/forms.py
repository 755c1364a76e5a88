"""What people write in acts."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from typing import Any

from django import forms
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext, pgettext_lazy

from tequio.files.queries import open_picture_store
from tequio.files.vocab import CREDIT_LENGTH, Consent
from tequio.forum.acts.models import Act
from tequio.forum.acts.papers.grounds import find_grounds
from tequio.forum.acts.papers.officers import find_officers, list_presidents
from tequio.forum.acts.papers.phrases import begin_sentence, name_attendee
from tequio.forum.acts.queries import list_approved_papers
from tequio.forum.acts.vocab import (
    CLOSING,
    LEGAL_BASIS,
    LONGEST_PLACE,
    NOBODY,
    OPENING,
    QUORUM_BASIS,
    SOMEBODY_ELSE,
    UNANNEXED,
    VOTES_BASIS,
    ActKind,
)
from tequio.forum.floor.models import Attendee
from tequio.forum.floor.queries import Floor
from tequio.forum.sessions.models import Item
from tequio.forum.vocab import LONGEST_LINE, LONGEST_TITLE
from tequio.kit.actor import Actor
from tequio.kit.text import tidy
from tequio.paper.changes import Change
from tequio.web.editor import PictureField, RichTextarea
from tequio.web.forms import RefusableForm, reason_field
from tequio.web.returning import ChangesForm


def _make_box(label: Any, help_text: Any = "", rows: int = 3, *, required: bool = False) -> forms.CharField:
    widget = forms.Textarea(attrs={"rows": rows})
    return forms.CharField(label=label, help_text=help_text, required=required, max_length=LONGEST_PLACE, widget=widget)


def _ask_narrative(label: Any, help_text: Any = "") -> forms.CharField:
    field = _make_box(label, help_text)
    field.widget = RichTextarea(field.widget.attrs)
    return field


def _ask_basis(label: Any, found: str) -> forms.CharField:
    hint = _("If it stays empty, the minutes cite %(basis)s. Check it against the rules.") % {"basis": found}
    without = _("For example: article 12 of the Rules. It is filled in by itself where the body has rules in force.")
    return forms.CharField(label=label, help_text=hint if found else without, required=False, max_length=LONGEST_LINE)


def _ask_legal_basis() -> forms.CharField:
    return _make_box(
        pgettext_lazy("act", "Legal basis"),
        _("Printed word for word after “The foregoing, on the basis of”: article 13 of the Rules, say."),
    )


def ask_knows_approval() -> forms.BooleanField:
    """Return the box without which minutes that were approved are not changed."""
    label = _("I know that the minutes were approved, and that a change needs a new vote")
    field = forms.BooleanField(label=label, required=False)
    field.is_needed = True  # type: ignore[attr-defined]
    return field


class WordsForm(RefusableForm):
    """The free places of a draft."""

    revision = forms.IntegerField(widget=forms.HiddenInput)

    def __init__(self, data: Any, *, act: Act, items: Sequence[Item], is_approved: bool) -> None:
        super().__init__(data, initial=act.words | {"revision": act.revision})
        self.places = self.ask_places(act, items)
        self.fields |= self.places
        if is_approved:
            self.fields["knows_approval"] = ask_knows_approval()

    def ask_places(self, act: Act, items: Sequence[Item]) -> dict[str, forms.Field]:
        """Return the field of each place."""
        del act
        return {
            OPENING: _ask_narrative(
                _("Opening words"), _("Such as a welcome. The date, time and quorum are already included.")
            ),
            **{one.public_id: _ask_narrative(begin_sentence(one.cite), one.text) for one in items},
            CLOSING: _ask_narrative(_("Closing remarks")),
            LEGAL_BASIS: _ask_legal_basis(),
        }

    @property
    def arguments(self) -> dict[str, Any]:
        """The places that were sent: one that the page did not have yet stays as it is."""
        words = {name: self.cleaned_data[name] for name in self.places if name in self.data}
        if UNANNEXED in self.places:
            words[UNANNEXED] = " ".join(sorted(self.cleaned_data[UNANNEXED]))
        told = {name: self.cleaned_data.get(name, False) for name in ("revision", "knows_approval")}
        return {"words": words, **told}

    def show_other_words(self, act: Act) -> None:
        """Say what somebody else saved beside each place that differs; sent again, the form then replaces it."""
        if self.cleaned_data.get("revision", act.revision) == act.revision:
            return
        for name, text in self.arguments["words"].items():
            if name != UNANNEXED and tidy(text) != act.words.get(name, ""):
                self.add_error(name, _("What is saved now: “%(text)s”") % {"text": act.words.get(name, "")})
        self.data = self.data.copy()  # type: ignore[attr-defined]
        self.data["revision"] = act.revision


class GroundsForm(WordsForm):
    """The articles that a draft cites, and the approved papers that it leaves out."""

    def ask_places(self, act: Act, items: Sequence[Item]) -> dict[str, forms.Field]:
        del items
        grounds = find_grounds(act.session)
        places: dict[str, forms.Field] = {
            QUORUM_BASIS: _ask_basis(_("Legal basis of the quorum"), grounds.quorum),
            VOTES_BASIS: _ask_basis(_("Legal basis of the votes"), grounds.votes),
            LEGAL_BASIS: _ask_legal_basis(),
        }
        if approved := list_approved_papers(act.session):
            self.initial[UNANNEXED] = act.words.get(UNANNEXED, "").split()
            places[UNANNEXED] = forms.MultipleChoiceField(
                label=_("Papers that are not annexed"),
                help_text=_("The papers of an approved point are annexed to the minutes, unless you tick them here."),
                choices=[(one.public_id, one.title) for one in approved],
                widget=forms.CheckboxSelectMultiple,
                required=False,
            )
        return places


class PictureForm(RefusableForm):
    """A picture for the narrative of a draft."""

    picture_in = forms.ChoiceField(label=_("Where it goes"), help_text=_("It is put below what is written there."))
    picture = PictureField(consents=Consent.choices)

    def __init__(self, data: Any, files: Any, *, act: Act, items: Sequence[Item], is_approved: bool) -> None:
        super().__init__(data, files, initial={"picture": {"credit": act.session.body.name[:CREDIT_LENGTH]}})
        points = [(one.public_id, Truncator(f"{begin_sentence(one.cite)}. {one.text}").words(14)) for one in items]
        places = [(OPENING, _("Opening words")), *points, (CLOSING, _("Closing remarks"))]
        self.fields["picture_in"].choices = places  # type: ignore[attr-defined]
        self.fields["picture"].required = True
        if is_approved:
            self.fields["knows_approval"] = ask_knows_approval()


class NarrativeChangesForm(ChangesForm):
    """Which of a file's passages go into a draft."""

    def __init__(self, data: Any, *, act: Act, actor: Actor, is_approved: bool, changes: Sequence[Change] = ()) -> None:
        super().__init__(data, store=open_picture_store(act.urn, actor), changes=changes)
        if is_approved and self.changes:
            self.fields["knows_approval"] = ask_knows_approval()

    @property
    def arguments(self) -> dict[str, Any]:
        """What was ticked, and the revision with which it was compared."""
        revision = next((int(one.stamp) for one in self.changes), None)
        words, knows = {one.key: one.brought for one in self.ticked}, self.cleaned_data.get("knows_approval", False)
        return {
            "words": words,
            "revision": revision,
            "knows_approval": knows,
            "pictures": self.cleaned_data["pictures"],
        }


class SheetForm(RefusableForm):
    """Who stands on the signature sheet; with the `act` and its `floor`, also who presided and who was secretary."""

    president = forms.ChoiceField(label=_("Who presided"), required=False)
    secretary = forms.ChoiceField(
        label=_("Who was the secretary"), help_text=_("The secretary always signs."), required=False
    )
    name = forms.CharField(
        label=_("Name of the secretary"),
        help_text=_("Only if you chose “Somebody else”. It is published."),
        max_length=200,
        required=False,
    )
    title = forms.CharField(label=_("Post of the secretary"), max_length=LONGEST_TITLE, required=False)
    signers = forms.MultipleChoiceField(label=_("Who signs the minutes"), widget=forms.CheckboxSelectMultiple)

    def __init__(
        self,
        data: Any,
        *,
        came: Iterable[Attendee],
        signers: Collection[str],
        act: Act | None = None,
        floor: Floor | None = None,
    ) -> None:
        super().__init__(data, initial={"signers": list(signers)})
        people = [(one.key, f"{name_attendee(one)} · {one.get_capacity_display()}") for one in came]
        usual = [name_attendee(one) for one in list_presidents(floor)] if floor else []
        by_roll = _("As the roll has it: %(who)s") % {"who": "; ".join(usual) or pgettext("act", "nobody")}
        for name, choices in (
            ("signers", people),
            ("president", [("", by_roll), *people, (NOBODY, _("Nobody presided"))]),
            ("secretary", [(NOBODY, _("It is not on record")), *people, (SOMEBODY_ELSE, _("Somebody else"))]),
        ):
            self.fields[name].choices = choices  # type: ignore[attr-defined]
        if not people:
            del self.fields["signers"]
        if act and floor:
            secretary = find_officers(act, floor).secretary
            self.initial |= act.officers | {"secretary": (secretary.key or SOMEBODY_ELSE) if secretary else NOBODY}
            if secretary and not secretary.key and secretary.institution:
                self.fields["title"].help_text = _("If it stays empty: %(post)s.") % {"post": secretary.title}
            if act.kind == ActKind.NOT_HELD:
                del self.fields["president"]

    @property
    def arguments(self) -> dict[str, Any]:
        """Who signs; and the officers, unless the page did not ask for them."""
        said = dict(self.cleaned_data)
        return {"signers": said.pop("signers", ()), "officers": said if "secretary" in self.data else None}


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
