"""How a mail is written: one text beside its room, in the reader's language; the HTML is made from it.

The text of "people/mail/invitation" is people/templates/people/mail/invitation.txt. Its first line is the subject.
Nothing in it is escaped: it is text, and stays text in the HTML too.

    letter = write_letter(to=…, template="people/mail/invitation", context={"link": …}, place=place)
    queue_letter(letter)     # tequio.jobs.actions: it leaves if the transaction is kept, and is tried again
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from email.utils import formataddr, make_msgid, parseaddr
from itertools import groupby
from smtplib import SMTPException
from typing import Any, Protocol

from django.conf import settings
from django.core.mail import EmailMultiAlternatives
from django.template import Context, Engine
from django.template.loader import render_to_string
from django.utils import timezone, translation
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString, mark_safe

from tequio.kit.slot import Slot
from tequio.kit.smtp import AddressRefused, format_refusal, refuses_address
from tequio.paper.notice import read_notice

# Filled by a room: the name of whoever runs this site, for mails that speak of no place.
site_names: Slot[[], str] = Slot("web.site_names")

# Holiday answers and other machines do not answer it (RFC 3834).
_HEADERS = {"Auto-Submitted": "auto-generated"}
# How lines look in HTML, by what they begin with: what stands around them, each, and between them.
_SHAPES = {
    "": ("<p>{}</p>", "{}", mark_safe("<br>")),
    "· ": ("<ul>{}</ul>", "<li>{}</li>", ""),
    "> ": ("<blockquote>{}</blockquote>", "{}", mark_safe("<br>")),
}


class Place(Protocol):
    """Where a mail speaks of: it is sent in its name, and its times are told by the clock there."""

    @property
    def name(self) -> str:
        """What people call it."""

    @property
    def time_zone(self) -> str:
        """An IANA name, such as America/Monterrey."""


@dataclass(frozen=True)
class Letter:
    """A mail, ready to leave."""

    to: str
    subject: str
    text: str
    html: str
    headers: Mapping[str, str] = field(default_factory=dict)
    sender: str = ""  # the name beside the address of TEQUIO_EMAIL_FROM, unless that has one of its own
    calendar: str = ""  # an invitation in iCalendar, which mail programs offer to add (RFC 6047)
    # The urns of a place, and of the thing there to which it invites: the electoral guard is asked when it leaves.
    promotes: tuple[str, str] | None = None

    def send(self) -> None:
        """Hand it to the mail server; raises if that fails: AddressRefused if the server blames the address.

        Whoever tries again writes down why, and servers repeat the address that they refuse: it is left out.
        """
        try:
            self.as_message().send()
        except SMTPException as refusal:
            why = re.sub(re.escape(self.to), "…", format_refusal(refusal), flags=re.IGNORECASE)
            kind = AddressRefused if refuses_address(refusal) else SMTPException
            raise kind(why) from None

    def as_message(self) -> EmailMultiAlternatives:
        """Return it as Django sends it."""
        name, address = parseaddr(settings.DEFAULT_FROM_EMAIL)
        mail = EmailMultiAlternatives(
            self.subject,
            self.text,
            from_email=formataddr((name or self.sender, address)),
            to=[self.to],
            reply_to=[settings.CONTACT_EMAIL] if settings.CONTACT_EMAIL != settings.DEFAULT_FROM_EMAIL else None,
            headers=dict(self.headers),
        )
        if self.html:
            mail.attach_alternative(self.html, "text/html")
        if method := re.search(r"^METHOD:(\w+)", self.calendar, re.MULTILINE):
            mail.attach_alternative(self.calendar, f"text/calendar; method={method[1]}")
        return mail


def write_letter(
    *,
    to: str,
    template: str,
    context: Mapping[str, Any],
    language: str = "",
    place: Place | None = None,
    headers: Mapping[str, str] | None = None,
    promotes: tuple[str, str] | None = None,
) -> Letter:
    """Write a mail from `template`.txt, in a language (the site's unless told) and with the times of a place."""
    zone = place.time_zone if place else None
    with translation.override(language or settings.LANGUAGE_CODE), timezone.override(zone):
        given = {"site_title": settings.SITE_TITLE, "base_url": settings.BASE_URL, "place": place, **context}
        text = Engine.get_default().get_template(f"{template}.txt").render(Context(given, autoescape=False))
        subject, _line, body = text.strip().partition("\n")
        return replace(frame_letter(to=to, subject=subject, text=body, headers=headers, place=place), promotes=promotes)


def frame_letter(
    *,
    to: str,
    subject: str,
    text: str,
    headers: Mapping[str, str] | None = None,
    base_url: str = "",
    place: Place | None = None,
) -> Letter:
    """Give a text what every mail has: whose it is, the site's address at the foot, HTML; in the language in force."""
    home = base_url or settings.BASE_URL
    subject, text, notice = " ".join(subject.split()), text.strip(), read_notice()
    name = place.name if place else next(filter(None, site_names.ask()), "")
    sender = ", ".join(filter(None, [str(settings.SITE_TITLE), name]))
    frame = {
        "subject": subject,
        "body": _in_html(text, home),
        "site_title": sender,
        "base_url": home,
        "notice": notice,
        "language": translation.get_language(),
        "style": format_html("<style>{}</style>", mark_safe(render_to_string("web/mail/letter.css"))),
    }
    return Letter(
        to=to,
        subject=f"{name or settings.SITE_TITLE}: {subject}",
        text=f"{text}\n\n-- \n{sender}\n{home}\n" + (f"{notice}\n" if notice else ""),
        html=render_to_string("web/mail/letter.html", frame),
        # Made here, so that mail programs know a mail that had to leave twice.
        headers=_HEADERS | {"Message-ID": make_msgid(domain=sender_domain())} | dict(headers or {}),
        sender=sender,
    )


def sender_domain() -> str:
    """Return the domain of the address that mails leave from."""
    return parseaddr(settings.DEFAULT_FROM_EMAIL)[1].rpartition("@")[2]


def _in_html(text: str, home: str) -> SafeString:
    """Return a text as HTML: paragraphs, lists of the lines that begin with “· ”, quotes of those with “> ”."""
    blocks = []
    for block in re.split(r"\n\s*\n", text):
        for mark, lines in groupby(block.splitlines(), key=lambda line: line[:2] if line[:2] in _SHAPES else ""):
            around, each, between = _SHAPES[mark]
            inside = format_html_join(between, each, ((_link_ours(line.removeprefix(mark), home),) for line in lines))
            blocks.append((format_html(around, inside),))
    return format_html_join("\n", "{}", blocks)


def _link_ours(text: str, home: str) -> SafeString:
    """Make links of this site's addresses only: what a stranger wrote must not become a link that the site sends."""
    pieces = re.split(rf"({re.escape(home)}/\S*[\w/])", text)
    shapes = ("{0}", '<a href="{0}">{0}</a>')
    return format_html_join("", "{}", ((format_html(shapes[n % 2], piece),) for n, piece in enumerate(pieces)))
