"""Template words that every page may use."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date, datetime
from decimal import Decimal
from fractions import Fraction
from functools import lru_cache
from typing import Any

from django import template
from django.conf import settings
from django.template.base import Parser, Token
from django.template.context import Context
from django.template.defaultfilters import linebreaksbr
from django.template.defaulttags import CsrfTokenNode, URLNode
from django.template.defaulttags import url as parse_url
from django.urls import NoReverseMatch
from django.utils.html import conditional_escape, escape, format_html, format_html_join
from django.utils.safestring import SafeString, mark_safe
from django.utils.translation import get_language, gettext_lazy, ngettext
from django.utils.translation import gettext as _

from tequio.kit import figures, text
from tequio.kit.bounds import Bounds
from tequio.kit.days import keep_digits, spell_day, write_day, write_digits, write_moment, write_month, write_period
from tequio.kit.language import find_language
from tequio.kit.link import slip
from tequio.kit.month import Precision
from tequio.kit.part import leads_on
from tequio.kit.route import address_of
from tequio.web import loom as looms
from tequio.web.cited import mark_links
from tequio.web.clarity import Readability, is_prose
from tequio.web.excel import workbook_address
from tequio.web.forms import find_errors, list_typed
from tequio.web.language import name_language
from tequio.web.states import write_state

register = template.Library()

# The five statuses, in the order in which work moves, and what stands beside them.
WORDS = {
    "accepted": gettext_lazy("Verified"),
    "claim": gettext_lazy("Reported, not verified"),
    "finished": gettext_lazy("Finished"),
    "in-progress": gettext_lazy("In progress"),
    "stuck": gettext_lazy("Stuck"),
    "incomplete": gettext_lazy("Incomplete"),
    "not-started": gettext_lazy("Not started"),
    "unreported": gettext_lazy("Past its date, no report"),
}


@register.simple_tag
def table_links(csv_url: str, query: str = "") -> SafeString:
    """Offer a table, by the address of its CSV: first the workbook for people, then the file for programs."""
    csv_url += f"?{query}" if query else ""
    links = '<a href="{}" rel="nofollow">Excel</a> · <a href="{}">CSV</a>'
    return format_html(links, workbook_address(csv_url), csv_url)


@register.simple_block_tag(takes_context=True)
def wrap(context: Context, content: str, component: str, **arguments: Any) -> str:
    """Render a component around what stands inside: {% wrap "card" title=… %} … {% endwrap %}."""
    found = context.template.engine.get_template(f"components/{component}.html")  # type: ignore[union-attr]
    # A component sees its arguments and nothing else, but a form inside it still needs its token.
    return found.render(context.new({"csrf_token": context.get("csrf_token"), **arguments, "body": content}))


@register.simple_tag(takes_context=True)
def csrf_token(context: Context) -> SafeString:
    """Write the hidden fields that every form has: Django's token, and the form's name, by which it is done once."""
    token = CsrfTokenNode().render(context)
    sign_form = getattr(getattr(context, "request", None), "sign_form", None)  # sendings/middleware.py
    if not token or sign_form is None:
        return SafeString(token)
    return format_html('{}<input type="hidden" name="sent_once" value="{}">', token, sign_form())


class _AddressNode(URLNode):
    def render(self, context: Context) -> str:
        arguments = [str(one.resolve(context)) for one in self.args]
        try:
            address = address_of(self.view_name.resolve(context), *arguments)
        except NoReverseMatch:
            return super().render(context)
        if self.asvar:
            context[self.asvar] = address
            return ""
        return conditional_escape(address) if context.autoescape else address


@register.tag
def url(parser: Parser, token: Token) -> URLNode:
    """Be Django's {% url %}; its plain form remembers each address."""
    node = parse_url(parser, token)
    return node if node.kwargs else _AddressNode(node.view_name, node.args, {}, node.asvar)


@register.simple_tag
def other_languages() -> list[tuple[str, str]]:
    """Return the code of each language but the reader's, and what its speakers call it."""
    return [(code, name) for code, name in settings.LANGUAGES if code != get_language()]


@register.filter
def in_language(path: str, code: str) -> str:
    """Return the link from a page to itself in a language. It has no path, which could be read as another host."""
    return name_language("".join(path.partition("?")[1:]), code)


