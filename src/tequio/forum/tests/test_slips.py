"""Whoever keeps a body in a hurry…"""

from __future__ import annotations

import pytest
from django.urls import reverse

from tequio.formalities.tests.checks import AT, each, saved, stated
from tequio.formalities.tests.test_signing import enter
from tequio.forum.acts import actions as acts
from tequio.forum.floor import actions as floor
from tequio.forum.followup import actions as followup
from tequio.forum.models import Holder
from tequio.forum.sessions import actions as sessions
from tequio.forum.sessions.forms import SessionForm
from tequio.forum.tests import halls, worlds
from tequio.forum.tests.worlds_acts import upload
from tequio.forum.tests.worlds_floor import held, noting, opened
from tequio.forum.tests.worlds_governance import propose_rules
from tequio.kit.canonical import hash_text
from tequio.people.tests.rows import DAY, put, reread
from tests.refusals import denied, refused

w = halls.idle
pytestmark = [pytest.mark.slow, pytest.mark.postgres]


def assert_says(browser, page, why, *, instead_of):
    shown = browser.get(page).text
    assert (why in shown, f'href="{instead_of}"' in shown) == (True, False)


def test_takes_back_a_cancellation_until_its_hour_and_all_are_told_again(w, monkeypatch):
    session, keeper = worlds.called(w, AT + 5 * DAY), enter(w.keeper)
    sent = halls.catch_mail(monkeypatch, "sessions.actions._letters")
    by = {"item": session, "actor": w.keeper, "at": AT}
    asked = keeper.get(session.address("cancel_session")).text
    sessions.WORKFLOW.withdraw(reason="Por error.", **by)
    told = each(sent, "to")
    assert f"{len(told)} members will be told" in asked
    with refused("still to come"):
        sessions.WORKFLOW.restore(reason="Tarde.", **by | {"at": AT + 5 * DAY})
    other = sessions.draft_session(body=w.body, values={"starts_at": AT + 6 * DAY}, actor=w.keeper, at=AT)
    with refused("has its number"):
        sessions.WORKFLOW.restore(reason="Era otra.", **by)
    assert_says(keeper, session.get_absolute_url(), "has its number", instead_of=session.address("call_session"))
    sessions.WORKFLOW.delete(**by | {"item": other})
    assert session.address("call_session") in keeper.get(session.get_absolute_url()).text
    shown = keeper.post(session.address("call_session"), {"reason": "Era otra."}, follow=True).text
    saved(session, state="called", sequence=2)
    stated(session, "session-restored")
    assert ("Por error." in shown, "Era otra." in shown, each(sent, "to")) == (True, True, told * 2)
    assert session.amendments.last().reason == "Era otra."
    assert "STATUS:CONFIRMED" in str(sent[-1].calendar)


def test_replaces_the_wrong_file_of_an_act_whose_hash_and_reason_stay(w):
    by, keeper = noting(w, held(w, AT), AT), enter(w.keeper)
    act = acts.bring_paper_act(upload=upload("Otra cosa."), **by)
    wrong = act.original
    with refused("published already", "upload"):
        acts.replace_paper_act(upload=upload("Otra cosa."), reason="No.", **by)
    assert act.address("replace_paper") in keeper.get(act.get_absolute_url()).text
    keeper.post(act.address("replace_paper"), {"upload": upload("El acta."), "reason": "Era otro archivo."})
    right, shown = reread(act).original, enter().get(act.get_absolute_url()).text
    stated(act, "paper-act-withdrawn", replaces=wrong.original_id, original=right.original_id, text=reread(act).sha256)
    assert [enter().head(one.get_absolute_url()).status_code for one in (wrong, right)] == [404, 200]
    assert (wrong.original_id in shown, "Era otro archivo." in shown) == (True, True)


def test_is_not_shown_a_button_that_would_be_refused(w):
    keeper = enter(w.keeper)
    assert keeper.get(held(w, AT).address("freeze_act")).status_code == 403
    draft = put(sessions.draft_session(body=w.body, values={"starts_at": AT + DAY}, actor=w.keeper, at=AT), venue="")
    answer = keeper.get(draft.address("call_session"), follow=True)
    assert answer.redirect_chain == [(draft.address("edit_session"), 302)]
    assert "Say where the session takes place." in answer.text
    for page in (draft.get_absolute_url(), draft.address("agenda")):
        assert_says(keeper, page, "Say where the session", instead_of=draft.address("call_session"))


def test_reads_on_an_agenda_why_a_point_or_a_paper_stays(w):
    session, keeper = opened(w, AT), enter(w.keeper)
    by, page = noting(w, session, AT), session.address("agenda")
    point, general = (session.items.get(kind=kind) for kind in ("specific", "general"))
    item = sessions.save_item(values={"text": "Informe"}, parent=point, **by)
    annex, loose = (sessions.add_paper(title=one, url=f"/nl/{one}/", **by) for one in ("sesiones", "organos"))
    floor.take_agreement(values={"text": "Se toma nota.", "item": item}, papers=[annex], **by)
    for name, row, why in (
        ("edit_item", item, "has dealt with this point"),
        ("remove_item", item, "has dealt with this point"),
        ("remove_item", point, "has dealt with"),
        ("remove_paper", annex, "annex to an agreement"),
        ("edit_item", point, ""),
        ("remove_item", general, ""),
        ("remove_paper", loose, ""),
    ):
        address = reverse(f"forum:{name}", args=[w.body.jurisdiction.slug, session.public_id, row.public_id])
        shown = keeper.get(page).text
        assert (why in shown, address in shown) == (True, not why)


