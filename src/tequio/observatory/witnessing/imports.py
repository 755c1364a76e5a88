"""Reading the other site. Every address is built here from the one that a person gave: a partner names none."""

from __future__ import annotations

import re
import time
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.kit.policy import Refused
from tequio.kit.tongue import sentence
from tequio.observatory.witnessing.document import Card, check_log_keys
from tequio.observatory.witnessing.models import Partnership
from tequio.observatory.witnessing.vocab import CODE, DOOR, LONGEST_SITE, MOST_BYTES, Conduct
from tequio.tlog import contradiction, remote
from tequio.tlog.checkpoint import open_signed
from tequio.tlog.note import VerifierKey
from tequio.tlog.policy import Policy
from tequio.tlog.remote import TIMEOUT, Unreachable
from tequio.tlog.submission import Submission
from tequio.tlog.tiles import CHECKPOINT
from tequio.tlog.witness_pull import GRACE, Misbehaved, prove_from_tiles

_SITE = re.compile(r"(https?://(?:[a-z0-9.-]+|\[[0-9a-f:]+\])(?::[0-9]+)?)(?:/.*)?")
_LINK = re.compile(f"(.+){DOOR}({CODE})")
_UNREAD = (Unreachable, FileNotFoundError, ValueError, Misbehaved)


@dataclass(frozen=True)
class Sighting:
    """What a partner's log showed: what may be cosigned and the keys that open it, or the proof against it."""

    conduct: str
    submission: Submission | None = None
    keys: tuple[VerifierKey, ...] = ()
    proof: str = ""
    trouble: str = ""


class _Files:
    """The files below an address: guarded, small, and only for a few seconds in all."""

    def __init__(self, base: str, is_private: bool) -> None:
        self.base, self.end = base, time.monotonic() + 2 * TIMEOUT
        self.guard = remote.Guard(base) if is_private else remote.Guard()

    def read(self, path: str) -> bytes:
        url = f"{self.base}/{path.lstrip('/')}"
        with remote.guarded(self.guard):
            answer = remote.fetch(url, whole=min(TIMEOUT, self.end - time.monotonic()), most_bytes=MOST_BYTES)
        if answer.status != 200:
            kind = FileNotFoundError if answer.status == 404 else Unreachable
            raise kind(f"{url}: {answer.status}")
        return answer.body


def find_site(text: str) -> str:
    """Return the site to which an address belongs; empty if it is none."""
    said = text.strip().lower()
    found = _SITE.fullmatch(said if "://" in said else f"https://{said}")
    return found[1] if found and len(found[1]) <= LONGEST_SITE and remote.is_address(found[1]) else ""


def read_invited(text: str, *, is_private: bool) -> tuple[str, list[str]]:
    """Return the address of a site and the keys of its log; raise Refused."""
    address = _require_site("address", text, is_private)
    try:
        policy = Policy.parse(_Files(address, is_private).read("bitacora/policy.txt").decode())
        keys = check_log_keys([key for key in policy.keys if key.name == policy.keys[-1].name])
    except _UNREAD as error:
        raise _refuse_unread("address", error) from error
    if (called := find_site(policy.logs[-1][1])) and called != address:
        raise Refused("address", _("That site calls itself %(site)s. Invite it by that address.") % {"site": called})
    return address, keys


def read_invitation(link: str, *, is_private: bool) -> tuple[str, str, Card]:
    """Return who invites, the code of the invitation and its card; raise Refused."""
    found = _LINK.fullmatch(link.strip())
    if found is None:
        raise Refused("link", _("This is not the link of an invitation. Copy all of it."))
    address = _require_site("link", found[1], is_private)
    try:
        card = Card.parse(_Files(address, is_private).read(f"{DOOR}{found[2]}"), address)
    except _UNREAD as error:
        raise _refuse_unread("link", error) from error
    if card.partner != settings.BASE_URL.lower():
        says = _("This invitation is for another site. Ask for one for %(site)s.")
        raise Refused("link", says % {"site": settings.BASE_URL})
    return address, found[2], card


def fetch_card(partnership: Partnership) -> Card | None:
    """Return what the other side says of a partnership with this site; None if it says nothing."""
    with suppress(*_UNREAD):
        data = _Files(partnership.address, partnership.is_private).read(f"{DOOR}{partnership.code}")
        card = Card.parse(data, partnership.address)
        return card if card.partner == settings.BASE_URL.lower() else None
    return None


def call_partner(partnership: Partnership) -> None:
    """Ask the other side to read this one's card. If the call is lost, it does so on its next round."""
    with suppress(*_UNREAD), remote.guarded(_Files(partnership.address, partnership.is_private).guard):
        remote.post(f"{partnership.their_link}/look", b"", whole=TIMEOUT, most_bytes=MOST_BYTES)


def sight_log(partnership: Partnership, card: Card | None, *, at: datetime) -> Sighting:
    """Hold what a partner shows everybody against what was cosigned."""
    watched = partnership.watched
    keys = tuple(map(VerifierKey.parse, card.log_keys)) if card else watched.keys
    is_replaced = keys[0].name != watched.origin
    try:
        found = _judge_log(partnership, watched.keys if is_replaced else keys, at)
    except _UNREAD as error:
        found = Sighting(Conduct.UNREAD, trouble=_clean_error(error))
    return Sighting(Conduct.REPLACED) if is_replaced and not found.proof else found


def _judge_log(partnership: Partnership, keys: tuple[VerifierKey, ...], at: datetime) -> Sighting:
    files, known = _Files(partnership.watched.url, partnership.is_private), partnership.memory
    either = tuple(dict.fromkeys((*partnership.watched.keys, *keys)))
    shown = files.read(CHECKPOINT)
    stated, note = open_signed(shown, either)
    if stated.size < known.size:
        if partnership.grown_at and (at - partnership.grown_at).total_seconds() < GRACE:
            return Sighting(Conduct.SOUND)  # a cache, or one of its machines, may lag
        return Sighting(Conduct.SHRANK, proof=f"{partnership.cosigned}\n{note}")
    has_grown = 0 < known.size < stated.size
    told, hashes = prove_from_tiles(files, known.size, stated) if has_grown else (stated.root, ())
    if known.size and told != known.root:
        earlier = partnership.cosigned.encode()
        found = contradiction.Contradiction(earlier, shown, either, told if has_grown else None, hashes)
        return Sighting(Conduct.REWROTE, proof=found.encode().decode())
    return Sighting(Conduct.SOUND, Submission(known.size, hashes, shown), keys)


def _require_site(field: str, text: str, is_private: bool) -> str:
    address = find_site(text)
    if not address or not (is_private or address.startswith("https://")):
        says = _("Give an address that begins with https://, whose site has at most %(n)s characters.")
        raise Refused(field, says % {"n": LONGEST_SITE})
    if address == settings.BASE_URL.lower():
        raise Refused(field, _("That is this very site. A witness has to be another one."))
    return address


def _refuse_unread(field: str, error: Exception) -> Refused:
    says = _("That site could not be read. Check the address and try again. (%(why)s)")
    why = sentence("%(why)s", {"why": str(error)}, translation)
    return Refused(field, says % {"why": why})


def _clean_error(error: Exception) -> str:
    return "".join(filter(str.isprintable, str(error)))[:300]
