"""A format is worded, observed, asked and proven, each in its turn and by its own offices."""

from __future__ import annotations

from datetime import date
from functools import partial

import pytest

from tequio.contributions.tests import worlds as talk
from tequio.kit import clock
from tequio.people.tests.rows import DAY, assert_has, put
from tequio.tracking.formats import actions, exports, policies, queries
from tequio.tracking.formats.forms import AskForm, ProposalForm
from tequio.tracking.formats.models import AxisWording
from tequio.tracking.formats.queries import windows
from tequio.tracking.tests import worlds
from tequio.tracking.tests.checks import allowed, last_fact, last_trace, read_api, sha256
from tequio.tracking.tests.worlds_under_way import TODAY
from tests.refusals import denied, refused


def owed(actor, at):
    return [(one.uid.partition("#")[2], one.due) for one in queries.format_duties(actor, at)]


def test_a_stated_length_leads_to_its_day(story):
    friday = date(2023, 3, 31)
    for length, unit, day in (
        (2, "days", date(2023, 4, 2)),
        (1, "working-days", date(2023, 4, 3)),
        (11, "months", date(2024, 2, 29)),
        (None, "", None),
    ):
        assert windows.stated_end(story.jurisdiction, friday, length, unit) == day
    assert not any(windows.Deadline(friday, end, None, 1).differs for end in (friday, None))


def test_a_draft_is_worded_axis_by_axis_and_deleted_with_its_questions(story):
    with denied("Only the coordination"):
        actions.open_format(plan=story.plan, **story.by_liaison)
    AxisWording.objects.create(format=story.format, commitment=story.lab, code="a", text="Viejo")
    draft = actions.open_format(plan=story.plan, title="Semestral", **story.by)
    for axis, texts in (
        (story.sheet, {"a": "Suyo"}),
        (story.lab, {"a": "Uno", "b": "Dos"}),
        (story.lab, {"a": "Otro", "b": ""}),
    ):
        actions.word_questions(format=draft, commitment=axis, texts=texts, **story.by)
    assert (str(draft), queries.wording_of(draft)) == (
        "Semestral",
        {story.sheet.pk: {"a": "Suyo"}, story.lab.pk: {"a": "Otro"}},
    )
    draft.wordings.update(text=story.culture.name)
    assert [(one.axis, one.name) for one in queries.findings_of(draft)] == [(story.sheet, story.culture.name)]
    assert list(queries.resolve_formats([draft.urn, story.format.urn])) == [story.format.urn]
    with denied("cannot be deleted: it was shown to the members"):
        actions.FORMAT_WORKFLOW.delete(item=story.format, **story.by)
    actions.FORMAT_WORKFLOW.delete(item=draft, **story.by)
    assert last_trace(story.plan, "format-deleted")["format"] == draft.urn
    assert not type(draft.questionnaire).objects.filter(title="Semestral")
    assert AxisWording.objects.get().text == "Viejo"


def test_invited_members_are_asked_until_they_speak_or_the_last_day_ends(story, at):
    assert queries.windows_to_decide(story.jurisdiction, at=at) == []
    assert not policies.can_observe_format(story.liaison, story.format)
    draft = actions.open_format(plan=story.plan, **story.by)
    window = actions.propose_format(
        format=draft,
        opens_on=TODAY - DAY,
        closes_on=TODAY,
        target_session="Cuarta",
        unit="days",
        invited=[story.culture, story.participation],
        **story.by,
    )
    assert_has(window, target_session="Cuarta", unit="")
    assert_has(last_fact(story.plan, "format-proposed"), opens_on="2023-06-11", closes_on="2023-06-12", members=2)
    assert allowed(story, policies.can_observe_format, window.format) == {
        "coordination",
        "liaison",
        "other_liaison",
        "civil_society",
        "monitoring",
    }
    said, _token = talk.ask(
        story, draft, at, kind="comment", text="Falta el uso.", purpose="review", actor=story.liaison
    )
    talk.answer(said, story.coordination, at, ruling="viable", text="Se toma.")
    assert owed(story.other_liaison, at) == [("observe", TODAY)]
    assert owed(story.other_liaison, at + DAY) == owed(story.liaison, at) == owed(story.monitoring, at) == []
    rows = queries.observations_of(draft)
    assert_has(
        exports.observations(rows)[0], who=story.culture.name, text="Falta el uso.", answer="Se toma.", is_late=False
    )
    assert queries.silent_members(window, rows) == [story.participation]
    for state in ("hidden", "withdrawn"):
        put(said, state=state)
        assert not any(one.text for one in queries.observations_of(draft))
    put(story.format, state="proposed")
    assert [one.format for one in queries.windows_to_decide(story.jurisdiction, at=at)] == [story.format, draft]
    assert queries.windows_to_decide(story.abroad.jurisdiction, at=at) == []
    assert queries.filled_formats_of(draft) == []
    put(draft, state="approved")
    assert owed(story.other_liaison, at) == []
    put(window.format.plan, state="withdrawn")
    assert not policies.can_observe_format(story.liaison, window.format)
    assert queries.resolve_formats([draft.urn]) == {}


