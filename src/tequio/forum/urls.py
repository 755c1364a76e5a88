"""Addresses of this room."""

from __future__ import annotations

from django.urls import URLPattern

from tequio.forum.acts import urls as acts
from tequio.forum.approvals import urls as approvals
from tequio.forum.charter import urls as charter
from tequio.forum.console import urls as console
from tequio.forum.floor import urls as floor
from tequio.forum.followup import urls as followup
from tequio.forum.importing import urls as importing
from tequio.forum.joining import urls as joining
from tequio.forum.ledger import urls as ledger
from tequio.forum.rotation import urls as rotation
from tequio.forum.sessions import urls as sessions
from tequio.forum.standards import urls as standards

app_name = "forum"

urlpatterns: list[URLPattern] = [
    *sessions.urlpatterns,
    *floor.urlpatterns,
    *approvals.urlpatterns,
    *followup.urlpatterns,
    *joining.urlpatterns,
    *charter.urlpatterns,
    *rotation.urlpatterns,
    *acts.urlpatterns,
    *console.urlpatterns,
    *ledger.urlpatterns,
    *standards.urlpatterns,
    *importing.urlpatterns,
]
