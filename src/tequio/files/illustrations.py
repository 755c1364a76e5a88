"""The pictures of shaped texts (`paper/richtext.py`): each is a file whose `owner` is the urn of one thing.

A line names a picture by the file's public id, and only finds those of its own owner. An app that has such texts
keeps pictures with `actions.keep_picture`, finds them with `find_pictures`, and fills the slot `illustrated`: from
that follows who may see each. When it erases an owner, it hands each of `list_kept_pictures` to `actions.forget_file`.
Other apps find all this in `queries`.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass

from tequio.files import storage
from tequio.files.models import File
from tequio.kit.actor import Actor
from tequio.kit.slot import Slot
from tequio.paper.photos import scale_photo
from tequio.paper.richtext import list_pictures
from tequio.paper.writing import Photo

_LARGE = 600_000  # bytes of a picture that is made smaller at once: a paper may hold dozens


@dataclass(frozen=True)
class Illustrated:
    """A thing with pictures in its texts, as one actor finds it; `url` is the page where it is written.

    Whoever `is_writer` sees and judges them all. Anybody else sees those whose reference it `shows`: in a text that
    they may read now.
    """

    title: str
    url: str
    is_writer: bool
    shows: Callable[[str], bool]


# What a urn stands for; None if it is another app's, or gone.
illustrated: Slot[[str, Actor], Illustrated | None] = Slot("files.illustrated")


def find_pictures(owner: str, text: str, *, is_public: bool) -> dict[str, File]:
    """Return the pictures that a text names, by reference; for a reader who is not its writer, no private one."""
    named = {one.reference for one in list_pictures(text)}
    found = File.objects.filter(owner=owner, public_id__in=named).select_related("public_copy") if named else ()
    return {one.public_id: one for one in found if not (is_public and one.is_private)}


def list_kept_pictures(owner: str) -> list[File]:
    """Return all that were ever kept for an owner, whether a text still names them or not."""
    return list(File.objects.filter(owner=owner))


def read_pictures(found: Mapping[str, File]) -> dict[str, bytes]:
    """Return the bytes of some pictures, for `Passage.pictures`; none of those that the store lacks."""
    pictures = {}
    for reference, file in found.items():
        if storage.holds(file.public_copy_id):
            with storage.open(file.public_copy_id) as stored:
                image = stored.read()
            pictures[reference] = scale_photo(Photo(image, "", "", "")) if len(image) > _LARGE else image
    return pictures


def list_owners(pks: Collection[int], actor: Actor) -> Iterator[tuple[int, str, Illustrated]]:
    """Yield those of some files that are pictures of a text, each with its reference and what it belongs to."""
    known: dict[str, Illustrated | None] = {}
    for pk, reference, owner in File.objects.filter(pk__in=pks, owner__gt="").values_list("pk", "public_id", "owner"):
        if owner not in known:
            known[owner] = next(filter(None, illustrated.ask_lazily(owner, actor)), None)
        if found := known[owner]:
            yield pk, reference, found


def keep_shown_pictures(pks: Collection[int], actor: Actor) -> list[int]:
    """Keep the pictures of texts that an actor writes or reads."""
    return [pk for pk, reference, found in list_owners(pks, actor) if found.is_writer or found.shows(reference)]


def keep_own_pictures(pks: Collection[int], actor: Actor) -> list[int]:
    """Keep the pictures of texts that an actor writes."""
    return [pk for pk, _reference, found in list_owners(pks, actor) if found.is_writer]