def test_each_axis_is_asked_in_its_own_words_and_owes_it_until_it_is_sent(story, at):
    AxisWording.objects.create(format=story.format, commitment=story.sheet, code="web-count", text="¿Y {institution}?")
    story.sheet.parties.create(section="government", name="Cultura", institution=story.culture, order=9)
    put(story.sheet, author=story.culture)
    ask = partial(actions.ask_format, format=story.format, axes=[story.sheet], due_on=TODAY, **story.by)
    with refused("Choose a period", "label"):
        ask(label="x" * 81)
    with denied("Only the coordination"):
        ask(period=story.half, actor=story.liaison)
    (one,) = ask(period=story.half)
    assert_has(one, label="2023-1", period=story.half, institution=story.participation)
    assert_has(last_fact(story.plan, "format-asked"), axes=1, due_on="2023-06-12", period=story.half.urn)
    rows = queries.indicator_rows(one, story.coordination)
    assert "¿Y Secretaría de Participación?" in [text for row in rows for text, _answer in row.answers]
    assert all(row.is_unproven for row in rows)
    assert [gap.section for gap in queries.missing_of([one])] == [None]
    assert (owed(story.other_liaison, at), owed(story.liaison, at)) == ([("fill", TODAY)], [])
    assert allowed(story, policies.can_view_filled, one) == {"coordination", "other_liaison"}
    assert [queries.format_aspect(story.sheet, story.coordination, at + n * DAY).is_urgent for n in (0, 1)] == [
        False,
        True,
    ]
    assert_has(
        queries.format_aspect(story.lab, story.coordination, at + DAY), sentence="1 period measured.", is_urgent=False
    )
    assert {row["axis"] for row in exports.INDICATORS.read(story.jurisdiction, at)} == {story.lab.title}
    assert "¿Y Secretaría de Participación?" in str(exports.print_format({"format_id": story.format.public_id}))
    assert queries.reviewers_of_format(one, story.coordination, at) is None
    worlds.prove(one, story.other_liaison, at, url=story.proof.url)
    ask(label="x" * 80)
    put(story.sheet, state="withdrawn")
    assert (owed(story.other_liaison, at), queries.filled_formats_of(story.format)) == ([], [story.filled])
    assert [one["urn"] for one in read_api("formats")[0]["filled"]] == [story.filled.urn]


def test_approval_and_answers_are_cited_by_their_hashes(story, at):
    assert_has(story.format, approved_in="Tercera sesión", approved_at=at, wording_sha256=sha256("[]"))
    assert_has(
        last_fact(story.plan, "format-approved"),
        session=sha256("Tercera sesión"),
        wording=sha256("[]"),
        text=story.format.version.sha256,
    )
    assert_has(last_fact(story.lab, "format-filled"), text=story.filled.response.sha256, institution=story.culture.urn)
    assert_has(read_api("filled-formats")[0], sha256=story.filled.response.sha256, period="2023-1", due_on="2023-06-12")
    assert_has(
        last_fact(story.lab, "format-evidence-submitted"), indicator="datasets", kind="report", piece=story.proof.urn
    )
    assert queries.plan_format_aspect(story.plan, story.citizen, at).sentence == "In force"
    assert queries.plan_format_aspect(story.other_plan, story.citizen, at) is None


def test_a_piece_that_waits_is_known_to_those_who_work_on_it(story, at):
    assert allowed(story, queries.sees_piece, story.proof) == {"coordination", "liaison", "civil_society", "monitoring"}
    assert_has(queries.indicator_rows(story.filled, story.citizen)[0], pieces=[], is_waiting=True, is_unproven=False)
    assert queries.reviewers_of_format(story.filled, story.liaison, at) == [story.coordination.office]
    assert read_api("indicator-evidence") == []
    assert [
        len(queries.personal_indicators(one.user)["format_evidence"]) for one in (story.liaison, story.coordination)
    ] == [1, 0]
    put(story.filled.commitment.plan.jurisdiction, reviewers=["monitoring-body", "coordination"])
    put(story.filled.response, state="draft", submitted_at=None)
    story.proof.filled = story.filled
    assert not queries.sees_piece(story.civil_society, story.proof)
    assert not policies.can_review_indicator(story.monitoring, story.proof)
    assert not queries.indicators_to_review(story.monitoring)
    put(story.lab, state="withdrawn")
    assert not queries.indicators_to_review(story.coordination)


