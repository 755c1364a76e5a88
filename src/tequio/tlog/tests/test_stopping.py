"""A signal ends a wait, at whichever step of it it arrives."""

from __future__ import annotations

import signal
import sys
from itertools import count
from types import FrameType
from typing import Any

import pytest

from tequio.tlog.stopping import Stop


@pytest.mark.slow
@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGINT])
@pytest.mark.parametrize("step", range(8))
def test_a_signal_at_any_step_ends_the_wait(step: int, number: signal.Signals) -> None:
    steps, tracing = count(), sys.gettrace()

    def strike(_frame: FrameType, _event: str, _argument: Any) -> Any:
        if next(steps) == step:
            signal.raise_signal(number)
        return strike

    with Stop() as stop:
        sys.settrace(strike)
        try:
            is_told = stop.wait(60)
        finally:
            sys.settrace(tracing)

    assert is_told


def test_without_a_signal_the_time_runs_out_and_the_handlers_come_back() -> None:
    before = [signal.getsignal(one) for one in (signal.SIGTERM, signal.SIGINT)]

    with Stop() as stop:
        assert not stop.wait(0.01)

    assert [signal.getsignal(one) for one in (signal.SIGTERM, signal.SIGINT)] == before
