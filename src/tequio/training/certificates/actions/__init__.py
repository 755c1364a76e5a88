"""Every change of a certificate."""

from tequio.training.certificates.actions.issuing import (
    correct_certificate,
    erase_holders,
    follow_holder,
    issue_certificates,
    revoke_certificate,
)
