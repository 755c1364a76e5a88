"""The words of the public record."""

from typing import Any, NamedTuple

from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _

from tequio.kit.topic import Topic


class Basis(TextChoices):
    """Why personal data was erased (Ley General de Protección de Datos Personales: derechos ARCO, and its limits)."""

    ASKED = "asked", _("the person asked for it")
    ENDED = "ended", _("the time for keeping it is over")
    ORDERED = "ordered", _("an authority ordered it")
    MISTAKE = "mistake", _("it should never have been kept")


# What personal values are called that entries keep apart (`file-2` is the second file). A name for what came with it.
FIELDS = {
    "name": _("name or pseudonym"),
    "source": _("where it was said"),
    "quote": _("quoted words"),
    "text": _("what the person wrote"),
    "file": _("attached file"),
    "reason": _("reason given to the person"),
    "note": _("note of the report"),
    "answer": _("text of the answer"),
}

# What the columns of the table of entries hold, as a page says it.
COLUMNS = {
    "event_id": _("its identifier"),
    "type": _("what kind of fact it is"),
    "at": _("when it happened"),
    "tenant": _("whose plan it belongs to"),
    "subject": _("what it tells of"),
    "seq": _("its number"),
    "actor": _("who stated it"),
    "leaf_hash": _("its fingerprint"),
}

# The groups in which the filter offers facts.
TOPICS = {
    Topic.PROMISES: _("What was promised, corrected or withdrawn"),
    Topic.DATES: _("Changes of dates"),
    Topic.PROGRESS: _("Reports of progress"),
    Topic.EVIDENCE: _("Evidence and its review"),
    Topic.ASSESSMENTS: _("Assessments and evaluations"),
    Topic.PARTICIPATION: _("Questions, opinions and events"),
    Topic.PEOPLE: _("Institutions and who takes part"),
    Topic.RULES: _("Rules of the site and of its record"),
}


MOST_WITNESSES = 15  # partners included: their keys, or their signatures, stand in one entry


class Gap(NamedTuple):
    """Something that pages show and no fact proves: as the foot of a page names it, and in full."""

    name: Any
    sentence: Any


# By the codes that each app's `proven.csv` uses.
GAPS = {
    "evidence": Gap(
        _("details of the evidence"),
        _(
            "Evidence: its title, its author, its licence and its date; the comment of whoever accepted it; files "
            "that are kept private; and what a milestone said before its evidence was given back."
        ),
    ),
    "sources": Gap(
        _("sources and follow-up"),
        _("Assessments, lessons and proposed dates: their sources and their answers."),
    ),
    "periods": Gap(
        _("periods that are still open"),
        _("Reporting periods that are still open: their names and their dates."),
    ),
    "published": Gap(
        _("drafts and withdrawals"),
        _(
            "Publications: that a draft was open to comments, if the site hides it; why something withdrawn was "
            "published again; and evaluations without a public report."
        ),
    ),
    "questionnaires": Gap(
        _("details of questionnaires"),
        _(
            "Questionnaires and indicator formats: their names and purposes, who fills them in, for which period, by "
            "when, and how long they could be observed, in words."
        ),
    ),
    "voices": Gap(
        _("details of comments"),
        _(
            "Questions and comments: on which page they stand and of which draft they speak; signatures, sources and "
            "quoted words that the site leaves out; files handed in with them; and comments that came in a document."
        ),
    ),
    "taking-part": Gap(
        _("counts of who took part"),
        _(
            "Taking part: how many people answered, supported or came, who they were and the sums of what they said, "
            "until a published text holds them; who answered a diagnosis, by jurisdiction; quotations; the terms of a "
            "registration; to which consultation or commitment an event belongs; and why a ranking was withdrawn."
        ),
    ),
    "groups": Gap(
        _("focus groups"),
        _("Focus groups: the notes on what they concluded."),
    ),
    "classroom": Gap(
        _("what a workshop made"),
        _("In a workshop: its data cards and its gallery."),
    ),
    "directories": Gap(
        _("details from the directories"),
        _(
            "Directories: posts, roles, organisations, their names included, and whom a network approached; of "
            "institutions, their other names."
        ),
    ),
    "corrections": Gap(
        _("notes of corrections"),
        _(
            "Corrections: what their notes say stood before a recount or in a filled format, and the earlier titles "
            "of a role. The history of changes keeps the first figures, and the fingerprints of those words."
        ),
    ),
    "places": Gap(
        _("the government's settings"),
        _(
            "Governments: the header of their pages, the rules by which they measure and, until they first change "
            "their settings, their holidays."
        ),
    ),
    "words": Gap(
        _("names of topics and broken links"),
        _("Forms, topics and links: what forms and topics are called, and which links were found broken."),
    ),
    "watching": Gap(
        _("details of copies and of oversight"),
        _(
            "Copies of links and who watches whom: the hour of a copy, what cites it and what it lacks; earlier "
            "reasons of a relation; which stated rule is the newest; and since when pages use a new word."
        ),
    ),
    "worked-out": Gap(
        _("what is worked out from other data"),
        _(
            "What is worked out from other data and is not compared itself: the lights of the minimum requirements, "
            "some of which rest on the roles of the directory; the page of each year; and the Partnership's forms. Of "
            "a report, the signed text is compared, not its page, its PDF or its other files."
        ),
    ),
    "summaries": Gap(
        _("summaries"),
        _(
            "Summaries: the map and the figures of each state, which governments and commitments the front page "
            "shows, and filtered lists. Nor are these read: the pages of governments, plans and institutions, cards, "
            "pictures, the workbook of what is overdue, and the download of everything."
        ),
    ),
    "data": Gap(
        _("the other formats of the data"),
        _(
            "Open data: files for spreadsheets, maps and packages, which have no fingerprint; what the explorer and "
            "the JSON say of very large tables; the names of columns that are gone; and the quality and the small "
            "charts of a version whose signed text does not hold them."
        ),
    ),
    "around-data": Gap(
        _("use of data and requests for them"),
        _(
            "Around open data: visits, downloads, supports and reuses; the steps of the opening route; why a whole "
            "dataset or a line was withdrawn; and in a publication plan, its earlier reasons and which dataset keeps "
            "a line that named none."
        ),
    ),
    "credits": Gap(
        _("credits and bookings"),
        _("In the lab: who is credited for a work, and the bookings of its spaces."),
    ),
    "others": Gap(
        _("what is read from other sites"),
        _(
            "The observatory: what it copies from other sites and from files of past years, the sums of that, and "
            "what it calls each site. Each of those sites has its own history of changes."
        ),
    ),
    "beside": Gap(
        _("what accompanies the published text"),
        _(
            "Around a published text: whatever its page or its list adds and no entry states, such as the days of "
            "stamps and signatures, counts, and what other parts of the site say of it."
        ),
    ),
}
