"""Words of the wrong language in a page or a mail, told apart from what people wrote.

A word is English if the catalogues (ours, Django's, allauth's) say it far more often in their messages than in their
Spanish, and the reverse. What people wrote is whatever the database holds outside the tables that come with the
software. What a page marks as code, as a change to a text, as not to be translated, or as being in another language, is
not judged.
"""

from __future__ import annotations

import gettext
import re
from collections import Counter
from collections.abc import Iterable, Iterator
from functools import cache
from pathlib import Path

import allauth
import django
from django.apps import apps
from django.db import models
from lxml import html

import tequio
from tequio.files.vocab import Licence
from tequio.paper.pdfs import reader as pdfs
from tequio.people.vocab import PriorityGroup
from tequio.plans.tests.published import extract_plan
from tequio.plans.tests.standing import OUR_FORM

SPANISH, ENGLISH = "es-mx", "en"
SAID_IN = ("aria-label", "title", "placeholder", "alt", "label", "data-l")
OFTENER = 8
RUN = 3  # so many words in a row, as somebody wrote them, are theirs
_UNJUDGED = (
    "//script | //style | //code | //pre | //kbd | //samp | //ins | //del | //*[@translate='no'] | //body//*[@lang]"
)
_UNJUDGED += " | //svg//text[string-length() = 3]"  # states on the map: Sin, Son, Tab, Ver
# Addresses, names of files and of fields, placeholders, markup, commands, licences, an example, a ticket's code.
_NO_WORDS = re.compile(
    r"\b[0-9A-Z]{3}-[0-9A-Z]{3}\b|"
    r"CC BY\S*|nuevo-leon|`[^`]*`|<[^>]*>|%\(\w+\)\w|\{\w*\}|\S*(?:\w[_@/=]|\w[.:]\w|--|\d[a-z]|[a-z]\d)\S*"
)
_WORD = re.compile(r"[^\W\d_]+")
_CODE = re.compile(r"[a-z0-9-]+")
# Spanish too, though the catalogues happen to say them only in English.
_BOTH = frozenset({"copies", "enter", "has", "legal", "may", "material", "note", "real", "social", "use"})
# They come with the software, in both languages.
_OURS = ("auth.", "contenttypes.", "plans.term", "plans.template", "people.role", "jobs.", "portal.")
IRM_MEANS = {SPANISH: "Mecanismo de Revisión Independiente", ENGLISH: "Independent Reporting Mechanism"}
JARGON = re.compile(r"(?i)\blado a lado\b|\bviable(:| en parte)|\bno viable\b")
ROOT_OF_A_LOG = re.compile(r"\b(raíz|root) [0-9a-f]{8}\b")
# The gallery shows components with Spanish examples under their names in the code.
SAMPLES = ("gallery", "sample")
# They explain the codes of files and the headers of HTTP, which are English words; an English sentence has these too.
OF_CODES = ("plans:dictionary", "record:fields", "portal:api")
GRAMMAR = {"the", "and", "is", "are", "it", "its", "that", "which", "with", "for", "to", "from", "each", "when"}


@cache
def split_words(text: str) -> list[str]:
    """Return the words of a text, in small letters."""
    return _WORD.findall(_NO_WORDS.sub(" ", text).lower())


@cache
def foreign_words() -> dict[str, frozenset[str]]:
    """Return, for each language, the words that belong only to the other."""
    english: Counter[str] = Counter()
    spanish: Counter[str] = Counter()
    for package in (tequio, django, allauth):
        for path in Path(package.__path__[0]).glob("**/locale/es*/LC_MESSAGES/django.mo"):
            with path.open("rb") as file:
                messages = gettext.GNUTranslations(file)._catalog  # type: ignore[attr-defined]
            for message, translation in messages.items():
                if message:
                    english.update(split_words((message if isinstance(message, str) else message[0]).split("\x04")[-1]))
                    spanish.update(split_words(translation))
    return {
        SPANISH: frozenset(one for one in english if len(one) > 1 and english[one] > OFTENER * spanish[one]) - _BOTH,
        ENGLISH: frozenset(one for one in spanish if len(one) > 1 and spanish[one] > OFTENER * english[one])
        - {"digital"},  # English too, though the catalogues mostly say «huella digital»
    }


