"""Reading a row again inside a change: somebody may have deleted it since the page was shown."""

from __future__ import annotations

from collections.abc import Sequence

from django.core.exceptions import ObjectDoesNotExist
from django.db.models import Manager, Model, QuerySet
from django.utils.translation import gettext as _

from tequio.kit.policy import Refused


class RowGone(Refused, ObjectDoesNotExist):
    """The row was deleted meanwhile. A form says so and keeps what was typed; elsewhere it becomes a 409."""

    def __init__(self) -> None:
        super().__init__(None, _("Somebody removed it meanwhile."))


def reload_row[M: Model](rows: QuerySet[M] | Manager[M], pk: object) -> M:
    """Return a row as it is now. Raises RowGone."""
    try:
        return rows.get(pk=pk)
    except ObjectDoesNotExist:
        raise RowGone from None


def lock_row[M: Model](
    rows: QuerySet[M] | Manager[M], pk: object, *, of: Sequence[str] = ("self",), no_key: bool = False
) -> M:
    """Return a row as it is now, and make others wait for this transaction. Raises RowGone.

    `of` and `no_key` are those of `select_for_update`: an empty `of` also locks all that is read with the row.
    """
    return reload_row(rows.select_for_update(of=of, no_key=no_key), pk)
