"""The codes of the second step, for tests that enter."""

from __future__ import annotations

import time

from allauth.mfa.totp.internal.auth import format_hotp_value, hotp_value

from tests.waiting import until


def make_code(secret: str) -> str:
    """Return what an authenticator application shows; as people do, wait for the next code if this one is ending."""
    until(lambda: time.time() % 30 < 27)
    return str(format_hotp_value(hotp_value(secret, int(time.time()) // 30)))
