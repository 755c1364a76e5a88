"""The facts of scoring. None holds a mark or names an application: `digest` is the SHA-256 of a salted envelope."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.topic import Topic
from tequio.practices.juries.events import SHOWN


class ScorecardSaved(Trace):
    """A juror saved a draft."""

    name = "practices.scorecard-saved"
    sentence = _("%(actor)s saved a draft of their scores.")


class BallotSealed(Fact):
    """A juror sealed the marks of the first round."""

    name = "practices.ballot-sealed"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s sealed their ballot.")
    shown = SHOWN

    digest: str
    text: str


class BallotsRevealed(Fact):
    """All ballots were in, matched their digests, and were opened to the jury together."""

    name = "practices.ballots-revealed"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s opened all the ballots to the jury at once.")
    shown = SHOWN

    text: str


class ScoreRevised(Fact):
    """A juror revised a score, with a reason. The first round stays."""

    name = "practices.score-revised"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s revised a score, and sealed it with the reason.")
    shown = SHOWN

    digest: str
    text: str


class DecisionSealed(Fact):
    """A jury ended its calibration or broke a tie."""

    name = "practices.decision-sealed"
    topic = Topic.ASSESSMENTS
    sentence = _("With the vote of %(actor)s, a jury took a decision, sealed until its ruling.")
    shown = SHOWN

    digest: str
    text: str


class ScoresPublished(Fact):
    """Every envelope is public, in the file whose SHA-256 is `sha256`."""

    name = "practices.scores-published"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s published all the scores of a jury.")
    shown = SHOWN

    sha256: str
    text: str


class JurorsErased(Trace):
    """Who sat in a jury, and their private words, were erased in their time."""

    name = "practices.jurors-erased"
    sentence = _("%(actor)s erased the personal data of a jury.")
