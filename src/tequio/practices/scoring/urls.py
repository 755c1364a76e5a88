"""Addresses of scoring."""

from __future__ import annotations

from django.urls import re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.practices.juries.vocab import JURY_ROUTE
from tequio.practices.scoring.views import ballots, deliberating

_APPLICATION = rf"(?P<application_id>{PUBLIC_ID})"

urlpatterns = [
    re_path(rf"{JURY_ROUTE}/boleta/$", ballots.show_ballot, name="jury_ballot"),
    re_path(rf"{JURY_ROUTE}/boleta/{_APPLICATION}/$", ballots.score_application, name="jury_score"),
    re_path(rf"{JURY_ROUTE}/sellar/$", ballots.seal_ballot, name="jury_seal"),
    re_path(rf"{JURY_ROUTE}/abrir/$", ballots.reveal_ballots, name="jury_reveal"),
    re_path(rf"{JURY_ROUTE}/calificaciones\.json$", ballots.download_scores, name="jury_scores"),
    re_path(rf"{JURY_ROUTE}/calibracion/$", deliberating.show_calibration, name="jury_calibration"),
    re_path(rf"{JURY_ROUTE}/calibracion/{_APPLICATION}/$", deliberating.compare_scores, name="jury_compare"),
    re_path(rf"{JURY_ROUTE}/cerrar/$", deliberating.propose_closing, name="jury_close"),
    re_path(rf"{JURY_ROUTE}/cerrar/(?P<number>[0-9]{{1,9}})/$", deliberating.close_late, name="jury_close_late"),
    re_path(rf"{JURY_ROUTE}/desempate/{_APPLICATION}/$", deliberating.propose_order, name="jury_tie"),
    re_path(rf"{JURY_ROUTE}/votar/(?P<number>[0-9]{{1,9}})/$", deliberating.vote_decision, name="jury_decide"),
]
