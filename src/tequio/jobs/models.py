"""The worker's own tables. The tasks themselves are rows of django-tasks-db."""

from __future__ import annotations

from django.db import models


class Pulse(models.Model):
    """A worker and its last beat: whoever fell silent is dead, and its task is given to another."""

    worker = models.CharField(max_length=64, primary_key=True)
    started_at = models.DateTimeField()
    beat_at = models.DateTimeField()

    def __str__(self) -> str:
        return f"{self.worker}, {self.beat_at}"


class SuspendedAddress(models.Model):
    """An address that a mail server refused for good. Kept as a hash."""

    class Status(models.TextChoices):
        NEW = "new"  # refused once: its mails wait for a second try
        DOUBTED = "doubted"  # refused like several others: not suspended, and its mails are tried as any that failed
        FINAL = "final"  # it gets no mail but what somebody asks for

    address_hash = models.CharField(max_length=64, primary_key=True)
    since = models.DateTimeField()
    status = models.CharField(max_length=8, choices=Status, default=Status.FINAL)
    code = models.CharField(max_length=16, blank=True, default="")
    has_other_mail_left = models.BooleanField(default=False)  # since it was refused

    def __str__(self) -> str:
        return f"suspended since {self.since}"


class Due(models.Model):
    """When something that recurs is next due. The rhythm is written in code; this remembers the instant."""

    name = models.CharField(max_length=160, unique=True)
    rhythm = models.CharField(max_length=80)
    next_at = models.DateTimeField()
    last_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["name"]

    def __str__(self) -> str:
        return f"{self.name}, {self.rhythm}"
