"""What goes wrong, as CKAN tells it (ckan/views/api.py). Clients read `__type` and the beginning of `message`."""

from __future__ import annotations


class Failure(Exception):
    """An action that was not done."""

    status, kind, opening = 500, "", ""

    def describe(self) -> dict[str, object]:
        """Return the `error` of an answer."""
        return {"__type": self.kind, "message": f"{self.opening}: {self}"}


class NotFound(Failure):
    """Nothing public has that name."""

    status, kind, opening = 404, "Not Found Error", "Not found"


class Withdrawn(Failure):
    """It was public. CKAN answers so for what was deleted."""

    status, kind, opening = 403, "Authorization Error", "Access denied"


class Invalid(Failure):
    """A parameter is wrong."""

    status, kind = 409, "Validation Error"

    def __init__(self, name: str, why: str) -> None:
        super().__init__(why)
        self.opening = name

    def describe(self) -> dict[str, object]:
        """Name the parameter as CKAN does, and keep a message: QGIS reads nothing else."""
        return {self.opening: [str(self)], **super().describe()}


class WrongSearch(Failure):
    """A search has a parameter or an order that there is not."""

    status, kind, opening = 400, "Search Query Error", "Search Query is invalid"


class NotSearched(Failure):
    """The text of a search is not understood."""

    status, kind, opening = 409, "Search Error", "Search error"


class Busy(Failure):
    """It cannot be done now."""

    status, kind, opening = 503, "Service Unavailable", "Service unavailable"
