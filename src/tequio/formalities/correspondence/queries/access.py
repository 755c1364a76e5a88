"""Who reads which letters, and how they are found."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from django.db.models import Exists, F, OuterRef, Prefetch, Q, QuerySet

from tequio.files.queries import Use
from tequio.formalities.correspondence.models import Annex, Letter, Routing
from tequio.formalities.correspondence.spelling import normalise_number
from tequio.formalities.correspondence.vocab import LetterState
from tequio.formalities.correspondence.words import cut_private
from tequio.formalities.signing.models import Instrument
from tequio.kit.actor import Actor, System
from tequio.kit.text import matches_search
from tequio.people.models import Institution, Jurisdiction
from tequio.people.queries import Officer
from tequio.people.vocab import COORDINATION, FACILITATION
from tequio.record import queries as record

_SEARCHED = ("number", "subject", "sender", "addressee", "text", "legal_basis")


def files_for_place(actor: Actor, place_id: int) -> bool:
    """Tell whether an actor is the filing office of a whole place: its coordination or its facilitation."""
    if isinstance(actor, Officer):
        return actor.role in (COORDINATION, FACILITATION) and actor.jurisdiction_id == place_id
    return isinstance(actor, System)


def match_holder(institutions: QuerySet[Institution]) -> Q:
    """Return the condition for the letters, or the routings, that are some institutions' own or were passed to them."""
    return Q(heir=None, office__institution__in=institutions) | Q(heir__in=institutions)


def inherits(actor: Actor, thing: Letter | Routing) -> bool:
    """Tell whether a letter, or a routing, was passed to the institution of an actor."""
    if not (isinstance(actor, Officer) and thing.heir_id):
        return False
    return thing.heir_id == actor.institution_id or bool(thing.heir and thing.heir.current_id == actor.institution_id)


def _passed_to(officer: Officer) -> Q:
    return Q(heir=officer.institution_id) | Q(heir__merged_into=officer.institution_id)


def _kept_by(actor: Actor) -> Q:
    if not isinstance(actor, Officer):
        return Q(pk__isnull=not isinstance(actor, System))
    if files_for_place(actor, actor.jurisdiction_id):
        return Q(jurisdiction=actor.jurisdiction_id)
    return Q(office__institution=actor.institution_id) | _passed_to(actor)


def _in_hands_of(actor: Actor) -> Q:
    """The letters that an actor reads whole: those that it keeps, and those that were rightly turned to its office."""
    if not isinstance(actor, Officer):
        return _kept_by(actor)
    turned = Routing.objects.filter(Q(office=actor.office) | _passed_to(actor), Routing.STANDING)
    return _kept_by(actor) | Q(pk__in=turned.values("letter"))


def letters_for(actor: Actor, jurisdiction: Jurisdiction) -> QuerySet[Letter]:
    """Return the letters of a place that an actor may see; `is_in_hand` where it reads more than the public version."""
    found = Letter.objects.filter(_in_hands_of(actor) | Q(is_public=True), jurisdiction=jurisdiction)
    in_hand = Exists(Letter.objects.filter(_in_hands_of(actor), pk=OuterRef("pk")))
    return found.select_related("jurisdiction", "office").annotate(is_in_hand=in_hand)


def offer_letters(actor: Actor, jurisdiction: Jurisdiction) -> QuerySet[Letter]:
    """Return the letters that an actor may cite: neither drafts nor voided ones."""
    return letters_for(actor, jurisdiction).filter(state=LetterState.FILED).order_by("-pk")


def with_details(letters: QuerySet[Letter]) -> QuerySet[Letter]:
    """Bring all that the page, the papers and the lists tell of some letters."""
    annexes = Prefetch("annexes", Annex.objects.select_related("file__original", "file__public_copy"))
    found = letters.select_related("jurisdiction", "office", "answers", "scan__public_copy", "unit__institution")
    return found.prefetch_related("stamps", "routings", annexes)


def public_letters() -> QuerySet[Letter]:
    """Return the letters that everybody reads."""
    return with_details(Letter.objects.filter(is_public=True))


