"""Addresses of evaluations, and of the sessions about a commitment."""

from __future__ import annotations

from django.urls import URLPattern, path

from tequio.kit.ids import PUBLIC_ID
from tequio.tracking.evaluations.views import evaluations, occasions
from tequio.tracking.views.asked import route_page

_EVALUATION = rf"evaluaciones/(?P<evaluation_id>{PUBLIC_ID})/"
urlpatterns: list[URLPattern] = [
    route_page("compromisos", evaluations.evaluations, "evaluations", "evaluaciones/"),
    route_page("compromisos", evaluations.create, "create_evaluation", "evaluaciones/nueva/"),
    route_page("compromisos", evaluations.evaluation, "evaluation", _EVALUATION),
    route_page("compromisos", evaluations.download, "evaluation_data", rf"{_EVALUATION}informe\.(?P<form>csv|json)"),
    route_page("compromisos", evaluations.edit, "edit_evaluation", f"{_EVALUATION}editar/"),
    route_page("compromisos", evaluations.PAGES.delete, "delete_evaluation", f"{_EVALUATION}eliminar/"),
    route_page("compromisos", evaluations.PAGES.publish, "open_evaluation", f"{_EVALUATION}abrir/"),
    route_page("compromisos", evaluations.PAGES.withdraw, "withdraw_evaluation", f"{_EVALUATION}retirar/"),
    route_page("compromisos", evaluations.score, "score_evaluation", f"{_EVALUATION}calificar/"),
    route_page("compromisos", evaluations.copy, "copy_scores", f"{_EVALUATION}copiar/"),
    route_page("compromisos", evaluations.publish, "publish_evaluation", f"{_EVALUATION}publicar/"),
    route_page("compromisos", evaluations.attach, "attach_evaluation", f"{_EVALUATION}evidencia/"),
    path("<slug:jurisdiction>/reglas-de-evaluacion/", occasions.rules, name="evaluation_rules"),
    route_page("compromisos", occasions.accountability, "accountability", "rendicion-de-cuentas/"),
    route_page("compromisos", occasions.write, "write_session", "rendicion-de-cuentas/nueva/"),
    route_page(
        "compromisos",
        occasions.unlink,
        "unlink_gathering",
        rf"rendicion-de-cuentas/(?P<gathering_id>{PUBLIC_ID})/quitar/",
    ),
]
