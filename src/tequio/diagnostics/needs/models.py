"""Needs that people judged, and the weights of a place's board."""

from __future__ import annotations

from collections.abc import Iterable

from django.db import models
from django.utils.translation import gettext_lazy as _

from tequio.diagnostics.models import Brief, Diagnosis
from tequio.diagnostics.needs.verdict import Signal, Weighing, weigh_signals
from tequio.diagnostics.needs.vocab import CandidateVerdict
from tequio.diagnostics.vocab import BRIEFS, LONGEST_TEXT
from tequio.kit.policy import Refused
from tequio.people.models import Jurisdiction


class NeedRules(models.Model):
    """The most points that each kind of source gives in a place; without a row, DEFAULT_WEIGHTS."""

    jurisdiction = models.OneToOneField(Jurisdiction, on_delete=models.PROTECT, related_name="+")
    weights = models.JSONField(default=dict)

    def __str__(self) -> str:
        return str(self.jurisdiction)


class Candidate(Brief):
    """A need of information that was confirmed as a candidate practice, or dismissed (R158)."""

    NOUN, PLURAL, TOLD = "practicas-candidatas", _("Candidate practices"), BRIEFS["candidate"][1]
    TYPED = ("title", "verdict", "action", "diagnosis", "pledged")
    SEARCHED = ("action",)

    verdict = models.CharField(
        _("Decision"), max_length=10, choices=CandidateVerdict.choices, default=CandidateVerdict.CONFIRMED
    )
    action = models.TextField(_("What is to be done, or why nothing"), max_length=LONGEST_TEXT)
    diagnosis = models.ForeignKey(
        Diagnosis, models.PROTECT, null=True, blank=True, related_name="+", verbose_name=_("Diagnosis")
    )
    # The key of the pledged practice that takes it up (kit/proactive.py).
    pledged = models.CharField(max_length=10, blank=True)
    # The figures that it was judged on, as they stood that day; each source has the fields of a Signal.
    judged_on = models.DateField()
    weight = models.DecimalField(max_digits=4, decimal_places=1)
    weights = models.JSONField(default=dict)
    sources = models.JSONField(default=list)
    matched = models.JSONField(default=list, blank=True)

    @property
    def signals(self) -> dict[str, Signal]:
        return {one["key"]: Signal(**one) for one in self.sources}

    @property
    def weighing(self) -> Weighing:
        return weigh_signals(self.signals.values(), self.weights)

    def check_among(self, others: Iterable[Candidate]) -> None:
        """Raise Refused if another need has one of its topics."""
        for other in others:
            if not self.signals.keys().isdisjoint(other.signals):
                said = _("A topic belongs to “%(name)s” already. Take it out there first.")
                raise Refused("topics", said % {"name": other})
