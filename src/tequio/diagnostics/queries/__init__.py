"""Reads of diagnoses."""

from tequio.diagnostics.queries.asking import (
    areas_of,
    find_own_recipient,
    find_owner,
    list_duties,
    list_silent,
    offer_institutions,
    offer_recipients,
    recipient_by_token,
    recipients,
    write_link,
)
from tequio.diagnostics.queries.diagnoses import (
    describe_diagnosis,
    diagnoses,
    diagnoses_for,
    findable_diagnoses,
    public_diagnoses,
    published_recommendations,
    resolve_urns,
    write_text,
)
from tequio.diagnostics.queries.figures import (
    Figure,
    Wording,
    count_figures,
    count_progress,
    count_topics,
    list_newest_questions,
    list_wordings,
    offer_questions,
    say_figures,
    tell_participation,
)
