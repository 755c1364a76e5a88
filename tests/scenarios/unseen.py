"""The lies that the monitor cannot name (lies.py has those that it does).

Each of UNSEEN is within a gap that some page declares. UNHELD says of each field of the interface that no fact tells
within which gap it is, or that it is in none.
"""

from __future__ import annotations

from datetime import date, timedelta
from typing import Any, NamedTuple

from tequio.catalogue.inventory.models import Support
from tequio.catalogue.reading.exports.rows import provide_file
from tequio.catalogue.usage.models import Reuse, UseDay
from tequio.consultations.models import Quotation
from tequio.drafting.groups.models import FocusGroup
from tequio.kit.reach import Outcome
from tequio.plans.models import PublicReview, Template, Term
from tequio.portal import tally
from tequio.portal.models import CommitmentTally, PlaceTally
from tequio.tracking.formats.models import ObservationWindow
from tequio.tracking.links.models import CheckedLink
from tequio.tracking.models import Rules, Standing
from tests.scenarios.altering import Change, add, drop, edit, rewrite, swap
from tests.scenarios.lies import Tell, one


class Unseen(NamedTuple):
    """What is told, how, and the gap that owns up to it (record.vocab.GAPS)."""

    words: str
    tell: Tell
    gap: str


def tallied(w: Any, model: Any, **values: Any) -> Any:
    """Return a row of the tally, once that is up to date."""
    tally.catch_up(w.at)
    return one(model, **values)


def first_draft(w: Any) -> Any:
    """Return the draft before the one that is under review."""
    return w.guide.drafts.get(number=1)


def rewrite_workbook(w: Any) -> Change:
    """Change the workbook that this machine made of a version, and keeps."""
    return rewrite(provide_file(w.late, list(w.late.columns.all()), "xlsx"), "", b"Otra cosa.")


