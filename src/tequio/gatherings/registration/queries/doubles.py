"""Who may stand twice on a list. It only points: whoever keeps the list decides."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from itertools import islice
from typing import NamedTuple

from tequio.gatherings.models import Gathering
from tequio.gatherings.registration.models import Registration
from tequio.gatherings.registration.vocab import MOST_DOUBLES
from tequio.kit.text import fold

Words = tuple[str, ...]
_LINKING = frozenset({"de", "del", "la", "las", "los", "y"})
_SOUNDS = {"z": "s", "v": "b", "h": "", "ll": "y", "c": "s"}
_MOST_WORDS, _SHORTEST, _LONGEST = 8, 4, 20  # in a shorter word one letter is no slip


class Listed(NamedTuple):
    """As much of a registration as it takes to compare and to name it."""

    public_id: str
    name: str
    email: str
    code: str
    has_arrived: bool
    namesakes: str


def read_listed(gathering: Gathering) -> list[Listed]:
    """Return everybody who has a name; one query."""
    named = Registration.objects.filter(seating__gathering=gathering).exclude(name="")
    return [Listed(*row) for row in named.values_list(*Listed._fields)]


def are_alike(one: str, other: str) -> bool:
    """Tell whether two names differ only in accents, case, order, a letter of a word, or words that one leaves out."""
    short, long = sorted(map(_split_name, (one, other)), key=len)
    return _is_within(short, long)


def find_alike(gathering: Gathering, name: str) -> list[Listed]:
    """Return who on a list is called much like this."""
    words = _split_name(name)
    found = (one for one in read_listed(gathering) if _is_within(*sorted((words, _split_name(one.name)), key=len)))
    return list(islice(found, MOST_DOUBLES))


def find_doubles(gathering: Gathering) -> dict[str, list[Listed]]:
    """Return, by the id of a registration, a few others with a name like its own or with its address; one query."""
    by_name: dict[Words, list[Listed]] = defaultdict(list)
    by_address: dict[str, list[Listed]] = defaultdict(list)
    for one in read_listed(gathering):
        by_name[_split_name(one.name)].append(one)
        by_address[one.email].append(one)
    groups = [(by_name[one], by_name[other]) for one, other in _pair_names(by_name)]
    groups += [(sharing, sharing) for address, sharing in by_address.items() if address]
    found: dict[str, list[Listed]] = {}
    for some, others in groups:
        for one in some:
            known = found.setdefault(one.public_id, [])
            new = (other for other in others if other is not one and other not in known and _is_unjudged(one, other))
            known += list(islice(new, MOST_DOUBLES - len(known)))
    return {key: others for key, others in found.items() if others}


def count_doubles(gathering: Gathering) -> int:
    """Count the registrations that look like another."""
    return len(find_doubles(gathering))


def _is_unjudged(one: Listed, other: Listed) -> bool:
    return one.public_id not in other.namesakes or other.public_id not in one.namesakes


def _split_name(name: str) -> Words:
    """Return the words of a name as they sound, in no order of its own."""
    words = [one for one in re.findall(r"\w+", fold(name)) if one not in _LINKING][:_MOST_WORDS]
    return tuple(sorted(re.sub("z|v|h|ll|c(?=[ei])", lambda found: _SOUNDS[found[0]], one) for one in words)) or (name,)


def _list_slips(word: str) -> set[str]:
    """Return a word, and it without each letter: two words share one if a letter was changed, added or moved."""
    if not (word.isalpha() and _SHORTEST <= len(word) <= _LONGEST):
        return {word}
    return {word, *(word[:place] + word[place + 1 :] for place in range(len(word)))}


def _is_within(short: Words, long: Words) -> bool:
    """Tell whether each word of a name has its own in another. One word alone is only like one word."""
    if len(short) == 1 < len(long):
        return False
    odd, left = [], list(long)
    for word in short:
        if word in left:
            left.remove(word)
        else:
            odd.append(word)
    for word in odd:
        if (near := next((one for one in left if _list_slips(one) & _list_slips(word)), None)) is None:
            return False
        left.remove(near)
    return len(odd) <= 2


def _pair_names(names: Iterable[Words]) -> Iterator[tuple[Words, Words]]:
    """Yield the names that are alike, both ways round and each with itself, without trying every pair."""
    listed = list(names)
    having: dict[str, set[int]] = defaultdict(set)
    for place, name in enumerate(listed):
        for slip in {slip for word in name for slip in _list_slips(word)}:
            having[slip].add(place)
    words = {word for name in listed for word in name}
    near = {word: set[int]().union(*(having[slip] for slip in _list_slips(word))) for word in words}
    for name in listed:
        yield name, name
        for place in sorted(set.intersection(*sorted((near[word] for word in name), key=len))):
            if (other := listed[place]) != name and _is_within(name, other):
                yield from ((name, other), (other, name))
