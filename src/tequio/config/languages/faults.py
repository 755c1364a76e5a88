"""Which translations may be shown. One that could break a page or a mail is left out, and its translator told why."""

from __future__ import annotations

import gettext
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from tequio.config.languages import po
from tequio.config.languages.rewordings import follow_rewordings
from tequio.kit.tongue import Phrase, gettext_noop

USUAL_PLURAL = "nplurals=2; plural=(n != 1);"
_PLURAL = re.compile(r"nplurals\s*=\s*([1-6])\s*;\s*plural\s*=\s*([^;]{1,500});?")
_BY_NOTHING = re.compile(r"[/%](?!\s*[1-9])")
_NAMED = re.compile(r"%\(\w+\)[-+0#]?\d*(?:\.\d+)?[a-z]")
_VALUE = re.compile(rf"%%|{_NAMED.pattern}|%[sd]")
_BRACE = re.compile(r"\{[^{}]*\}|[{}]")
_TAG = re.compile(r"<[^<>]*>|[<>]")
_CONTROL = re.compile("[\x00-\x1f\x7f\x85\u2028\u2029\ufffd]")  # the last stands for bytes that are no UTF-8


@dataclass
class Sifted:
    """A catalogue as the site takes it: its plural rule, what may be shown, and by their lines what may not."""

    plural: str
    sound: dict[str, po.Entry] = field(default_factory=dict)
    faults: list[tuple[int, Phrase]] = field(default_factory=list)
    doubted: int = 0


def sift_catalogue(body: bytes, known: Mapping[str, po.Entry]) -> Sifted:
    """Hold each translation against the message that this version says, or else against the one beside it."""
    entries = [one for one in po.read_entries(body.decode(errors="replace")) if not one.is_obsolete]
    rule = (po.read_header(entries) or {}).get("Plural-Forms", USUAL_PLURAL)
    count = count_forms(rule)
    found = Sifted(rule if count else USUAL_PLURAL)
    if not count:
        says = gettext_noop("Plural-Forms cannot be understood, so no plural is used. Write it like: %(rule)s")
        found.faults.append((1, Phrase(says, rule=USUAL_PLURAL)))
    for one in follow_rewordings(entries, known):
        if one.broken:
            says = gettext_noop("This line cannot be understood. Put its text between quotes, after msgid or msgstr.")
            found.faults.append((one.broken, Phrase(says)))
        elif not one.id or not any(one.forms) or (one.plural and not count):
            continue
        elif one.is_fuzzy:
            found.doubted += 1
        elif one.key in found.sound:
            says = gettext_noop("This message is translated in line %(line)d already. Remove one of the two.")
            found.faults.append((one.line, Phrase(says, line=found.sound[one.key].line)))
        elif fault := find_fault(one, known.get(one.key, one), count):
            found.faults.append((one.line, fault))
        else:
            found.sound[one.key] = one
    return found


def count_forms(rule: str) -> int:
    """Return how many plural forms a rule has; 0 unless it answers one of them for every number."""
    said = _PLURAL.fullmatch(rule)
    if said is None or _BY_NOTHING.search(said[2]):
        return 0
    try:
        choose = gettext.c2py(said[2])
    except ValueError, SyntaxError:
        return 0
    return int(said[1]) if all(choose(number) in range(int(said[1])) for number in (*range(200), 10**6)) else 0


def find_fault(entry: po.Entry, message: po.Entry, count: int) -> Phrase | None:
    """Say what keeps a translation of a message from being shown, in a language with `count` plural forms."""
    if entry.plural != message.plural or "\0" in entry.key + entry.plural:
        return Phrase(gettext_noop("The program says this message otherwise now. Run `tequio language write` again."))
    if not all(map(str.strip, entry.forms)) or len(entry.forms) != (count if entry.plural else 1):
        says = gettext_noop("Fill in each of its forms, %(n)s in all.")
        return Phrase(says, n=count if entry.plural else 1)
    originals = [message.id, message.plural] if message.plural else [message.id]
    if any(_has_new_controls(one, originals) for one in entry.forms):
        return Phrase(gettext_noop("It has a line break or a sign that cannot be shown. Remove it; save as UTF-8."))
    last = len(entry.forms) - 1
    faults = (
        _compare_values(form, originals, is_whole=number == last) or _compare_markup(form, originals)
        for number, form in enumerate(entry.forms)
    )
    return next(filter(None, faults), None)


def _has_new_controls(form: str, originals: Sequence[str]) -> bool:
    return not set(_CONTROL.findall(form)) <= set("".join(originals)) & {"\n", "\t", "\ufffd"}


def _compare_values(form: str, originals: Sequence[str], *, is_whole: bool) -> Phrase | None:
    """Only the last form must name every value: the others may say “one step”."""
    used, wanted = set(_NAMED.findall(form)), set(_NAMED.findall(originals[-1]))
    if strange := used - set(_NAMED.findall(" ".join(originals))):
        says = gettext_noop("The program does not fill in %(values)s. Copy the values of the original, untranslated.")
        return Phrase(says, values=", ".join(sorted(strange)))
    if is_whole and (lacking := wanted - used):
        says = gettext_noop("It lacks %(values)s. Copy that from the original: the program fills it in.")
        return Phrase(says, values=", ".join(sorted(lacking)))
    is_filled = bool(_VALUE.search(" ".join(originals)))
    is_free = "%" in _VALUE.sub("", originals[-1])  # the original has a sign of its own, so it is never filled in
    if not is_free and "%" in (_VALUE.sub("", form) if is_filled else form):
        says = gettext_noop("It has a loose sign of percent. Double it where the original has values; else use a word.")
        return Phrase(says)
    if not is_free and _list_unnamed(form) != _list_unnamed(originals[-1]):
        says = gettext_noop("Keep these as the original has them, and add no others: %(values)s")
        return Phrase(says, values=" ".join(_list_unnamed(originals[-1])) or "–")
    return None


def _list_unnamed(text: str) -> list[str]:
    return [one for one in _VALUE.findall(text) if one in ("%s", "%d")]


def _compare_markup(form: str, originals: Sequence[str]) -> Phrase | None:
    """Templates trust a translation as they trust its message: it may bring no tag, and close no attribute."""
    for signs in (_BRACE, _TAG):
        if sorted(signs.findall(form)) not in [sorted(signs.findall(one)) for one in originals] or _closes_early(form):
            says = gettext_noop("Keep these as the original has them, and add no others: %(values)s")
            return Phrase(says, values=" ".join(_BRACE.findall(originals[-1]) + _TAG.findall(originals[-1])) or "–")
    if '"' in _TAG.sub("", form) and '"' not in _TAG.sub("", " ".join(originals)):
        return Phrase(gettext_noop("It has straight double quotes, which would break a page. Write “ ” or « »."))
    return None


def _closes_early(form: str) -> bool:
    return any(f"<{end[1]}" not in form[: end.start()] for end in re.finditer(r"</(\w+)>", form))
