"""How a site is asked by somebody who comes every hour, and when they give up."""

from __future__ import annotations

import time
from collections.abc import Callable
from dataclasses import dataclass
from urllib.parse import urlsplit

from tequio.kit.crawl import read_retry_after
from tequio.tlog.remote import Answer, Guard, Unreachable

_MOST_FAILURES = 3  # in a row
_MOST_BYTES = 500_000_000


@dataclass(frozen=True)
class Pace:
    """In seconds. A site may take `usual` for each answer, and `grace` more for all of them together."""

    pause: float = 0.5
    usual: float = 2.0
    grace: float = 60.0
    longest_rest: float = 120.0
    whole: float = 600.0


class Manners(Guard):
    """One look at a site. Once it has a `trouble` (silent, slow, busy or long), nothing more is asked."""

    timeout = 30.0

    def __init__(self, site: str, pace: Pace, *, is_private: bool = False) -> None:
        super().__init__(*([site] if is_private else []))
        self.pace, self.trouble, self.retry_after = pace, "", 0.0
        self._host, self._until = urlsplit(site).hostname, time.monotonic() + pace.whole
        self._credit, self._failures, self._bytes = pace.grace, 0, 0

    def rest(self, seconds: float) -> None:
        """Wait, unless the look is over."""
        time.sleep(0 if self.trouble else min(seconds, self.pace.longest_rest))

    def ask(self, url: str, request: Callable[[], Answer]) -> Answer:
        """Make a request after a pause. What its witnesses take is not held against a site."""
        if not self.trouble and (time.monotonic() > self._until or self._bytes > _MOST_BYTES):
            self.trouble = "long"
        if self.trouble:
            raise Unreachable(self.trouble)
        time.sleep(self.pace.pause)
        if urlsplit(url).hostname != self._host:
            return request()
        began = time.monotonic()
        try:
            answer = request()
        except Unreachable as error:
            self._failures += 1
            if self._failures == _MOST_FAILURES:
                self.trouble = self.name_failure(error)
            raise
        self._hear_answer(answer, time.monotonic() - began)
        return answer

    def name_failure(self, error: Unreachable) -> str:
        """Tell a site that answers too late from one that does not answer at all."""
        return "slow" if self._bytes and isinstance(error.__cause__, TimeoutError) else "silent"

    def _hear_answer(self, answer: Answer, seconds: float) -> None:
        self._bytes += len(answer.body) + 1
        self._credit += self.pace.usual - seconds
        self._failures = self._failures + 1 if answer.status >= 500 else 0
        if answer.status in (429, 503) and "Retry-After" in answer.headers:
            self.retry_after = read_retry_after(answer.headers["Retry-After"])
            if answer.status == 503 or self.retry_after > self.pace.longest_rest:
                self.trouble = "busy"
        elif self._credit < 0:
            self.trouble = "slow"
        elif self._failures == _MOST_FAILURES:
            self.trouble = "silent"
