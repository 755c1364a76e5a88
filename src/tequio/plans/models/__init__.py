"""Tables of the plan, by noun."""

from tequio.plans.models.amendments import Amendment
from tequio.plans.models.axis import Channel, CitizenProposal, Goal, Mechanism, Result
from tequio.plans.models.commitment import ActionPlan, Commitment, LimitAcceptance, Publication
from tequio.plans.models.details import (
    Baseline,
    Citation,
    Classification,
    ExtraSection,
    Means,
    Party,
    Resource,
    Risk,
    SdgLink,
    ValueLink,
)
from tequio.plans.models.documents import ImportedDocument, Leftover
from tequio.plans.models.inheritance import Inheritance
from tequio.plans.models.moves import Move
from tequio.plans.models.reviews import PublicReview, ReviewRules
from tequio.plans.models.roadmap import Deliverable, Phase
from tequio.plans.models.shares import Share
from tequio.plans.models.template import FormRules, Template, Term
from tequio.plans.models.tree import Indicator, KeyAction, Milestone, MilestoneGroup, Objective
