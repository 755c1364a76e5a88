"""Addresses of this room."""

from __future__ import annotations

from django.urls import URLPattern, path, re_path

from tequio.forum.acts import urls as acts
from tequio.forum.approvals import urls as approvals
from tequio.forum.charter import urls as charter
from tequio.forum.console import urls as console
from tequio.forum.followup import urls as followup
from tequio.forum.importing import urls as importing
from tequio.forum.joining import urls as joining
from tequio.forum.ledger import urls as ledger
from tequio.forum.lists import BODIES, COMMISSIONS, MEMBERS
from tequio.forum.rotation import urls as rotation
from tequio.forum.sessions import urls as sessions
from tequio.forum.standards import urls as standards
from tequio.forum.views import bodies, choosing, seats
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

app_name = "forum"
_BODY, _COMMISSION, _SEAT, _HOLDER = (
    rf"^(?P<jurisdiction>[-\w]+)/{word}/(?P<public_id>{PUBLIC_ID})"
    for word in ("organos", "comisiones", "asientos", "integrantes")
)

_CHOOSING = {
    "draft_session": "sesiones/nueva",
    "import_acts": "importar-actas",
    "add_seat": "asientos/nuevo",
    "found_commission": "comisiones/nueva",
    "draft_charter": "lineamientos/nuevos",
    "open_reform": "reformas/nueva",
    "plan_rotation": "turnos/nuevos",
    "draft_appeal": "sumarse/nueva",
}
urlpatterns: list[URLPattern] = [
    *(
        path(f"<slug:jurisdiction>/{route}/", choosing.choose_body, {"step": step}, name=f"choose_to_{step}")
        for step, route in _CHOOSING.items()
    ),
    *addresses_of(BODIES),
    *addresses_of(COMMISSIONS),
    *addresses_of(MEMBERS),
    path("<slug:jurisdiction>/organos/nuevo/", bodies.found_body, name="found_body"),
    re_path(rf"{_BODY}-(?P<slug>[-\w]*)/$", bodies.show_body, name="body"),
    re_path(rf"{_BODY}-(?P<slug>[-\w]*)\.json$", bodies.download_text, name="body_text"),
    re_path(rf"{_COMMISSION}-(?P<slug>[-\w]*)/$", bodies.show_body, name="commission"),
    re_path(rf"{_COMMISSION}-(?P<slug>[-\w]*)\.json$", bodies.download_text, name="commission_text"),
    re_path(rf"{_COMMISSION}/nueva/$", bodies.found_commission, name="found_commission"),
    re_path(rf"{_BODY}/cambiar/$", bodies.change_body, name="change_body"),
    re_path(rf"{_BODY}/publicar/$", bodies.PAGES.publish, name="publish_body"),
    re_path(rf"{_BODY}/disolver/$", bodies.dissolve_body, name="dissolve_body"),
    re_path(rf"{_BODY}/eliminar/$", bodies.PAGES.delete, name="delete_body"),
    re_path(rf"{_BODY}/procedimiento/$", bodies.show_procedure, name="procedure"),
    re_path(rf"{_BODY}/procedimiento/cambiar/$", bodies.change_procedure, name="change_procedure"),
    re_path(rf"{_BODY}/periodos/$", bodies.show_terms, name="terms"),
    re_path(rf"{_BODY}/asientos/nuevo/$", seats.add_seat, name="add_seat"),
    re_path(rf"{_SEAT}/$", seats.show_seat, name="seat"),
    re_path(rf"{_SEAT}/cambiar/$", seats.change_seat, name="change_seat"),
    re_path(rf"{_SEAT}/eliminar/$", seats.delete_seat, name="delete_seat"),
    re_path(rf"{_SEAT}/ocupar/$", seats.seat_holder, name="seat_holder"),
    re_path(rf"{_SEAT}/suplente/$", seats.nominate_substitute, name="nominate_substitute"),
    re_path(rf"{_HOLDER}/corregir/$", seats.correct_holder, name="correct_holder"),
    re_path(rf"{_HOLDER}/baja/$", seats.vacate_seat, name="vacate_seat"),
    re_path(rf"{_HOLDER}/renovar/$", seats.renew_term, name="renew_term"),
    re_path(rf"{_HOLDER}/retirar/$", seats.withdraw_nomination, name="withdraw_nomination"),
    *sessions.urlpatterns,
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
