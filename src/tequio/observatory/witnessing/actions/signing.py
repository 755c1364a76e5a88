"""Cosigning a partner's log. The row is the memory of all machines, and is committed before a signature leaves.

Each machine also keeps what it cosigned beside the log's keys. A key whose memory went back never signs again.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from datetime import datetime
from pathlib import Path

from django.conf import settings
from django.db import transaction

from tequio.kit import secret
from tequio.kit.actor import Actor
from tequio.kit.policy import require
from tequio.observatory.witnessing import policies
from tequio.observatory.witnessing.actions._noting import hold_partnership, save_change
from tequio.observatory.witnessing.imports import Sighting
from tequio.observatory.witnessing.models import Partnership
from tequio.observatory.witnessing.vocab import Conduct, Stage
from tequio.tlog import merkle, witness
from tequio.tlog.checkpoint import Checkpoint
from tequio.tlog.contradiction import Contradiction
from tequio.tlog.folder import Folder
from tequio.tlog.note import Malformed, Note, Signature
from tequio.tlog.submission import Submission
from tequio.tlog.witness_server import Reply, answer_refusal


@transaction.atomic
def cosign_checkpoint(*, partnership: Partnership, submission: Submission, actor: Actor, at: datetime) -> Reply:
    """Cosign what continues all that was cosigned before, or say why not. Only a change of conduct is traced."""
    require(policies.can_witness(actor))
    row = hold_partnership(partnership)
    before = row.conduct
    try:
        reply = Reply(200, _cosign(row, submission, row.watched, at).line.encode())
    except witness.Refused as no:
        reply = answer_refusal(no)
    if row.conduct == before:
        row.save()
        return reply
    save_change(row, actor, at)
    return reply


@transaction.atomic
def keep_sighting(*, partnership: Partnership, sighting: Sighting, actor: Actor, at: datetime) -> None:
    """Keep what a partner's log showed. Its new keys are taken only with a history that continues."""
    require(policies.can_witness(actor))
    row = hold_partnership(partnership)
    before = row.conduct, row.log_keys
    row.trouble = sighting.trouble
    if sighting.conduct != Conduct.UNREAD:
        row.seen_at = at
    if sighting.submission:
        with suppress(witness.Refused):  # it sent a newer one meanwhile
            _cosign(row, sighting.submission, replace(row.watched, keys=sighting.keys), at)
            row.log_keys = [str(key) for key in sighting.keys]
    # Silence takes no proof back.
    if not row.proof or sighting.proof or sighting.submission:
        _note_conduct(row, sighting.conduct, sighting.proof, at)
    if (row.conduct, row.log_keys) == before:
        row.save()
        return
    save_change(row, actor, at)


def _cosign(row: Partnership, submission: Submission, watched: witness.Watched, at: datetime) -> Signature:
    logs = {watched.origin: watched} if row.stage in (Stage.ACCEPTED, Stage.ACTIVE) else {}
    stated, note, _log = witness.open_submission(submission, logs)
    disk = Folder(Path(settings.KEYS_ROOT) / "cosigned")
    known = _recall_from(disk, row)
    if known.note and known.size == stated.size and known.root != stated.root:
        found = Contradiction(known.note.encode(), note.encode(), watched.keys)
        _note_conduct(row, Conduct.REWROTE, found.encode().decode(), at)
    if row.conduct == Conduct.REWROTE:
        raise witness.Inconsistent("this log signed two histories")
    if submission.old != known.size:
        raise witness.Elsewhere(known.size)
    if not merkle.continues(known.size, known.root, stated.size, stated.root, submission.proof):
        raise witness.Inconsistent("the proof does not show that this continues what was cosigned before")
    mine = row.signer.sign(note.text, int(at.timestamp()))
    theirs = [signature for _key, signature in note.verify(watched.keys)]
    row.cosigned, row.cosigned_at = str(Note(note.text, (*theirs, mine))), at
    if stated.size > known.size:
        row.grown_at = at
        disk.root.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        disk.write(row.code, row.cosigned.encode())
    return mine


def _recall_from(disk: Folder, row: Partnership) -> witness.Memory:
    with suppress(FileNotFoundError, Malformed):
        kept = Note.parse(disk.read(row.code))
        if Checkpoint.parse(kept.text).size > row.memory.size:
            row.cosigned, row.salt = str(kept), secret.make()  # another machine may have signed still more
    return row.memory


def _note_conduct(row: Partnership, conduct: str, proof: str, at: datetime) -> None:
    if row.conduct not in (conduct, Conduct.REWROTE):
        row.conduct, row.proof, row.since = conduct, proof, at