@register.simple_tag
def say_fallback() -> str:
    """Tell the readers of a language that was added in which one they read what it lacks."""
    if get_language() == settings.LANGUAGE_CODE or find_language() == "en":
        return ""
    return _("What is not translated yet is shown in Spanish.")


register.simple_tag(find_errors)
register.filter(leads_on)
register.filter(is_prose)


@register.filter
def is_optional(field: Any) -> bool:
    """Tell whether a field may stay empty. One that `is_needed`, or is in its form's NEEDED, has its own rules."""
    is_needed = getattr(field.field, "is_needed", False) or field.name in getattr(field.form, "NEEDED", ())
    return not (field.field.required or is_needed or (field.errors and not field.value()))


@register.filter
def readability(value: str) -> Readability:
    """Hand a text to the components `readability` and `marked`."""
    return Readability(value)


@register.filter
def typed_texts(request: Any) -> list[str]:
    """Return the texts that somebody wrote in a form; what is chosen or counted has no spaces."""
    if not hasattr(request, "_post"):  # nobody read it, and an error page does not begin to
        return []
    return [text for _name, text in list_typed(request) if " " in text.strip()]


@register.simple_tag
def loom(rows: Sequence[looms.Row], compact: bool = False) -> SafeString:
    """Draw the loom of some rows (tequio.web.loom.Row)."""
    return mark_safe(looms.draw(rows, _translate_faces(get_language()), compact=compact))


@register.simple_tag
def strip(threads: Sequence[looms.Thread]) -> SafeString:
    """Draw some threads (tequio.web.loom.Thread) as one light row."""
    return mark_safe(looms.draw_strip(threads, _translate_faces(get_language())))


@lru_cache
def _translate_faces(_language: str) -> Mapping[str, str]:
    """One thread stands for what has not started and for what nobody has reported on."""
    besides = {"not-started": _("Not started or no report"), "late": _("Overdue"), "milestones": _("Milestones")}
    return {name: str(said) for name, said in WORDS.items()} | besides


@register.simple_tag
def glyph(name: str) -> SafeString:
    """Draw the glyph of a status."""
    return mark_safe(looms.glyph(name))


@register.filter
def status_word(code: str) -> str:
    """Return the words of a status."""
    return str(WORDS.get(code, code))


@register.filter
def format_delay(days: int, is_unreported: bool) -> str:
    """Write the days since a missed date. Without a report nobody knows that they are a delay."""
    if is_unreported:
        return ngettext("due %(n)s day ago", "due %(n)s days ago", days) % {"n": thousands(days)}
    return ngettext("%(n)s day overdue", "%(n)s days overdue", days) % {"n": thousands(days)}


@register.filter
def whole_years(days: int) -> int:
    """Return how many years some days make; 0 where that is no whole number."""
    return 0 if days % 365 else days // 365


@register.filter(expects_localtime=True)
def day(value: date | str | None) -> str:
    """Write a day (or what a file says of it: yyyy-mm-dd) in words."""
    return write_day(value)


@register.filter(expects_localtime=True)
def day_digits(value: date | str | None) -> str:
    """Write a day for the cell of a table: dd/mm/yyyy."""
    return write_digits(value)


@register.filter
def cell(parts: Sequence[Any]) -> SafeString:
    """Write a cell of a list, whose parts are words, a link (text, url) or a badge (text, kind)."""
    if len(parts) > 1:
        return format_html(
            '<ul class="parts">{}</ul>', format_html_join("", "<li>{}</li>", ((_write_part(one),) for one in parts))
        )
    return _write_part(parts[0]) if parts else SafeString("–")


@register.filter
def text_link(link: Any) -> SafeString:
    """Write a Link; only its words, where it has no address or its place does without that part of the site."""
    return _write_link(link.text, link.url)


@register.filter
def text_links(links: Sequence[Any]) -> SafeString:
    """Write some Links, with commas between them."""
    return format_html_join(", ", "{}", ((text_link(one),) for one in links))


@register.filter
def title_link(thing: Any) -> SafeString:
    """Write the title of a thing, as the way to its page where it has one; nothing of what is no longer public."""
    return _write_link(thing.title, thing.url) if thing else SafeString()


@register.filter
def name_link(named: Any, words: Any = None) -> SafeString:
    """Write an institution, a party, a share or an office as the way to the institution's page, by `words` if given.

    Whatever has no page stays words. Select the `institution__merged_into` of the rows, and its `jurisdiction` too
    where they may be of another place than the page.
    """
    return _write_link(words or named, getattr(named, "name_url", "")) if named else SafeString()


