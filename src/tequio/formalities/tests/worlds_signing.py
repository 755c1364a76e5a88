"""Documents to sign, and keys made as the tax authority makes them. Every holder and number is invented.

instrument = freeze(world, at)            # three lines: coordination, liaison, and one without an office
sign(instrument.signatories.first(), world.coordination, at)
scan(instrument, world.coordination, at)  # bears every line that is not signed
"""

from __future__ import annotations

import hashlib
from datetime import UTC, datetime
from functools import cache
from io import BytesIO
from types import SimpleNamespace
from typing import Any

from allauth.mfa.models import Authenticator
from allauth.mfa.totp.internal.auth import TOTP
from cryptography import x509
from cryptography.hazmat.decrepit.ciphers.algorithms import TripleDES
from cryptography.hazmat.primitives import hashes, padding
from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.ciphers import Cipher, modes
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat
from cryptography.x509.name import _ASN1Type
from cryptography.x509.oid import NameOID
from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.formalities.signing import actions, signer
from tequio.formalities.signing.models import Instrument, Signatory
from tequio.paper import typeset
from tequio.paper.writing import Heading, Paper, Paragraph
from tequio.people.queries import Officer
from tequio.people.tests.worlds import SECRET

PASSWORD = "una clave de prueba"
CURP = "XEXX010101MNEXXXA8"  # the one that forms take for somebody who has none


@cache
def make_pdf(words: str = "Se aprueba el orden del día.") -> bytes:
    return typeset.pdf(Paper("Acta", "es-mx", "2023-06-12", blocks=(Heading("Acuerdos"), Paragraph(words))))


def freeze(world: SimpleNamespace, at: datetime, **more: Any) -> Instrument:
    lines = [
        {"title": "Presidencia", "institution": "Secretaría de Gobierno Abierto", "office": world.coordination.office},
        {"title": "Representante", "institution": "Secretaría de Cultura", "office": world.liaison.office},
        {"title": "Suplente", "institution": "Vecinas por los Datos", "name": "Persona de Prueba"},
    ]
    told = {"title": "Acta de la sesión", "pdf": make_pdf(), "signatories": lines, "actor": world.coordination} | more
    return actions.freeze_instrument(jurisdiction=world.jurisdiction, about=world.jurisdiction.urn, **told, at=at)


def pass_second_step(officer: Officer, at: datetime) -> Authenticator:
    found = Authenticator.objects.filter(user=officer.user).first() or TOTP.activate(officer.user, SECRET).instance
    found.last_used_at = at
    return found


def sign(line: Signatory, officer: Officer, at: datetime) -> Signatory:
    factor, shown = pass_second_step(officer, at), line.instrument.sha256
    return actions.sign_in_platform(signatory=line, sha256=shown, factor=factor, actor=officer, at=at)


def sign_by_key(line: Signatory, officer: Officer, at: datetime, whose: str = "PERSONA UNO") -> Signatory:
    key, shown = signer.Credential(make_certificate(whose), make_key(whose)), line.instrument.sha256
    return actions.sign_with_key(signatory=line, sha256=shown, credential=key, actor=officer, at=at)


def scan(instrument: Instrument, actor: Any, at: datetime, numbers: Any = None) -> Instrument:
    numbers = numbers or [one.order for one in Signatory.objects.filter(instrument=instrument) if not one.is_signed]
    upload = SimpleUploadedFile("firmas.pdf", make_pdf("Hoja de firmas."))
    return actions.add_scan(
        instrument=instrument, upload=upload, numbers=numbers, shows_personal_data=False, actor=actor, at=at
    )


@cache
def make_key(_whose: str, bits: int = 2048) -> rsa.RSAPrivateKey:
    return rsa.generate_private_key(65537, bits)


def _name(called: str, *more: x509.NameAttribute[Any]) -> x509.Name:
    rfc = x509.NameAttribute(NameOID.X500_UNIQUE_IDENTIFIER, "XEXX010101000", _ASN1Type.PrintableString)
    return x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, called, _ASN1Type.T61String), rfc, *more])


