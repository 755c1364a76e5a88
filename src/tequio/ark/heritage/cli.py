"""What the command line asks of a site that goes on from an ark."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from urllib.parse import unquote, urlsplit

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.ark import names
from tequio.ark.heritage import actions
from tequio.ark.heritage.imports import rows
from tequio.ark.heritage.queries.relics import find_relic, list_continuations, list_relics
from tequio.ark.imports.bag import open_bag
from tequio.ark.imports.verifying import Verified, verify_ark
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.kit.event import Proof
from tequio.kit.policy import Refused
from tequio.tlog.policy import Policy

_RULES = {
    "nginx": "location ^~ {path} {{ return 301 {site}$request_uri; }}",
    "apache": "Redirect permanent {path} {site}{path}",
    "caddy": "redir {path}* {site}{{uri}} permanent",
}
read_checkpoints = rows.read_checkpoints


@contextmanager
def open_verified(path: Path, trusted: Policy | None) -> Iterator[tuple[Verified, list[str]]]:
    """Lend an ark that holds, and the verifier's report. Raises Refused with that report."""
    with ExitStack() as stack:
        try:
            bag = stack.enter_context(open_bag(path))
        except ValueError as error:
            raise Refused(None, _("The ark cannot be read: %(why)s.") % {"why": error}) from error
        report, ark = verify_ark(bag, trusted)
        if ark is None:
            raise Refused(None, "\n".join([_("Nothing was made."), *report.lines(translation)]))
        yield ark, report.lines(translation)


def cite_ark(ark: Verified) -> Proof:
    """Return what a fact cites an ark by: its manifest."""
    return Proof(ark.seal.data["manifest"], ark.bag.sizes[names.MANIFEST], "text/plain")


def write_redirects(server: str, *, whole_site: bool) -> str:
    """Return the rule by which the old server leads here."""
    if server not in _RULES:
        raise Refused(None, _("Choose one of these: %(choices)s.") % {"choices": ", ".join(_RULES)})
    if (last := list_continuations().first()) is None:
        raise Refused(None, _("This site does not go on from an ark."))
    return _RULES[server].format(path="/" if whole_site else f"/{last.jurisdiction.slug}/", site=settings.BASE_URL)


def erase_address(address: str, basis: str) -> int:
    """Erase what the ark held at an address; return at how many it answered."""
    path = unquote(urlsplit(address).path)
    relic = find_relic(path) or list_relics().filter(public_id=path.rstrip("/").rpartition("/")[2]).first()
    if relic is None:
        raise Refused(None, _("Nothing of the ark is kept at this address."))
    return actions.erase_relic(relic=relic, basis=basis, actor=SYSTEM, at=now())
