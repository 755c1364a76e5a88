"""Judge an ark, with no network and nothing of the site. Exit codes as in tlog/finding.py.

A key signs the checkpoint, the checkpoint holds the seal, the seal names the manifest, the manifest names each file.
"""

from __future__ import annotations

import csv
import io
import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from hashlib import sha256
from pathlib import Path
from typing import Any

from tequio.ark import names
from tequio.ark.imports.bag import LARGEST_READ, Bag, open_bag
from tequio.kit.tongue import gettext_noop as _
from tequio.tlog import mirror, signed, tiles
from tequio.tlog.checkpoint import Checkpoint
from tequio.tlog.entry import Entry
from tequio.tlog.finding import UNVERIFIABLE, Finding, Report, false, matches, proven, unproven
from tequio.tlog.note import Malformed, Note, Unverified, VerifierKey
from tequio.tlog.policy import Policy
from tequio.tlog.proof import Mismatch, Proof

_SMALL, _LARGEST_TILE, _MOST_GROUPS = 1 << 18, 17 << 20, 100
_REFUSED = _("The full copy cannot be read: %(why)s.")
_CHANGED, _MISSING = _("%(file)s was changed"), _("%(file)s is missing")


@dataclass(frozen=True)
class LogFiles:
    """One log in a bag (tiles.Source)."""

    bag: Bag
    prefix: str

    def read(self, path: str) -> bytes:
        """Return a file; raise FileNotFoundError."""
        return self.bag.read(self.prefix + path, _LARGEST_TILE if path.startswith("tile/") else LARGEST_READ)


@dataclass(frozen=True)
class Verified:
    """An ark that is what its log sealed. Who sealed it is as sure as the key by which it was judged."""

    bag: Bag
    about: Mapping[str, Any]
    manifest: Mapping[str, str]
    policy: Policy
    seal: Entry
    logs: list[tuple[LogFiles, Checkpoint]]

    def chunks(self, name: str) -> Iterator[bytes]:
        """Yield a file of the manifest; raise Malformed at its end if it has changed since it was judged."""
        digest = sha256()
        for piece in self.bag.chunks(name):
            digest.update(piece)
            yield piece
        if digest.hexdigest() != self.manifest.get(name):
            raise Malformed(f"{name} is not what the manifest lists")

    def read(self, name: str) -> bytes:
        """Return a file of the manifest that fits in memory."""
        if self.bag.sizes.get(name, 0) > LARGEST_READ:
            raise Malformed(f"{name} is too large")
        return b"".join(self.chunks(name))

    def addresses(self) -> dict[str, tuple[str, str, str]]:
        """Return the file, the media type and the name for saving of each old address."""
        try:
            _head, *rows = csv.reader(io.StringIO(self.read(names.ADDRESSES).decode(), newline=""))
            found = {address: (file, kind, called) for address, file, kind, called in rows}
        except (ValueError, csv.Error, FileNotFoundError) as error:
            raise Malformed(f"{names.ADDRESSES} is not a table of addresses") from error
        if not all(address.startswith("/") and row[0] in self.manifest for address, row in found.items()):
            raise Malformed(f"{names.ADDRESSES} leads outside the ark")
        return found


def read_trust(key: str, policy: Path | None) -> Policy | None:
    """Return whose word a reader takes: a policy, a key, or that key with the policy's witnesses. Raises Malformed."""
    trusted = Policy.parse(policy.read_text(encoding="utf-8-sig")) if policy else None
    return replace(trusted or Policy(), logs=((VerifierKey.parse(key.strip()), ""),)) if key else trusted


def judge_ark(path: Path, trusted: Policy | None = None) -> Report:
    """Judge a folder or a zip, whatever it holds."""
    try:
        with open_bag(path) as bag:
            return verify_ark(bag, trusted)[0]
    except (Malformed, OSError) as error:
        return Report((unproven("ark-refused", _REFUSED, exit=UNVERIFIABLE, why=str(error)),))


def verify_ark(bag: Bag, trusted: Policy | None = None) -> tuple[Report, Verified | None]:
    """Judge an ark by the reader's policy, or by its own; hand it over if it holds.

    That too few of the witnesses whom it names itself have signed is reported, and does not hold it back.
    """
    if not {names.MANIFEST, names.SEAL} & set(bag.sizes):
        says = _("This is not a full copy: it has neither a manifest nor a seal.")
        return Report((unproven("no-ark", says, exit=UNVERIFIABLE),)), None
    trial, ark = _Trial(bag, trusted), None
    try:
        ark = trial.judge_all()
    except FileNotFoundError as error:
        trial.blame("file-missing", _MISSING, str(error))
    except (tiles.Broken, Mismatch, Unverified) as error:
        trial.found.append(false("log-false", _("The log in the copy fails verification: %(why)s."), why=str(error)))
    except (ValueError, RecursionError) as error:
        trial.found.append(unproven("ark-refused", _REFUSED, exit=UNVERIFIABLE, why=str(error)))
    holds = not any(one.exit and (trusted or one.code != "quorum-unmet") for one in trial.found)
    return Report(tuple(trial.found)), ark if holds else None


