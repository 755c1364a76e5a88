"""Arks for tests: a log to seal them in, a short walk, and what must hold of every ark's pages."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import pytest
from django.db import transaction
from django.test import override_settings

from tequio.ark.exports import bounds, data, pages
from tequio.ark.vocab import Omission
from tequio.kit import clock
from tequio.record import queries as record

AT = datetime(2023, 6, 12, 15, 0, tzinfo=UTC)


def own_log(folder: Path) -> override_settings:
    """Give the site a log in a folder."""
    folders = {"LOG_ROOT": folder / "log", "KEYS_ROOT": folder / "keys"}
    return override_settings(BASE_URL="http://testserver", LOG_ORIGIN="log.example/bitacora", **folders)


@contextmanager
def passing_site(folder: Path, blocker: Any) -> Iterator[None]:
    """Lend a site of which only what is written to the folder stays."""
    store = override_settings(FILES_ROOT=folder / "files")
    with blocker.unblock(), own_log(folder), store, clock.frozen(AT), transaction.atomic():
        yield
        transaction.set_rollback(True)
    record.forget_site()


def walk_little(monkeypatch: pytest.MonkeyPatch, *views: str) -> None:
    """Let an ark take only the front page of its place, and the addresses of some names."""
    judge = bounds.judge_address

    def judge_narrowly(address: str, page: str, place: Any) -> Omission | None:
        is_wanted = bounds.name_view(address) in ("", "portal:place", *views)
        return judge(address, page, place) if is_wanted else Omission.ELSEWHERE

    monkeypatch.setattr(bounds, "judge_address", judge_narrowly)
    monkeypatch.setattr(data, "pack_lists", lambda _walk: None)
    monkeypatch.setattr(data, "pack_tables", lambda _walk, _at: None)


def find_flaws(ark: Path) -> Iterator[str]:
    """Name each link that leads nowhere, and whatever would ask a server."""
    for path in (ark / "index.html", *ark.glob("data/indice/*.html"), *ark.glob("data/p/*/*.html")):
        tree = pages.read_page(path.read_bytes())
        for one, _word, link in pages.find_links(tree):
            target = os.path.normpath(path.parent / urlsplit(link).path)
            is_here = target.startswith(str(ark)) and os.path.isfile(target)
            if not (one.tag == "a" if urlsplit(link).scheme else is_here):
                yield f"{path.name}: {link}"
        if not tree.xpath("//*[@id='ark-banner']"):
            yield f"{path.name}: no banner"
        if path.parent.parent.name == "p":
            yield from (f"{path.name}: {one.tag}" for one in tree.xpath("//form|//script|//input[@type='hidden']"))


def find_words(ark: Path, words: list[str]) -> set[str]:
    """Return those of some words that stand in any file."""
    contents = (path.read_bytes() for path in ark.rglob("*") if path.is_file())
    return {word for content in contents for word in words if word.encode() in content}


def follow_readme(ark: Path) -> list[str]:
    """Paste the commands of an ark's LEEME.txt into a shell, and return the lines that they print."""
    typed = "\n".join(line for line in (ark / "LEEME.txt").read_text().splitlines() if line.startswith("    "))
    return subprocess.run(["sh", "-c", typed], cwd=ark, capture_output=True, text=True, check=False).stdout.splitlines()
