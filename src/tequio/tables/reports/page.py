"""An assessment as one web page that needs nothing else: no script, no picture, no font."""

from __future__ import annotations

from html import escape

from tequio.kit.tongue import ENGLISH, Tongue
from tequio.kit.tongue import gettext_noop as _
from tequio.tables.assessment import Assessment
from tequio.tables.finding import Finding
from tequio.tables.profiling import Column
from tequio.tables.quality import Score, scores

_STYLE = """
:root{color-scheme:light dark;font:1rem/1.5 system-ui,sans-serif}
body{max-width:70rem;margin:0 auto;padding:1rem}
h1{line-height:1.2;overflow-wrap:anywhere}
.wide{overflow-x:auto;margin-bottom:1.5rem}
table{border-collapse:collapse;width:100%}
caption{text-align:left;font-weight:600;padding:.5rem 0}
th,td{text-align:left;vertical-align:top;padding:.4rem .6rem;border-bottom:1px solid #8886}
small{overflow-wrap:anywhere;opacity:.8}
td.n{text-align:right;font-variant-numeric:tabular-nums}
.text{overflow-wrap:anywhere;min-width:9em}.value{white-space:nowrap}
.error{border-left:.4rem solid #b3261e}.warning{border-left:.4rem solid #b26a00}.note{border-left:.4rem solid #5b6b7a}
@media (max-width:30rem){body{padding:.5rem}h1{font-size:1.4rem}th,td{padding:.4rem .3rem}}
@media print{:root{color-scheme:light}body{max-width:none}tr{break-inside:avoid}
:root{font-size:8pt}.wide{overflow:visible}th,td{padding:.3rem}.text{min-width:6em}}
""".strip()
_MOST = 5  # rows that a finding names
_SHORT = 20  # letters of a text that stays on one line
_FINDINGS = (_("Severity"), _("What was found"))
_ROWS = _("Rows: %(rows)s")
_QUALITY, _SCORES = _("Quality"), (_("Family"), _("Of 100"), _("What was counted"))
_COLUMNS = (_("Column"), _("Kind"), _("Filled"), _("Different"), _("Least"), _("Most"), _("Commonest"))
_SIZE = _("%(rows)s rows, %(columns)s columns")
_FINE, _ABOUT, _CAPTION = _("Nothing to mend was found."), _("What each column holds"), _("What to look at")


def render(found: Assessment, *, title: str, tongue: Tongue = ENGLISH) -> str:
    """Return the page. Nothing that stands in the file can become markup."""
    say = tongue.gettext
    size = say(_SIZE) % {"rows": f"{found.rows:,}", "columns": len(found.columns)}
    hidden = {one.column for one in found.suspicions if one.needs_decision}
    findings = "".join(_finding_html(one, tongue) for one in found.findings)
    columns = "".join(_column_html(one, is_hidden=one.name in hidden) for one in found.columns)
    first = (
        _table_html(say(_CAPTION), [say(one) for one in _FINDINGS], findings) if findings else f"<p>{say(_FINE)}</p>"
    )
    second = _table_html(say(_ABOUT), [say(one) for one in _COLUMNS], columns)
    language = "en" if say(_CAPTION) == _CAPTION else "es"
    quality = "".join(_score_html(one, tongue) for one in scores(found))
    judged = _table_html(say(_QUALITY), [say(one) for one in _SCORES], quality)
    return (
        f'<!doctype html><html lang="{language}"><head><meta charset="utf-8">'
        f'<meta name="viewport" content="width=device-width,initial-scale=1"><title>{escape(title)}</title>'
        f"<style>{_STYLE}</style></head><body><main><h1>{escape(title)}</h1><p>{escape(size)}</p>"
        f"{first}{judged}{second}</main></body></html>\n"
    )


def _table_html(caption: str, heads: list[str], body: str) -> str:
    row = "".join(f'<th scope="col">{escape(one)}</th>' for one in heads)
    return (
        f'<div class="wide" tabindex="0" role="region" aria-label="{escape(caption)}"><table>'
        f"<caption>{escape(caption)}</caption><thead><tr>{row}</tr></thead><tbody>{body}</tbody></table></div>"
    )


def _score_html(one: Score, tongue: Tongue) -> str:
    family = escape(tongue.gettext(str(one.family)))
    said = escape(one.say(tongue))
    return f'<tr><th scope="row">{family}</th><td class="n">{one.points_text}</td><td>{said}</td></tr>'


def _finding_html(one: Finding, tongue: Tongue) -> str:
    rows = ", ".join(
        escape(at.place) + (f" ({_value_html(at.text)})" if at.text else "") for at in one.examples[:_MOST]
    )
    rows += "…" if rows and one.count > _MOST else ""
    where = f"<br><small>{escape(tongue.gettext(_ROWS)) % {'rows': rows}}</small>" if rows else ""
    severity = escape(tongue.gettext(str(one.severity)))
    return f'<tr><td class="{one.severity}">{severity}</td><td class="text">{escape(one.say(tongue))}{where}</td></tr>'


def _column_html(one: Column, *, is_hidden: bool) -> str:
    about = "≈" if one.is_estimated else ""
    least, most = ("•", "•") if is_hidden else (one.least or "", one.most or "")
    common = "•" if is_hidden else " · ".join(f"{_value_html(text)}&nbsp;({n:,})" for text, n in one.common[:5])
    return (
        f'<tr><th scope="row" class="text">{_value_html(one.name)}</th><td>{one.reading.kind}</td>'
        f'<td class="n">{one.share:.1%}</td><td class="n">{about}{one.distinct:,}</td>'
        f'<td class="text">{_value_html(least)}</td><td class="text">{_value_html(most)}</td>'
        f'<td class="text">{common}</td></tr>'
    )


def _value_html(text: str) -> str:
    """Keep a date, a number or a key on one line."""
    return f'<span class="value">{escape(text)}</span>' if len(text) <= _SHORT else escape(text)
