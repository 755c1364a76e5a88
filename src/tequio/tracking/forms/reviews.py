"""The review of all that waits in one milestone: a card for each piece, and one decision for those left unmarked."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.evidence.vocab import EvidenceKind, ReviewDecision
from tequio.files.vocab import SCAN_FIELD
from tequio.kit.policy import Refused
from tequio.tracking.actions import PiecesRefused
from tequio.tracking.forms.reports import ReviewForm
from tequio.tracking.models import Evidence
from tequio.tracking.queries import PieceRow
from tequio.web.forms import RefusableForm
from tequio.web.ways import Link

LATER = "later"
_DECISIONS = [(ReviewDecision.ACCEPTED, _("Accept")), (ReviewDecision.RETURNED, _("Send it back"))]


class CardForm(ReviewForm):
    """What is said of one piece among several: anything may be left to the decision for all."""

    NEEDED = ("decision",)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        decision: Any = self.fields["decision"]
        decision.required, decision.choices = False, [*_DECISIONS, (LATER, _("Later"))]
        if asked := self.fields.get("shows_personal_data"):
            asked.help_text = ""  # said once, above all cards
            asked.choices = [("yes", _("Yes: it stays private")), ("no", _("No"))]  # type: ignore[attr-defined]

    def clean_shows_personal_data(self) -> bool | None:
        """Leave the question to the form of all pieces, which knows the decision."""
        answer: bool | None = self.cleaned_data["shows_personal_data"]
        return answer


@dataclass
class Card:
    """A piece that waits, what is written of it, and what `review_evidence` is given if it is decided."""

    row: PieceRow
    form: ReviewForm
    arguments: dict[str, Any] = field(default_factory=dict)

    @property
    def piece(self) -> Evidence:
        """The evidence itself."""
        return self.row.evidence

    @property
    def has_warning(self) -> bool:
        """Tell whether there is more to say of its file than that somebody has to look at it."""
        found = self.row.screening
        return found is not None and not found.only_needs_answer

    @property
    def is_plain_photo(self) -> bool:
        """Tell whether one answer for all photos may cover it: never a scan, a document, or what a machine doubts."""
        file = self.piece.file
        is_photo = bool(file and file.is_picture and self.piece.kind == EvidenceKind.PHOTOGRAPH)
        return is_photo and bool(self.form.scans) and not self.has_warning


class ReviewsForm(RefusableForm):
    """Decisions on the pieces that a page showed, each named in `piece`; one that came later is not decided.

    A piece that waits alone has its own plain form, and so has the one whose form was `refused`.
    """

    NEEDED = ("decision", "reason", "no_personal_data")
    prefix = "all"

    decision = forms.ChoiceField(
        label=_("Decision for all that you left unmarked"), choices=_DECISIONS, required=False, widget=forms.RadioSelect
    )
    reason = forms.CharField(
        label=_("Reason"),
        help_text=_("Needed to return it: say what is missing and how to correct it."),
        required=False,
        widget=forms.Textarea(attrs={"rows": 2}),
    )
    no_personal_data = forms.BooleanField(
        label=_("I looked at each photograph: those that I left unmarked show no personal data"),
        required=False,
    )

    def __init__(self, data: Any, *, rows: Sequence[PieceRow], refused: ReviewForm | None = None) -> None:
        super().__init__(data)
        waiting = {one.evidence.public_id: one for one in rows if one.may_review}
        shown = set(data.getlist("piece")) if self.is_bound else set(waiting)
        self.has_gone = not shown <= set(waiting)
        if refused is not None and refused.prefix in waiting:
            self.cards = [Card(waiting[refused.prefix], refused)]
        else:
            kind = CardForm if self.is_bound or len(waiting) > 1 else ReviewForm
            rows = [one for key, one in waiting.items() if key in shown]
            self.cards = [Card(one, kind(data, prefix=one.evidence.public_id, file=one.evidence.file)) for one in rows]
        self.is_alone = not self.is_bound and len(self.cards) == 1
        if not any(one.is_plain_photo for one in self.cards):
            del self.fields["no_personal_data"]

    @property
    def decided(self) -> list[Card]:
        """The pieces that are accepted or returned now."""
        return [one for one in self.cards if one.arguments]

    @property
    def has_scans(self) -> bool:
        """Tell whether some piece has pictures to answer for."""
        return any(one.form.scans for one in self.cards)

    @property
    def problems(self) -> list[Link]:
        """All that is wrong, each with the way to its place."""
        found = [Link(str(one), "#all") for errors in self.errors.values() for one in errors]
        for card in self.cards:
            wrong = [one for errors in card.form.errors.values() for one in errors]
            found += [Link(f"{card.piece.title}: {one}", f"#p-{card.piece.public_id}") for one in wrong]
        return found

    def is_valid(self) -> bool:
        """Check the decision for all, and each card."""
        return super().is_valid() and not any(one.form.errors for one in self.cards)

    def clean(self) -> dict[str, Any]:
        """Decide each piece by its own marks, else by those for all."""
        if self.has_gone:
            says = _("Some of this evidence was reviewed or withdrawn meanwhile. Look at what is left, and save again.")
            raise forms.ValidationError(says)
        for card in self.cards:
            if card.form.is_valid():
                self._decide(card)
        if not self.decided and not any(one.form.errors for one in self.cards):
            self.add_error("decision", _("Accept or return the evidence."))
        return self.cleaned_data

    def _decide(self, card: Card) -> None:
        own, shared = card.form.cleaned_data, self.cleaned_data
        decision, answer = own["decision"] or shared.get("decision"), own.get("shows_personal_data")
        if decision not in ReviewDecision.values:
            return
        if answer is None and card.is_plain_photo and shared.get("no_personal_data"):
            answer = False
        is_returned = decision == ReviewDecision.RETURNED
        reason = own["reason"] or (shared.get("reason", "") if is_returned else "")
        if is_returned and not reason:
            asked = card.form if own["decision"] else self
            if "reason" not in asked.errors:
                asked.add_error("reason", _("Say what is missing, so that it can be corrected."))
        elif not is_returned and card.form.scans and answer is None:
            card.form.add_error("shows_personal_data", SCAN_FIELD["error_messages"]["required"])
        card.arguments = {"evidence": card.piece, "decision": decision, "reason": reason, "shows_personal_data": answer}

    def refuse(self, refusal: Refused) -> None:
        """Put each refusal in its card."""
        if not isinstance(refusal, PiecesRefused):
            super().refuse(refusal)
            return
        for number, one in refusal.reasons.items():
            self.decided[number].form.refuse(one)
