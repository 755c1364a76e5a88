"""The card: what one side says of a partnership at its own address. A line of JSON, signed with its witness's key."""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass

from tequio.observatory.witnessing.models import name_witness_at
from tequio.observatory.witnessing.vocab import MOST_KEYS, Stage
from tequio.tlog.note import COSIGNATURE, ED25519, Malformed, Note, SigningKey, VerifierKey


@dataclass(frozen=True)
class Card:
    """Whom a site means, how far it has come, and its keys."""

    partner: str
    stage: str
    witness_key: str
    log_number: int
    log_keys: list[str]

    @classmethod
    def parse(cls, data: bytes, address: str) -> Card:
        """Read the card that the site at an address shows; raise Malformed."""
        try:
            note = Note.parse(data)
            said = json.loads(note.text)
            key = VerifierKey.parse(str(said["witness_key"]))
            note.verify([key])
            keys = check_log_keys([VerifierKey.parse(str(one)) for one in said["log_keys"]])
            card = cls(str(said["partner"]), Stage(said["stage"]), str(key), int(said["log_number"]), keys)
        except (ValueError, TypeError, KeyError, OverflowError, RecursionError) as error:
            raise Malformed("not the card of a partner") from error
        if (key.name, key.kind) != (name_witness_at(address), COSIGNATURE) or not 0 < card.log_number < 1000:
            raise Malformed("the card of another site")
        return card

    def sign(self, key: SigningKey, time: int) -> bytes:
        """Write it, showing that the key which it names is held."""
        text = f"{json.dumps(asdict(self))}\n"
        return Note(text, (key.sign(text, time),)).encode()


def check_log_keys(keys: list[VerifierKey]) -> list[str]:
    """Return the keys of one log as text; raise Malformed if they are anything else."""
    name = keys[0].name if keys else ""
    is_one_log = {(key.name, key.kind) for key in keys} == {(name, ED25519)}
    if not is_one_log or len(keys) > MOST_KEYS or len(name) > 200 or not name.isprintable():
        raise Malformed("not the keys of one log")
    return [str(key) for key in keys]
