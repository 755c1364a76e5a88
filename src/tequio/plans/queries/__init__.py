"""Reads of plans and commitments, shaped for pages."""

from tequio.kit.dictionary import Field, dictionaries
from tequio.plans.checks import form_rules_of, unanswered
from tequio.plans.difference import Piece, compare_words
from tequio.plans.queries.amendments import (
    OpenSteps,
    amendment_rule_of,
    amendments_of,
    compare_promises,
    describe_amendment,
    find_dropping,
    find_open_steps,
    open_steps,
    public_amendments,
    write_caveat,
)
from tequio.plans.queries.belonging import list_reported_on, urns_within
from tequio.plans.queries.brought import BroughtQuestion, imported_formats
from tequio.plans.queries.cited import CitedVersion, list_cited_versions
from tequio.plans.queries.documents import (
    describe_extraction,
    guide_of,
    hash_guide,
    name_extraction,
    read_document,
    read_pdf,
)
from tequio.plans.queries.duties import writing_duties
from tequio.plans.queries.gaps import Gap, gaps_of, reporting_gaps
from tequio.plans.queries.leftovers import (
    WORDS,
    is_heading_of,
    leave_names_out,
    leftovers_of,
    sections_for_words,
    words_column,
    words_list,
)
from tequio.plans.queries.matrix import matrix_context, suggest_plan
from tequio.plans.queries.moves import (
    Dates,
    awaited_dates,
    flaw_of_move,
    moves_of,
    moves_own_dates,
    must_propose_dates,
)
from tequio.plans.queries.names import (
    commitment_called,
    commitments_called,
    commitments_naming,
    institution_of,
)
from tequio.plans.queries.newcomers import newcomer_duties, newcomers_of
from tequio.plans.queries.outlines import Pages, describe_change, locate_line, outline_context, summarise_drafts
from tequio.plans.queries.pointing import find_read, pointing_context
from tequio.plans.queries.preview import count_questions, is_unsure, preview_context
from tequio.plans.queries.readiness import Readiness, readiness_of
from tequio.plans.queries.readings import pieces_by_draft
from tequio.plans.queries.reviews import (
    find_earliest_close,
    offer_commitments,
    place_of,
    public_reviews,
    resolve_urns,
    review_address,
    review_days,
    review_form,
    review_lede,
    review_of,
    review_text,
    review_title,
)
from tequio.plans.queries.shares import answering, answering_bodies, joiners
from tequio.plans.queries.sheet import leaf_states, parts_of, progress_told, with_sheet
from tequio.plans.queries.sizes import are_many, count_steps
from tequio.plans.queries.tables import shares_of
from tequio.plans.queries.texts import (
    documents_open_to,
    documents_waiting,
    explain_absence,
    is_public,
    public_since,
    publication_behind,
    publications_of,
    templates,
    terms_of,
    versions_of_public_texts,
)
from tequio.plans.queries.undoing import find_needing, import_of, named_only_by
from tequio.plans.queries.visible import (
    commitments_of,
    commitments_visible_to,
    milestones_visible_to,
    parties_with_posts,
    plans_of,
    plans_visible_to,
    with_tree,
)
from tequio.plans.words import Caveat, read_caveat
