"""Accounts, places, institutions, posts, offices, and the directories of who takes part."""

from tequio.people.models.accounts import User, UserManager
from tequio.people.models.directory import AgentNetwork, Ally, Approach, Leader, Merge, Organisation, Relay
from tequio.people.models.heard import Population, Profile, SensitiveCount
from tequio.people.models.inheritable import Inheritable
from tequio.people.models.invitations import Invitation, InvitationQuerySet
from tequio.people.models.lines import JudgingRule, OversightLine
from tequio.people.models.people import (
    Contact,
    Institution,
    InstitutionQuerySet,
    Office,
    Post,
    Role,
    Tenure,
    TenureQuerySet,
)
from tequio.people.models.places import Jurisdiction, place_at_hand
from tequio.people.models.publishable import FlaggedPublishable, Publishable, refuse_deletion