def test_reads_why_in_place_of_a_link_to_rules_turns_or_a_substitute(w):
    keeper, seat, page = enter(w.keeper), w.body.seats.first(), w.body.get_absolute_url()
    rules = propose_rules(w, AT)
    assert_says(keeper, page, "Another version is under way", instead_of=w.body.address("draft_charter"))
    put(seat, ends_on=(AT - 9 * DAY).date())
    naming = reverse("forum:nominate_substitute", args=[w.body.jurisdiction.slug, seat.public_id])
    assert_says(keeper, seat.get_absolute_url(), "no longer part of the body", instead_of=naming)
    signing = reverse("forum:ask_signatures", args=[w.body.jurisdiction.slug, rules.public_id])
    assert signing in keeper.get(rules.get_absolute_url()).text
    Holder.objects.update(ended_at=AT)
    assert_says(enter(w.coordination), rules.get_absolute_url(), "Nobody could sign", instead_of=signing)
    put(w.body, is_public=False)
    assert_says(enter(w.coordination), page, "Publish the body first.", instead_of=w.body.address("plan_rotation"))


def test_reads_why_a_term_is_not_renewed_or_a_body_dissolved_before_typing(w):
    keeper, holder = enter(w.keeper), put(w.body.seats.first().holders.first(), term_ends_on=(AT + 9 * DAY).date())
    renewal = reverse("forum:renew_term", args=[w.body.jurisdiction.slug, holder.public_id])
    assert 'name="reason"' in keeper.get(renewal).text
    put(w.body, most_renewals=0)
    worlds.called(w, AT + 5 * DAY)
    for address, why in ((renewal, "no further renewal"), (w.body.address("dissolve_body"), "has to end first")):
        shown = keeper.get(address).text
        assert (why in shown, 'name="reason"' in shown) == (True, False)
    for page in (holder.get_absolute_url(), w.body.address("terms")):
        assert_says(keeper, page, "no further renewal", instead_of=renewal)
    assert_says(keeper, w.body.get_absolute_url(), "has to end first", instead_of=w.body.address("dissolve_body"))


def test_corrects_the_words_of_its_own_note_and_the_page_says_so(w):
    agreement = held(w, AT, responsible=w.keeper.office.institution).agreements.get()
    note = followup.report_agreement(agreement=agreement, kind="reported", text="Llamar a Ana.", actor=w.keeper, at=AT)
    address = reverse("forum:correct_note", args=[w.body.jurisdiction.slug, agreement.public_id, note.public_id])
    keeper, said = enter(w.keeper), {"text": "Se entregó.", "proof": "https://example.org/a", "reason": "Sobraba algo."}
    assert address in keeper.get(note.get_absolute_url()).text
    with denied("institution that wrote"):
        followup.correct_note(note=note, **said, actor=w.other_liaison, at=AT)
    keeper.post(address, said)
    saved(note, **said, kind="reported", at=AT)
    stated(agreement.session, "agreement-note-corrected", note=note.urn, text=hash_text("Se entregó."))
    shown = enter().get(note.get_absolute_url()).text
    assert [one in shown for one in ("Llamar a Ana", address, "Se entregó.", "Sobraba algo.")] == [
        False,
        False,
        True,
        True,
    ]


def test_is_asked_before_a_called_session_is_put_off_by_months(w):
    session = worlds.called(w, AT + 5 * DAY)
    said = SessionForm(None, body=w.body, session=session).initial | {"revision": session.revision, "reason": "Llueve."}
    near, far = (SessionForm(said | {"on": session.on + n * DAY}, body=w.body, session=session) for n in (7, 90))
    assert (near.is_valid(), far.is_valid()) == (True, False)
    assert "90 " in far.non_field_errors()[0]
    assert SessionForm(far.data | {next(iter(far.fields)): "on"}, body=w.body, session=session).is_valid()


def test_takes_personal_data_out_of_the_note_of_another_institution_and_adds_no_word(w):
    writer = w.other_liaison
    agreement = held(w, AT, responsible=writer.office.institution).agreements.get()
    told = {"text": "Lo recibió Ana Ruiz, ayer.", "proof": "https://example.org/ana"}
    note = followup.report_agreement(agreement=agreement, kind="progress", **told, actor=writer, at=AT)
    address = reverse("forum:correct_note", args=[w.body.jurisdiction.slug, agreement.public_id, note.public_id])
    keeper, why = enter(w.keeper), {"reason": "Traía un nombre."}
    assert address in keeper.get(note.get_absolute_url()).text
    with refused("only take words out", "text"):
        followup.correct_note(note=note, text="No lo recibió.", **why, actor=w.keeper, at=AT)
    with refused("leave it empty", "proof"):
        followup.correct_note(
            note=note, text="Lo recibió.", proof="https://example.org/b", **why, actor=w.keeper, at=AT
        )
    keeper.post(address, {"text": "Lo recibió […], ayer.", **why})
    saved(note, text="Lo recibió […], ayer.", proof="", office=writer.office)
    stated(agreement.session, "agreement-note-corrected", note=note.urn, text=hash_text("Lo recibió […], ayer."))
    assert "Ana Ruiz" not in enter().get(note.get_absolute_url()).text
