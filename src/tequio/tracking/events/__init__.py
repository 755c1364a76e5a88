"""The facts that this room states. What is free text stays on the page; a leaf cites an official's note by its hash."""

from tequio.tracking.events.archives import ArchiveSubmitted, PiecesReviewed, ProofReported
from tequio.tracking.events.moves import (
    MoveAccepted,
    MoveDeclined,
    MoveProposed,
    MoveWithdrawn,
)
from tequio.tracking.events.notes import NoteErased
from tequio.tracking.events.passing import EvidencePassedOn, WorkPassedOn
from tequio.tracking.events.periods import (
    AnswerersChanged,
    LinkRulesChanged,
    PeriodClosed,
    PeriodCorrected,
    PeriodReported,
    PeriodsLaid,
    RulesChanged,
)
from tequio.tracking.events.sides import (
    AssessmentAnswered,
    CommitmentAssessed,
)
from tequio.tracking.events.steps import (
    DatedStatusReported,
    EvidenceAccepted,
    EvidenceCopied,
    EvidenceReturned,
    EvidenceSubmitted,
    EvidenceWithdrawn,
    ReviewUndone,
    StatusesReported,
    StatusReported,
)
