"""Regular expressions that are compiled at their first use: most tables need few of the hundreds (decision 0027)."""

from __future__ import annotations

import re
from typing import Any, cast


def compile_lazily[Text: (str, bytes)](pattern: Text, flags: int = 0) -> re.Pattern[Text]:
    """Return what has the methods of `re.compile(pattern, flags)`, and is compiled when the first is asked for."""
    return cast("re.Pattern[Text]", _LazyPattern(pattern, flags))


class _LazyPattern:
    def __init__(self, pattern: str | bytes, flags: int) -> None:
        self.pattern, self._flags = pattern, flags

    def __getattr__(self, name: str) -> Any:
        found = vars(self)[name] = getattr(re.compile(self.pattern, self._flags), name)
        return found