def test_a_returned_piece_proves_nothing_and_is_owed_until_its_indicator_has_another(story, at):
    prove = partial(worlds.prove, story.filled, story.liaison, at, url=story.proof.url)
    with refused("already here", "url"):
        prove()
    other = actions.review_indicator(piece=prove(indicator="web"), decision="accepted", **story.by)
    actions.review_indicator(piece=story.proof, decision="returned", reason="Falta.", **story.by)
    assert_has(story.proof, state="returned", reason="Falta.", reviewer=story.coordination.office, reviewed_at=at)
    assert_has(
        last_fact(story.lab, "format-evidence-reviewed"),
        decision="returned",
        institution=story.institutions.coordination.urn,
    )
    assert queries.reviewers_of_format(story.filled, story.liaison, at) is None
    assert len(queries.missing_of([story.filled])) == 7
    rows = exports.formats([story.filled], queries.pieces_of_formats([story.filled]))
    assert {(row["code"].partition("-")[0], row["evidence"]) for row in rows if row["evidence"]} == {("web", other.url)}
    assert_has(
        read_api("indicator-evidence")[0],
        indicator="web",
        reviewer=story.coordination.office.urn,
        institution=story.culture.urn,
    )
    assert (owed(story.liaison, at), owed(story.other_liaison, at)) == ([("mend", None)], [])
    prove()
    assert owed(story.liaison, at) == []


def test_forms_and_files_offer_only_what_is_of_the_plan_and_its_place(story, at):
    put(story.culture, merged_into=story.participation)
    put(story.institutions.monitoring, ended_on=TODAY - DAY)
    put(story.institutions.civil_society, is_listed=False)
    assert set(ProposalForm(plan=story.plan).fields["invited"].queryset) == {
        story.participation,
        story.institutions.coordination,
    }
    assert not AskForm(plan=story.other_plan).fields["period"].queryset
    assert not list(exports.INDICATORS.read(story.abroad.jurisdiction, at))
    assert exports.print_format({"format_id": story.plan.public_id}) is None
    assert queries.foreign_names(story.culture.name, story.participation, [story.culture]) == []


def test_the_same_proposal_twice_is_one_and_other_days_are_another(story):
    draft = actions.open_format(plan=story.plan, **story.by)
    with refused("Propose it to the members first"):
        actions.FORMAT_WORKFLOW.publish(item=draft, **story.by)
    propose = partial(actions.propose_format, format=draft, opens_on=TODAY, invited=[story.culture], **story.by)

    assert propose(closes_on=TODAY) == propose(closes_on=TODAY) != propose(closes_on=TODAY + DAY)

    assert_has(last_fact(story.plan, "format-proposed"), closes_on="2023-06-13", members=1)
    assert actions.FORMAT_WORKFLOW.publish(item=story.format, **story.by).is_approved


@pytest.mark.slow
def test_its_pages_say_why_a_step_cannot_be_taken_in_place_of_its_link(story, at, client_of):
    draft, browser = actions.open_format(plan=story.plan, **story.by), client_of(story.coordination)

    def read(more="", on=at):
        with clock.frozen(on):
            page = browser.get(draft.get_absolute_url() + more).text
        return [step for step in ("proponer/", "aprobar/", "pedir/") if draft.get_absolute_url() + step in page], page

    named = AxisWording.objects.create(format=draft, commitment=story.sheet, code="a", text=story.culture.name)
    assert (read()[0], "Todavía no se puede proponer." in read()[1]) == ([], True)
    named.delete()
    assert read()[0] == ["proponer/"]
    actions.propose_format(format=draft, opens_on=TODAY, closes_on=TODAY, **story.by)
    for more in ("", "observaciones/"):
        offered, page = read(more)
        assert (offered, "Todavía no se puede aprobar." in page) == (["proponer/"], True)
        assert read(more, at + DAY)[0] == ["proponer/", "aprobar/"]
    actions.approve_format(format=draft, session="Cuarta", actor=story.coordination, at=at + DAY)
    assert read()[0] == ["pedir/"]
    story.plan.commitments.update(state="withdrawn")
    assert (read()[0], "No hay ningún eje" in read()[1]) == ([], True)
