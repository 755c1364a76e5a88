"""What many pages do, each in one way: filter a list, name a download, show a state."""

from __future__ import annotations

from typing import Any

from django import template
from django.template.context import Context
from django.utils.safestring import SafeString

from tequio.kit.articles import add_articles
from tequio.web.filters import arrange_filters, is_long, make_search
from tequio.web.richtext import Notes, render_text
from tequio.web.states import write_state
from tequio.web.ways import name_download

register = template.Library()
register.filter(is_long)
register.simple_tag(write_state, name="state")


@register.simple_tag
def download(extension: str, what: Any = "") -> str:
    """Name a link to a file: {% download "pdf" _("the act") %}."""
    return str(name_download(extension, what))


@register.simple_tag
def rich_text(text: str, *, pictures: Any = None, depth: int = 1, name: str = "nota") -> SafeString:
    """Show a shaped text under a heading of some `depth`; each of one page needs its `name`, for its footnotes."""
    return render_text(text, pictures=pictures, depth=depth, notes=Notes(name))


@register.simple_block_tag
def articles(content: str, *names: Any) -> str:
    """Give institutions, or links to them, their article in a sentence: {% articles who %}…{% endarticles %}."""
    each = (one for name in names for one in (name if isinstance(name, list) else [name]))
    return SafeString(add_articles(content, *(getattr(one, "text", one) for one in each)))


@register.inclusion_tag("components/filters.html", takes_context=True)
def filters(
    context: Context, form: Any = None, rows: Any = None, *, hides_rows: Any = False, anchor: str = ""
) -> dict[str, Any]:
    """Offer the filters of a list that needs them: a long one, or one that `hides_rows` until they are asked for.

    `rows` is its page, its rows or their number. Without a form, it is searched by the words in `q`.
    """
    request = context["request"]
    form = make_search(request.GET.dict()) if form is None else form
    return arrange_filters(request, form, rows, hides_rows=bool(hides_rows)) | {"anchor": anchor}
