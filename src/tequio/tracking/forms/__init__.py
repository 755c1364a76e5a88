"""What people write and ask, by noun."""

from tequio.tracking.forms.assessments import AnswerForm, AssessmentForm, TracksSearch
from tequio.tracking.forms.moves import DecisionForm, MoveForm
from tequio.tracking.forms.periods import (
    AnswerersForm,
    CloseForm,
    LinkRulesForm,
    PeriodReportForm,
    RulesForm,
    SpanCorrectionForm,
    SpanForm,
)
from tequio.tracking.forms.proof import ProofForm
from tequio.tracking.forms.reports import EvidenceForm, QuickReportForm, ReportForm, ResubmissionForm, ReviewForm
from tequio.tracking.forms.reviews import ReviewsForm
from tequio.tracking.forms.searches import (
    AlertSearch,
    CommitmentSearch,
    EvidenceSearch,
    HorizonSearch,
    MilestoneSearch,
    OwnSearch,
    TextSearch,
)
from tequio.tracking.forms.together import Board, UploadForm, make_board
