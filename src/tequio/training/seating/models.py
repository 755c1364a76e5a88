"""The tables of a workshop, their teams, and who sits in each. Who sits where is never public."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext as _

from tequio.gatherings.registration.models import Registration
from tequio.kit import ids
from tequio.training.models import Workshop
from tequio.training.seating.vocab import LEAST_SEATS, MOST_SEATS, SIDES, TEAMS, Crowd


class Layout(models.Model):
    """How many people and teams a table of a workshop has, and who is seated."""

    workshop = models.OneToOneField(Workshop, on_delete=models.CASCADE, related_name="layout")
    least = models.PositiveSmallIntegerField(default=LEAST_SEATS)
    most = models.PositiveSmallIntegerField(default=MOST_SEATS)
    teams = models.PositiveSmallIntegerField(default=TEAMS)
    crowd = models.CharField(max_length=8, choices=Crowd.choices, default=Crowd.EXPECTED)

    def __str__(self) -> str:
        return str(self.workshop)


class Team(models.Model):
    """A part of a table that works together. It keeps its row when people are mixed again."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    workshop = models.ForeignKey(Workshop, on_delete=models.CASCADE, related_name="teams")
    # Both count from 1.
    table = models.PositiveSmallIntegerField()
    side = models.PositiveSmallIntegerField()

    class Meta:
        ordering = ["table", "side"]
        constraints = [models.UniqueConstraint(fields=["workshop", "table", "side"], name="training_team_once")]

    def __str__(self) -> str:
        return _("Table %(table)s, team %(letter)s") % {"table": self.table, "letter": self.letter}

    @property
    def letter(self) -> str:
        return SIDES[self.side - 1]


class Seat(models.Model):
    """Somebody in a team."""

    team = models.ForeignKey(Team, on_delete=models.CASCADE, related_name="seats")
    registration = models.OneToOneField(Registration, on_delete=models.CASCADE, related_name="seat")

    def __str__(self) -> str:
        return str(self.team)