class Written:
    """What people wrote: each short text whole, and every few words in a row of the others."""

    def __init__(self, texts: Iterable[str] = ()) -> None:
        self.runs: set[tuple[str, ...]] = set()
        for text in texts:
            for line in {*text.splitlines(), *text.replace("\t", "\n").splitlines()}:  # a row, and each of its cells
                said = split_words(line)
                self.runs.update(tuple(said[start : start + RUN]) for start in range(max(1, len(said) - RUN + 1)))

    def add(self, texts: Iterable[str]) -> Written:
        """Return these and some more."""
        both = Written(texts)
        both.runs |= self.runs
        return both

    def leave_out(self, said: list[str]) -> list[str]:
        """Return the words of a text that nobody wrote so."""
        theirs = {
            place
            for length in range(1, RUN + 1)
            for start in range(len(said) - length + 1)
            if tuple(said[start : start + length]) in self.runs
            for place in range(start, start + length)
        }
        return [word for place, word in enumerate(said) if place not in theirs]


def read_database() -> Iterator[str]:
    """Return every text that the tables hold; a code is none."""
    for model in apps.get_models():
        kinds = (models.CharField, models.TextField, models.JSONField)
        columns = [one.name for one in model._meta.concrete_fields if isinstance(one, kinds) and not one.choices]
        if columns and not model._meta.label_lower.startswith(_OURS):
            yield from _texts_in(list(model._base_manager.values_list(*columns)))


def _texts_in(value: object) -> Iterator[str]:
    if isinstance(value, str) and (value in foreign_words()[ENGLISH] or not _CODE.fullmatch(value)):
        yield value
    elif isinstance(value, dict | list | tuple):
        for one in value.values() if isinstance(value, dict) else value:
            yield from _texts_in(one)


def texts_of(page: str) -> list[str]:
    """Return what a page says to eyes and ears: its texts, and the attributes that are read."""
    root = html.document_fromstring(page)
    for one in root.xpath(_UNJUDGED):
        one.drop_tree()
    attributes = [f"//@{name}" for name in SAID_IN] + ["//meta[@name='description']/@content"]
    found = root.xpath(" | ".join(["//text()", "//input[@type='submit']/@value", *attributes]), smart_strings=False)
    return list(dict.fromkeys(" ".join(one.split()) for one in found if one.strip()))


def find_leftovers(texts: Iterable[str], language: str, written: Written) -> list[str]:
    """Name each text that holds words of the other language, with those words."""
    foreign, found = foreign_words()[language], []
    for text in texts:
        said = split_words(text)
        if foreign.isdisjoint(said):
            continue
        if wrong := sorted(foreign.intersection(written.leave_out(said))):
            found.append(f"{', '.join(wrong)} in “{text[:140]}”")
    return found


def judge_page(name: str, page: str, language: str, written: Written) -> list[str]:
    """Name what is wrong in the words of the page of some address: leftovers, and jargon without its meaning."""
    if name.removeprefix("web:").startswith(SAMPLES):
        return []
    if name in OF_CODES and language == SPANISH:
        written = Written(foreign_words()[SPANISH] - GRAMMAR)
    if name in OF_CODES:
        # A code in Spanish, and those with grammar.
        written = written.add([Licence.LIBRE_USO_MX.value, "belongs-to", *PriorityGroup.values])
    if name == "plans:preview":  # it quotes a document by the word
        written = written.add(split_words(OUR_FORM.read_text(encoding="utf-8")))
    if name in ("plans:preview", "plans:point", "plans:retype"):  # the words of a PDF stand in no column of text
        written = written.add(line.text for line in pdfs.load(extract_plan()).lines)
    texts = texts_of(page)
    whole, wrong = " ".join(texts), find_leftovers(texts, language, written)
    if re.search(r"\bIRM\b", whole) and IRM_MEANS[language] not in whole:
        wrong.append(f"IRM without “{IRM_MEANS[language]}”")
    return wrong + [one[0] for one in (JARGON.search(whole), ROOT_OF_A_LOG.search(page.partition("<footer")[2])) if one]
