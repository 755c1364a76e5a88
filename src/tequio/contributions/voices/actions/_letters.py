"""The one mail with an author's answers. It is written when it leaves, so no word, address or link waits in line."""

from __future__ import annotations

from tequio.contributions import queries as contributions
from tequio.contributions.models import Voice, VoiceLink
from tequio.contributions.voices import queries
from tequio.jobs.actions import deliver_letter, mail_job
from tequio.kit import secret
from tequio.kit.locking import reload_row
from tequio.web.letters import write_letter

MOST_IN_MAIL = 50  # answers; the page has all


@mail_job
def send_answers(voice_id: int, after: int, until: int) -> None:
    """Send a voice the answers that lie between two, with a private link of its own."""
    voice = reload_row(Voice.objects.select_related("thread__jurisdiction"), voice_id)
    address = queries.address_of_voice(voice)
    points = queries.points_answered(voice, after=after, until=until)
    if not (address and points):
        return
    place, thing = voice.thread.jurisdiction, contributions.find_thing(voice.thread.thing)
    token = secret.make()
    VoiceLink.objects.create(voice=voice, token_hash=secret.hash_of(token))
    context = {
        "title": thing.title if thing else "",
        "is_sequel": bool(after),
        "points": points[:MOST_IN_MAIL],
        "more": len(points[MOST_IN_MAIL:]),
        "token": token,
        "mail_days": contributions.rules_of(place).mail_days,
    }
    deliver_letter(write_letter(to=address, template="contributions/mail/answers", context=context, place=place))
