"""What this app keeps about people: their answers, to which no address leads."""

from __future__ import annotations

from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as _

from tequio.kit.personal import PersonalData, Table
from tequio.questionnaires.models import Answer, Response
from tequio.questionnaires.vocab import RETENTION_DAYS

REGISTER = (
    PersonalData(
        code="answers",
        name=_("Answers to questionnaires"),
        whose=_("Whoever answers a questionnaire or a survey."),
        what=_(
            "Your answers and files, what you choose to say about yourself, and your name if the questionnaire "
            "asks for it. What you answer as a person is not tied to your account, your role or your connection, "
            "not even in the private trail."
        ),
        purpose=_(
            "To add up what people answer. To notice an answer that is sent twice, it gets a scrambled mark; "
            "after a day nobody can tell from which browser or connection that came."
        ),
        period=format_lazy(
            _(
                "Each questionnaire says how long; new ones begin with {days} days. Then only sums stay. If it names "
                "no time, it has none yet."
            ),
            days=RETENTION_DAYS,
        ),
        public=_(
            "Of what people answer, only sums. What an institution answers is public if the questionnaire says so."
        ),
        stays=_("Your email does not lead to your answers: they are erased when their time is over."),
        tables=(
            Table(
                Response,
                {"name": _("Name"), "language": _("Language")},
                internal=("token_hash", "fingerprint", "sha256", "sector", "sex", "municipality"),
            ),
            Table(Answer, internal=("text", "choices", "url", "file"), parent="response"),
        ),
        part="questionnaires",
        routes=(
            "questionnaires:start",
            "questionnaires:answer",
            "questionnaires:answer_by_link",
            "questionnaires:paper",
        ),
    ),
)
