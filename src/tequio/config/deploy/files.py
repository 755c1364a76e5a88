"""Writing the files: from the settings of this installation, and never over what somebody changed in them."""

from __future__ import annotations

import json
import re
import shutil
import subprocess
import sys
from dataclasses import dataclass
from hashlib import sha256
from pathlib import Path
from urllib.parse import urlsplit

from django.conf import settings
from django.db import connection
from django.utils.html import format_html
from django.utils.translation import gettext as _
from django.utils.translation import override

from tequio.config.ops.serving import GRACE
from tequio.kit.policy import Refused

_HERE = Path(__file__).parent
NAMES = ("tequio.service", "tequio-backup.service", "tequio-backup.timer", "tequio.nginx", "tequio.caddy")
_MARK = "# Written by `tequio deploy`, {digest}\n"  # of all that follows: so a change is noticed
_WORD = re.compile(r"\{\{(\w+)\}\}")
_HOST = re.compile(r"[a-z0-9-]+(?:\.[a-z0-9-]+)*", re.IGNORECASE)
_STYLE = "body{font:1.125rem/1.5 system-ui,sans-serif;max-width:36rem;margin:3rem auto;padding:0 1rem}"


@dataclass(frozen=True)
class Service:
    """Who serves this installation on this machine, and where the proxy finds it."""

    user: str = "tequio"
    port: int = 8000


@dataclass(frozen=True)
class Kept:
    """A file that somebody changed, and where the new text stands instead."""

    file: Path
    beside: Path


def write_files(folder: Path, service: Service) -> list[Kept]:
    """Write all files into a folder; return those that somebody had changed, which stay as they are.

    Raises Refused if the installation has no public address yet.
    """
    words = _find_words(service)
    folder.mkdir(parents=True, exist_ok=True)
    return [kept for name in NAMES if (kept := _write_file(folder / name, _fill(name, words)))]


def list_hosts() -> list[str]:
    """Return the names that the certificate must have, that of the public address first."""
    first = urlsplit(settings.BASE_URL).hostname or ""
    others = [one for one in settings.ALLOWED_HOSTS if _HOST.fullmatch(one) and not one.replace(".", "").isdigit()]
    return list(dict.fromkeys([first, *(one for one in others if "." in one)]))


def list_folders() -> list[Path]:
    """Return the folders that the service writes to, each once and none inside another."""
    given = [settings.HOME, settings.FILES_ROOT, settings.LOG_ROOT, settings.KEYS_ROOT, settings.BACKUPS_ROOT]
    if connection.vendor == "sqlite":
        given.append(Path(connection.settings_dict["NAME"]).parent)
    wanted = {Path(one).resolve() for one in given}
    return sorted(one for one in wanted if not wanted & set(one.parents))


def find_closed_folders() -> list[Path]:
    """Return the folders on the way to the program and to its data that no other user may enter."""
    needed = [Path(sys.executable), Path(sys.executable).resolve(), _HERE / "files.py", *list_folders()]
    above = {parent for one in needed for parent in one.parents if parent not in list_folders()}
    # Services have a /tmp of their own, and do not see this one.
    return sorted(one for one in above if one == Path("/tmp") or not one.stat().st_mode & 0o001)  # noqa: S108


def _write_file(file: Path, text: str) -> Kept | None:
    """Write a file, or beside it if somebody changed what stands there."""
    text = _MARK.format(digest=sha256(text.encode()).hexdigest()[:16]) + text
    if not file.exists() or _is_ours(present := file.read_text(encoding="utf-8", errors="replace")):
        file.write_text(text, encoding="utf-8")
        return None
    if present == text:
        return None
    beside = file.with_name(f"{file.name}.new")
    beside.write_text(text, encoding="utf-8")
    return Kept(file, beside)


def _is_ours(text: str) -> bool:
    """Tell whether a text is as we wrote it."""
    _first, _line, rest = text.partition("\n")
    return text == _MARK.format(digest=sha256(rest.encode()).hexdigest()[:16]) + rest


def _fill(name: str, words: dict[str, str]) -> str:
    """Return a file with what is true of this installation in it."""
    text = (_HERE / name).read_text(encoding="utf-8")
    while found := _WORD.search(text):  # the words may hold words
        text = text.replace(found[0], words[found[1]])
    return text