@register.filter
def name_links(named: Sequence[Any]) -> SafeString:
    """Write several as name_link does, one after another."""
    return format_html_join("; ", "{}", ((name_link(one),) for one in named))


def _write_link(text: Any, url: str) -> SafeString:
    return format_html('<a href="{}">{}</a>', url, text) if url and leads_on(url) else conditional_escape(text)


def _write_part(part: Any) -> SafeString:
    if hasattr(part, "url"):
        return text_link(part)
    if hasattr(part, "kind"):
        return write_state(part.text, part.kind)
    return SafeString(linebreaksbr(part))


@register.filter(expects_localtime=True)
def moment(value: datetime | None) -> str:
    """Write an instant in words, in the time zone in force."""
    return write_moment(value)


register.filter("moment_digits", keep_digits(moment), expects_localtime=True)


@register.filter(expects_localtime=True)
def instant(value: datetime | None) -> str:
    """Write an instant for the `datetime` of a <time>: HTML knows no microseconds."""
    return value.isoformat(timespec="seconds") if value else ""


@register.filter
def month(value: date | None) -> str:
    """Write a month as its name and year."""
    return write_month(value)


register.filter(spell_day)


@register.filter
def period(value: date | None, precision: str = Precision.DAY) -> str:
    """Write a date only as exactly as it is known."""
    return write_period(value, precision)


register.filter("period_digits", keep_digits(period))


@register.filter
def year(value: date) -> str:
    """Write a year, without the separator that a number would get."""
    return f"{value:%Y}"


@register.filter
def thousands(value: float | Decimal | None) -> str:
    """Write a number with commas between its thousands, as Mexico does."""
    return "" if value is None else f"{value:,}"


@register.filter
def percent(value: Bounds | Fraction | int | str | None) -> str:
    """Write a share (a Fraction, or “1/4”), its Bounds or a whole number as a percentage."""
    return (
        ""
        if value is None or value == ""
        else figures.write_percent(Fraction(value) if isinstance(value, str) else value)
    )


@register.filter
def amount(value: figures.Amount, whole: figures.Amount = None) -> str:
    """Write a count, its Bounds or that it is unknown; with a whole, “10 of 32”."""
    return figures.write_part(value, whole)


@register.filter
def mean_range(value: Bounds) -> str:
    """Write the least and the most that a mean can be."""
    low, high = value.tenths
    return str(low) if low == high else _("between %(least)s and %(most)s") % {"least": low, "most": high}


@register.filter
def size(value: int) -> str:
    """Write a number of bytes as people read it."""
    if value < 1_000_000:
        return f"{max(1, round(value / 1000))}\N{NO-BREAK SPACE}kB"
    return f"{value / 1_000_000:.1f}\N{NO-BREAK SPACE}MB"


@register.filter
def quote_lines(value: str) -> str:
    """Begin each line with “> ”, as mails quote: whoever reads sees where somebody else's words end."""
    return "\n".join(f"> {line}" for line in value.splitlines())


@register.filter
def written(value: object) -> int:
    """Count the characters of a text as its limit counts them."""
    return text.length("" if value is None else str(value))


@register.filter
def current(url: str, path: str) -> str:
    """Return the aria-current value of a link: the page itself, a section that holds it, or nothing."""
    if url == path:
        return "page"
    return "true" if url.count("/") > 2 and path.startswith(url) else ""


@register.filter
def mark_hits(pieces: Sequence[tuple[str, bool]]) -> SafeString:
    """Write the pieces of a text, with those that were searched for marked."""
    return SafeString("".join(f"<mark>{escape(one)}</mark>" if is_hit else escape(one) for one, is_hit in pieces))


@register.filter
def words(value: str) -> list[str]:
    """Split a text at its spaces, to loop over codes."""
    return value.split()


@register.simple_block_tag(name="cited")
def mark_cited_links(content: str, thing: Any = None) -> SafeString:
    """Let the links to other sites inside it be followed by their copies: those made for a thing, if it is named."""
    return SafeString(mark_links(content, getattr(thing, "public_id", "")))


@register.filter
def web_link(words: Any) -> Any:
    """Make a link of what is nothing but a web address."""
    return words if slip(str(words)) else format_html('<a class="url" href="{0}" rel="nofollow">{0}</a>', words)
