"""Whose a contribution is, and which mails its author gets."""

from dataclasses import astuple
from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.urls import reverse

from tequio.contributions import actions, events, policies, queries, reactions
from tequio.contributions.actions import _letters as receipts
from tequio.contributions.models import Contribution, Voice
from tequio.contributions.tests import worlds
from tequio.contributions.tests.worlds import ask, like
from tequio.contributions.tests.worlds_matrix import rule, say
from tequio.contributions.voices import queries as voices
from tequio.contributions.voices.actions import _letters, mail_answers
from tequio.contributions.voices.reactions import tell_voice, tell_voices
from tequio.kit.actor import SYSTEM
from tequio.people.tests.facts import traced
from tequio.people.tests.rows import clone, put, saved

MAIL = "vecina@example.org"


@pytest.fixture
def letters(monkeypatch):
    """What each mail is written of; none waits for a worker."""
    sent = []
    for module, send in ((receipts, "queue_letter"), (reactions, "queue_letter"), (_letters, "deliver_letter")):
        monkeypatch.setattr(module, "write_letter", lambda to, context, **_more: SimpleNamespace(to=to, **context))
        monkeypatch.setattr(module, send, sent.append)
    monkeypatch.setattr(_letters, "send_answers", SimpleNamespace(enqueue=_letters.send_answers.func))
    return sent


def test_each_address_of_a_voice_gets_one_receipt_and_the_last_one_the_answers(world, by, at, letters):
    voice = say(world, "Agua.", at, email=MAIL).contribution.voice
    for email in (MAIL.upper(), "otra@example.org", ""):
        actions.enter_contribution(
            thing=world.lab.urn,
            jurisdiction=world.jurisdiction,
            text="Luz.",
            channel="table",
            email=email,
            voice=voice,
            **by,
        )
    _error, token = worlds.report(world, at, email=MAIL)
    assert [one.to for one in letters] == [MAIL, "otra@example.org", MAIL]
    assert (letters[-1].token, voices.address_of_voice(voice)) == (token, "otra@example.org")


def test_outside_a_review_whoever_left_an_address_hears_once_all_is_answered(world, at, letters):
    waiting = put(ask(world, world.leaf, at)[0], email=MAIL)
    done = like(waiting, answered_at=at)
    for one, completes in (
        (waiting, True),
        (done, False),
        (like(done, email=""), True),
        (like(done, voice=world.thread.voices.create()), True),
        (done, True),
    ):
        reactions.tell_author(SimpleNamespace(data={"contribution": one.urn, "completes": completes}))
    assert [(one.to, one.contribution, one.title) for one in letters] == [(MAIL, done, world.leaf.title)]


def test_a_voice_hears_each_answer_once_when_nothing_waits_or_its_review_closes(world, at, letters):
    said = put(say(world, "Agua.", at).contribution, email=MAIL)
    first, second, hidden = (one.points.get() for one in (said, like(said), like(said)))
    for point in (hidden, first, second, first):
        rule(point, world.liaison, at, text=f"Respuesta {len(letters)}.")
        put(hidden.contribution, state="hidden")
        tell_voice(SimpleNamespace(data={"contribution": said.urn}))
    assert [(one.to, one.points, one.is_sequel) for one in letters] == [
        (MAIL, [first, second], False),
        (MAIL, [first], True),
    ]
    assert [queries.voice_by_token(one) for one in (letters[0].token, "otro")] == [said.voice, None]
    rule(say(world, "Sin correo.", at), world.liaison, at)
    assert voices.find_untold(Voice.objects.all()) == []
    mail_answers(voice=said.voice, until=saved(said.voice, "told"), actor=SYSTEM, at=at)
    assert len(traced(world.lab, "contributions.answers-mailed")) == 2
    like(say(world, "Espera.", at, voice=said.voice).contribution, state="hidden")
    rule(second, world.liaison, at)
    assert astuple(voices.tally_voice(said.voice)) == (3, 1)
    put(world.thread, closed_at=at)
    tell_voices(SimpleNamespace(data={"thing": world.lab.urn, "purpose": "review"}))
    Contribution.objects.update(email="")
    _letters.send_answers.enqueue(said.voice_id, 0, saved(said.voice, "told"))
    assert [one.points for one in letters[2:]] == [[second]]
    for event in (events.PointAnswered, events.ContributionHidden, events.ContributionErased, events.CopiesErased):
        assert tell_voice in reactions.REACTIONS[event]


def test_a_browser_goes_on_for_an_hour_with_whoever_says_so_or_signs_alike(world, at):
    said = put(say(world, "Agua.", at, name="Vecina").contribution, email=MAIL)
    like(said, email="")
    request = SimpleNamespace(session={}, user=SimpleNamespace(is_authenticated=False))
    queries.remember_voice(request, said, at=at)

    def recall(minutes=59, **typed):
        request.POST = typed
        return queries.recall_voice(request, world.lab.urn, at=at + timedelta(minutes=minutes))

    assert {recall(same_voice="1"), recall(email=MAIL), recall(email=MAIL.upper(), name="VECINA")} == {said.voice}
    assert {recall(), recall(60, email=MAIL), recall(email="otra@example.org"), recall(email=MAIL, name="Otra")} == {
        None
    }
    assert queries.voice_in_browser(request, world.leaf.urn, at=at) is None
    put(said.voice, user=world.citizen.user)
    assert recall(email=MAIL) is None
    request.user.is_authenticated = True
    assert queries.voice_in_browser(request, world.lab.urn, at=at) is None


def test_the_voice_of_an_account_is_nobody_elses(world, at, client_of):
    own, user = put(say(world, "Agua.", at, actor=world.citizen).contribution, email=MAIL), world.citizen.user
    hers = [own, like(own, answered_at=at), like(own, state="hidden")]
    silent = clone(own.voice, thread=clone(world.thread, thing=world.leaf.urn))
    for voice in (own.voice, clone(silent, user=None)):
        other, token = ask(world, world.lab, at, purpose="review", voice=voice)
        assert other.voice != voice
    assert [
        bool(policies.can_forget_address(one, own, token)) for one in (world.citizen, world.liaison, worlds.STRANGER)
    ] == [True, False, False]
    assert [(one, one.said, one.waits) for one in voices.voices_of_account(user.pk)] == [(own.voice, 3, 1)]
    assert [(one["contribution"], one["email"]) for one in voices.export_voices(user)["contributions"]] == [
        (one.urn, MAIL) for one in hers
    ]
    page, browser = reverse("contributions:my_voice", args=[world.thread.public_id]), client_of(world.citizen)
    assert client_of(world.liaison).get(page).status_code == 404
    browser.post(page, {"do": "quiet"})
    browser.post(page, {"which": own.public_id, "what": "all"})
    assert [saved(one, "email", "text") for one in hers] == [("", ""), ("", "Agua."), ("", "Agua.")]
    stranger = client_of(None)
    for asked, is_known in (("write", True), ("leave", False)):
        stranger.post(reverse("contributions:voice", args=[token]), {"do": asked})
        assert ("voice" in stranger.session) is is_known
