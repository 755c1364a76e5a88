"""Addresses of proposals and their support."""

from __future__ import annotations

from django.urls import URLPattern, path, re_path

from tequio.consultations.proposals import views
from tequio.consultations.proposals.lists import PROJECTS, PROPOSALS
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

_CALL = rf"^(?P<jurisdiction>[-\w]+)/consultas/(?P<public_id>{PUBLIC_ID})/propuestas"
_ONE = rf"^(?P<jurisdiction>[-\w]+)/propuestas/(?P<public_id>{PUBLIC_ID})"

urlpatterns: list[URLPattern] = [
    *addresses_of(PROPOSALS),
    *addresses_of(PROJECTS)[1:],
    path(f"<slug:jurisdiction>/{PROJECTS.route}/", views.show_projects, name="projects"),
    re_path(rf"{_CALL}/$", views.show_proposals, name="call_proposals"),
    re_path(rf"{_CALL}\.csv$", views.download_proposals, {"form": "csv"}, name="call_proposals_csv"),
    re_path(rf"{_CALL}\.json$", views.download_proposals, {"form": "json"}, name="call_proposals_json"),
    re_path(rf"{_CALL}/nueva/$", views.propose, name="propose"),
    re_path(rf"{_CALL}/capturar/$", views.enter_proposal, name="enter_proposal"),
    re_path(rf"{_ONE}/$", views.show_proposal, name="proposal"),
    re_path(rf"{_ONE}/apoyar/$", views.support_proposal, {"is_given": True}, name="support_proposal"),
    re_path(rf"{_ONE}/quitar-apoyo/$", views.support_proposal, {"is_given": False}, name="unsupport_proposal"),
    re_path(rf"{_ONE}/unir/$", views.merge_proposal, name="merge_proposal"),
    re_path(rf"{_ONE}/separar/$", views.separate_proposal, name="separate_proposal"),
    re_path(rf"{_ONE}/responder/$", views.answer_proposal, name="answer_proposal"),
]
