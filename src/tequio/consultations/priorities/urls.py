"""Addresses of rankings of topics."""

from __future__ import annotations

from django.urls import URLPattern, path, re_path

from tequio.consultations.priorities import views
from tequio.consultations.priorities.lists import RANKINGS
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

_ONE = rf"^(?P<jurisdiction>[-\w]+)/prioridades/(?P<public_id>{PUBLIC_ID})"
_TOPIC = rf"{_ONE}/temas/(?P<topic_id>{PUBLIC_ID})"

urlpatterns: list[URLPattern] = [
    *addresses_of(RANKINGS),
    path("<slug:jurisdiction>/prioridades/nueva/", views.draft_ranking, name="draft_ranking"),
    re_path(rf"{_ONE}-(?P<slug>[-\w]*)/$", views.show_ranking, name="ranking"),
    re_path(rf"{_ONE}-(?P<slug>[-\w]*)\.json$", views.download_text, name="ranking_text"),
    re_path(rf"{_ONE}/temas\.csv$", views.download_topics, name="ranking_csv"),
    re_path(rf"{_ONE}/copiar/$", views.draft_ranking, name="copy_ranking"),
    re_path(rf"{_ONE}/editar/$", views.change_ranking, name="change_ranking"),
    re_path(rf"{_ONE}/eliminar/$", views.PAGES.delete, name="delete_ranking"),
    re_path(rf"{_ONE}/publicar/$", views.PAGES.publish, name="publish_ranking"),
    re_path(rf"{_ONE}/retirar/$", views.PAGES.withdraw, name="withdraw_ranking"),
    re_path(rf"{_ONE}/necesidades/$", views.bring_needs, name="bring_needs"),
    re_path(rf"{_ONE}/temas/nuevo/$", views.edit_topic, name="add_topic"),
    re_path(rf"{_TOPIC}/$", views.edit_topic, name="edit_topic"),
    re_path(rf"{_TOPIC}/quitar/$", views.remove_topic, name="remove_topic"),
]