def _find_words(service: Service) -> dict[str, str]:
    address = urlsplit(settings.BASE_URL)
    if address.scheme != "https" or not address.hostname:
        says = _(
            "This site has no public address yet: %(url)s. Set TEQUIO_BASE_URL to the one that begins with https://."
        )
        raise Refused(None, says % {"url": settings.BASE_URL})
    port = address.port or 443
    hosts = list_hosts()
    return {
        "address": settings.BASE_URL,
        "addresses": ", ".join(f"https://{one}{'' if port == 443 else f':{port}'}" for one in hosts),
        "host": address.hostname,
        "hosts": " ".join(hosts),
        "tls_port": str(port),
        "port": str(service.port),
        "user": service.user,
        "environment": _quote_for_systemd(f"TEQUIO_HOME={settings.HOME}"),
        "command": f"{_quote_for_systemd(sys.executable)} -m tequio.config.cli",
        # A folder on another disk may be away, and the site goes on.
        "folders": " ".join(_quote_for_systemd(f"-{one}") for one in list_folders()),
        "protect_home": "read-only"
        if any(map(_is_somebodys, [Path(sys.prefix), Path(sys.base_prefix), *list_folders()]))
        else "yes",
        "stop_seconds": f"{GRACE + 10:.0f}",
        "hardening": (_HERE / "hardening.conf").read_text(encoding="utf-8").strip(),
        "most_bytes": str(settings.BODY_LIMIT),
        "buffers": "\n\t\t".join(_choose_buffers()),
        **_write_pages(),
    }


def _quote_for_systemd(text: str) -> str:
    """Write a word as systemd reads it."""
    text = text.replace("\\", "\\\\").replace('"', '\\"').replace("%", "%%").replace("$", "$$")
    return f'"{text}"' if re.search(r"[\s\"']", text) else text


def _is_somebodys(folder: Path) -> bool:
    """Tell whether a folder is where people keep what is theirs: systemd hides those places."""
    return any(one in (folder, *folder.parents) for one in map(Path, ("/home", "/root", "/run/user")))


def _choose_buffers() -> list[str]:
    """Return how the Caddy of this machine is told to collect requests: the words changed with its version 2.6.4."""
    room = settings.FILES_LIMIT + 1024 * 1024  # in its memory, for each request: longer ones come as they are sent
    # Where it is not installed yet, the printed steps bring apt's.
    command = ["caddy", "version"] if shutil.which("caddy") else ["apt-cache", "policy", "caddy"]
    told = shutil.which(command[0]) and subprocess.run(command, capture_output=True, text=True)  # noqa: S603
    found = re.search(r"(\d+)\.(\d+)\.(\d+)", told.stdout) if told else None
    if found and tuple(map(int, found.groups())) < (2, 6, 4):
        return ["buffer_requests", f"max_buffer_size {room}"]
    return [f"request_buffers {room}"]


def _write_pages() -> dict[str, str]:
    """Write what visitors read while the site itself cannot answer, in its language."""
    with override(settings.LANGUAGE_CODE):
        limit = {"limit": settings.FILES_LIMIT // (1024 * 1024)}
        large = _("A file may have %(limit)d MB at most. Go back and send fewer files at once, or divide a large one.")
        long = _("One request carries at most %(limit)d MB. Send a larger file by pieces (tus), none larger than that.")
        problem = {"type": "about:blank", "title": "Content Too Large", "status": 413}
        return {
            "too_long": json.dumps(
                problem | {"detail": long % {"limit": settings.BODY_LIMIT // (1024 * 1024)}}, ensure_ascii=False
            ),
            "too_large": _write_page(_("What you sent is too large"), large % limit),
            "away": _write_page(_("The site is being started"), _("Wait a minute, and load this page again.")),
        }


def _write_page(title: str, advice: str) -> str:
    return format_html(
        '<!doctype html><html lang="{}"><meta charset="utf-8"><meta name="viewport" content="width=device-width">'
        "<title>{}</title><style>{}</style><h1>{}</h1><p>{}</p></html>",
        settings.LANGUAGE_CODE,
        title,
        _STYLE,
        title,
        advice,
    )
