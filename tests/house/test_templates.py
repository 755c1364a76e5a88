"""Templates only print, and carry nothing that the content policy would refuse."""

from __future__ import annotations

import re

import pytest

from tests.house.sources import ROOT, nobody, templates

EXTENDS = re.compile(r"""\{%\s*extends\s+["']([^"']+)["']""")
REFUSED = {
    "asks who may": re.compile(r"\{%-?\s*(?:if|elif)\b[^%]*\b(?:perms|is_staff|is_superuser|has_perm)\b"),
    "has an inline style": re.compile(r"<[a-z][^>]*\sstyle\s*=|<style\b", re.IGNORECASE),
    "has an inline handler": re.compile(r"<[a-z][^>]*\son[a-z]+\s*=", re.IGNORECASE),
    "has an inline script": re.compile(r"<script\b(?![^>]*\ssrc=)|javascript:", re.IGNORECASE),
    "asks a third party": re.compile(r"""<(?:script|link|img|iframe)\b[^>]*(?:src|href)=["'](?:https?:)?//"""),
    "does arithmetic": re.compile(r"\{%\s*widthratio|\|add:[\"']?-?\d|\|divisibleby:"),
    "asks the database": re.compile(r"\.objects\b|\.order_by\b"),
    # Pages leave without their indentation, so these words would not be found in the catalogue.
    "breaks words to translate over lines without `trimmed`": re.compile(
        r"\{%\s*blocktrans(?:late)?\b(?![^%]*\btrimmed\b)[^%]*%\}(?:(?!\{%\s*endblocktrans).)*\n", re.DOTALL
    ),
    "runs rows into each other, without a space": re.compile(r"\{%\s*for\b[^%]*%\}[·,;][^\n]*\{%\s*endfor"),
    "writes a time with microseconds, not by `instant`": re.compile(r"""<time\b[^>]*\|date:["']c["']"""),
    # 1234 is printed as 1,234, which no view and no browser reads back.
    "prints a number for a machine without `stringformat`": re.compile(
        r'\b(?:value|min|max|maxlength|start|id|for|href)="[^"]*'
        r"\{\{ [\w.]*(?:\bpk|number|count|index|rank|longest|length) \}\}"
    ),
    "loads what every page has": re.compile(r"\{%\s*load\s+(?:tequio|partials)\b"),
}
POSTED = re.compile(r'<form\b[^>]*method="post".*?</form>', re.DOTALL)


# What one component does for all: the other way to do it, and the templates that have a reason.
ONE_WAY = {
    "searches a list without the tag `filters`": (
        r'(?:type|role)="search"|include "components/filters',
        # Searches of the whole site, of the catalogue and of a table; the door's list, which a script narrows.
        r"components/(?:filters|header)|ark/|portal/|catalogue/(?:finding|explorer)/|gatherings/registration/",
    ),
    "folds its filters by itself": (r"</summary>\s*\{% filters ", r"$^"),
    "names a download without the tag `download`": (
        r'<a\s[^<]*>\s*(?:PDF\s*<|\{% translate "(?:Download [^"]|[^"]*[ (]PDF\)?"|[^"]*" %\} \(PDF\)))',
        # The whole copy tells its size; a package has an index of its own.
        r"ark/|reports/proofs/|formalities/signing/_signatures",
    ),
    "puts its title in a box": (
        # Only a title that stands beside its page is grouped with what goes there.
        r'(?s)\A(?!.*(?:side-title|one-form)).*\n<div class="(?:stack|beside)">\n(?:  [^\n]*\n)*? +<h1',
        r".*/_|components/",
    ),
    "shows a state without the tag `state`": (
        r'class="(?:badge|status)[\s"{]|components/badge',
        # A step's state also tells programs whose it is; the results of a session are a released value of its JSON.
        r"components/status|tracking/_calendar|forum/console/_results",
    ),
    "draws the glyph of what is verified, or late, for something else": (
        r'\{% glyph "(?:accepted|late)"',
        r"components/status|tracking/|gatherings/tables/|forum/standards/standards",
    ),
    "writes a protected count of people by hand, not its Bounds with the filter `amount`": (
        r"≈|(?:More|Fewer) than \{\{|\}\} or (?:more|fewer)\s*\{%|\bpublic_supports\b",
        # What a source rounded keeps its mark.
        r"components/bars\.|outreach/social/",
    ),
    "offers to print before its last line": (
        r"components/print\.html[^%]*%\}(?!(?:\{% endif %\})?\n\{% endblock)|\sdata-print\b",
        # Sheets that are opened in order to be printed.
        r"components/print|web/gallery|training/(?:cards|seating)/|gatherings/registration/|.*/invitation\.",
    ),
}


