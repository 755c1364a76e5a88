"""Addresses of charts."""

from __future__ import annotations

import re

from django.urls import path, re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.lab.charts.views import gallery, making, sharing
from tequio.lab.charts.vocab import FILES
from tequio.lab.vocab import ROUTE, WORK_ROUTE

_MAKER = rf"^(?P<jurisdiction>[-\w]+)/{ROUTE}/graficar/(?P<public_id>{PUBLIC_ID})/v(?P<number>[1-9][0-9]{{0,8}})"
_FILE = f"(?P<name>{'|'.join(map(re.escape, FILES))})"

urlpatterns = [
    path(f"<slug:jurisdiction>/{ROUTE}/graficas/", gallery.show_gallery, name="gallery"),
    path(f"<slug:jurisdiction>/{ROUTE}/graficar/", making.choose_data, name="choose_data"),
    re_path(rf"{_MAKER}/$", making.make_chart, name="make_chart"),
    re_path(rf"{_MAKER}/{_FILE}$", sharing.share_unsaved, name="chart_file"),
    re_path(rf"{WORK_ROUTE}/{_FILE}$", sharing.share_saved, name="saved_chart_file"),
]
