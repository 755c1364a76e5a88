# ruff: noqa: T201 — a command prints
"""Do all the work that waits in an installation, at the instant given on the standard input; say what became of it.

Mails stay in memory, and no name of a server is found.
"""

from __future__ import annotations

import json
import os
import socket
import sys
from datetime import datetime
from unittest.mock import patch

os.environ |= {"DJANGO_SETTINGS_MODULE": "tequio.config.settings", "TEQUIO_EMAIL_URL": "console:"}


def main() -> None:
    """Print what waited, what is left, and the mails that were sent."""
    import django

    django.setup()
    from django.core import mail
    from django.test import override_settings

    from tequio.jobs import worker
    from tequio.jobs.queries import Row
    from tequio.kit import clock
    from tequio.record.models import Delivery

    waited = {"jobs": Row.objects.filter(status="READY").count(), "deliveries": Delivery.objects.count()}
    mail.outbox = []
    with (
        clock.frozen(datetime.fromisoformat(json.load(sys.stdin))),
        override_settings(MAILERS={"default": {"BACKEND": "django.core.mail.backends.locmem.EmailBackend"}}),
        patch("socket.getaddrinfo", side_effect=socket.gaierror),
    ):
        worker.drain()
    left = [
        *Row.objects.exclude(status="SUCCESSFUL").values_list("task_path", "status", "traceback"),
        *Delivery.objects.values_list("reaction", "error"),
    ]
    print(
        json.dumps({"waited": waited, "left": left, "recipients": sorted(to for one in mail.outbox for to in one.to)})
    )


if __name__ == "__main__":
    main()
