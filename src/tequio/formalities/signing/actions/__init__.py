"""Every change of what is signed."""

from tequio.formalities.signing.actions.scans import correct_sheet, draft_scan, take_scan
from tequio.formalities.signing.actions.sheets import (
    add_scan,
    freeze_instrument,
    note_unsigned,
    publish_instrument,
    sign_in_platform,
    sign_with_key,
    take_signed_pdf,
    void_instrument,
)
