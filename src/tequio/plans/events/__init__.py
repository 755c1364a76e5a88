"""The facts that this room states."""

from tequio.plans.events.amendments import AmendmentProposed, AmendmentRuleSet, AmendmentWithdrawn, CommitmentAmended
from tequio.plans.events.commitments import (
    CommitmentCorrected,
    CommitmentDrafted,
    CommitmentEdited,
    CommitmentPassedOn,
    CommitmentPublished,
    CommitmentWithdrawn,
    DraftDeleted,
    DraftPassedOn,
    FormRulesChanged,
    LimitAccepted,
    MilestoneMoved,
    PlanCorrected,
    PlanDeleted,
    PlanDrafted,
    PlanPublished,
    PlanWithdrawn,
    ReferenceLoaded,
    ReportingClosed,
    ReviewExtended,
    ReviewOpened,
    ReviewRulesChanged,
    ReviewShortened,
    ReviewWithdrawn,
)
from tequio.plans.events.documents import (
    DocumentConfirmed,
    DocumentDropped,
    DocumentExtracted,
    DocumentGuideChanged,
    DocumentKept,
    DocumentLayoutChanged,
    ImportUndone,
    LeftoverPlaced,
    LeftoverReturned,
    LeftoverSetAside,
)
from tequio.plans.events.originals import OriginalAttached, OriginalDetached
