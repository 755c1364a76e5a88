"""Templates and vocabularies: what differs between places is data."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

from django.db import models
from django.db.models import Q

from tequio.kit.language import choose_words
from tequio.people.models import Jurisdiction
from tequio.plans.vocab import FORM_PURPOSES, PLAIN, AmendmentRule, Scheme


class Template(models.Model):
    """A form as data: it names, orders, explains and limits the typed columns of a commitment.

    `sections` is a list of {number, key, label: {es, en}, help: {es, en}, limit, choose, required}; `key` is a column
    or a list of the commitment (plans/data/templates). A new version is a new row; a commitment keeps its own.
    """

    code = models.SlugField(max_length=40)
    version = models.PositiveSmallIntegerField(default=1)
    name_es = models.CharField(max_length=120)
    name_en = models.CharField(max_length=120)
    sections = models.JSONField()

    class Meta:
        ordering = ["code", "-version"]
        constraints = [models.UniqueConstraint(fields=["code", "version"], name="plans_template_version")]

    def __str__(self) -> str:
        return self.name_es

    @property
    def name(self) -> str:
        """Its name in the language of the page."""
        return choose_words(self.name_es, self.name_en)

    @property
    def purpose(self) -> str:
        """What it is for, in a sentence; empty for a form that an installation added."""
        return str(FORM_PURPOSES.get(self.code, ""))

    @property
    def label(self) -> str:
        """Its name and what it is for, where it is chosen."""
        return f"{self.name}. {self.purpose}" if self.purpose else self.name

    @property
    def is_plain(self) -> bool:
        return self.code == PLAIN

    def section(self, key: str) -> dict[str, Any] | None:
        """Return the section of a key, or None where this form does not ask it."""
        return next((one for one in self.sections if one["key"] == key), None)


class FormRules(models.Model):
    """How a place writes its commitments; where there is no row, the defaults hold."""

    jurisdiction = models.OneToOneField(Jurisdiction, on_delete=models.CASCADE, related_name="form_rules")
    # The code of a template. Empty: people choose each time, beginning with the form of the plan's last commitment.
    default_form = models.CharField(max_length=40, default=PLAIN, blank=True)
    # What a form lacks refuses publication, instead of being a warning.
    is_strict = models.BooleanField(default=False)
    amendments = models.CharField(
        max_length=6, choices=AmendmentRule.choices, default=AmendmentRule.REASON, db_default=AmendmentRule.REASON
    )
    # Each time that this changed, oldest first: `at`, the rule that `was`, the new `rule`, and the `reason`.
    rule_changes = models.JSONField(default=list, blank=True)

    class Meta:
        verbose_name_plural = "form rules"

    def __str__(self) -> str:
        return self.default_form

    @property
    def changes_in_words(self) -> list[tuple[datetime, str, str, str]]:
        """The changes of who approves amendments, newest first: when, from which rule to which, and why."""
        words = dict(AmendmentRule.choices)
        return [
            (datetime.fromisoformat(one["at"]), str(words[one["was"]]), str(words[one["rule"]]), one["reason"])
            for one in reversed(self.rule_changes)
        ]


class TermQuerySet(models.QuerySet["Term"]):
    """Words about terms in force."""

    def in_scheme(self, scheme: str, *, on: date | None = None) -> TermQuerySet:
        """Keep one scheme's terms, those in force on a day if given."""
        terms = self.filter(scheme=scheme)
        if on is None:
            return terms
        return terms.filter(Q(valid_from__isnull=True) | Q(valid_from__lte=on)).filter(
            Q(valid_to__isnull=True) | Q(valid_to__gte=on)
        )


class Term(models.Model):
    """One word of a dated vocabulary. OGP reviews its lists every year, so that a term has an age."""

    scheme = models.CharField(max_length=20, choices=Scheme.choices)
    code = models.SlugField(max_length=80)
    name_es = models.CharField(max_length=160)
    name_en = models.CharField(max_length=160)
    aliases = models.JSONField(default=list, blank=True)
    valid_from = models.DateField(null=True, blank=True)
    valid_to = models.DateField(null=True, blank=True)
    order = models.PositiveSmallIntegerField(default=0)

    objects = TermQuerySet.as_manager()

    class Meta:
        ordering = ["scheme", "order"]
        constraints = [models.UniqueConstraint(fields=["scheme", "code"], name="plans_term_once")]

    def __str__(self) -> str:
        return self.name_es

    @property
    def name(self) -> str:
        """Its name in the language of the page."""
        return choose_words(self.name_es, self.name_en)
