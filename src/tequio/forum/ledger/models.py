"""What is said of absences. Attendance itself follows from the log of each session."""

from __future__ import annotations

from django.db import models

from tequio.forum.models import Seat
from tequio.forum.sessions.models import Session


class Justification(models.Model):
    """Why a seat missed a session (R080): public."""

    session = models.ForeignKey(Session, on_delete=models.CASCADE, related_name="+")
    seat = models.ForeignKey(Seat, on_delete=models.CASCADE, related_name="justifications")
    reason = models.TextField()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["session", "seat"], name="forum_absence_justified_once")]

    def __str__(self) -> str:
        return self.reason


class AbsenceNotice(models.Model):
    """That a seat was told of its absences after a session (R080), and at how many addresses."""

    session = models.ForeignKey(Session, on_delete=models.CASCADE, related_name="+")
    seat = models.ForeignKey(Seat, on_delete=models.CASCADE, related_name="+")
    given_on = models.DateField()
    addresses = models.PositiveSmallIntegerField()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["session", "seat"], name="forum_absence_noticed_once")]

    def __str__(self) -> str:
        return str(self.given_on)
