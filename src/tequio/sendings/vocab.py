"""How long what a browser sent is kept, and the names by which it comes back."""

from __future__ import annotations

from datetime import timedelta

# The hidden field of every form, and the part of an address that names what was kept of one.
FIELD = "sent_once"
PART = "envio"
AGAIN = "sent_again"  # the button that says: do it once more
# Hidden fields that say which state of a thing a form showed. Back brings newer ones beside the same words.
VERSIONS = ("revision", "seen", "shown")

KEPT_FOR = timedelta(days=1)
# Two clicks lie so close together. Only so long does signing in or out count as done already.
TWICE_WITHIN = timedelta(minutes=1)
# The second waits so many seconds for the first. Whoever is at the work says so again every RENEWED_EVERY seconds: a
# server that was silent for longer than SILENT_FOR was stopped.
PATIENCE = 5.0
RENEWED_EVERY = 20.0
SILENT_FOR = timedelta(minutes=2)

BEING_DONE = 0
WAITING = 1  # no answer has these two

MOST_BYTES = 4 * 1024 * 1024  # of one page
MOST_OF_STRANGERS = 300  # pages kept in an hour for all without an account in one network
MOST_WAITING = 100 * 1024 * 1024  # bytes: whoever has so much waiting leaves no other form
