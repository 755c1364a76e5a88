"""The words of following a commitment (000§21 for the five statuses; requirements R036, R038, R183)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.kit.dictionary import column
from tequio.people.vocab import Sector
from tequio.plans.vocab import PartyRole, Section, ShareRole


class Status(models.TextChoices):
    """R036: the five statuses of a milestone. Late is no status, and neither is a claim."""

    NOT_STARTED = "not-started", _("Not started")
    IN_PROGRESS = "in-progress", _("In progress")
    STUCK = "stuck", _("Stuck")
    FINISHED = "finished", _("Finished")
    INCOMPLETE = "incomplete", _("Incomplete")


# What a milestone shows instead of "finished" while nobody else has accepted its evidence.
CLAIM = "claim"
STANDING_WORDS = {**{one.value: one.label for one in Status}, CLAIM: _("Reported, not verified")}
# The API and files keep the name that they were released with, from when every claim had evidence to review.
API_STANDING_WORDS = STANDING_WORDS | {CLAIM: _("Reported, under review")}
STANDING_CODES = tuple(API_STANDING_WORDS.items())
# What people read instead of the initial "not started", which is no report.
UNREPORTED = _("No report")
# And once its last day has passed, instead of "late" (verdict.is_late_unreported).
LATE_UNREPORTED = _("Past its date, no report")

# What may not be reported without saying why.
NEEDS_REASON = frozenset({Status.STUCK})


class Outcome(models.TextChoices):
    """Whether a commitment was kept, as its milestones tell it (verdict.py); the worst news first."""

    FAILED = "failed", pgettext_lazy("commitment", "Not completed")
    OVERDUE = "overdue", pgettext_lazy("commitment", "Past its date")
    LATE = "late", pgettext_lazy("commitment", "Overdue")
    STUCK = "stuck", pgettext_lazy("commitment", "Stuck")
    SILENT = "silent", pgettext_lazy("commitment", "No news")
    NO_STEPS = "no-steps", pgettext_lazy("commitment", "No milestones")
    POSTPONED = "postponed", pgettext_lazy("commitment", "Postponed")
    UNDER_WAY = "under-way", pgettext_lazy("commitment", "Under way")
    NOT_BEGUN = "not-begun", pgettext_lazy("commitment", "Not begun")
    CLAIMED = "claimed", pgettext_lazy("commitment", "Under review")
    KEPT_LATE = "kept-late", pgettext_lazy("commitment", "Completed late")
    KEPT = "kept", pgettext_lazy("commitment", "Completed")


class Cause(models.TextChoices):
    """Why a status changed."""

    REPORT = "report", _("Reported")
    ACCEPTANCE = "acceptance", _("Its evidence was accepted")
    RETURN = "return", _("Its evidence was returned")
    WITHDRAWAL = "withdrawal", _("Its evidence was withdrawn")
    UNDOING = "undoing", _("The acceptance of its evidence was undone")


# Who may answer for milestones, and so report on them: the lists of a form in which a party stands, and its parts in a
# transversal commitment. Who supervises, and organised society where a milestone names it, need a word of their own.
ORGANISED_SOCIETY = (Sector.CIVIL_SOCIETY, Sector.CITIZENS, Sector.STUDENTS)
SOCIETY, SUPERVISION = "society", PartyRole.SUPERVISION.value
ANSWERERS = {
    Section.GOVERNMENT.value: Section.GOVERNMENT.label,
    Section.KEY_ACTION.value: Section.KEY_ACTION.label,
    Section.MILESTONE.value: Section.MILESTONE.label,
    ShareRole.PARTY.value: _("Party of a transversal commitment"),
    Section.NONGOVERNMENT.value: Section.NONGOVERNMENT.label,
    Section.CORESPONSIBLE.value: Section.CORESPONSIBLE.label,
    Section.OTHER.value: Section.OTHER.label,
    ShareRole.ALLY.value: _("Ally of a transversal commitment"),
    SUPERVISION: _("Also those who only supervise, in any of these lists"),
    SOCIETY: _("Also organised society, where a milestone or a key action names it"),
}
# Who does until a place decides.
USUAL_ANSWERERS = (Section.GOVERNMENT.value, Section.KEY_ACTION.value, Section.MILESTONE.value, ShareRole.PARTY.value)


class Alert(models.TextChoices):
    """R183: what is worth a second look in a public commitment."""

    LATE = "late", _("Past its date and not finished")
    SLIPPED = "slipped", _("On time only because its date changed")
    TOLD_LATER = "told-later", _("On time according to a date reported later; nobody has accepted it yet")
    STUCK = "stuck", _("Stuck")
    NO_EVIDENCE = "no-evidence", _("No evidence")
    NO_REPORT = "no-report", _("Nobody has reported on it")
    QUIET = "quiet", _("No activity for a long time")
    NO_DATE = "no-date", _("No date")
    NO_RESPONSIBLE = "no-responsible", _("Nobody is responsible for it")
    BROKEN_LINK = "broken-link", _("One of its links does not work")
    NO_SESSION = "no-session", _("Nobody has given account of it in time")
    UNTOLD_EVALUATION = "untold-evaluation", _("Its evaluation is over and no report was published")
    NOT_MEASURED = "not-measured", _("It does not say how it will be verified")


class Severity(models.TextChoices):
    """How much an alert matters to somebody who waits for the promise."""

    HIGH = "high", _("High")
    MEDIUM = "medium", _("Medium")
    LOW = "low", _("Low")


SEVERITY = {
    Alert.LATE: Severity.HIGH,
    Alert.STUCK: Severity.HIGH,
    Alert.SLIPPED: Severity.MEDIUM,
    Alert.TOLD_LATER: Severity.MEDIUM,
    Alert.NO_EVIDENCE: Severity.MEDIUM,
    Alert.NO_REPORT: Severity.MEDIUM,
    Alert.QUIET: Severity.MEDIUM,
    Alert.NO_DATE: Severity.MEDIUM,
    Alert.NO_RESPONSIBLE: Severity.MEDIUM,
    Alert.BROKEN_LINK: Severity.MEDIUM,
    Alert.NO_SESSION: Severity.MEDIUM,
    Alert.UNTOLD_EVALUATION: Severity.MEDIUM,
    Alert.NOT_MEASURED: Severity.LOW,
}


class ProposalState(models.TextChoices):
    """What became of other dates that somebody proposed."""

    WAITING = "waiting", _("Waiting for the coordination")
    ACCEPTED = "accepted", _("Accepted")
    DECLINED = "declined", _("Declined")
    WITHDRAWN = "withdrawn", _("Taken back")


class Track(models.TextChoices):
    """Who says how far a commitment got."""

    GOVERNMENT = "government", _("The government says")
    SOCIETY = "society", _("Society says")
    IRM = "irm", _("The independent review says")


class Completion(models.TextChoices):
    """OGP, Independent Reporting Mechanism: completion, in its order."""

    NO_EVIDENCE = "no-evidence", _("No evidence available")
    NOT_STARTED = "not-started", _("Not started")
    LIMITED = "limited", _("Limited")
    SUBSTANTIAL = "substantial", _("Substantial")
    COMPLETE = "complete", _("Complete")


class EarlyResults(models.TextChoices):
    """OGP, IRM: early results, for plans from 2020 on."""

    NONE = "none", _("No notable results")
    MODERATE = "moderate", _("Moderate results")
    SIGNIFICANT = "significant", _("Significant results")


class Opening(models.TextChoices):
    """OGP, IRM: "did it open government?", for plans until 2019 and still in OGP Local's form."""

    WORSENED = "worsened", _("Worsened")
    UNCHANGED = "unchanged", _("Did not change")
    MARGINAL = "marginal", _("Marginal")
    MAJOR = "major", _("Major")
    OUTSTANDING = "outstanding", _("Outstanding")