def _issue(subject: x509.Name | None, key: Any, years: tuple[int, int], *, signs: bool = True) -> bytes:
    issuer = _name(
        "AC DE PRUEBA", x509.NameAttribute(NameOID.ORGANIZATION_NAME, "Servicio de Administración Tributaria")
    )
    is_root = subject is None
    made = x509.CertificateBuilder(
        issuer,
        subject or issuer,
        key.public_key(),
        int.from_bytes(b"30001000000300000001"),
        *(datetime(year, 1, 1, 18, tzinfo=UTC) for year in years),
    )
    made = made.add_extension(x509.BasicConstraints(is_root, None), True)
    made = made.add_extension(x509.KeyUsage(signs, signs, False, True, True, is_root, is_root, False, False), False)
    return made.sign(make_key("authority"), hashes.SHA256()).public_bytes(Encoding.DER)


def make_authority() -> bytes:
    return _issue(None, make_key("authority"), (2010, 2090))


@cache
def make_certificate(
    whose: str = "PERSONA UNO", *, years: tuple[int, int] = (2020, 2080), branch: str = "", signs: bool = True
) -> bytes:
    """Make a .cer: its RFC is text where X.520 wants bits, and its Ñ one byte of Latin-1."""
    from asn1crypto.x509 import Certificate
    from cryptography.hazmat.primitives.asymmetric.padding import PKCS1v15

    more = [x509.NameAttribute(NameOID.SERIAL_NUMBER, CURP)]
    more += [x509.NameAttribute(NameOID.ORGANIZATIONAL_UNIT_NAME, branch)] if branch else []
    plain = whose.replace("Ñ", "~")
    der = _issue(_name(plain, *more), make_key(whose), years, signs=signs)
    der = der.replace(plain.encode(), whose.encode("latin-1"))
    seal = make_key("authority").sign(Certificate.load(der)["tbs_certificate"].dump(), PKCS1v15(), hashes.SHA256())
    return der[: -len(seal)] + seal


def verify_all(pdf: bytes) -> list[bool]:
    """Ask pyHanko's own validator, which trusts the authority of these tests, about each signature."""
    from asn1crypto.x509 import Certificate
    from pyhanko.pdf_utils.reader import PdfFileReader
    from pyhanko.sign.validation import validate_pdf_signature
    from pyhanko_certvalidator import ValidationContext

    from tequio.formalities.signing.signer.pades import run_apart

    trusting = ValidationContext(trust_roots=[Certificate.load(make_authority())])
    found = PdfFileReader(BytesIO(pdf)).embedded_signatures
    return run_apart(lambda: [validate_pdf_signature(one, trusting).bottom_line for one in found])


def lock_key(whose: str = "PERSONA UNO", password: bytes = PASSWORD.encode(), *, says_rounds: int = 2048) -> bytes:
    """Make a .key: PKCS #8 in DER, under PBES2 with PBKDF2 and triple DES."""
    from asn1crypto.keys import EncryptedPrivateKeyInfo

    salt, start, filling = b"saltsalt", b"12345678", padding.PKCS7(64).padder()
    plain = filling.update(make_key(whose).private_bytes(Encoding.DER, PrivateFormat.PKCS8, NoEncryption()))
    lock = Cipher(TripleDES(hashlib.pbkdf2_hmac("sha1", password, salt, 2048, 24)), modes.CBC(start)).encryptor()
    derived = {"algorithm": "pbkdf2", "parameters": {"salt": {"specified": salt}, "iteration_count": says_rounds}}
    how = {"key_derivation_func": derived, "encryption_scheme": {"algorithm": "tripledes_3key", "parameters": start}}
    locked = lock.update(plain + filling.finalize()) + lock.finalize()
    told = {"encryption_algorithm": {"algorithm": "pbes2", "parameters": how}, "encrypted_data": locked}
    return EncryptedPrivateKeyInfo(told).dump()
