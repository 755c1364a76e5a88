"""What the site search and the pages of all places know of public things, and what a launch has noted so far."""

from __future__ import annotations

from datetime import date
from typing import Any

from django.db import models

from tequio.files.models import File
from tequio.people.models import Jurisdiction
from tequio.plans.models import ActionPlan, Commitment

NEVER = date.max
LONGEST_SYNONYM, MOST_SYNONYMS = 60, 500
# A copy neither locks nor protects what it repeats: nothing that was public once is ever deleted.
_COPIED: dict[str, Any] = {"on_delete": models.DO_NOTHING, "db_constraint": False, "related_name": "+"}


class Findable(models.Model):
    """A public thing that search finds; its words stand in the table `portal_words`, which each database keeps its way.

    A copy that can be made again (`tequio search rebuild`). A page of results is read from the things themselves, so
    what is no longer public is never shown, even before this row is gone.
    """

    urn = models.CharField(max_length=160, unique=True)
    # Whose entries tell of it: the commitment of a milestone.
    subject = models.CharField(max_length=160, db_index=True)
    kind = models.CharField(max_length=20)
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.CASCADE, null=True, related_name="+")
    # Plans before commitments before what is below them.
    rank = models.PositiveSmallIntegerField(default=0)
    # The last day on which it is open or still to come.
    open_until = models.DateField(null=True)

    class Meta:
        indexes = [models.Index(fields=["kind", "id"], name="portal_findable_kind")]

    def __str__(self) -> str:
        return self.urn


class Spelling(models.Model):
    """A word that stands or stood in the index, beside how it sounds: where a misspelt one looks for what it meant.

    It only proposes. What a page says was searched instead is read from the public things that were found.
    """

    word = models.CharField(max_length=60, primary_key=True)
    sound = models.CharField(max_length=60, db_index=True)

    def __str__(self) -> str:
        return self.word


class Synonym(models.Model):
    """PRIVATE. What people of a place type, and what its search looks for besides."""

    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.CASCADE, related_name="+")
    # Those of one line were written together.
    line = models.PositiveSmallIntegerField()
    typed = models.CharField(max_length=LONGEST_SYNONYM)
    meant = models.CharField(max_length=LONGEST_SYNONYM)
    # Of the first telling word of `typed`.
    root = models.CharField(max_length=LONGEST_SYNONYM, db_index=True)

    def __str__(self) -> str:
        return f"{self.typed} = {self.meant}"


class CommitmentTally(models.Model):
    """A public commitment as the pages of all places order, count and narrow it (decision 0025).

    A copy that can be made again, as are the two tables below. What a page says of it is read from the commitment.
    """

    commitment = models.OneToOneField(Commitment, primary_key=True, **_COPIED)
    jurisdiction = models.ForeignKey(Jurisdiction, **_COPIED)
    # INEGI's key of the state in which its place lies (states.py).
    state = models.CharField(max_length=2)
    time_zone = models.CharField(max_length=64)
    # The last day on which it is in time, unless something happens; NEVER where no day can make it late.
    due_on = models.DateField()
    # The same by its reported steps alone: between the two days it is past its date without a report.
    reported_due_on = models.DateField(default=NEVER)
    is_kept = models.BooleanField()
    is_amended = models.BooleanField(default=False)  # its headline has a caveat
    # What it adds to the columns of the same names of its place, and its plan's last day of information.
    claimed = models.PositiveIntegerField(default=0)
    unknown = models.PositiveIntegerField(default=0)
    steps = models.PositiveIntegerField(default=0)
    claimed_steps = models.PositiveIntegerField(default=0)
    reported_until = models.DateField(null=True)
    # Names and texts without accents or capitals.
    place_words = models.CharField(max_length=240)
    plan_words = models.TextField()
    answerer_words = models.TextField()
    words = models.TextField()

    class Meta:
        indexes = [
            models.Index(fields=["due_on", "-reported_due_on", "commitment"], name="portal_tally_due"),
            models.Index(fields=["state", "due_on", "-reported_due_on", "commitment"], name="portal_tally_state"),
            models.Index(fields=["place_words", "due_on", "-reported_due_on", "commitment"], name="portal_tally_place"),
        ]

    def __str__(self) -> str:
        return f"{self.commitment_id}: {self.due_on}"


class PlaceTally(models.Model):
    """A place, with or without commitments, as the front page orders it; `due_on` is the first of theirs."""

    jurisdiction = models.OneToOneField(Jurisdiction, primary_key=True, **_COPIED)
    state = models.CharField(max_length=2)
    time_zone = models.CharField(max_length=64)
    words = models.CharField(max_length=240)
    due_on = models.DateField()
    reported_due_on = models.DateField(default=NEVER)
    commitments = models.PositiveIntegerField()
    kept = models.PositiveIntegerField()
    amended = models.PositiveIntegerField(default=0)
    claimed = models.PositiveIntegerField(default=0)
    unknown = models.PositiveIntegerField(default=0)
    steps = models.PositiveIntegerField(default=0)
    claimed_steps = models.PositiveIntegerField(default=0)
    reported_until = models.DateField(null=True)
    # The keys of as many of its commitments as a page can show, the most delayed first.
    first = models.JSONField(default=list)

    # What its sentence needs besides, named as in a Score of tracking.
    SUMMED = ("claimed", "unknown", "steps", "claimed_steps")

    class Meta:
        ordering = ["due_on", "-reported_due_on", "-commitments", "words", "jurisdiction_id"]
        indexes = [
            models.Index(
                fields=["due_on", "-reported_due_on", "-commitments", "words", "jurisdiction"], name="portal_place_due"
            ),
            models.Index(
                fields=["state", "due_on", "-reported_due_on", "-commitments", "words"], name="portal_place_state"
            ),
        ]

    def __str__(self) -> str:
        return self.words


class StateTally(models.Model):
    """The sums of those places of a state whose days begin together; `late` holds on the day `counted_on`."""

    state = models.CharField(max_length=2)
    time_zone = models.CharField(max_length=64)
    places = models.PositiveIntegerField()
    commitments = models.PositiveIntegerField()
    kept = models.PositiveIntegerField()
    late = models.PositiveIntegerField()
    unreported = models.PositiveIntegerField(default=0)  # a part of `late`
    amended = models.PositiveIntegerField(default=0)
    unknown = models.PositiveIntegerField(default=0)
    counted_on = models.DateField()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["state", "time_zone"], name="portal_state_counted_once")]

    def __str__(self) -> str:
        return f"{self.state} {self.time_zone}"


class Launch(models.Model):
    """PRIVATE. What the coordination answered on the way to publishing a plan; publishing applies and deletes it."""

    plan = models.OneToOneField(ActionPlan, primary_key=True, on_delete=models.CASCADE, related_name="+")
    saved_steps = models.JSONField(default=list)
    # By the public id of a milestone: its status ("" for none), and the ISO day on which it was finished ("" for none).
    progress = models.JSONField(default=dict)
    # 0: publishing fixes no reporting periods.
    period_months = models.PositiveSmallIntegerField(default=0)

    def __str__(self) -> str:
        return f"{self.plan_id}: {self.saved_steps}"


class Cover(models.Model):
    """The picture on the page of a public event, consultation or call. Only its small copy is kept."""

    subject = models.CharField(max_length=160, unique=True)  # the urn of what it shows
    file = models.ForeignKey(File, on_delete=models.PROTECT, related_name="+")
    width = models.PositiveSmallIntegerField()
    height = models.PositiveSmallIntegerField()

    def __str__(self) -> str:
        return self.subject
