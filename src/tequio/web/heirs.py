"""The column by which a list tells programs who took over a thing of an institution that ended."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.web.lists import API, Column

HEIR = Column("heir", _("Successor that it passed to (urn)"), str | None, lambda one: one.heir_urn, where=API)
