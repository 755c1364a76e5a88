"""The mails of this room, as jobs: their arguments hold no address, and a second try is the same mail."""

from __future__ import annotations

from django.utils import translation

from tequio.jobs.actions import deliver_letter, mail_job
from tequio.kit.clock import now
from tequio.notices import queries
from tequio.notices.models import Reader
from tequio.notices.vocab import Rhythm
from tequio.people.models import Jurisdiction
from tequio.web.letters import sender_domain, write_letter


@mail_job
def send_digest(reader: int, after: int, until: int) -> None:
    """Tell a reader what happened between two entries.

    Killed between the mail and the tick it leaves again, with the same Message-ID: mail programs show it once.
    """
    found = Reader.objects.select_related("user").filter(pk=reader).first()
    if found is None:
        return
    with translation.override(found.language):
        news, more = queries.news_of(found, after=after, until=until)
        sentences = queries.list_sentences(found, news, now()) if news else []
    if not news:
        return
    zones = {place.urn: place.time_zone for place in Jurisdiction.objects.all()}
    letter = write_letter(
        to=found.email,
        template="notices/mail/digest",
        context={
            # What has no place is a place.
            "news": [(one, zones.get(one.thing.tenant or one.lines[0].subject_urn)) for one in news],
            "more": more,
            "sentences": sentences,
            "rhythm": Rhythm(found.rhythm).label,
            "reader": found,
        },
        language=found.language,
        headers={
            "Message-ID": f"<digest-{found.public_id}-{until}@{sender_domain()}>",
            "List-Unsubscribe": f"<{found.leave_url}>",
            "List-Unsubscribe-Post": "List-Unsubscribe=One-Click",
            "Precedence": "bulk",
        },
    )
    deliver_letter(letter)
