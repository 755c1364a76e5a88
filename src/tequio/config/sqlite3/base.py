"""A connection for each thread, kept between requests: opening one reads the whole schema, the work of many pages."""

from __future__ import annotations

import os
from typing import Any

from django.db.backends.sqlite3 import base


class DatabaseWrapper(base.DatabaseWrapper):
    """A connection that notices when a restore has put another file in the place of its own."""

    _opened: tuple[int, int] | None = None

    def get_new_connection(self, conn_params: dict[str, Any]) -> Any:
        """Connect, and note to which file."""
        self._opened = self._identify_file()  # first: what is replaced in between is opened again
        return super().get_new_connection(conn_params)

    def is_usable(self) -> bool:
        """Tell whether its file is still in place, and nothing failed: one that opened to read only would stay so."""
        return not self.errors_occurred and self._identify_file() == self._opened

    def _identify_file(self) -> tuple[int, int] | None:
        try:
            found = os.stat(self.settings_dict["NAME"])
        except OSError:
            return None
        return found.st_dev, found.st_ino
