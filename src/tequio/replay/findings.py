"""What a replay found, in words."""

from __future__ import annotations

from collections.abc import Iterator

from tequio.kit.tongue import Value, ngettext
from tequio.kit.tongue import gettext_noop as _
from tequio.replay.compare import Compared, Difference
from tequio.replay.fold import Fold
from tequio.replay.words import Names, name_field, name_lists, name_place
from tequio.tlog.finding import UNVERIFIABLE, Finding, matches, otherwise, unproven

_OTHERWISE = {  # the worst first
    "entry-otherwise": _("entry #%(entry)s: what the site shows of it is not what the log holds: %(url)s"),
    "entry-unshown": _("entry #%(entry)s is in the log, and the site does not show it: %(url)s"),
    "missing": _("%(name)s: entry #%(entry)s made it public, and the site no longer shows it: %(url)s"),
    "unsaid": _("%(name)s: the site shows it, and the record says nothing of it: %(url)s"),
    "gone": _("%(name)s: the record does not show it any more (entry #%(entry)s), and the site does: %(url)s"),
    "says": _(
        "%(name)s, %(what)s: the record says “%(was)s” (entry #%(entry)s), and the site shows “%(now)s”: %(url)s"
    ),
    "undisclosed": _(
        "%(name)s, %(what)s: the site shows “%(now)s”, and that is not what was signed (entry #%(entry)s): %(url)s"
    ),
    "text": _("%(name)s: its published text is not the one that entry #%(entry)s cites: %(url)s"),
    "shape": _(
        "%(name)s, %(what)s: by what was published and amended it is “%(was)s”, and the text that entry #%(entry)s "
        "cites has “%(now)s”: %(url)s"
    ),
    "file": _("%(name)s: the file that anybody downloads is not the one that entry #%(entry)s cites: %(url)s"),
    "cell": _(
        "%(name)s, row %(row)s, column “%(column)s”: the file that entry #%(entry)s cites has “%(was)s”, and the site "
        "answers “%(now)s”: %(url)s"
    ),
    "paper": _(
        "%(name)s, %(what)s: the record says “%(was)s” (entry #%(entry)s), and the document that anybody downloads "
        "does not: %(url)s"
    ),
    "page-says": _(
        "%(name)s, %(what)s: the record says “%(was)s” (entry #%(entry)s), and a page shows “%(now)s”: %(url)s"
    ),
    "page-concludes": _("%(name)s, %(what)s: by the record it is “%(was)s”, and a page shows “%(now)s”: %(url)s"),
    "figure": _("%(name)s, %(what)s: by the record it is “%(was)s”, and the site shows “%(now)s”: %(url)s"),
    "late-unlisted": _(
        "%(name)s: by the record it was due on %(was)s, and the list of what is overdue leaves it out: %(url)s"
    ),
    "page-unsaid": _("%(name)s: a page shows it, and the record says nothing of it: %(url)s"),
    "file-missing": _("%(name)s: entry #%(entry)s cites a file that does not open: %(url)s"),
    "page-missing": _("%(name)s: the site lists it, and its page does not open: %(url)s"),
    "entry-lost": _("%(name)s: the site points at entry %(shown)s, and the log has no such entry: %(url)s"),
    "entry-hidden": _("%(name)s: its newest entry is %(recorded)s, and the site says that it is %(shown)s: %(url)s"),
}
WORST_FIRST = tuple(_OTHERWISE)
# Of words whose hash alone is known, because they had changed when they were first read.
_CITED = _("%(name)s, %(what)s: the site shows “%(now)s”, and entry #%(entry)s cites a different text: %(url)s")
_CITED_WHOLE = _("%(name)s, %(what)s: it is not what entry #%(entry)s cites: %(url)s")
_OF_ROWS = frozenset({"says", "undisclosed", "unsaid", "gone", "text", "entry-lost", "entry-hidden"})
_SILENT = _("that the page %(url)s shows what the record says of %(name)s: it does not say it in machine-readable form")
_AHEAD = _(
    "that what the site shows of %(name)s is in the record: it points at an entry that the log does not have yet: "
    "%(url)s"
)


def findings(
    told: Compared, fold: Fold, *, pages: int, entries: int, files: int = 0, figures: int = 0
) -> Iterator[Finding]:
    """Say what was found."""
    yield from _agreement_findings(told, pages=pages, entries=entries, files=files)
    yield _judge_figures(told, figures)
    yield from _unproven_findings(told, fold)
    names = Names(told.names, fold)
    yield from (_finding(one, names) for one in told.differences)


