"""Which build of the program this is, whatever it calls itself."""

from __future__ import annotations

import os
from functools import cache
from hashlib import sha256

import tequio


@cache
def identify_build() -> str:
    """Return the hash of every file of the program: each process reads them once."""
    home = tequio.__path__[0]
    found = sha256()
    for folder, inner, names in os.walk(home):
        inner[:] = sorted(set(inner) - {"tests", "__pycache__"})
        for name in sorted(one for one in names if os.path.isfile(os.path.join(folder, one))):
            with open(os.path.join(folder, name), "rb") as file:
                content = file.read()
            found.update(f"{folder.removeprefix(home)}/{name} {len(content)} ".encode() + content)
    return found.hexdigest()
