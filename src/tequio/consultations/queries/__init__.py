"""Every read of calls."""

from tequio.consultations.queries.calls import (
    PagePart,
    consultations,
    consultations_for,
    find_open_surveys,
    findable_consultations,
    offer_questionnaires,
    page_parts,
    public_consultations,
    resolve_urns,
    write_text,
)
from tequio.consultations.queries.waiting import Unanswered, list_unanswered, unanswered
