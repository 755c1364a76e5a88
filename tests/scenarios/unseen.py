"""The lies that the monitor cannot name (lies.py has those that it does).

Each of UNSEEN stands, in plain words, on the page that says what is proven. UNHELD says of each field of the interface
that no fact tells which lie of those it is, or why it is none.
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
    """What is told, how, and the sentence that owns up to it."""

    words: str
    tell: Tell
    sentence: str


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


_EVIDENCE = (
    "Evidence: its title, its author, its licence and its date; files that are kept private; and what a milestone "
    "said before its evidence was given back."
)
_SOURCES = (
    "Assessments, lessons and proposed dates: their sources, their answers, and when a recommendation was seen to."
)
_PERIODS = "Reporting periods that are still open: their names, their dates and what is reported in them."
_PUBLISHED = (
    "Publications: that a draft was open to comments, if the site hides it; why something withdrawn was published "
    "again; and evaluations without a public report."
)
_QUESTIONNAIRES = (
    "Questionnaires and indicator formats: their names and purposes, who fills them in, for which period, by when, and "
    "how long they could be observed, in words."
)
_VOICES = (
    "Questions and comments: on which page they stand and of which draft they speak; signatures, sources and quoted "
    "words that the site leaves out; files handed in with them; and comments that came in a document."
)
_TAKING_PART = (
    "Taking part: how many people answered, supported or came, who they were and the sums of what they said, until a "
    "published text holds them; who answered a diagnosis, by jurisdiction; quotations; the terms of a registration; "
    "to which consultation or commitment an event belongs; and why a ranking was withdrawn."
)
_GROUPS = "Focus groups: what their reports say of their day, their participants and their conclusions."
_CLASSROOM = "In a workshop: its data cards, its gallery, and the last day of its survey."
_DIRECTORIES = (
    "Directories: posts, roles, organisations, their names included, and whom a network approached; of "
    "institutions, their other names."
)
_CORRECTIONS = (
    "Corrections: what their notes say stood before a recount or in a filled format, and the earlier titles of a role. "
    "The history of changes keeps the first figures, and the fingerprints of those words."
)
_PLACES = (
    "Governments: the header of their pages, the rules by which they measure and, until they first change "
    "their settings, their holidays."
)
_WORDS = "Forms, topics and links: what forms and topics are called, and which links were found broken."
_WATCHING = (
    "Copies of links and who watches whom: the hour of a copy, what cites it and what it lacks; earlier reasons of a "
    "relation; which stated rule is the newest; and since when pages use a new word."
)
_WORKED_OUT = (
    "What is worked out from other data and is not compared itself: the lights of the minimum requirements, some of "
    "which rest on the roles of the directory; the page of each year; and the Partnership's forms. Of a report, the "
    "signed text is compared, not its page, its PDF or its other files."
)
_SUMMARIES = (
    "Summaries: the map and the figures of each state, which governments and commitments the front page shows, and "
    "filtered lists. Nor are these read: the pages of governments, plans and institutions, cards, "
    "pictures, the workbook "
    "of what is overdue, and the download of everything."
)
_DATA = (
    "Open data: files for spreadsheets, maps and packages, which have no fingerprint; what the explorer and the JSON "
    "say of very large tables; the names of columns that are gone; and the quality and the small charts of a version "
    "whose signed text does not hold them."
)
_AROUND_DATA = (
    "Around open data: visits, downloads, supports and reuses; the days of a request for data; the steps of the "
    "opening route; why a whole dataset or a line was withdrawn; and in a publication plan, its earlier reasons and "
    "which dataset keeps a line that named none."
)

UNSEEN = (
    Unseen("evidence shows more", lambda w: edit(w.accepted, title="Convenio firmado por todas"), _EVIDENCE),
    Unseen("a card asks something else", lambda w: edit(w.data_card, question="¿Otra?"), _CLASSROOM),
    Unseen("a picture is of somebody else", lambda w: edit(w.class_picture, credit="Otra mesa"), _CLASSROOM),
    Unseen("a file is private", lambda w: edit(w.file.file, is_private=True), _EVIDENCE),
    Unseen("evidence of an indicator shows more", lambda w: edit(w.proof, title="Todo"), _EVIDENCE),
    Unseen("an assessment rests on something else", lambda w: edit(w.assessment, references="Nada"), _SOURCES),
    Unseen("a proposal cites another session", lambda w: edit(w.proposal, reference="Sesión 99"), _SOURCES),
    Unseen("somebody else taught it", lambda w: edit(w.learned, source="Un libro"), _SOURCES),
    Unseen("it went better", lambda w: edit(one(Standing, milestone=w.undone), note="Va mejor."), _EVIDENCE),
    Unseen("a post is called otherwise", lambda w: edit(w.merge.kept_post, title="Otra"), _DIRECTORIES),
    Unseen("an office is called otherwise", lambda w: edit(w.coordination.office, title="Otra"), _DIRECTORIES),
    Unseen(
        "an office had another title",
        lambda w: edit(w.liaison.office, corrections=[{"on": "2023-06-12", "was": "Otra", "reason": "Nada."}]),
        _CORRECTIONS,
    ),
    Unseen("an institution has one more name", lambda w: edit(w.unused, aliases=["Otra"]), _DIRECTORIES),
    Unseen("an organisation is called otherwise", lambda w: edit(w.organisation, name="Otra"), _DIRECTORIES),
    Unseen("an organisation does something else", lambda w: edit(w.organisation, about="Otra cosa"), _DIRECTORIES),
    Unseen("another organisation joined", lambda w: edit(w.approach, name="Otro colectivo"), _DIRECTORIES),
    Unseen("an open period is called otherwise", lambda w: edit(w.period, name="Otro"), _PERIODS),
    Unseen("a questionnaire has another purpose", lambda w: edit(w.questionnaire, purpose="Otro"), _QUESTIONNAIRES),
    Unseen("a format is due later", lambda w: edit(w.filled, due_on=date(2030, 1, 1)), _QUESTIONNAIRES),
    Unseen("a filled format is of another period", lambda w: edit(w.filled, label="Otro"), _QUESTIONNAIRES),
    Unseen("members had longer to observe", lambda w: edit(one(ObservationWindow), stated="Un año"), _QUESTIONNAIRES),
    Unseen("a comment of a document is another", lambda w: edit(w.brought, text="Muy bien."), _VOICES),
    Unseen("a file of a question is another", lambda w: swap(w.signed.files.get().file.public_copy, ""), _VOICES),
    Unseen("a comment stands elsewhere", lambda w: edit(w.aside.thread, purpose="review"), _VOICES),
    Unseen("a name was left out", lambda w: edit(w.signed, name=""), _VOICES),
    Unseen("quoted words were left out", lambda w: edit(w.quoting, quote=""), _VOICES),
    Unseen("a comment is of another draft", lambda w: edit(w.quoting.remark, draft=first_draft(w)), _VOICES),
    Unseen("more readers rated a text", lambda w: edit(w.clarity_survey, told={"readers": 900}), _TAKING_PART),
    Unseen("every delivery arrived", lambda w: edit(w.programme, told={"whole": 900}), _TAKING_PART),
    Unseen("more people support a proposal", lambda w: edit(w.offered, supports=900), _TAKING_PART),
    Unseen("one more institution answered", lambda w: edit(w.recipient, answered_on=w.at.date()), _TAKING_PART),
    Unseen("somebody said something else", lambda w: edit(one(Quotation), text="Todo va bien"), _TAKING_PART),
    Unseen("a commitment comes from no table", lambda w: drop(w.table_origin), _TAKING_PART),
    Unseen("a group concluded otherwise", lambda w: edit(one(FocusGroup), notes="Todo bien."), _GROUPS),
    Unseen("a ranking went for another reason", lambda w: edit(w.ranking_withdrawn, reason="Nada."), _TAKING_PART),
    Unseen(
        "something was published again for another reason",
        lambda w: edit(w.sheet.publications.get(number=1), reason="Porque sí."),
        _PUBLISHED,
    ),
    Unseen("silence is no alert", lambda w: add(Rules, jurisdiction=w.jurisdiction, quiet_days=900), _PLACES),
    Unseen("a first holiday is another", lambda w: edit(w.other.jurisdiction, holidays=["2023-06-13"]), _PLACES),
    Unseen(
        "a link is broken",
        lambda w: add(CheckedLink, url=w.link.url, outcome=Outcome.FAILED, failed_days=9, checked_at=w.at),
        _WORDS,
    ),
    Unseen("a copy is of another hour", lambda w: edit(w.link_copy, taken_at=w.at - timedelta(hours=1)), _WATCHING),
    Unseen("a word never changed", lambda w: edit(w.other.jurisdiction, term_days={"guarantor": None}), _WATCHING),
    Unseen("a form asks something else", lambda w: edit(one(Template), name_es="Otro formulario"), _WORDS),
    Unseen("a topic is called otherwise", lambda w: edit(one(Term), name_es="Otro tema"), _WORDS),
    Unseen("a place has another motto", lambda w: edit(w.jurisdiction, motto="Otro lema"), _PLACES),
    Unseen(
        "a draft was never open", lambda w: edit(one(PublicReview, plan=w.reviewed_plan), withdrawn_at=w.at), _PUBLISHED
    ),
    Unseen("an open evaluation is of another thing", lambda w: edit(w.evaluation_open, thing="Otra"), _PUBLISHED),
    Unseen(
        "the front page shows another commitment",
        lambda w: edit(tallied(w, PlaceTally, jurisdiction=w.jurisdiction), first=[w.third.pk]),
        _SUMMARIES,
    ),
    Unseen("the monitoring body is another", lambda w: edit(w.monitoring.office, institution=w.unused), _WORKED_OUT),
    Unseen("a late one is not found", lambda w: edit(tallied(w, CommitmentTally), answerer_words="-"), _SUMMARIES),
    Unseen("a column is gone", lambda w: edit(w.late, changes=w.late.changes | {"columns_removed": ["x"]}), _DATA),
    Unseen("a workbook has other cells", rewrite_workbook, _DATA),
    Unseen("more people downloaded it", lambda w: edit(one(UseDay), downloads=9000), _AROUND_DATA),
    Unseen("nobody supports a request", lambda w: drop(one(Support)), _AROUND_DATA),
    Unseen("a reuse is another", lambda w: edit(one(Reuse, accepted_at=w.at), title="Todo va bien"), _AROUND_DATA),
    Unseen("a step asks less", lambda w: edit(w.route_step, criteria="Nada."), _AROUND_DATA),
    Unseen("a dataset went for another reason", lambda w: edit(w.dataset_withdrawn, reason="Nada."), _AROUND_DATA),
    Unseen("a line went for another reason", lambda w: edit(w.need_withdrawn, reason="Nada."), _AROUND_DATA),
    Unseen("any dataset keeps a line of a plan", lambda w: edit(w.plan_line, dataset=w.layer), _AROUND_DATA),
)

_DERIVED = "It follows from what facts tell."
UNHELD = {
    "acts": {"body held_on package_url": _DERIVED},  # its session's
    "approaches": {"happened_on role state organisation": _DIRECTORIES, "jurisdiction": _DERIVED},
    "assessments": {"references source_on source_url": _SOURCES},
    "citizen-proposals": {"answer answer_by proposed_on ruling standing text title": _DERIVED},  # its contribution's
    "contributions": {"purpose": _VOICES, "waited_days disclosures": _DERIVED},
    "dataset-versions": {"jurisdiction": _DERIVED},
    "datasets": {"csv_url is_open jurisdiction parquet_url rows": _DERIVED},
    "diagnoses": {"participation": _TAKING_PART},
    "documents": {"details_url jurisdiction": _DERIVED},
    "drafts": {"jurisdiction text_url": _DERIVED},
    "evaluations": {"criteria document_url": _DERIVED},
    "evidence": {"title credit dated_on licence is_shown": _EVIDENCE},
    "filled-formats": {"due_on format period": _QUESTIONNAIRES},
    "formats": {"filled questionnaire title": _QUESTIONNAIRES},
    "holdings": {"existence": _DERIVED},
    "indicator-evidence": {"title is_shown": _EVIDENCE},
    "institutions": {"aliases branch is_obliged short_name": _DIRECTORIES},
    "instruments": {"is_shown": _DERIVED},
    "lessons": {"precision": _DERIVED},
    "materials": {"file is_open": _DERIVED},
    "milestones": {"is_late is_late_unreported responsible status_name": _DERIVED},
    "moves": {"days first_ends_on": _DERIVED},
    "networks": {"results": _DERIVED},
    "observed-sites": {"name": _WATCHING},
    "occasions": {"kind on precision state": _DERIVED},
    "organisations": {"about framework groups is_interested name topics website": _DIRECTORIES},
    "periods": {"closes_on name opens_on": _PERIODS, "snapshot_url": _DERIVED},
    "applications": {"jurisdiction": _DERIVED},
    "calls": {"jurisdiction": _DERIVED},
    "pledges": {"jurisdiction progress stated": _DERIVED},
    "posts": {"ends_on institution jurisdiction level starts_on title unit": _DIRECTORIES},
    "practices": {"copied jurisdiction link progress": _DERIVED},
    "rulings": {"jurisdiction": _DERIVED},
    "programmes": {"answered disputed none partly whole": _TAKING_PART},
    "proposals": {"answer reference state": _SOURCES},
    "publication-plans": {"jurisdiction kept_in_time kept_late overdue pending": _DERIVED},
    "questionnaires": {"audience is_public purpose title": _QUESTIONNAIRES},
    "ratings": {
        "clear clear_low clear_high direct direct_low direct_high readers simple simple_low simple_high": _TAKING_PART
    },
    "response-times": {"answered in_time median_days overdue received waiting": _DERIVED},
    "responses": {"answers": _DERIVED},
    "reviews": {"opens_on": _DERIVED},
    "versions": {"kind text_url": _DERIVED},
    "wants": {"purpose standing title": _DERIVED},
    "withdrawn-reports": {"is_taken_back": _DERIVED},  # a later version was published
    "workshops": {  # the texts of its gathering and its cycle
        "convener jurisdiction men on other precision presence state title unsaid venue women": _DERIVED,
        "activity audience cycle_title facilitator hours is_outreach stage university": _DERIVED,
    },
}
