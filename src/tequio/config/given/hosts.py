"""TEQUIO_BASE_URL and TEQUIO_HOSTS: the site's public address, the names that it answers to, the name of its log."""

from __future__ import annotations

from urllib.parse import urlsplit

from tequio.kit import address

# Probes on this machine ask by these names, whatever the public one is.
HERE = ("127.0.0.1", "localhost", "[::1]")
UNNAMED = "http://127.0.0.1:8000"


def read_site(given: str) -> str:
    """Return the address that mails lead to. What nobody can read counts as none: `tequio doctor` tells of it."""
    return address.find_site(given) or UNNAMED


def reach_host(listening: str) -> str:
    """Return the address at which this machine reaches a server that listens on another, maybe on all."""
    return "127.0.0.1" if listening in ("0.0.0.0", "::") else listening  # noqa: S104


def name_local_site(listening: str, port: int) -> str:
    """Return where a person on this machine opens such a server."""
    host = reach_host(listening)
    return f"http://{f'[{host}]' if ':' in host else host}:{port}"


def list_hosts(site: str, more: str = "") -> list[str]:
    """Return the host names that are answered: the site's own, those that are added with commas, this machine's."""
    added = [one.strip().lower() for one in more.split(",")]
    names = [one if one.startswith(("*", ".")) else find_host(one) for one in (site, *added)]
    return list(dict.fromkeys([*filter(None, names), *HERE]))


def find_host(place: str) -> str:
    """Return the host of an address as Django knows it: without its port; "" if there is none."""
    name = urlsplit(address.find_site(place)).hostname or ""
    return f"[{name}]" if ":" in name else name


def name_log(site: str, *, is_trial: bool) -> str:
    """Return what the public log is called for ever once it opens; "" while the site has no name that lasts."""
    host = site.partition("://")[2]
    return f"{host}/bitacora" if is_trial or address.is_lasting(host) else ""