class _Trial:
    """What has been found so far. Each file is hashed once, and blamed once."""

    def __init__(self, bag: Bag, trusted: Policy | None) -> None:
        self.bag, self.trusted = bag, trusted
        self.found: list[Finding] = []
        self.blamed: set[str] = set()
        self.hashes: dict[str, str] = {}

    def blame(self, code: str, says: str, name: str) -> None:
        if name not in self.blamed:
            self.blamed.add(name)
            self.found.append(false(code, says, file=name.encode(errors="replace").decode()))

    def judge_all(self) -> Verified | None:
        tags, manifest, cover = map(self._check_list, (names.TAG_MANIFEST, names.MANIFEST, names.COVER))
        own = Policy.parse(self.bag.read(names.POLICY, _SMALL).decode())
        if len(own.groups) > _MOST_GROUPS:
            raise Malformed(f"{names.POLICY} is too large")
        stores = [LogFiles(self.bag, names.LOG)]
        while (prefix := f"{names.LOG}{len(stores) + 1}/") + tiles.CHECKPOINT in self.bag.sizes:
            stores.append(LogFiles(self.bag, prefix))
        if (seal := self._open_seal(stores[-1], own)) is None:
            return None
        logs = _audit_logs(stores)
        says = _("the whole log is here, and gives that root (entries: %(n)s)")
        self.found.append(proven("log-whole", says, n=sum(stated.size for _store, stated in logs)))
        declared = {name: sha256(data).hexdigest() for name, data in names.declare_bag(seal).items()}
        self._check_files(declared)
        outside = {*cover, *declared, *_name_log_files(logs), names.MANIFEST, names.SEAL, names.PROOF}
        if manifest and cover:
            for name in sorted(set(self.bag.sizes) - {*manifest, *outside, names.TAG_MANIFEST}):
                self.blame("file-added", _("%(file)s was added"), name)
        if not self.blamed and set(tags) != outside:
            self.blame("file-changed", _CHANGED, names.TAG_MANIFEST)
        return None if self.blamed else Verified(self.bag, self._conclude(), manifest, own, seal, logs)

    def _check_list(self, name: str) -> dict[str, str]:
        try:
            data = self.bag.read(name)
            listed = names.read_manifest(data)
        except FileNotFoundError, Malformed:
            self._check_files({name: "unreadable"})
            return {}
        self.hashes[name] = sha256(data).hexdigest()
        self._check_files(listed)
        return listed

    def _check_files(self, listed: Mapping[str, str]) -> None:
        for name, digest in listed.items():
            if name not in self.bag.sizes:
                self.blame("file-missing", _MISSING, name)
            elif self._hash_member(name) != digest:
                self.blame("file-changed", _CHANGED, name)

    def _hash_member(self, name: str) -> str:
        if name not in self.hashes:
            digest = sha256()
            try:
                for piece in self.bag.chunks(name):
                    digest.update(piece)
            except Malformed:
                return ""
            self.hashes[name] = digest.hexdigest()
        return self.hashes[name]

    def _open_seal(self, store: LogFiles, own: Policy) -> Entry | None:
        known = self.trusted.keys if self.trusted else []
        keys, note = known or own.keys, self.bag.read(store.prefix + tiles.CHECKPOINT, _SMALL)
        opened = signed.read(note, keys, own=not known)
        if isinstance(opened, Finding):
            self.found.append(opened)
            return None
        policy = self.trusted or own
        self.found += [signed.log_signed(opened), signed.judge_witnesses(opened, policy, own=not self.trusted)]
        self.found += signed.list_skipped(policy)
        if not known:
            says = _("that the key is the right one: the copy names it itself. Give one that you know, with --key")
            self.found.append(unproven("log-own", says))
        entry, proof = self.bag.read(names.SEAL, _SMALL), Proof.parse(self.bag.read(names.PROOF, _SMALL))
        if proof.verify(entry, keys)[0] != opened.stated:
            raise Mismatch(f"{names.PROOF} is of another checkpoint")
        seal = Entry.parse(entry)
        if seal.type == names.SEALED and seal.data.get("manifest") == self._hash_member(names.MANIFEST):
            says = _("entry #%(index)d of that log seals this copy (%(at)s)")
            self.found.append(proven("ark-sealed", says, index=proof.index, at=seal.at))
        else:
            says = _("%(file)s is not the one that the log sealed: no file that it lists can be trusted")
            self.blame("manifest-unsealed", says, names.MANIFEST)
        return seal

    def _conclude(self) -> dict[str, Any]:
        about = json.loads(self.bag.read(names.ABOUT, _SMALL))
        if not isinstance(about, dict) or about.get("format") != names.FORMAT:
            raise Malformed(f"{names.ABOUT} is of a format that this version does not know")
        says = _("all %(n)s files: none was changed, none is missing, none was added")
        self.found.append(matches("files-whole", says, n=len(self.bag.sizes)))
        if self.bag.litter:
            says = _("what an operating system left here, such as %(file)s (in all: %(n)s)")
            self.found.append(unproven("litter", says, file=ascii(self.bag.litter[0]), n=len(self.bag.litter)))
        self.found.append(unproven("never", _("that what the pages say is true, or that the site showed all it had")))
        return about


def _audit_logs(stores: list[LogFiles]) -> list[tuple[LogFiles, Checkpoint]]:
    """Read each log whole. The last is signed; each begins by citing the checkpoint of the one before."""
    logs, before = [], None
    for store in stores:
        text = Note.parse(store.read(tiles.CHECKPOINT)).text
        stated = Checkpoint.parse(text)
        if not stated.size or tiles.audit(store, stated.size) != stated.root:
            raise tiles.Broken(f"the entries do not give the root of {store.prefix}{tiles.CHECKPOINT}")
        cited = Entry.parse(next(tiles.Reader(store, stated.size).entries())).data.get("previous")
        if (Note.parse(str(cited).encode()).text if cited else None) != before:
            raise tiles.Broken(f"{store.prefix} does not go on from the log before it")
        logs.append((store, stated))
        before = text
    return logs


def _name_log_files(logs: list[tuple[LogFiles, Checkpoint]]) -> Iterator[str]:
    for store, stated in logs:
        yield store.prefix + tiles.CHECKPOINT
        yield from (store.prefix + name for name, _is_full in mirror.files(stated.size))
