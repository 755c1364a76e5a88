"""How an ark stands, what it leaves out, and what outdates it."""

from __future__ import annotations

from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _


class Stage(TextChoices):
    """How far the ark that a place offers is."""

    PROMISED = "promised", _("The copy is written when somebody first asks for it")
    WRITING = "writing", _("The copy is being written")
    READY = "ready", _("The copy is ready")
    FAILED = "failed", _("The copy could not be written")
    OUTDATED = "outdated", _("The last copy is no longer offered: something was erased or withdrawn since")
    RETIRED = "retired", _("The last copy is no longer offered")


class Omission(TextChoices):
    """Why an address that some page names is not in an ark."""

    SERVER = "needs-server", _("Forms, accounts, feeds and tools that need a server")
    FILTER = "filter", _("Other orders and filters of lists that are here whole")
    REPEATED = "repeated", _("Packages of what is here already")
    ELSEWHERE = "elsewhere", _("Pages of other governments, or of the whole site")
    CLOSED = "not-public", _("What the site did not show to everybody that day")
    FAILED = "failed", _("What the site failed to deliver")


PAGING = frozenset({"page", "antes"})
NEVER_ASKED = frozenset({"sort", "order", "orden", "next", "q", "sql"})
# Addresses by their names. Whatever else stands below the place's own address is taken.
SEARCHES = frozenset({"portal:search", "portal:search_place"})
OF_RECORD = frozenset({"record:feed", "record:csv", "record:ndjson"})  # narrowed to the place
OF_SITE = OF_RECORD | {
    "files:public_copy", "plans:dictionary", "plans:dictionary_csv", "plans:text", "record:checkpoint", "record:entry",
    "record:entry-proof", "record:fields", "record:find", "record:history", "record:history-ndjson", "record:leaf",
    "record:log", "record:proven", "web:accent", "web:accessibility", "web:contact", "web:glossary", "web:privacy",
}  # fmt: skip
OF_OTHERS = "observatory"  # the room that tells of other places, each of which has an ark of its own
UNFILTERED = frozenset({"catalogue:explore", "catalogue:datasets", "catalogue:map", "contributions:thread"})
REPEATING = frozenset(
    {
        "record:bundle",
        "record:entry-bundle",
        "copies:archive",
        "ark:download",
        "reports:partnership_file",
        "reports:evidence",
    }
)
TOLD_IN_FRONT = frozenset({"ark:ark", "portal:data", "record:bundle", "record:entry-bundle"})
SERVED = SEARCHES | {
    "account_login", "account_signup", "ark:ark", "catalogue:answer", "catalogue:connect", "catalogue:take_answer",
    "contributions:report_error", "lab:ask", "lab:book_space", "lab:choose_data", "lab:make_chart", "lab:rerun_story",
    "catalogue:row", "notices:follow", "portal:share", "record:atom", "record:history-atom", "training:verify",
    "web:plain",
}  # fmt: skip

# An event with one of these in its name outdates an ark, also one of a room that is yet to be built…
TAKING_BACK = ("eras", "withdr", "hidden", "removed", "forgotten", "revoked", "taken-back", "copy-unlisted")
# …unless what it takes was never shown to everybody.
NEVER_SHOWN = frozenset({
    "catalogue.token-revoked", "consultations.supporters-forgotten", "contributions.address-forgotten",
    "contributions.error-erased", "people.person-erased", "people.registration-erased",
    "contributions.workbook-forgotten", "gatherings.names-erased", "notices.readers-forgotten",
    "outreach.messages-erased", "people.held-words-erased", "people.invitation-withdrawn",
    "people.second-steps-removed", "people.unlisted-removed", "training.invitees-erased",
})  # fmt: skip
# These may narrow what is shown of a file: they outdate the arks that hold it.
OF_FILES = frozenset({"files.copy-renewed", "files.file-forgotten", "files.file-screened", "files.sharing-decided"})
# These outdate no ark that was written before the contribution came: spam is hidden every day, and anybody can erase.
OF_CONTRIBUTIONS = frozenset(f"contributions.contribution-{how}" for how in ("edited", "erased", "hidden"))
MOST_A_DAY = 3  # arks of a place in 24 hours, after which only its coordination has another written
