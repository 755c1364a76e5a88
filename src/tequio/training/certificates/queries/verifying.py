"""Whether a code is valid. Tables only lead to the entries: all that is told comes from signed bytes.

The code is the salt of its name. Whoever holds the paper proves both against the record after the site has forgotten
them; whoever does not cannot try names.
"""

from __future__ import annotations

import json
import re
import secrets
from dataclasses import dataclass, field
from typing import Any

from tequio.kit import ids
from tequio.kit.canonical import hash_text
from tequio.kit.text import fold
from tequio.people.models import Jurisdiction
from tequio.record.queries.truth import read_history
from tequio.training.certificates.events import CertificateCorrected, CertificateRevoked, CertificatesIssued
from tequio.training.certificates.models import Certificate
from tequio.training.certificates.queries import all_certificates
from tequio.training.certificates.vocab import CODE_LENGTH, Ground, Validity


@dataclass(frozen=True)
class Verdict:
    """What was signed of a code. `text` is the hash of its list, `entry` the id of the last entry that tells of it."""

    validity: Validity
    code: str = ""
    certificate: Certificate | None = None
    says: dict[str, Any] = field(default_factory=dict)
    text: str = ""
    entry: str = ""
    seal: str = ""
    is_corrected: bool = False
    ground: Any = ""

    def bears(self, name: str) -> bool:
        """Tell whether it was issued to a name."""
        return seal_name(self.code, name) == self.seal

    @property
    def holder(self) -> str:
        """The name that the site still keeps, if it is the one that was sealed."""
        return self.certificate.name if self.certificate and self.bears(self.certificate.name) else ""


def make_code() -> str:
    """Return a code that nobody can guess."""
    return "".join(secrets.choice(ids.CROCKFORD) for _ in range(CODE_LENGTH))


def read_code(typed: str) -> str:
    """Return the code that somebody typed, or whose address they pasted; empty if it cannot be one."""
    code = re.sub(r"[\W_]", "", fold(typed).rpartition("/constancias/")[2]).translate(ids.MISREAD)
    return code if len(code) == CODE_LENGTH and set(code) <= set(ids.CROCKFORD) else ""


def seal_name(code: str, name: str) -> str:
    """Return what stands in the record for a name, whatever its accents, case and spaces."""
    return hash_text(f"{code} {fold(name)}")


def verify_code(code: str, place: Jurisdiction) -> Verdict:
    """Hold a code against the record; two queries."""
    key = hash_text(code)
    found = all_certificates().filter(key=key, workshop__gathering__jurisdiction=place).first()
    if found is None:
        return Verdict(Validity.UNKNOWN)
    text = hash_text(found.issued_in.document)
    history, published = read_history(found.workshop.urn)
    issued = [one for one in history if one.type == CertificatesIssued.name and one.data.get("text") == text]
    says = json.loads(found.issued_in.document) if issued else {}
    if key not in says.get("seals", ()) or says["workshop"] != issued[0].subject:
        return Verdict(Validity.UNBACKED)
    own = [one for one in history if one.data.get("key") == key]
    if revoked := [one for one in own if one.type == CertificateRevoked.name]:
        ground = dict(Ground.choices).get(revoked[0].data["ground"], "")
        return Verdict(Validity.REVOKED, code, found, says, text, revoked[0].id, ground=ground)
    corrected = [one for one in own if one.type == CertificateCorrected.name]
    last = corrected[-1] if corrected else issued[0]
    if last.seq > published:
        return Verdict(Validity.WAITING, code, found)
    seal = last.data["seal"] if corrected else says["seals"][key]
    return Verdict(Validity.VALID, code, found, says, text, last.id, seal, bool(corrected))
