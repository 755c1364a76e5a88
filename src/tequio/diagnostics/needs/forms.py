"""What coordination decides about a need, and the weights of its board."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from django import forms
from django.utils.translation import gettext as _

from tequio.diagnostics.forms import BriefForm
from tequio.diagnostics.needs import queries
from tequio.diagnostics.needs.models import Candidate
from tequio.diagnostics.needs.verdict import Signal, weigh_signals
from tequio.diagnostics.needs.vocab import DEFAULT_WEIGHTS, MOST_WEIGHT, SignalKind
from tequio.web.fields import NumberField
from tequio.web.forms import ValuesForm


class CandidateForm(BriefForm):
    """A need with its own topics, and those of some keys that were brought from the board."""

    def __init__(self, data: Any, brief: Candidate, keys: Iterable[str]) -> None:
        super().__init__(data, brief, brief.TYPED)
        place, today = brief.jurisdiction, queries.read_signals(brief.jurisdiction)
        offered = brief.signals | {key: today[key] for key in (*brief.signals, *keys) if key in today}
        self.has_topics = bool(offered)
        self.fields["topics"] = forms.MultipleChoiceField(
            label=_("Topics that it joins"),
            help_text=_(
                "What you untick goes back to the board. Adding a topic recalculates all of them with today's figures."
            ),
            choices=[(key, _name_signal(one, is_gone=key not in today)) for key, one in offered.items()],
            initial=list(offered),
            widget=forms.CheckboxSelectMultiple,
        )
        studies: Any = self.fields["diagnosis"]
        own = place.diagnoses.filter(pk=brief.diagnosis_id or 0)  # also once it was withdrawn
        studies.queryset, studies.empty_label = queries.published_diagnoses(place) | own, "–"
        studies.help_text = _("Once it is confirmed and published, it appears on that page.")
        self._offer_pledges(brief)
        if brief.pk:
            self.fields["is_weighed_anew"] = forms.BooleanField(
                label=_("Recalculate it with today's figures and weights"), required=False
            )
        else:
            pages = {one.url for one in offered.values()}
            self.initial["title"] = weigh_signals(offered.values(), queries.read_weights(place)).title
            studies.initial = next((one for one in studies.queryset if one.get_absolute_url() in pages), None)
        self.order_fields(["title", "topics", "is_weighed_anew"])

    def _offer_pledges(self, brief: Candidate) -> None:
        practices = {one.key: f"{one.title} ({one.pledge})" for one in queries.pledged_in(brief.jurisdiction)}
        choices = {"": "–", **practices}
        choices.setdefault(brief.pledged, _("Its pledge is no longer public."))
        self.fields["pledged"] = forms.ChoiceField(
            label=_("The pledged practice that takes it up"),
            choices=list(choices.items()),
            initial=brief.pledged,
            required=False,
        )
        if len(choices) == 1:
            del self.fields["pledged"]


class WeightsForm(ValuesForm):
    """A weight for each kind of source."""

    def __init__(self, data: Any, weights: Mapping[str, int]) -> None:
        super().__init__(data, initial=dict(weights))
        for kind, label in SignalKind.choices:
            usual = _("Unless you change it: %(n)s.") % {"n": DEFAULT_WEIGHTS[kind]}
            self.fields[kind] = NumberField(
                label=label, help_text=usual, is_whole=True, min_value=0, max_value=MOST_WEIGHT
            )


def _name_signal(signal: Signal, *, is_gone: bool) -> str:
    gone = _("It is no longer in its source") if is_gone else ""
    return " · ".join(filter(None, (signal.label, signal.kind_name, signal.origin, gone)))