class Left(models.TextChoices):
    """How an institution that ended left a step."""

    FINISHED = "finished", _("Finished before the succession")
    LATE = "late", _("Already overdue at the succession")
    OPEN = "open", _("Still in time at the succession")
    PAST = "past", _("Part of a past plan")


# The column that files add for it, of a step or a commitment.
LATE_UNREPORTED_FIELD = column(
    "is_late_unreported",
    "boolean",
    "Pasó su fecha y nadie informó de lo vencido; las demás columnas lo cuentan como atrasado",
    "Its date passed and nobody reported on what was due; the other columns count it as late",
    heading=("Pasó su fecha, sin informe", "Past its date, no report"),
)
UNTIL_FIELD = column(
    "reported_until",
    "date",
    "De un plan pasado: el día al que se juzga. Lo que nadie informó no cuenta como atrasado",
    "Of a past plan: the day as of which it is judged. What nobody reported on does not count as late",
    heading=("Con información hasta el", "With information up to"),
)
SUMMARY_FIELD = column(
    "summary",
    "text",
    "Cómo va y a qué fecha, en la misma frase que su página",
    "How it stands and as of when, in the same sentence as its page",
    heading=("En una frase", "In a sentence"),
)
DELAY_OF_FIELD = column(
    "delay_of",
    "code",
    "De quién son los días de atraso; vacío si no hay",
    "Whose days of delay they are; empty without any",
    heading=("El atraso es de", "The delay is of"),
    codes=(("milestone", _("Its oldest unfinished milestone")), ("commitment", _("The commitment itself"))),
)


NO_MILESTONE = _("No milestone of a published commitment can take this from you as evidence.")
