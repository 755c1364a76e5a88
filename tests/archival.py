"""What an independent validator finds in a PDF, less its one false alarm."""

from __future__ import annotations

from io import BytesIO

import page
import pikepdf

# It takes the last byte of a stream that happens to end in CR for a part of the line end; veraPDF does not.
_MISCOUNTED = "a stream /Length does not match its raw content length"


def find_faults(pdf: bytes, profile: page.ValidationProfile) -> list[str]:
    """Return the faults of a PDF by a profile; of the length of such a stream, qpdf is asked instead."""
    faults = [one.message for one in page.validate_pdf_bytes(pdf, profile=profile).failures]
    with pikepdf.open(BytesIO(pdf)) as opened:
        if any(isinstance(one, pikepdf.Stream) and one.read_raw_bytes().endswith(b"\r") for one in opened.objects):
            return [one for one in faults if one != _MISCOUNTED] + opened.check_pdf_syntax()
    return faults
