"""Every kind of lie that we thought of, each as one small change of what a site keeps, and which finding names it.

Those of verdicts and sums stand in test_answers_held.py, those of what people were asked in lies_of_asking.py;
those that the monitor cannot name, in unseen.py.
"""

from __future__ import annotations

from collections.abc import Callable
from datetime import date, timedelta
from typing import Any, NamedTuple

from tequio.contributions.models import Moderation, Point
from tequio.gatherings.models import Attendance
from tequio.plans.models import Baseline, KeyAction, Party, Resource
from tequio.questionnaires.models import Question
from tequio.tracking.evaluations.models import Occasion, Score
from tequio.tracking.models import AssessmentReply, PeriodReason, Review, Snapshot, Standing, StatusChange
from tests.scenarios.altering import Change, add, drop, edit, forge, invent, swap, swap_copy

Tell = Callable[[Any], Change]


class Lie(NamedTuple):
    """What is told, how, and the code of the finding that names it, with the field that it names."""

    words: str
    tell: Tell
    code: str = "says"
    field: str = ""


def one(model: Any, **values: Any) -> Any:
    """Return the first row that there is of some values."""
    found = model._default_manager.filter(**values).order_by("pk").first()
    assert found is not None, (model, values)
    return found


def stored(version: Any, shape: str) -> Any:
    """Return a stored file of a version."""
    return version.distributions.get(shape=shape)


def drop_milestone(w: Any) -> Change:
    """Delete a milestone with all that hangs on it."""
    leaf = w.second.milestones.get(title__startswith="Informe")
    parties, reasons = leaf.parties.all(), PeriodReason.objects.filter(milestone=leaf)
    return drop(leaf, Party.posts.through.objects.filter(party__in=parties), parties, leaf.means.all(), reasons)


def reword_edition(w: Any) -> Change:
    """Change a figure in the first version of a report that has later ones."""
    return edit(w.editions[1], f"{w.corrected.urn} 1", text=w.editions[1].text.replace("Fueron 12", "Fueron 120"))


