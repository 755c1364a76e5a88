"""Making and verifying PAdES signatures (B-B) with pyHanko. Nothing here asks the network."""

from __future__ import annotations

import logging
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from io import BytesIO
from pathlib import Path
from typing import Any

from asn1crypto import keys as asn1_keys
from asn1crypto import x509
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat
from django.conf import settings
from django.utils.translation import gettext as _
from django.views.decorators.debug import sensitive_variables
from pyhanko.pdf_utils.generic import NameObject
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter
from pyhanko.pdf_utils.reader import PdfFileReader
from pyhanko.sign import fields, signers, validation
from pyhanko.sign.validation.settings import KeyUsageConstraints
from pyhanko.sign.validation.status import SignatureCoverageLevel
from pyhanko_certvalidator import ValidationContext
from pyhanko_certvalidator.registry import SimpleCertificateStore

from tequio.formalities.signing.signer import Checked, Credential, keys
from tequio.formalities.signing.vocab import LONGEST_LINE
from tequio.kit.policy import Refused

# It warns of every certificate that it does not trust with the whole subject: RFC, CURP and mail.
for _name in ("pyhanko", "pyhanko_certvalidator"):
    logging.getLogger(_name).setLevel(logging.CRITICAL + 1)

_HASHES = frozenset({"sha256", "sha384", "sha512"})
_FOR_SIGNING = KeyUsageConstraints(key_usage={"digital_signature", "non_repudiation"})


class _Writer(IncrementalPdfFileWriter):
    """Appends to a PDF and leaves its metadata alone: written anew, they no longer pass as PDF/A."""

    def _update_meta(self) -> None:
        """Write nothing."""


@sensitive_variables()
def sign_pdf(pdf: bytes, credential: Credential, *, number: int, title: str) -> bytes:
    """Append a signature that draws nothing. Its box lies beside the page, where PDF/UA asks for no tag."""
    opened = credential.key.private_bytes(Encoding.DER, PrivateFormat.PKCS8, NoEncryption())
    chain = SimpleCertificateStore()  # type: ignore[no-untyped-call]
    chain.register_multiple(map(x509.Certificate.load, credential.chain))
    signer = signers.SimpleSigner(
        signing_cert=x509.Certificate.load(credential.certificate),
        signing_key=asn1_keys.PrivateKeyInfo.load(opened),
        cert_registry=chain,
    )
    writer = _Writer(BytesIO(pdf if pdf.endswith(b"\n") else pdf + b"\n"))  # PDF/A: each object begins a line
    taken, name = {one[0] for one in fields.enumerate_sig_fields(writer)}, f"Firma{number}"
    if not taken:
        _order_tabs(writer)
    while name in taken:
        name += "b"
    beside = fields.InvisSigSettings(box_out_of_bounds=True)
    box = fields.SigFieldSpec(name, readable_field_name=title, invis_sig_settings=beside)
    told = signers.PdfSignatureMetadata(
        field_name=name, md_algorithm="sha256", subfilter=fields.SigSeedSubFilter.PADES, reason=title
    )
    signed = BytesIO()
    run_apart(lambda: signers.sign_pdf(writer, told, signer, new_field_spec=box, output=signed))
    return signed.getvalue()


def verify_field(pdf: bytes, name: str, *, at: datetime) -> Checked:
    """Verify the signature in a field: it must cover the whole file, with a certificate that may sign now."""
    context = ValidationContext(trust_roots=read_trusted(), moment=at, allow_fetching=False)
    try:
        (found,) = (one for one in PdfFileReader(BytesIO(pdf)).embedded_regular_signatures if one.field_name == name)
        certificate = found.signer_cert
        keys.check_certificate(certificate, "upload", at=at)
        status = run_apart(
            lambda: validation.validate_pdf_signature(found, context, skip_diff=True, key_usage_settings=_FOR_SIGNING)
        )
    except Refused:
        raise
    except Exception as error:  # a stranger's bytes, in three parsers
        raise Refused("upload", _("The signature in this PDF cannot be read. Sign it again, as PAdES.")) from error
    if not (status.intact and status.valid):
        raise Refused("upload", _("The signature does not match this PDF: something changed after it was signed."))
    if status.coverage != SignatureCoverageLevel.ENTIRE_FILE:
        raise Refused("upload", _("Something was added after the signature. Send the PDF just as it was signed."))
    if not {found.md_algorithm, found.external_md_algorithm} <= _HASHES:
        raise Refused(
            "upload", _("The signature uses an algorithm that is no longer safe. Sign it again, with SHA-256.")
        )
    holder, issuer = (keys.name_party(one)[:LONGEST_LINE] for one in (certificate.subject, certificate.issuer))
    return Checked(holder, issuer, _write_serial(certificate.serial_number), certificate.sha256.hex(), status.trusted)


def run_apart[T](work: Callable[[], T]) -> T:
    """Call pyHanko in a thread of its own: it starts an event loop, and the caller's thread may have one."""
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(work).result()


def read_trusted() -> list[x509.Certificate]:
    """Return the certificates of the authorities that whoever runs this site trusts. It comes with none."""
    files = sorted(one for one in Path(settings.TRUST_ROOT).glob("*") if one.is_file())
    return [one for file in files for one in keys.read_certificates(file.read_bytes())]


def _order_tabs(writer: Any) -> None:
    """Say that the first page is tabbed through by its structure: PDF/UA asks it of any page with a field."""
    page = writer.find_page_for_modification(0)[0]
    page.get_object()[NameObject("/Tabs")] = NameObject("/S")
    writer.mark_update(page)


def _write_serial(number: int) -> str:
    """Write a serial number in hex; SAT's as the twenty digits that its bytes spell."""
    spelled = abs(number).to_bytes((number.bit_length() + 7) // 8)
    return (spelled.decode() if len(spelled) == 20 and spelled.isdigit() else spelled.hex())[:64]