def _agreement_findings(told: Compared, *, pages: int, entries: int, files: int) -> Iterator[Finding]:
    parted = {(one.place, one.thing) for one in told.differences if one.code in _OF_ROWS}
    things = sum(told.counts.values()) - sum(place in told.counts for place, _thing in parted)
    counts = [(place, count) for place, count in sorted(told.counts.items()) if count]
    lists = ", ".join(f"{place} {count}" for place, count in counts)
    says = ngettext(
        "%(n)s item that the site lists matches the record (%(things)s)",
        "%(n)s items that the site lists match the record (%(things)s)",
    )
    yield matches("things-match", says, n=max(0, things), lists=lists, things=name_lists(counts))
    says = ngettext(
        "%(n)s published text has the SHA-256 that the record cites",
        "%(n)s published texts have the SHA-256 that the record cites",
    )
    yield matches("texts-match", says, n=told.texts)
    bad = {one.url for one in told.differences if one.code.startswith("page-")}
    says = ngettext("%(n)s page says what the record says", "%(n)s pages say what the record says")
    yield matches("pages-match", says, n=max(0, pages - len(bad)))
    says = ngettext("%(n)s entry is shown as the log holds it", "%(n)s entries are shown as the log holds them")
    yield matches("entries-match", says, n=entries)
    bad = {one.url for one in told.differences if one.code in ("file", "file-missing", "paper", "cell")}
    says = ngettext(
        "%(n)s file that anybody downloads holds what the record cites; others are read at each check",
        "%(n)s files that anybody downloads hold what the record cites; others are read at each check",
    )
    yield matches("files-match", says, n=max(0, files - len(bad)))


def _judge_figures(told: Compared, count: int) -> Finding:
    if not count:
        says = _("how many commitments the site counts as completed or overdue: no such figure could be compared")
        return unproven("figures-unread", says)
    says_agreed = ngettext(
        "%(n)s figure of the front page and of the list of what is overdue follows from the record",
        "%(n)s figures of the front page and of the list of what is overdue follow from the record",
    )
    return matches(
        "figures-match", says_agreed, n=max(0, count - sum(one.code == "figure" for one in told.differences))
    )


def _unproven_findings(told: Compared, fold: Fold) -> Iterator[Finding]:
    for place, why in told.silent.items():
        says = _("that what the site shows is what the record says (%(what)s): %(why)s")
        yield unproven("site-silent", says, exit=UNVERIFIABLE, place=place, what=name_place(place), why=why)
    for place, count in told.others.items():
        says_others = ngettext(
            "that %(n)s of the %(things)s is unchanged: the site says that no entry covers it",
            "that %(n)s of the %(things)s are unchanged: the site says that no entry covers them",
        )
        yield unproven("others", says_others, n=count, place=place, things=name_place(place))
    for index in fold.unreadable:
        says = _("that what entry #%(entry)s says is shown: it does not hold what entries of its type do")
        yield unproven("entry-unreadable", says, exit=UNVERIFIABLE, entry=index)
    if fold.unknown:
        says_unknown = ngettext(
            "that what %(n)s entry says is shown: this program does not know its type",
            "that what %(n)s entries say is shown: this program does not know their types",
        )
        yield unproven("types-unknown", says_unknown, n=fold.unknown)
    if fold.is_sequel:
        yield unproven("log-sequel", _("what was stated before this log began: it is in an earlier log"))
    yield unproven("unstated", _("what no entry states: only what the record says was compared"))


def _finding(one: Difference, names: Names) -> Finding:
    """Say where a site and its record part: for programs as they write it, for people in words."""
    thing = one.thing if " " not in one.thing else f"{one.place}: {one.thing}"
    name = names.name_thing("" if one.code.startswith("page-") else one.place, one.thing)
    about: dict[str, Value] = {"thing": thing, "place": one.place, "url": one.url, "name": name}
    if one.is_ahead:
        return unproven("ahead", _AHEAD, exit=UNVERIFIABLE, **about)
    if one.code == "page-silent":
        return unproven(one.code, _SILENT, exit=UNVERIFIABLE, **about)
    was, now = names.name_values(one.recorded, one.shown)
    words: dict[str, Value] = {"what": name_field(one.field), "was": was, "now": now}
    if one.code == "cell":
        words["row"], _colon, words["column"] = one.field.partition(":")
    values: dict[str, Value] = {"field": one.field, "recorded": one.recorded, "shown": one.shown, "entry": one.index}
    return otherwise(one.code, _choose_sentence(one), **about, **values, **words)


def _choose_sentence(one: Difference) -> str:
    if one.code == "says" and one.recorded.startswith("SHA-256 "):
        return _CITED_WHOLE if one.shown.startswith(("{", "[")) else _CITED
    return _OTHERWISE[one.code]
