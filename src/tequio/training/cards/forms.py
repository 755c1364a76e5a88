"""What is chosen for a card, for each team, and for a picture."""

from __future__ import annotations

from itertools import cycle
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.models import Version
from tequio.files.vocab import CREDIT_LENGTH, PICTURES, TITLE_LENGTH, Licence
from tequio.training.cards import queries
from tequio.training.cards.models import DataCard
from tequio.training.cards.vocab import LONGEST_QUESTION, LONGEST_TOPIC, USUAL_VALUES, Consent
from tequio.training.models import Workshop
from tequio.web.fields import NumberField
from tequio.web.forms import RefusableForm, ValuesForm


class CardForm(ValuesForm):
    """A question, and the columns that answer it."""

    topic = forms.CharField(label=_("Topic"), max_length=LONGEST_TOPIC)
    question = forms.CharField(label=_("Question for the team"), max_length=LONGEST_QUESTION)

    def __init__(self, data: Any, *, version: Version, card: DataCard | None = None) -> None:
        super().__init__(data, initial={"size": USUAL_VALUES})
        if card:
            self.initial = {name: getattr(card, name) for name in ("topic", "question", "size")}
            self.initial |= {"grouped": card.grouped.position, "summed": card.summed and card.summed.position}
        groups, amounts = queries.offer_columns(version)
        sums = [(one.position, _("The sum of “%(column)s”") % {"column": one}) for one in amounts]
        self.fields["grouped"] = forms.TypedChoiceField(
            label=_("Column to compare by"),
            help_text=_("Dates are grouped by year."),
            choices=[("", "—"), *((one.position, str(one)) for one in groups)],
            coerce=int,
        )
        self.fields["summed"] = forms.TypedChoiceField(
            label=_("What is measured"),
            choices=[("", _("Number of records")), *sums],
            coerce=int,
            empty_value=None,
            required=False,
        )
        self.fields["size"] = NumberField(
            label=_("How many values"), help_text=_("The card shows the largest, or the newest years."), is_whole=True
        )


class HandoutForm(RefusableForm):
    """A card for each team. Whoever has none yet is offered the next in turn."""

    def __init__(self, data: Any, *, workshop: Workshop) -> None:
        super().__init__(data)
        cards = {one.public_id: str(one) for one in queries.cards_of(workshop)}
        held = dict(queries.handouts_of(workshop).values_list("team", "card__public_id"))
        for team, in_turn in zip(workshop.teams.all(), cycle(cards)):
            self.fields[team.public_id] = forms.ChoiceField(
                label=str(team), choices=[("", "—"), *cards.items()], initial=held.get(team.pk, in_turn), required=False
            )

    @property
    def arguments(self) -> dict[str, Any]:
        """The card of each team that gets one."""
        return {"dealt": {team: card for team, card in self.cleaned_data.items() if card}}


class CaptionForm(ValuesForm):
    """What is said of a picture."""

    alt = forms.CharField(
        label=_("What it shows, for whoever cannot see it"),
        help_text=_("Tell what the data say: “Three towers of bricks; that of health is twice as high”."),
        max_length=TITLE_LENGTH,
        widget=forms.Textarea(attrs={"rows": 3}),
    )
    credit = forms.CharField(
        label=_("Credit of the picture"),
        help_text=_("A team or an institution; a person only if they wish."),
        max_length=CREDIT_LENGTH,
    )

    def __init__(self, *sent: Any, workshop: Workshop, **more: Any) -> None:
        super().__init__(*sent, **more)
        self.fields["team"] = forms.ModelChoiceField(workshop.teams.all(), label=_("Team"), required=False)
        self.fields["card"] = forms.ModelChoiceField(
            queries.cards_of(workshop), label=_("Data card"), empty_label=_("The team's own"), required=False
        )
        self.order_fields(["upload", "alt", "team", "card"])


class PictureForm(CaptionForm):
    """A picture with its words, its licence and its consent."""

    upload = forms.FileField(
        label=_("Picture"),
        help_text=_("JPG, PNG, WebP or HEIC. The public copy carries no location or camera data."),
        widget=forms.FileInput(attrs={"accept": PICTURES}),
    )
    licence = forms.ChoiceField(label=_("Licence"), choices=Licence.choices)
    consent = forms.ChoiceField(
        label=_("Who agreed to publish it"),
        choices=Consent.choices,
        widget=forms.RadioSelect,
        error_messages={"required": _("Without consent it cannot be published. Ask for it first.")},
    )
