"""Reads of how commitments advance, by noun."""

from tequio.tracking.queries.answering import (
    answered_by,
    answering,
    answering_bodies,
    answers_for_commitment,
    bodies_of_milestone,
    find_unanswered,
    first_day_of,
    is_answering,
    own_milestones,
    own_pieces,
    responsible_of,
    take_part,
)
from tequio.tracking.queries.aspects import (
    aspects_of_commitment,
    aspects_of_milestone,
    aspects_of_plan,
    commitment_aspects,
    milestone_aspects,
    plan_aspects,
)
from tequio.tracking.queries.cards import Card, cards, count_unproven, counts_of_plan
from tequio.tracking.queries.course import course_of, trace_course
from tequio.tracking.queries.duties import duties, find_change, last_changes, milestones_to_report, own_commitments
from tequio.tracking.queries.evidence import (
    Desk,
    PieceRow,
    accepted_pieces,
    desk,
    evidence_visible_to,
    evidence_with_file,
    files_judged,
    files_visible,
    is_copy_cited,
    lists_of_people,
    milestones_of_files,
    originals_visible,
    personal_data,
    pieces_of,
    returned_to,
    review_queue,
    reviewers_of,
    waiting_evidence,
)
from tequio.tracking.queries.figures import (
    CommitmentProgress,
    LineDetail,
    PlanProgress,
    by_horizon,
    plan_progress,
    progress_of,
)
from tequio.tracking.queries.gaps import find_gaps
from tequio.tracking.queries.glance import (
    Glance,
    Score,
    glance_at_place,
    glance_at_plans,
    score_plans,
    score_verdicts,
    sort_by_delay,
)
from tequio.tracking.queries.inherited import answer_today, find_inheritances, trace_successions
from tequio.tracking.queries.lists import (
    is_public,
    late_milestones,
    milestones_without_evidence,
    overdue_milestones,
    public_milestones,
    recent_changes,
)
from tequio.tracking.queries.moves import deciders_of, is_decision_awaited, rescheduling_of
from tequio.tracking.queries.owed import (
    AnyAlert,
    OwedAlert,
    commitment_alerts,
    gravest_first,
    group_alerts,
    unlinked_milestones,
)
from tequio.tracking.queries.parties import Workload, punctuality, workloads
from tequio.tracking.queries.past import History, read_history
from tequio.tracking.queries.periods import (
    Owed,
    Span,
    earliest_deadline,
    is_reporting,
    missing_reports,
    owed_in,
    periods_of,
    public_leaves,
    suggested_periods,
)
from tequio.tracking.queries.personal import personal_judgements
from tequio.tracking.queries.prior import check_reported_day, preview_verdicts
from tequio.tracking.queries.promise import promise_of
from tequio.tracking.queries.rows import (
    ANY_KIND,
    LeafRow,
    alerts_of,
    by_heading,
    day_of_undone_end,
    evidence_lacking,
    history_of,
    last_moved,
    leaf,
    leaves,
    leaves_of,
    link_speakers,
)
from tequio.tracking.queries.rules import find_added_answerers, find_answerers, name_answerers, rules_of
from tequio.tracking.queries.shares import resources_aspect, shares_aspect, unassured_aspect
from tequio.tracking.queries.sides import (
    moves_aspect,
    period_duties,
    periods_aspect,
    plan_moves_aspect,
    plan_sides_aspect,
    plan_workload_aspect,
    workload_aspect,
)
from tequio.tracking.queries.snapshots import (
    Comparison,
    compare_snapshots,
    link_gaps,
    list_closed_steps,
    read_closing,
    snapshot_of,
)
from tequio.tracking.queries.step_counts import find_until
from tequio.tracking.queries.steps import Objection, find_objections, list_steps
from tequio.tracking.queries.talk import origins_aspect, plan_questions_aspect, plan_review_aspect, questions_aspect
from tequio.tracking.queries.tracks import (
    Side,
    Tracks,
    assessments_of,
    differing_tracks,
    has_monitoring_body,
    is_answered,
    is_superseded,
    reporters_of,
    society_judges,
    tracks_from,
    tracks_of,
)
from tequio.tracking.queries.unjudged import unjudged_duties
from tequio.tracking.queries.verdicts import Verdict, find_open_steps, format_amended, link_answerers, verdicts_of
from tequio.tracking.queries.weaving import loom
from tequio.tracking.verdict import find_end, format_unreported, format_unreported_commitments