UNSEEN = (
    Unseen("evidence shows more", lambda w: edit(w.accepted, title="Convenio firmado por todas"), "evidence"),
    Unseen("a card asks something else", lambda w: edit(w.data_card, question="¿Otra?"), "classroom"),
    Unseen("a picture is of somebody else", lambda w: edit(w.class_picture, credit="Otra mesa"), "classroom"),
    Unseen("a file is private", lambda w: edit(w.file.file, is_private=True), "evidence"),
    Unseen("evidence of an indicator shows more", lambda w: edit(w.proof, title="Todo"), "evidence"),
    Unseen("an assessment rests on something else", lambda w: edit(w.assessment, references="Nada"), "sources"),
    Unseen("a proposal cites another session", lambda w: edit(w.proposal, reference="Sesión 99"), "sources"),
    Unseen("somebody else taught it", lambda w: edit(w.learned, source="Un libro"), "sources"),
    Unseen("it went better", lambda w: edit(one(Standing, milestone=w.undone), note="Va mejor."), "evidence"),
    Unseen("a post is called otherwise", lambda w: edit(w.merge.kept_post, title="Otra"), "directories"),
    Unseen("an office is called otherwise", lambda w: edit(w.coordination.office, title="Otra"), "directories"),
    Unseen(
        "an office had another title",
        lambda w: edit(w.liaison.office, corrections=[{"on": "2023-06-12", "was": "Otra", "reason": "Nada."}]),
        "corrections",
    ),
    Unseen("an institution has one more name", lambda w: edit(w.unused, aliases=["Otra"]), "directories"),
    Unseen("an organisation is called otherwise", lambda w: edit(w.organisation, name="Otra"), "directories"),
    Unseen("an organisation does something else", lambda w: edit(w.organisation, about="Otra cosa"), "directories"),
    Unseen("another organisation joined", lambda w: edit(w.approach, name="Otro colectivo"), "directories"),
    Unseen("an open period is called otherwise", lambda w: edit(w.period, name="Otro"), "periods"),
    Unseen("a questionnaire has another purpose", lambda w: edit(w.questionnaire, purpose="Otro"), "questionnaires"),
    Unseen("a format is due later", lambda w: edit(w.filled, due_on=date(2030, 1, 1)), "questionnaires"),
    Unseen("a filled format is of another period", lambda w: edit(w.filled, label="Otro"), "questionnaires"),
    Unseen("members had longer to observe", lambda w: edit(one(ObservationWindow), stated="Un año"), "questionnaires"),
    Unseen("a comment of a document is another", lambda w: edit(w.brought, text="Muy bien."), "voices"),
    Unseen("a file of a question is another", lambda w: swap(w.signed.files.get().file.public_copy, ""), "voices"),
    Unseen("a comment stands elsewhere", lambda w: edit(w.aside.thread, purpose="review"), "voices"),
    Unseen("a name was left out", lambda w: edit(w.signed, name=""), "voices"),
    Unseen("quoted words were left out", lambda w: edit(w.quoting, quote=""), "voices"),
    Unseen("a comment is of another draft", lambda w: edit(w.quoting.remark, draft=first_draft(w)), "voices"),
    Unseen("more readers rated a text", lambda w: edit(w.clarity_survey, told={"readers": 900}), "taking-part"),
    Unseen("every delivery arrived", lambda w: edit(w.programme, told={"whole": 900}), "taking-part"),
    Unseen("more people support a proposal", lambda w: edit(w.offered, supports=900), "taking-part"),
    Unseen("one more institution answered", lambda w: edit(w.recipient, answered_on=w.at.date()), "taking-part"),
    Unseen("somebody said something else", lambda w: edit(one(Quotation), text="Todo va bien"), "taking-part"),
    Unseen("a commitment comes from no table", lambda w: drop(w.table_origin), "taking-part"),
    Unseen("a group concluded otherwise", lambda w: edit(one(FocusGroup), notes="Todo bien."), "groups"),
    Unseen("a ranking went for another reason", lambda w: edit(w.ranking_withdrawn, reason="Nada."), "taking-part"),
    Unseen(
        "something was published again for another reason",
        lambda w: edit(w.sheet.publications.get(number=1), reason="Porque sí."),
        "published",
    ),
    Unseen("silence is no alert", lambda w: add(Rules, jurisdiction=w.jurisdiction, quiet_days=900), "places"),
    Unseen("a first holiday is another", lambda w: edit(w.other.jurisdiction, holidays=["2023-06-13"]), "places"),
    Unseen(
        "a link is broken",
        lambda w: add(CheckedLink, url=w.link.url, outcome=Outcome.FAILED, failed_days=9, checked_at=w.at),
        "words",
    ),
    Unseen("a copy is of another hour", lambda w: edit(w.link_copy, taken_at=w.at - timedelta(hours=1)), "watching"),
    Unseen("a word never changed", lambda w: edit(w.other.jurisdiction, term_days={"guarantor": None}), "watching"),
    Unseen("a form asks something else", lambda w: edit(one(Template), name_es="Otro formulario"), "words"),
    Unseen("a topic is called otherwise", lambda w: edit(one(Term), name_es="Otro tema"), "words"),
    Unseen("a place has another motto", lambda w: edit(w.jurisdiction, motto="Otro lema"), "places"),
    Unseen(
        "a draft was never open",
        lambda w: edit(one(PublicReview, plan=w.reviewed_plan), withdrawn_at=w.at),
        "published",
    ),
    Unseen("an open evaluation is of another thing", lambda w: edit(w.evaluation_open, thing="Otra"), "published"),
    Unseen(
        "the front page shows another commitment",
        lambda w: edit(tallied(w, PlaceTally, jurisdiction=w.jurisdiction), first=[w.third.pk]),
        "summaries",
    ),
    Unseen("the monitoring body is another", lambda w: edit(w.monitoring.office, institution=w.unused), "worked-out"),
    Unseen("a late one is not found", lambda w: edit(tallied(w, CommitmentTally), answerer_words="-"), "summaries"),
    Unseen("a column is gone", lambda w: edit(w.late, changes=w.late.changes | {"columns_removed": ["x"]}), "data"),
    Unseen("a workbook has other cells", rewrite_workbook, "data"),
    Unseen("more people downloaded it", lambda w: edit(one(UseDay), downloads=9000), "around-data"),
    Unseen("nobody supports a request", lambda w: drop(one(Support)), "around-data"),
    Unseen("a reuse is another", lambda w: edit(one(Reuse, accepted_at=w.at), title="Todo va bien"), "around-data"),
    Unseen("a step asks less", lambda w: edit(w.route_step, criteria="Nada."), "around-data"),
    Unseen("a dataset went for another reason", lambda w: edit(w.dataset_withdrawn, reason="Nada."), "around-data"),
    Unseen("a line went for another reason", lambda w: edit(w.need_withdrawn, reason="Nada."), "around-data"),
    Unseen("any dataset keeps a line of a plan", lambda w: edit(w.plan_line, dataset=w.layer), "around-data"),
)

