"""Certificates and keys as people bring them: the .cer and .key of Mexico's e.firma, PEM, or one .p12 or .pfx.

The tax authority (SAT) writes the certificate as DER and the key as PKCS #8 DER under PBES2 (PBKDF2, triple DES). Its
seals for invoices (CSD) differ from an e.firma by the branch (OU) in their subject. Read in its published test
certificates, and in the library phpcfdi/credentials.
"""

from __future__ import annotations

import base64
import binascii
import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from datetime import datetime
from itertools import pairwise
from typing import Any

from asn1crypto import core, parser, pkcs12, x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.serialization.pkcs12 import load_key_and_certificates
from django.utils.translation import gettext as _
from django.views.decorators.debug import sensitive_variables

from tequio.formalities.signing.signer import Credential
from tequio.kit.days import write_day
from tequio.kit.policy import Refused
from tequio.kit.text import fold, tidy

_TAX_AUTHORITY = "servicio de administracion tributaria"
_LEAST_BITS = {"rsa": 2048, "ec": 256}
_MOST_ROUNDS = 2_000_000  # of the hash that guards a key; SAT asks for 2,048
_DEEPEST = 16
_INTEGER, _OCTETS = 2, 4
_PEM = re.compile(rb"-----BEGIN ([A-Z ]+)-----(.*?)-----END \1-----", re.DOTALL)
_UNREADABLE = (ValueError, TypeError, KeyError, UnsupportedAlgorithm)


class _UniqueIdentifier(core.Choice):  # type: ignore[misc]
    """X.520 wants bits here; SAT writes the RFC as text. Without this, asn1crypto reads no name of an e.firma."""

    _alternatives = [("bits", core.OctetBitString), *x509.DirectoryString._alternatives]


x509.NameTypeAndValue._oid_specs["unique_identifier"] = _UniqueIdentifier


@sensitive_variables()
def read_credential(certificate: bytes, key: bytes, password: str, *, at: datetime) -> Credential:
    """Open a certificate and its key; one file may hold both."""
    if not _is_key(key):
        raise Refused("key", _explain_no_key(certificate, key))
    if any(rounds > _MOST_ROUNDS for rounds in _find_rounds(_read_der(key, b"PRIVATE KEY")[0], _DEEPEST)):
        raise Refused("key", _("This key takes too long to open. Export it again with the usual protection."))
    private, inside = _open_key(key, password)
    found = read_certificates(certificate) if certificate else inside
    if not found:
        raise Refused("certificate", _("Choose your certificate here: the file that ends in .cer."))
    own = next((one for one in found if _is_pair(one, private)), None)
    if own is None:
        mismatch = _("This certificate does not belong to this key. If you renewed your e.firma, take both new files.")
        raise Refused("certificate", mismatch)
    check_certificate(own, "certificate" if certificate else "key", at=at)
    return Credential(own.dump(), private, tuple(one.dump() for one in found if one is not own))


def read_certificates(data: bytes) -> list[x509.Certificate]:
    """Return the certificates of a file in DER, PEM or bare Base64; none of anything else."""
    found = []
    for der in _read_der(data, b"CERTIFICATE"):
        with suppress(*_UNREADABLE):
            one = x509.Certificate.load(der)
            if one.native:
                found.append(one)
    return found


def check_certificate(certificate: x509.Certificate, field: str, *, at: datetime) -> None:
    """Raise Refused unless a person may sign with a certificate at an instant."""
    issuer = fold(name_party(certificate.issuer, "organization_name"))
    if issuer == _TAX_AUTHORITY and "organizational_unit_name" in certificate.subject.native:
        raise Refused(field, _("This is a seal for invoices (CSD), which signs no documents. Use your e.firma."))
    if at > certificate.not_valid_after:
        day = write_day(certificate.not_valid_after.date())
        raise Refused(field, _("The certificate expired on %(day)s. Renew it, or sign in another way.") % {"day": day})
    if at < certificate.not_valid_before:
        day = write_day(certificate.not_valid_before.date())
        raise Refused(field, _("The certificate is not valid before %(day)s.") % {"day": day})
    uses = certificate.key_usage_value
    if uses is not None and not uses.native & {"digital_signature", "non_repudiation"}:
        raise Refused(field, _("This certificate was not issued for signing."))
    public = certificate.public_key
    if public.algorithm not in _LEAST_BITS or public.bit_size < _LEAST_BITS[public.algorithm]:
        raise Refused(field, _("This kind of key is not accepted: it must be RSA of 2048 bits or more, or ECDSA."))


