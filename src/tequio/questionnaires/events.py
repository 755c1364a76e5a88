"""The facts of questionnaires. What somebody answers never stands in the record: only the hash of what was sent."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import SUBJECT, Plus, Shown, at, just, tenant
from tequio.kit.topic import Topic


class QuestionnaireDrafted(Trace):
    """Somebody opened a questionnaire, or changed its title, purpose or audience."""

    name = "questionnaires.questionnaire-drafted"
    sentence = _("%(actor)s drafted a questionnaire.")


class QuestionnaireDeleted(Trace):
    """A questionnaire that was never published was deleted."""

    name = "questionnaires.questionnaire-deleted"
    sentence = _("%(actor)s deleted the draft of a questionnaire.")


class VersionDeleted(Trace):
    """The next version of a questionnaire was deleted before anybody published it."""

    name = "questionnaires.version-deleted"
    sentence = _("%(actor)s deleted version %(number)s of the questionnaire, which was never published.")

    number: int


class QuestionsChanged(Trace):
    """Somebody changed the questions of a version that nobody has published yet."""

    name = "questionnaires.questions-changed"
    sentence = _("%(actor)s changed the questions of version %(number)s.")

    number: int


class VersionPublished(Fact):
    """A version was frozen: `text` is the SHA-256 of its canonical JSON."""

    name = "questionnaires.version-published"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s published version %(number)s of the questionnaire, with %(questions)s questions.")
    shown = (
        Shown(
            "questionnaires",
            is_listed=True,
            under="",
            says={
                "versions.number={number}.sha256": "text",
                "state": just("open"),
                "jurisdiction": tenant,
                "merged": Plus(0),  # none, until a fact tells of one
            },
            cites={"versions.number={number}.document": "text"},
        ),
    )

    number: int
    text: str
    questions: int


class QuestionnaireClosed(Fact):
    """The questionnaire takes no more answers."""

    name = "questionnaires.questionnaire-closed"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s closed the questionnaire, with %(responses)s answers.")
    shown = (Shown("questionnaires", says={"state": just("closed")}),)

    responses: int


class SurveyClosed(Fact):
    """A questionnaire takes no more answers, and too few people gave one for QuestionnaireClosed to count them."""

    name = "questionnaires.survey-closed"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s closed the questionnaire.")
    shown = (Shown("questionnaires", says={"state": just("closed")}),)


class AnsweringRulesSet(Trace):
    """Coordination said how many responses one address may begin."""

    name = "questionnaires.rules-set"
    sentence = _("%(actor)s changed the limit of answers from one connection.")


class QuestionnaireReopened(Fact):
    """The questionnaire takes answers again."""

    name = "questionnaires.questionnaire-reopened"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s opened the questionnaire again.")
    shown = (Shown("questionnaires", says={"state": just("open")}),)

    number: int


class ResponseSaved(Trace):
    """Somebody began to answer, or saved part of what they answer."""

    name = "questionnaires.response-saved"
    sentence = _("%(actor)s saved part of an answer.")

    response: str
    answers: int


class ResponseReceived(Trace):
    """Somebody sent answers that are not public."""

    name = "questionnaires.response-received"
    sentence = _("%(actor)s sent answers.")

    response: str
    answers: int


class SheetTakenBack(Trace):
    """Whoever typed in a sheet of paper deleted it, soon after."""

    name = "questionnaires.sheet-taken-back"
    sentence = _("%(actor)s took back a sheet that was typed in wrongly.")

    response: str


class ResponseSubmitted(Fact):
    """An institution sent answers that are public: `text` is the SHA-256 of their canonical JSON."""

    name = "questionnaires.response-submitted"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s answered version %(number)s of the questionnaire (%(answers)s answers).")
    shown = (
        Shown(
            "responses",
            key={"urn": "response"},
            is_listed=True,
            says={
                "institution": "institution",
                "version": "number",
                "sha256": "text",
                "questionnaire": SUBJECT,
                "submitted_at": at,
            },
            cites={"document": "text"},
        ),
    )

    response: str
    institution: str
    number: int
    answers: int
    text: str