PLACES = (
    Lie("a place has another name", lambda w: edit(w.other.jurisdiction, name="Otro lugar"), field="name"),
    Lie("a holiday is another", lambda w: edit(w.jurisdiction, holidays=["2023-06-13"]), field="holidays"),
    Lie("others review evidence", lambda w: edit(w.jurisdiction, reviewers=["liaison"]), field="reviewers"),
    Lie("an institution has another name", lambda w: edit(w.unused, name="Universidad ajena"), field="name"),
    Lie("an institution was invented", lambda w: invent(w.unused, name="Instituto que no existe"), "unsaid"),
    Lie("nobody answers requests", lambda w: edit(w.culture, transparency_post=None), field="transparency_post"),
    Lie("an ally shares something else", lambda w: edit(w.public_ally, shares="Nada"), field="shares"),
    Lie("a copy is of another day", lambda w: edit(w.link_copy, taken_on=date(2020, 1, 1)), field="taken_on"),
    Lie("a copy is of another link", lambda w: edit(w.link_copy, original="https://otro.example/"), field="original"),
    Lie("a copy is withdrawn in silence", lambda w: edit(w.link_copy, state="withdrawn"), field="state"),
    Lie("a private ally is public", lambda w: edit(w.ally, is_public=True), "unsaid"),
    Lie("a network has another strategy", lambda w: edit(w.network, strategy="Esperar."), field="strategy"),
    Lie("who was approached said no", lambda w: edit(w.approach, result="declined"), field="result"),
    Lie("an organisation was invented", lambda w: invent(w.organisation, name="Nadie", token_hash=None), "unsaid"),
)
PLANS = (
    Lie("a plan ends later", lambda w: edit(w.plan, end=date(2030, 12, 31)), field="end"),
    Lie("a plan was invented", lambda w: edit(w.draft_plan, state="published"), "unsaid"),
    Lie("a plan follows another", lambda w: edit(w.plan, predecessor=w.draft_plan), field="predecessor"),
    Lie("a commitment has another title", lambda w: edit(w.sheet, title="Algo más fácil"), field="title"),
    Lie("a Word form says it too", lambda w: edit(w.lab, lede="Algo más fácil."), "paper", "lede"),
    Lie("a commitment solves another problem", lambda w: edit(w.lab, problem="Ninguno."), field="problem"),
    Lie(
        "a resource was invented", lambda w: invent(one(Resource, commitment=w.lab), text="Millones"), field="resources"
    ),
    Lie("a baseline is gone", lambda w: drop(one(Baseline, commitment=w.lab)), field="baselines"),
    Lie("somebody else answers", lambda w: edit(one(Party, commitment=w.lab), name="Nadie"), field="parties"),
    Lie("another post answers", lambda w: edit(w.post, w.second.urn, title="Nadie"), field="milestones"),
    Lie("a key action, and a percentage", lambda w: edit(one(KeyAction), w.sheet.urn, weight=99), field="key_actions"),
    Lie("a milestone ends later", lambda w: edit(w.milestone, end=date(2030, 1, 1)), field="ends_on"),
    Lie("a milestone was invented", lambda w: invent(w.milestone, title="Otro hito"), "unsaid"),
    Lie("a milestone is gone", drop_milestone, "missing"),
    Lie("a commitment is hidden", lambda w: edit(w.axis, state="withdrawn"), "missing"),
    Lie("a published text was rewritten", lambda w: edit(w.third.publications.get(), document="{}"), "text"),
    Lie("a correction had another reason", lambda w: edit(w.publication, reason="Era un error."), field="reason"),
    Lie("a correction is of another day", lambda w: edit(w.text, at=w.at - timedelta(days=90)), field="at"),
    Lie("another office corrected", lambda w: edit(w.text, office=w.liaison.handle), field="office"),
    Lie("an earlier version is gone", lambda w: drop(w.lab.publications.get(number=1)), "missing"),
    Lie("a date moved for another reason", lambda w: edit(w.move, reason="Nadie avisó."), field="reason"),
    Lie("a proposal had another reason", lambda w: edit(w.proposal, w.slow.urn, reason="No."), field="reason"),
    Lie(
        "a draft takes comments for longer",
        lambda w: edit(w.review, w.reviewed.urn, closes_on=date(2030, 1, 1)),
        field="closes_on",
    ),
)
PROGRESS = (
    Lie(
        "what nobody reported is finished",
        lambda w: add(Standing, w.slow.urn, milestone=w.slow, status="finished", is_confirmed=True),
        field="status",
    ),
    Lie("a number is larger", lambda w: edit(one(Standing, milestone=w.counted), value=100), field="value"),
    Lie(
        "more of a number is proven, and a percentage with it",
        lambda w: edit(one(Standing, milestone=w.counted), accepted_value=100),
        field="accepted_value",
    ),
    Lie("a change of status is gone", lambda w: drop(one(StatusChange, milestone=w.counted)), "missing"),
    Lie(
        "a status changed another day",
        lambda w: edit(one(StatusChange, milestone=w.reported_leaf), at=w.at - timedelta(days=90)),
        "unsaid",
    ),
    Lie(
        "a late milestone was finished in time",
        lambda w: edit(one(Standing, status="finished"), finished_at=w.at - timedelta(days=90)),
        field="finished_at",
    ),
    Lie(
        "a milestone began earlier",
        lambda w: edit(one(Standing, milestone=w.counted), began_at=w.at - timedelta(days=90)),
        field="began_at",
    ),
    Lie(
        "what was reported afterwards happened in time",
        lambda w: edit(one(Standing, milestone=w.dated), w.dated.urn, finished_on=date(2023, 1, 15)),
        field="finished_on",
    ),
    Lie(
        "a report that says no day has one",
        lambda w: edit(one(Standing, milestone=w.reported_leaf), w.reported_leaf.urn, began_on=date(2023, 1, 15)),
        field="began_on",
    ),
    Lie(
        "a change of status has another day",
        lambda w: edit(one(StatusChange, milestone=w.dated, was="not-started"), w.dated.urn, happened_on=None),
        field="happened_on",
    ),
    Lie(
        "another office reviewed evidence",
        lambda w: edit(one(Review, evidence=w.link), w.link.urn, office=w.liaison.office),
        field="reviewer",
    ),
    Lie(
        "evidence was reviewed earlier",
        lambda w: edit(one(Review, evidence=w.file), w.file.urn, at=w.at - timedelta(days=90)),
        field="reviewed_at",
    ),
    Lie("evidence leads elsewhere", lambda w: edit(w.link, url="https://datos.example/otra"), field="sha256"),
    Lie("evidence was invented", lambda w: invent(w.link, url="https://datos.example/inventada"), "unsaid"),
    Lie("evidence that nobody accepted is public", lambda w: edit(w.pending, state="accepted"), "gone"),
    Lie("a file of evidence was rewritten", lambda w: swap(w.file.file.public_copy, w.file.urn), "file"),
    Lie(
        "evidence is another file",
        lambda w: edit(w.accepted.file, w.accepted.urn, public_copy=w.file.file.original),
        "file",
    ),
    Lie("an assessment says more", lambda w: edit(w.assessment, completion="complete"), field="completion"),
    Lie("a reply is another", lambda w: edit(one(AssessmentReply), w.assessment.urn, text="No."), field="reply.text"),
    Lie("a closed period is another", lambda w: edit(one(Snapshot), w.first_period.urn, document="{}"), "text"),
    Lie(
        "a score is higher",
        lambda w: edit(one(Score, evaluator__evaluation=w.evaluation), w.evaluation.urn, value=5),
        "text",
    ),
    Lie("people met about something else", lambda w: invent(one(Occasion), w.sheet.urn, commitment=w.sheet), "unsaid"),
    Lie("another session approved a format", lambda w: edit(w.format, approved_in="Otra"), field="approved_in"),
    Lie(
        "an answer of a filled format is another",
        lambda w: edit(w.filled.response.answers.all()[0], w.filled.urn, text="8", number=8),
        field="document",
    ),
    Lie(
        "a file of an indicator was rewritten",
        lambda w: swap(w.counted_proof.file.public_copy, w.counted_proof.urn),
        "file",
    ),
    Lie(
        "another office reviewed evidence of an indicator",
        lambda w: edit(w.proof, reviewer=w.liaison.office),
        field="reviewer",
    ),
    Lie(
        "evidence of an indicator was reviewed earlier",
        lambda w: edit(w.counted_proof, reviewed_at=w.at - timedelta(days=90)),
        field="reviewed_at",
    ),
    Lie("evidence of an indicator is another", lambda w: edit(w.proof, url="https://x.example/"), field="sha256"),
)
REPORTS = (
    Lie("an earlier version of a report was reworded", reword_edition, "text"),
    Lie("a version of a report is gone", lambda w: drop(w.editions[2], thing=f"{w.corrected.urn} 2"), "missing"),
    Lie("a version of a report was invented", lambda w: invent(w.editions[3], w.corrected.urn, number=9), "unsaid"),
    Lie(
        "a report was corrected for another reason",
        lambda w: edit(w.editions[3], f"{w.corrected.urn} 3", reason="Por gusto."),
        field="reason",
    ),
    Lie(
        "a report was corrected another day",
        lambda w: edit(w.editions[3], f"{w.corrected.urn} 3", issued_on=date(2020, 1, 1)),
        field="issued_on",
    ),
    Lie("a report was withdrawn in silence", lambda w: edit(w.final_report, state="withdrawn"), "unsaid"),
    Lie("a report went for another reason", lambda w: edit(w.reports_withdrawn[0], reason="Nada."), field="reason"),
    Lie("a withdrawn report has another title", lambda w: edit(w.reports_withdrawn[0], title="Otro"), field="title"),
    Lie("a withdrawn report is hidden", lambda w: edit(w.reports_withdrawn[1], state="draft"), "missing"),
)
VOICES = (
    Lie("a workshop lasted longer", lambda w: edit(w.workshop_reported, minutes=600), "text"),
    Lie(
        "a report is open",
        lambda w: edit(w.workshop_report, w.workshop_reported.urn, licence="cc0-1.0"),
        field="licence",
    ),
    Lie("a material is another's", lambda w: edit(w.material, credit="Nadie"), "text"),
    Lie("a cycle was invented", lambda w: edit(w.cycle_draft, is_public=True), "unsaid"),
    Lie("more people came", lambda w: edit(one(Attendance), w.gathering.urn, women=900), field="people"),
    Lie("what was learned is another thing", lambda w: edit(w.learned, text="Nada."), field="text"),
    Lie("something learned was invented", lambda w: invent(w.learned, text="Todo."), "unsaid"),
    Lie(
        "a published question is another",
        lambda w: edit(one(Question, version=w.response.version), w.questionnaire.urn, text="¿Todo bien?"),
        field="versions",
    ),
    Lie(
        "an institution answered something else",
        lambda w: edit(w.response.answers.all()[0], w.response.urn, text="Otra"),
        field="document",
    ),
    Lie(
        "a practice was published",
        lambda w: edit(w.pledge.practices.all()[0], w.pledge.urn, progress="published"),
        "text",
    ),
    Lie("a plan names another dataset", lambda w: edit(w.plan_line, w.publication_plan.urn, title="Otro"), "text"),
    Lie("a ban ends sooner", lambda w: edit(p := w.electoral_period, ends_on=p.starts_on), field="ends_on"),
    Lie("nobody ever watched it", lambda w: edit(w.oversight_line, is_withdrawn=True), field="is_withdrawn"),
    Lie("anybody may review", lambda w: edit(w.judging_rule, reach="institution"), field="reach"),
    Lie("a word had another source", lambda w: edit(w.term_day, source="Otra"), field="source"),
    Lie("a sign-off had another reason", lambda w: edit(w.sign_off, reason="Otra."), field="reason"),
    Lie("a call closes later", lambda w: edit(w.award, closes_at=w.award.closes_at + timedelta(1)), field="closes_at"),
    Lie("an initiative leads elsewhere", lambda w: edit(w.initiative, link="https://example.org/otra"), "text"),
    Lie("a visit went elsewhere", lambda w: edit(w.outing, area="Mina"), "text"),
    Lie("a social media report has no doubts", lambda w: edit(w.social_report, doubts=[]), "text"),
    Lie("fewer requests came", lambda w: edit(w.demand.tallies.all()[0], w.demand.urn, received=1), "text"),
    Lie("a call lets longer texts in", lambda w: edit(w.award, tolerance=20), field="rules"),
    Lie("an application was left out", lambda w: edit(w.application, state="rejected"), field="state"),
    Lie("an application came late", lambda w: edit(w.application_draft, state="admitted", number=9), "unsaid"),
    Lie("an ally promised less", lambda w: edit(w.pact_promise, w.pact.urn, frequency="never"), "text"),
    Lie("a pilot was never adopted", lambda w: edit(w.handover, answer="declined"), "text"),
    Lie("other clauses were approved", lambda w: edit(w.pact_template, text="Nada."), "text"),
    Lie("a pledge was invented", lambda w: edit(w.pledge_draft, state="published"), "unsaid"),
    Lie("a dataset has another title", lambda w: edit(w.dataset, title="Nada que ver"), "text"),
    Lie("a practice of the bank won a prize", lambda w: edit(w.banked, award="prize", prize=1), "text"),
    Lie(
        "a ruling names another winner", lambda w: edit(w.ruling, text=w.ruling.text.replace("Fresno", "Roble")), "text"
    ),
    Lie("a dataset is not due", lambda w: edit(w.shelved, due_on=None), field="due_on"),
    Lie("a dataset was invented", lambda w: edit(w.dataset_draft, state="published"), "unsaid"),
    Lie("a withdrawn dataset is back", lambda w: edit(w.dataset_withdrawn, state="published"), "gone"),
    Lie("a version has fewer rows", lambda w: edit(w.shelved.current, rows=1), field="rows"),
    Lie("a version was withdrawn in silence", lambda w: edit(w.shelved_first, standing="withdrawn"), field="standing"),
    Lie("a version was erased for another reason", lambda w: edit(w.version_erased, reason="Nada."), field="reason"),
    Lie("a column means something else", lambda w: edit(w.shelved_column, w.shelved_first.urn, unit="km"), "text"),
    Lie("a version has other rows", lambda w: swap(w.shelved_csv, w.shelved.current.urn), "file", "csv_url"),
    Lie("the explorer answers with another cell", lambda w: swap_copy(w.early, w.late), "cell", "2:taller"),
    Lie("rows have other numbers", lambda w: swap(stored(w.early, "rows.parquet").blob, w.early.urn), "file"),
    Lie("a version had no faults", lambda w: edit(w.dataset.current, quality={}), "text"),
    Lie("no row was removed", lambda w: edit(w.late, changes=w.late.changes | {"removed": 0}), "text"),
    Lie(
        "a small chart is another",
        lambda w: edit(w.layer.current.columns.get(name="arboles"), w.layer.current.urn, summary={}),
        "text",
    ),
    Lie("a version has another hash", lambda w: edit(w.version_erased, sha256="0" * 64), "text"),
    Lie("a version is older", lambda w: edit(w.late, published_at=w.at - timedelta(days=90)), field="published_at"),
    Lie("a version is hidden", lambda w: edit(w.shelved.versions.get(number=3), standing="draft"), "missing"),
    Lie("a version was invented", lambda w: invent(w.late, number=3), "unsaid"),
    Lie("a dataset shows the rows of another", lambda w: edit(w.layer, current=w.early), field="version"),
    Lie("a dataset has another licence", lambda w: edit(w.layer, licence="cc0-1.0"), "text"),
    Lie("a dataset need not be updated", lambda w: edit(w.late.dataset, frequency="irreg"), "text"),
    Lie("evidence is another version", lambda w: edit(w.citing, cited=stored(w.late, "parquet")), field="sha256"),
    Lie("missing data exist", lambda w: edit(w.holding, exists=True), "text"),
    Lie("a review found nothing", lambda w: edit(w.appraisal, checks=[]), "text"),
    Lie("a line of an inventory was invented", lambda w: edit(w.holding_draft, state="published"), "unsaid"),
    Lie("a request for data was answered in silence", lambda w: edit(w.want, outcome="cannot"), field="outcome"),
    Lie("a question is another", lambda w: edit(w.asked, text="¿Todo va bien?"), "undisclosed", "text"),
    Lie("a question was invented", lambda w: invent(w.asked, text="¡Gracias!", token_hash=None), "unsaid"),
    Lie("a question is gone", lambda w: drop(w.lone, w.lone.points.all()), "missing"),
    Lie("a question was hidden in silence", lambda w: edit(w.silenced, state="hidden"), field="state"),
    Lie(
        "it was hidden for another reason",
        lambda w: edit(one(Moderation), w.moderated.urn, reason="spam"),
        field="hidden_for",
    ),
    Lie(
        "a question is of another day",
        lambda w: edit(w.disputed, submitted_at=w.at - timedelta(days=9)),
        field="submitted_at",
    ),
    Lie("somebody else asked", lambda w: edit(w.named, name="Otra persona"), "undisclosed", "name"),
    Lie(
        "a point says something else", lambda w: edit(one(Point, contribution=w.divided), text="Sobra."), field="points"
    ),
    Lie("an answer is another", lambda w: edit(w.answer, text="Nadie."), field="text"),
    Lie("a corrected answer is another", lambda w: edit(w.first_answer, text="Nadie."), field="text"),
    Lie("another office answered", lambda w: edit(w.answer, office=w.liaison.office), field="office"),
    Lie("an answer was invented", lambda w: invent(w.answer, point=w.asked.points.get(), text="Claro."), "unsaid"),
    Lie(
        "an entry of the record is another",
        lambda w: forge(w.entry, entry=bytes(w.entry.entry).replace(b'"number":2', b'"number":3')),
        "entry-otherwise",
    ),
)
