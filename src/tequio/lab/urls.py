"""Addresses of this room."""

from __future__ import annotations

from django.urls import path, re_path

from tequio.lab import views
from tequio.lab.charts import urls as charts
from tequio.lab.lists import WORKS
from tequio.lab.maps import urls as maps
from tequio.lab.pilots import urls as pilots
from tequio.lab.programme import urls as programme
from tequio.lab.questions import urls as questions
from tequio.lab.stories import urls as stories
from tequio.lab.vocab import ROUTE, WORK_ROUTE
from tequio.web.views.lists import addresses_of

app_name = "lab"

urlpatterns = [
    *charts.urlpatterns,
    path(f"<slug:jurisdiction>/{ROUTE}/", views.show_front, name="front"),
    path(f"<slug:jurisdiction>/{ROUTE}/mis-trabajos/", views.show_own_works, name="own_works"),
    path(f"<slug:jurisdiction>/{ROUTE}/crear/<slug:noun>/", views.draft_work, name="draft_work"),
    re_path(rf"{WORK_ROUTE}/$", views.show_work, name="work"),
    re_path(rf"{WORK_ROUTE}\.json$", views.download_work_text, name="work_text"),
    re_path(rf"{WORK_ROUTE}/corregir/$", views.change_work, name="change_work"),
    re_path(rf"{WORK_ROUTE}/derivar/$", views.fork_work, name="fork_work"),
    re_path(rf"{WORK_ROUTE}/paso/$", views.move_work, name="move_work"),
    re_path(rf"{WORK_ROUTE}/devolver/$", views.return_work, name="return_work"),
    re_path(rf"{WORK_ROUTE}/retirar/$", views.withdraw_work, name="withdraw_work"),
    re_path(rf"{WORK_ROUTE}/publicar/$", views.PAGES.publish, name="publish_work"),
    re_path(rf"{WORK_ROUTE}/eliminar/$", views.PAGES.delete, name="delete_work"),
    *stories.urlpatterns,
    *maps.urlpatterns,
    *questions.urlpatterns,
    *programme.urlpatterns,
    *pilots.urlpatterns,
    *addresses_of(WORKS),
]
