"""Chance in tests, a pytest plugin: the same cases in every check, so that none turns red by luck; new ones in a soak.

    @tries(150)                    150 cases in the check, 20 times as many in `make soak`
    @given(...)

    chance = dice(7)               for a test that throws its own dice

What fails in a soak says how to repeat it: `@reproduce_failure`, or TEQUIO_SEED.
"""

from __future__ import annotations

import os
import sys
from collections.abc import Iterable
from random import Random, SystemRandom

from hypothesis import HealthCheck, settings
from hypothesis.internal.conjecture import providers

IS_SOAK = bool(os.environ.get("TEQUIO_SOAK"))
MORE = 20

# How fast a machine is, and what else it does, decides no test.
_UNHURRIED = [HealthCheck.too_slow]
settings.register_profile("check", deadline=None, suppress_health_check=_UNHURRIED, derandomize=True, max_examples=50)
settings.register_profile(
    "soak", deadline=None, suppress_health_check=_UNHURRIED, derandomize=False, max_examples=100 * MORE, print_blob=True
)
settings.load_profile("soak" if IS_SOAK else "check")
if not IS_SOAK:
    # Hypothesis also draws numbers and words that it finds in our sources, among the modules that happen to be loaded:
    # a change anywhere, or another order of the tests, would bring other cases.
    providers._get_local_constants = providers.Constants


def tries(check: int, soak: int = 0, allow: Iterable[HealthCheck] = ()) -> settings:
    """Try a property so many times in the check, and so many in a soak."""
    often = (soak or check * MORE) if IS_SOAK else check
    return settings(max_examples=often, suppress_health_check=[*_UNHURRIED, *allow])


def seed(usual: int) -> int:
    """Return the usual seed; in a soak another each time, which is printed."""
    if not IS_SOAK:
        return usual
    drawn = int(os.environ.get("TEQUIO_SEED") or SystemRandom().getrandbits(32))
    sys.stdout.write(f"TEQUIO_SEED={drawn} throws these dice again\n")
    return drawn


def dice(usual: int) -> Random:
    """Return what a test throws that draws its own cases."""
    return Random(seed(usual))