def find_other_ways(name: str, text: str) -> list[str]:
    """Say what a template does in a way of its own."""
    return [what for what, (way, excused) in ONE_WAY.items() if re.search(way, text) and not re.match(excused, name)]


def refused(text: str) -> list[str]:
    """Say what a template may not carry."""
    without_comments = re.sub(r"\{#.*?#\}|\{%\s*comment.*?endcomment\s*%\}", "", text, flags=re.DOTALL)
    return [what for what, pattern in REFUSED.items() if pattern.search(without_comments)]


def test_templates_only_print() -> None:
    assert templates()
    nobody(f"{path.relative_to(ROOT)} {what}" for path, text in templates().items() for what in refused(text))


def test_there_is_one_way_to_do_what_many_pages_do() -> None:
    nobody(
        f"{path.relative_to(ROOT)} {what}"
        for path, text in templates().items()
        for what in find_other_ways(path.as_posix().rpartition("/templates/")[2], text)
    )


@pytest.mark.parametrize(
    "text",
    [
        '<input type="search" name="q">',
        "<td>≈{{ one.readers|thousands }}</td>",
        "{% blocktranslate %}More than {{ n }}{% endblocktranslate %}",
        "{% blocktranslate %}{{ n }} or more{% endblocktranslate %}",
        '<span class="badge done">Held</span>',
        '<p>{% glyph "late" %} Mind this</p>',
        '{% block main %}\n<div class="stack">\n  <h1>Sessions</h1>',
        '<a href="{{ url }}">{% translate "The act, as PDF" %}</a>',
        '<a class="btn" href="{{ url }}">\n  {% translate "Download the act" %}</a>',
        "<details><summary>Search</summary>\n{% filters search rows %}</details>",
        '{% include "components/print.html" %}\n<table>',
    ],
)
def test_another_way_is_found(text: str) -> None:
    assert len(find_other_ways("forum/sessions.html", text)) == 1


def test_templates_extend_one_deep() -> None:
    parents = {
        "/".join(path.parts[path.parts.index("templates") + 1 :]): EXTENDS.search(text)
        for path, text in templates().items()
    }
    extending = {name for name, parent in parents.items() if parent}

    assert extending
    nobody(name for name in extending if (parent := parents[name]) and parent[1] in extending)


def test_there_is_one_tree_of_templates() -> None:
    """A page template lives in its room's folder, so that no name shadows another."""
    rooms = {"web", "people"}  # web holds base and components; people holds allauth's pages
    nobody(
        str(path.relative_to(ROOT))
        for path in templates()
        if (room := path.relative_to(ROOT).parts[2]) not in rooms
        and path.parts[path.parts.index("templates") + 1] != room
    )


def test_every_form_has_the_name_by_which_it_is_done_once() -> None:
    """503 sends back what a form held, its name among it.

    A form in another site's frame has no cookie for a token, and writes its name itself (decision 0033).
    """
    forms = [(path, form) for path, text in templates().items() for form in POSTED.findall(text)]

    assert len(forms) > 50
    nobody(
        str(path.relative_to(ROOT))
        for path, form in forms
        if "{% csrf_token %}" not in form
        and path.name != "503.html"
        and not (path.name == "rate.html" and 'name="sent_once"' in form)
    )


@pytest.mark.parametrize(
    ("text", "what"),
    [
        ("{% if perms.plans.change %}", "asks who may"),
        ('<p class="a" style="color: red">', "has an inline style"),
        ('<button type="button" onclick="go()">', "has an inline handler"),
        ("<script>go()</script>", "has an inline script"),
        ('<img src="https://example.org/x.png">', "asks a third party"),
        ("<time datetime=\"{{ at|date:'c' }}\">", "writes a time with microseconds, not by `instant`"),
        ('<button value="{{ one.pk }}">', "prints a number for a machine without `stringformat`"),
        ("{% widthratio a b 100 %}", "does arithmetic"),
        ("{% for a in b %}· {{ a }}{% endfor %}", "runs rows into each other, without a space"),
        (
            "{% blocktranslate %}One\n  two{% endblocktranslate %}",
            "breaks words to translate over lines without `trimmed`",
        ),
    ],
)
def test_the_laws_of_templates_bite(text: str, what: str) -> None:
    assert what in refused(text)


def test_a_plain_template_is_let_through() -> None:
    assert refused('<script src="{% static "x.js" %}" defer></script><p class="on">{{ plan.name }}</p>') == []