def name_party(name: x509.Name, part: str = "common_name") -> str:
    """Return what a certificate calls its holder or its issuer, without their numbers of identity."""
    said = name.native.get(part) or name.native.get("organization_name") or ""
    return " ".join(tidy(said if isinstance(said, str) else " ".join(said)).split())


def _read_der(data: bytes, label: bytes) -> list[bytes]:
    """Return what a file holds of a kind, as DER; a file that is no text, as it is."""
    texts = [text for name, text in _PEM.findall(data) if name.endswith(label)]
    with suppress(binascii.Error):
        if texts:
            return [base64.b64decode(text.rpartition(b"\n\n")[2]) for text in texts]
        return [base64.b64decode(b"".join(data.split()), validate=True)]
    return [data]


def _is_bundle(data: bytes) -> bool:
    with suppress(*_UNREADABLE):
        return bool(pkcs12.Pfx.load(data)["auth_safe"]["content_type"].native == "data")
    return False


def _is_key(data: bytes) -> bool:
    try:
        return _is_bundle(data) or bool(_load_key(data, None))
    except TypeError:  # it asks for its password
        return True
    except _UNREADABLE:
        return False


def _explain_no_key(certificate: bytes, key: bytes) -> str:
    if _is_key(certificate):
        return _("The files are swapped: the one that ends in .cer is the certificate, and the .key is the key.")
    if read_certificates(key):
        return _("This is a certificate. Your key is the other file, which ends in .key.")
    return _("This is not a key. Choose the file that ends in .key, .p12 or .pfx.")


def _find_rounds(der: bytes, depth: int) -> Iterator[int]:
    """Yield each number that follows a salt: how often a password is to be hashed."""
    parts = []
    with suppress(ValueError):
        while der and depth:
            kind, method, tag, head, body, tail = parser.parse(der)
            parts.append((tag if kind == 0 else None, method, body))
            der = der[len(head) + len(body) + len(tail) :]
    for (first, _method, _salt), (second, _same, body) in pairwise(parts):
        if (first, second) == (_OCTETS, _INTEGER):
            yield int.from_bytes(body)
    for tag, is_made_of_parts, body in parts:
        if is_made_of_parts or (tag == _OCTETS and body.startswith(b"\x30")):
            yield from _find_rounds(body, depth - 1)


def _load_key(data: bytes, password: bytes | None) -> Any:
    if b"-----BEGIN" in data:
        return serialization.load_pem_private_key(data, password)
    return serialization.load_der_private_key(_read_der(data, b"PRIVATE KEY")[0], password)


def _open_key(data: bytes, password: str) -> tuple[Any, list[x509.Certificate]]:
    """Return a key, and the certificates that came in the same file."""
    if not _is_bundle(data):
        return _try_password(lambda secret: _load_key(data, secret), password), read_certificates(data)
    private, own, others = _try_password(lambda secret: load_key_and_certificates(data, secret), password)
    ders = [one.public_bytes(serialization.Encoding.DER) for one in (own, *others) if one]
    return private, [one for der in ders for one in read_certificates(der)]


def _try_password[T](load: Callable[[bytes | None], T], password: str) -> T:
    """Open something with a password as typed, without pasted blanks, as Windows wrote its ñ, or with none."""
    spellings = [one.encode(code, "replace") for one in (password, password.strip()) for code in ("utf-8", "cp1252")]
    for secret in dict.fromkeys([*filter(None, spellings), None]):
        with suppress(*_UNREADABLE):
            return load(secret)
    raise Refused(
        "password",
        _("This password does not open the key. Use the private key's password, not the one for SAT's portal."),
    )


def _is_pair(certificate: x509.Certificate, private: Any) -> bool:
    with suppress(*_UNREADABLE):
        public = serialization.load_der_public_key(certificate.public_key.dump())
        return private is not None and bool(public == private.public_key())
    return False
