"""What staff write about rankings."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.catalogue.queries.citing import MOST_OFFERED
from tequio.catalogue.queries.datasets import published_datasets
from tequio.consultations.priorities import queries
from tequio.consultations.priorities.models import Candidate, Ranking
from tequio.consultations.priorities.vocab import BEST, LONGEST_REASON, SCALES, WEIGHTS, Factor
from tequio.consultations.vocab import LONGEST_TEXT, LONGEST_TITLE
from tequio.web.forms import RefusableForm


class RankingForm(RefusableForm):
    """What is being chosen, and how much each factor counts."""

    title = forms.CharField(label=_("Title"), max_length=LONGEST_TITLE)
    purpose = forms.CharField(
        label=_("What it is for"),
        help_text=_("Say what happens with the first topic, who gave the scores, and why these weights."),
        max_length=LONGEST_TEXT,
        widget=forms.Textarea(attrs={"rows": 4}),
    )

    def __init__(self, data: Any = None, *, ranking: Ranking | None = None) -> None:
        shown = {"title": ranking.title, "purpose": ranking.purpose} | ranking.weights if ranking else None
        super().__init__(data, initial=shown)
        for factor in Factor:
            label = _("Weight: %(factor)s") % {"factor": factor.label}
            self.fields[factor.value] = forms.TypedChoiceField(label=label, choices=WEIGHTS.items(), coerce=int)
        optional: Any = self.fields[Factor.PRIORITY]
        optional.choices, optional.required = [*WEIGHTS.items(), ("", _("Does not count"))], False
        optional.initial = "" if ranking else 1

    @property
    def arguments(self) -> dict[str, Any]:
        """Its words and its weights."""
        said = self.cleaned_data
        return {
            "title": said["title"],
            "purpose": said["purpose"],
            "weights": {one: said[one] for one in Factor.values},
        }


class NeedsForm(RefusableForm):
    """Which needs become topics."""

    needs = forms.MultipleChoiceField(label=_("Needs"), widget=forms.CheckboxSelectMultiple)

    def __init__(self, data: Any = None, *, ranking: Ranking) -> None:
        super().__init__(data)
        taken = {one.need for one in ranking.candidates.all()}
        groups = [
            (call.title, [(one["id"], one["title"]) for one in call.results["needs"] if one["id"] not in taken])
            for call in queries.offer_calls(ranking)
        ]
        self.offered = [group for group in groups if group[1]]
        self.fields["needs"].choices = self.offered  # type: ignore[attr-defined]
        self.initial["needs"] = [key for key, _title in self.offered[0][1]] if self.offered else []


class TopicForm(RefusableForm):
    """A topic, its scores and their reasons."""

    title = forms.CharField(label=_("Topic"), max_length=LONGEST_TITLE)

    def __init__(self, data: Any = None, *, ranking: Ranking, topic: Candidate | None = None) -> None:
        super().__init__(data)
        cited = [one.pk for one in topic.datasets.all()] if topic else []
        if topic:
            reasons = {f"{factor}_reason": reason for factor, reason in topic.reasons.items()}
            self.initial = {"title": topic.title, "datasets": cited} | topic.scores | reasons
        elif (proposals := queries.offer_proposals(ranking)).exists():
            self.fields["proposal"] = forms.ModelChoiceField(
                proposals,
                label=_("Proposal that it comes from"),
                help_text=_("Name the topic in your own words: a ranking stays, and a proposal may be erased."),
                empty_label=pgettext_lazy("proposal", "None"),
                required=False,
            )
        for factor in ranking.factors:
            self._ask_score(factor)
        newest = published_datasets().filter(jurisdiction=ranking.jurisdiction).values_list("pk", flat=True)
        if offered := [*cited, *newest[:MOST_OFFERED]]:
            self.fields["datasets"] = forms.ModelMultipleChoiceField(
                published_datasets().filter(pk__in=offered).order_by("title"),
                label=_("Datasets of the catalogue that it would use"),
                widget=forms.CheckboxSelectMultiple,
                required=False,
            )

    def _ask_score(self, factor: Factor) -> None:
        self.fields[factor.value] = forms.TypedChoiceField(
            label=factor.label,
            help_text=SCALES[factor],
            choices=[("", _("Not scored yet")), *((score, score) for score in range(1, BEST + 1))],
            coerce=int,
            empty_value=None,
            required=False,
        )
        self.fields[f"{factor.value}_reason"] = forms.CharField(
            label=_("%(factor)s: why this score") % {"factor": factor.label},
            max_length=LONGEST_REASON,
            widget=forms.Textarea(attrs={"rows": 2}),
            required=False,
        )
        for name in (factor.value, f"{factor.value}_reason"):
            self.fields[name].is_needed = True  # type: ignore[attr-defined]

    @property
    def arguments(self) -> dict[str, Any]:
        """The topic as its action takes it."""
        said = self.cleaned_data
        scores = {one: (said[one], said[f"{one}_reason"]) for one in Factor.values if one in said}
        return {"scores": scores} | {name: said[name] for name in ("title", "datasets", "proposal") if name in said}