DERIVED = "derived"  # it follows from what facts tell
UNHELD = {
    "acts": {"body held_on package_url": DERIVED},  # its session's
    "approaches": {"happened_on role state organisation": "directories", "jurisdiction": DERIVED},
    "assessments": {"references source_on source_url": "sources"},
    "citizen-proposals": {"answer answer_by proposed_on ruling standing text title": DERIVED},  # its contribution's
    "contributions": {"purpose": "voices", "waited_days disclosures": DERIVED},
    "dataset-versions": {"jurisdiction": DERIVED},
    "datasets": {"csv_url is_open jurisdiction parquet_url rows": DERIVED},
    "diagnoses": {"on_paper participation": "taking-part"},
    "documents": {"details_url jurisdiction": DERIVED},
    "drafts": {"ease jurisdiction text_url": DERIVED},
    "evaluations": {"criteria document_url": DERIVED},
    "evidence": {"title credit dated_on licence is_shown": "evidence"},
    "filled-formats": {"due_on format period": "questionnaires"},
    "formats": {"filled questionnaire title": "questionnaires"},
    "holdings": {"existence": DERIVED},
    "indicator-evidence": {"title is_shown": "evidence"},
    "institutions": {"aliases branch is_obliged short_name": "directories"},
    "instruments": {"is_shown": DERIVED},
    "lessons": {"precision": DERIVED},
    "materials": {"file is_open": DERIVED},
    "milestones": {"is_late is_late_unreported responsible status_name": DERIVED},
    "moves": {"days first_ends_on": DERIVED},
    "networks": {"results": DERIVED},
    "observed-sites": {"name": "others"},
    "occasions": {"kind on precision state": DERIVED},
    "organisations": {"about framework groups is_interested name topics website": "directories"},
    "periods": {"closes_on name opens_on": "periods", "snapshot_url": DERIVED},
    "applications": {"jurisdiction": DERIVED},
    "calls": {"jurisdiction": DERIVED},
    "pledges": {"jurisdiction progress stated": DERIVED},
    "posts": {"ends_on institution jurisdiction level starts_on title unit": "directories"},
    "practices": {"copied jurisdiction link progress": DERIVED},
    "rulings": {"jurisdiction": DERIVED},
    "programmes": {"answered answered_high answered_low disputed none partly rounded_to whole": "taking-part"},
    "proposals": {"answer reference state": "sources"},
    "publication-plans": {"jurisdiction kept_in_time kept_late overdue pending": DERIVED},
    "questionnaires": {"audience is_public purpose title": "questionnaires"},
    "ratings": {
        "clear clear_low clear_high direct direct_low direct_high readers simple simple_low simple_high": "taking-part",
        "answers_high answers_low counts rounded_to": "taking-part",
    },
    "response-times": {"answered in_time median_days overdue received waiting": DERIVED},
    "responses": {"answers": DERIVED},
    "reviews": {"opens_on": DERIVED},
    "versions": {"kind text_url": DERIVED},
    "wants": {"purpose standing title": DERIVED},
    "withdrawn-reports": {"is_taken_back": DERIVED},  # a later version was published
    "workshops": {  # the texts of its gathering and its cycle
        "convener jurisdiction men on other precision presence state title unsaid venue women": DERIVED,
        "activity audience cycle_title facilitator hours is_outreach stage university": DERIVED,
        "survey": "taking-part",
    },
}
