"""Reads of indicator formats, by noun."""

from tequio.tracking.formats.queries.brought import INFORMATION, Brought, brought_questions, standard_format
from tequio.tracking.formats.queries.duties import format_duties
from tequio.tracking.formats.queries.formats import (
    ForeignName,
    axes_of,
    bindings_of,
    blank_rows,
    bodies_of,
    compare_answers,
    filled_formats_of,
    filled_visible_to,
    findings_of,
    foreign_names,
    format_aspect,
    formats_visible_to,
    institutions_of_axes,
    list_wordings,
    plan_format_aspect,
    resolve_formats,
    visible_version,
    wording_of,
)
from tequio.tracking.formats.queries.proofs import (
    format_files_judged,
    format_files_visible,
    format_lists_of_people,
    format_originals_visible,
    formats_of_files,
    indicator_evidence_visible_to,
    indicator_evidence_with_file,
    indicator_rows,
    indicators_to_review,
    missing_of,
    personal_indicators,
    pieces_of_formats,
    reviewers_of_format,
    sees_piece,
    waiting_indicators,
)
from tequio.tracking.formats.queries.windows import (
    Observation,
    deadline_of,
    observations_of,
    silent_members,
    window_of,
    windows_to_decide,
)
