"""Clocks: deadlines are judged by them."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from django.db import connection
from django.utils.translation import gettext as _

from tequio.config.ops.finding import Finding, fault, fine, warning
from tequio.kit.clock import now
from tequio.people.models import Jurisdiction
from tequio.record import queries as record

SKEW = timedelta(minutes=2)


def check_clock() -> Iterator[Finding]:
    """Compare the clocks of this machine, of the database and of the record; see that every zone is known."""
    newest = record.feed().first()
    if newest and newest.at > now() + SKEW:
        says = _("The newest entry of the record is of %(at)s, which is yet to come.") % {"at": newest.at.isoformat()}
        yield fault("clock", says, _("Set this machine's clock by NTP: deadlines are judged by it."))
    elif (skew := _clock_skew()) > SKEW:
        says = _("The clocks of this machine and of the database differ by %(n)d seconds.")
        do = _("Set both clocks by NTP: deadlines are judged by them.")
        yield warning("clock", says % {"n": skew.total_seconds()}, do)
    else:
        yield fine("clock", now().isoformat(timespec="seconds"))
    for place in Jurisdiction.objects.order_by("slug"):
        try:
            ZoneInfo(place.time_zone)
        except ZoneInfoNotFoundError, ValueError:
            says = _("The time zone of %(place)s is unknown: %(zone)s") % {"place": place, "zone": place.time_zone}
            yield fault("clock", says, _("Correct it in the settings of the jurisdiction."))


def _clock_skew() -> timedelta:
    """Return how far the database's clock is from ours; SQLite's is ours."""
    if connection.vendor != "postgresql":
        return timedelta(0)
    with connection.cursor() as cursor:
        cursor.execute("SELECT clock_timestamp()")
        theirs: datetime = cursor.fetchone()[0]
    return abs(now() - theirs)
