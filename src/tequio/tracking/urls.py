"""Addresses of this room: where commitments are followed and reported on, and those of its subjects."""

from __future__ import annotations

from django.urls import URLPattern, path

from tequio.kit.ids import PUBLIC_ID
from tequio.tracking.crossings import urls as crossings
from tequio.tracking.errands import urls as errands
from tequio.tracking.evaluations import urls as evaluations
from tequio.tracking.formats import urls as formats
from tequio.tracking.views import (
    assessments,
    calendars,
    commitments,
    downloads,
    lists,
    milestones,
    moves,
    ogp,
    periods,
    plans,
    shares,
    together,
    word,
    workbooks,
    workload,
)
from tequio.tracking.views.asked import route_page

app_name = "tracking"
_PLACE = "<slug:jurisdiction>"
_PERIOD = rf"periodos/(?P<period_id>{PUBLIC_ID})"
_PIECE = rf"evidencia/(?P<evidence_id>{PUBLIC_ID})"
urlpatterns: list[URLPattern] = [
    *formats.urlpatterns,
    *evaluations.urlpatterns,
    *crossings.urlpatterns,
    *errands.urlpatterns,
    path("escritorio/hitos/", lists.mine, name="mine"),
    path("escritorio/hitos/juntos/", together.bulk, name="bulk"),
    path("escritorio/hitos/libro.xlsx", workbooks.workbook, name="workbook"),
    path("escritorio/hitos/libro/", workbooks.upload, name="workbook_upload"),
    path(f"{_PLACE}/planes/", plans.plans, name="plans"),
    path(f"{_PLACE}/planes/periodos/", plans.choose_periods, name="choose_periods"),
    route_page("planes", plans.plan, "plan"),
    route_page("planes", plans.plan_progress, "plan_progress", "avance/"),
    route_page("planes", plans.alerts, "alerts", "alertas/"),
    route_page("planes", downloads.plan_progress, "plan_progress_csv", r"avance\.csv", form="csv"),
    route_page("planes", downloads.plan_milestones, "plan_milestones_csv", r"hitos\.csv", form="csv"),
    route_page("planes", downloads.plan_milestones, "plan_milestones_json", r"hitos\.json", form="json"),
    route_page("planes", ogp.plan_ogp, "plan_ogp_csv", r"ogp\.csv", form="csv"),
    route_page("planes", ogp.plan_ogp, "plan_ogp_xlsx", r"ogp\.xlsx", form="xlsx"),
    route_page("planes", ogp.plan_ogp, "plan_ogp_json", r"ogp\.json", form="json"),
    path(f"{_PLACE}/ogp.csv", ogp.place_ogp, {"form": "csv"}, name="place_ogp_csv"),
    path(f"{_PLACE}/ogp.json", ogp.place_ogp, {"form": "json"}, name="place_ogp_json"),
    route_page("compromisos", commitments.commitment, "commitment"),
    route_page("compromisos", commitments.progress, "commitment_progress", "avance/"),
    route_page("compromisos", downloads.commitment_progress, "commitment_progress_csv", r"avance\.csv", form="csv"),
    route_page("compromisos", shares.shares, "shares", "partes/"),
    route_page("compromisos", commitments.calendar, "gantt", "calendario/"),
    route_page("compromisos", commitments.origins, "origins", "propuestas/"),
    route_page("compromisos", calendars.commitment_ics, "commitment_ics", r"fechas\.ics"),
    route_page("compromisos", commitments.evidence, "evidence", "evidencia/"),
    route_page("compromisos", commitments.show_photographs, "photographs", "fotografias/"),
    route_page("compromisos", downloads.commitment_milestones, "milestones_csv", r"hitos\.csv", form="csv"),
    route_page("compromisos", downloads.commitment_milestones, "milestones_json", r"hitos\.json", form="json"),
    *(
        route_page("instituciones", word.institution_steps, f"institution_steps_{form}", rf"hitos\.{form}", form=form)
        for form in ("csv", "json", "xlsx")
    ),
    route_page("hitos", milestones.milestone, "milestone"),
    route_page("hitos", milestones.report, "report_status", "estatus/"),
    route_page("hitos", milestones.hold_file, "hold_file", "archivos/"),
    route_page("hitos", milestones.review_together, "review_pieces", "revisar/"),
    route_page("hitos", milestones.submit, "submit_evidence", "evidencia/"),
    route_page("hitos", milestones.review, "review_evidence", rf"{_PIECE}/revisar/"),
    route_page("hitos", milestones.undo_review, "undo_review", rf"{_PIECE}/deshacer-revision/"),
    route_page("hitos", milestones.withdraw, "withdraw_evidence", rf"{_PIECE}/retirar/"),
    route_page("hitos", milestones.resubmit, "resubmit_evidence", rf"{_PIECE}/entregar-de-nuevo/"),
    route_page("hitos", moves.dates, "milestone_dates", "fechas/"),
    route_page("hitos", moves.decide, "decide_move", rf"fechas/(?P<proposal_id>{PUBLIC_ID})/"),
    route_page("compromisos", moves.commitment_moves, "commitment_moves", "reprogramaciones/"),
    route_page("planes", moves.plan_moves, "plan_moves", "reprogramaciones/"),
    route_page("compromisos", assessments.assessments, "assessments", "valoraciones/"),
    route_page(
        "compromisos",
        assessments.answer,
        "answer_assessment",
        rf"valoraciones/(?P<assessment_id>{PUBLIC_ID})/replica/",
    ),
    route_page("planes", assessments.plan_assessments, "plan_assessments", "valoraciones/"),
    route_page("compromisos", workload.commitment_workload, "commitment_workload", "responsables/"),
    route_page("planes", workload.plan_workload, "plan_workload", "responsables/"),
    route_page("planes", periods.periods, "periods", "periodos/"),
    route_page("planes", periods.suggest, "suggest_periods", "periodos/fijar/"),
    route_page("planes", periods.compare, "compare_periods", "periodos/comparar/"),
    route_page("planes", periods.period, "period", f"{_PERIOD}/"),
    route_page("planes", periods.correct, "correct_period", f"{_PERIOD}/corregir/"),
    route_page("planes", periods.report, "send_report", f"{_PERIOD}/informe/"),
    route_page("planes", periods.close, "close_period", f"{_PERIOD}/cerrar/"),
    route_page("planes", periods.snapshot, "snapshot_json", rf"{_PERIOD}/corte\.json", form="json"),
    route_page("planes", periods.snapshot, "snapshot_csv", rf"{_PERIOD}/corte\.csv", form="csv"),
    path(f"{_PLACE}/reglas-de-seguimiento/", periods.rules, name="rules"),
    path(f"{_PLACE}/reglas-de-seguimiento/enlaces/", periods.link_rules, name="link_rules"),
    path(f"{_PLACE}/reglas-de-seguimiento/responsables/", periods.answerers, name="answerers"),
    path(f"{_PLACE}/atrasados/", lists.late, name="late"),
    path(f"{_PLACE}/fuera-de-fecha/", lists.overdue, name="overdue"),
    path(f"{_PLACE}/sin-evidencia/", lists.unproven, name="unproven"),
    path(f"{_PLACE}/cambios/", lists.changes, name="changes"),
    path(f"{_PLACE}/revisar/", lists.to_review, name="to_review"),
]
