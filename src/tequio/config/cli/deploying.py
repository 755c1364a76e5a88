"""Handing an installation to the machine that runs it."""

from __future__ import annotations

import os
import sys
from pathlib import Path
from shlex import join, quote
from typing import Annotated

import typer

from tequio.config.cli.frame import Port, _, command, complain, require_ready

# What a shell may say for itself: the rest of its settings is the installation's.
_OF_THE_SHELL = frozenset({"TEQUIO_HOME", "TEQUIO_LOG", "TEQUIO_DEBUG"})
_FOLDERS = frozenset({"TEQUIO_FILES", "TEQUIO_LOG_ROOT", "TEQUIO_KEYS", "TEQUIO_BACKUPS"})


@command(_("Write the files for systemd and a proxy. Says how to install them."))
def deploy(
    folder: Annotated[Path, typer.Argument(help=_("Where to write the files, such as ./deploy."))],
    port: Port = 8000,
    user: Annotated[str, typer.Option(help=_("Account of this machine that will run the site."))] = "tequio",
) -> None:
    given = {name: value for name, value in os.environ.items() if name.startswith(("TEQUIO_", "DATABASE_URL"))}
    require_ready()
    from django.conf import settings

    from tequio.config.deploy import files

    changed = files.write_files(folder, files.Service(user, port))
    _keep_settings(given)
    typer.echo(_("Written to %(folder)s: %(files)s") % {"folder": folder, "files": ", ".join(files.NAMES)})
    for one in changed:
        says = _("%(file)s stays as somebody changed it. The new one is %(new)s: compare them.")
        complain(says % {"file": one.file, "new": one.beside.name})
    for closed in files.find_closed_folders():
        says = _(
            "The account %(user)s may not enter %(folder)s, where the program, its Python or its data are. "
            "Install them anew in a folder such as /srv."
        )
        complain(says % {"user": user, "folder": closed})
    typer.echo(_describe_steps(folder.resolve(), user, str(settings.HOME), files.list_folders(), files.list_hosts()))


def _keep_settings(given: dict[str, str]) -> None:
    """Keep in the installation the settings that only this shell knows: the service will not have them."""
    from django.conf import settings

    from tequio.config.given import kept

    home = Path(settings.HOME)
    here = {name: str(Path(value).resolve()) if _is_folder(name, value) else value for name, value in given.items()}
    present = kept.read_settings(home)
    new = {name: value for name, value in here.items() if name not in _OF_THE_SHELL and present.get(name, "") != value}
    if new:
        kept.keep_settings(home, new)
        os.chown(home / kept.FILE, home.stat().st_uid, home.stat().st_gid)  # root may type this for another account
        says = _("%(file)s keeps what only this shell knew: %(names)s")
        typer.echo(says % {"file": home / kept.FILE, "names": ", ".join(sorted(new))})


def _is_folder(name: str, value: str) -> bool:
    return name in _FOLDERS and bool(value) and "://" not in value


def _describe_steps(folder: Path, user: str, home: str, owned: list[Path], hosts: list[str]) -> str:
    """Say what whoever administers the machine types."""
    here, data = quote(str(folder)), join(map(str, owned))
    tequio = join([sys.executable, "-m", "tequio.config.cli"])
    steps = {
        _("As root, with the site stopped:"): [
            f"id {user} || useradd --system --home-dir {quote(home)} --shell /usr/sbin/nologin {user}",
            f"mkdir -p {data} && chown -R {user}: {data}",
            f"cp -b {here}/tequio*.service {here}/tequio*.timer /etc/systemd/system/",
            "systemctl daemon-reload && systemctl enable --now tequio.service tequio-backup.timer",
        ],
        _("Then nginx:"): [
            "apt install nginx certbot",
            f"certbot certonly --webroot -w /var/www/html -d {','.join(hosts)} --deploy-hook 'systemctl reload nginx'",
            f"cp -b {here}/tequio.nginx /etc/nginx/sites-available/tequio",
            "ln -sf ../sites-available/tequio /etc/nginx/sites-enabled/ && nginx -t && systemctl reload nginx",
        ],
        _("Or Caddy instead, which gets its certificate by itself:"): [
            f"apt install caddy && install -b -m 644 {here}/tequio.caddy /etc/caddy/",  # Caddy is not root
            "grep -q tequio.caddy /etc/caddy/Caddyfile || echo 'import tequio.caddy' >> /etc/caddy/Caddyfile",
            "systemctl reload caddy",
        ],
        _("From now on, look after the site as that account:"): [
            f"runuser -u {user} -- env TEQUIO_HOME={quote(home)} {tequio} doctor",
        ],
    }
    return "\n".join(f"\n{title}\n  " + "\n  ".join(lines) for title, lines in steps.items())
