"""Every read of calls."""

from tequio.consultations.checks import cut_personal
from tequio.consultations.queries.calls import (
    PagePart,
    consultations,
    consultations_for,
    find_first_days,
    find_open_surveys,
    find_owner,
    findable_consultations,
    has_participation,
    offer_questionnaires,
    page_parts,
    public_consultations,
    resolve_urns,
    write_text,
)
from tequio.consultations.queries.needs import (
    bound_mentions,
    count_mentions,
    count_read,
    list_questions,
    open_answers,
    quotations_of,
    write_results,
)
from tequio.consultations.queries.turnout import Turnout, count_turnouts, read_public_sums, turnouts
from tequio.consultations.queries.waiting import Unanswered, list_unanswered, unanswered
