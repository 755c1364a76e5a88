"""The letter of a pledge, to print and sign (002-Anx: formato de carta compromiso). It speaks the site's language."""

from __future__ import annotations

from datetime import date

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.agreements.models import Pledge
from tequio.agreements.vocab import State
from tequio.paper import typeset
from tequio.paper.writing import Block, Items, Paper, Paragraph, Signatures
from tequio.people.models import Jurisdiction
from tequio.people.queries import make_letterhead


def write_pledge_pdf(pledge: Pledge) -> bytes:
    """Return a pledge's letter, as its words stand."""
    with translation.override(settings.LANGUAGE_CODE):
        titles, name = tuple(one.title for one in pledge.practices.all()), pledge.institution.name
        wish = ngettext(
            "%(name)s states its will to publish %(n)s new practice of proactive transparency on “%(topic)s”:",
            "%(name)s states its will to publish %(n)s new practices of proactive transparency on “%(topic)s”:",
            len(titles),
        )
        said = Paragraph(wish % {"name": name, "n": len(titles), "topic": pledge.topic})
        paper = Paper(
            title=_("Letter of pledge"),
            language=settings.LANGUAGE_CODE,
            dated=pledge.signed_on.isoformat(),
            header=_("This pledge was withdrawn") if pledge.state == State.WITHDRAWN else "",
            letterhead=make_letterhead(pledge.jurisdiction, institution=pledge.institution, day=pledge.signed_on),
            address=settings.BASE_URL + pledge.get_absolute_url() if pledge.is_public else "",
            blocks=(said, Items(titles, is_numbered=True), *_close_letter(pledge.signatory, name)),
        )
        return typeset.pdf(paper)


def write_blank_letter(place: Jurisdiction, today: date) -> bytes:
    """Return the letter that an institution fills in by hand."""
    with translation.override(settings.LANGUAGE_CODE):
        asked = (_("Institution that pledges"), _("Day of the letter"), _("Topic"), _("Number of new practices"))
        blocks = (
            *(Paragraph(f"{one}:", "ruled") for one in asked),
            Paragraph(_("This institution states its will to publish these new practices of proactive transparency:")),
            Paragraph("", "ruled"),
            *_close_letter(_("Office or post that signs"), ""),
        )
        head = make_letterhead(place)
        return typeset.pdf(
            Paper(_("Letter of pledge"), settings.LANGUAGE_CODE, today.isoformat(), blocks=blocks, letterhead=head)
        )


def _close_letter(post: str, institution: str) -> tuple[Block, ...]:
    return (
        Paragraph(_("This letter is voluntary and symbolic: it creates no legal obligation.")),
        Paragraph(_("It will be public. The institution may tell how each practice stands, also after the plan ends.")),
        Paragraph(_("Sincerely")),
        Signatures(((post, institution),)),
    )