def find_by_number(jurisdiction: Jurisdiction, number: str) -> QuerySet[Letter]:
    """Return the letters in force of a place with a number, however it is spelled; also the private ones."""
    found = Letter.objects.filter(jurisdiction=jurisdiction, state=LetterState.FILED).select_related("jurisdiction")
    key = normalise_number(number)
    return found.filter(number_key=key) if key else found.none()


def find_duplicates(letter: Letter, actor: Actor) -> list[Letter]:
    """Return what an actor sees that is likely the same letter: by its number, or without one by what it says."""
    same = Q(number_key=letter.number_key)
    if not letter.number_key:
        same &= Q(dated_on=letter.dated_on, subject=letter.subject, sender=letter.sender)
    return list(offer_letters(actor, letter.jurisdiction).filter(same).exclude(pk=letter.pk)[:5])


def search_letters(letters: QuerySet[Letter], text: str, *, is_whole: bool) -> Sequence[int]:
    """Return the keys of the letters that have a number, or a part of one, or all the words of a search.

    Whoever has only the public version finds nothing by what that goes without.
    """
    key = normalise_number(text)
    rows = letters.prefetch_related(None).values_list("pk", "number_key", *_SEARCHED).iterator()
    return [
        pk
        for pk, number_key, *said in rows
        if (key and key in number_key)
        or (matches_search(text, *said) and (is_whole or matches_search(text, *map(cut_private, said))))
    ]


def waiting_routings() -> QuerySet[Routing]:
    """Return the routings that wait: standing, not seen to, and of a letter in force that nobody answered."""
    answers = Letter.objects.filter(answers=OuterRef("letter"), state=LetterState.FILED)
    return Routing.objects.filter(~Exists(answers), Routing.STANDING, seen_on=None, letter__state=LetterState.FILED)


def routings_on_desk(officer: Officer) -> QuerySet[Routing]:
    """Return what waits for an office; for an heir and the filing office, also what an ended institution left."""
    mine = Q(office=officer.office) | _passed_to(officer)
    if files_for_place(officer, officer.jurisdiction_id):
        mine |= Q(letter__jurisdiction=officer.jurisdiction_id, office__institution__ended_on__isnull=False)
    return waiting_routings().filter(mine).select_related("letter__jurisdiction")


def _find_files(files: Collection[int], letters: QuerySet[Letter]) -> set[int]:
    scans = letters.filter(scan__in=set(files)).order_by().values_list("scan")
    annexes = Annex.objects.filter(file__in=set(files), letter__in=letters).order_by().values_list("file")
    return {key for (key,) in scans.union(annexes).order_by()}


def files_visible(files: Collection[int], actor: Actor) -> set[int]:
    """Return which of some files go with a letter that an actor may see."""
    return _find_files(files, Letter.objects.filter(_in_hands_of(actor) | Q(is_public=True)))


def files_kept(files: Collection[int], actor: Actor) -> set[int]:
    """Return of which files an actor decides who reads them: it keeps their letter."""
    return _find_files(files, Letter.objects.filter(_kept_by(actor)))


def files_in_hand(files: Collection[int], actor: Actor) -> set[int]:
    """Return which files an actor reads as they were received."""
    return _find_files(files, Letter.objects.filter(_in_hands_of(actor)))


def letters_of_files(files: Collection[int]) -> dict[int, Use]:
    """Say which letter each of some files goes with."""
    found = Letter.objects.filter(Q(scan__in=set(files)) | Q(annexes__file__in=set(files)))
    rows = found.select_related("jurisdiction").annotate(annexed=F("annexes__file"))
    uses = {key: one for one in rows for key in (one.scan_id, one.annexed) if key in files}
    return {key: Use(str(one), one.get_absolute_url()) for key, one in uses.items() if key}


def find_signed_letter(actor: Actor, instrument: Instrument) -> Letter | None:
    """Return the letter that an instrument is the paper of, if an actor keeps it."""
    prefix = record.urn("letter", "")
    if not instrument.about.startswith(prefix):
        return None
    found = Letter.objects.filter(_kept_by(actor), public_id=instrument.about.removeprefix(prefix))
    return found.select_related("jurisdiction").first()


def letters_in_hand(actor: Actor, jurisdiction: Jurisdiction) -> QuerySet[Letter]:
    """Return the letters of a place that an actor reads whole."""
    return Letter.objects.filter(_in_hands_of(actor), jurisdiction=jurisdiction)
