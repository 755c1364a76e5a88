"""The code blocks of the README and the operator's pages, so that tests run what the pages say."""

from __future__ import annotations

import re

from markdown_it import MarkdownIt

from tests.cli.installation import ROOT

# A name for each block, in the order of its page. test_operator_pages.py must run all but those of NOT_COMMANDS.
NAMES = {
    "README.md": ("apt", "install", "start", "make"),
    "docs/operating.md": ("python", "server", "found", "extra", "shell", "cron", "redeploy"),
    "docs/upgrading.md": ("upgrade", "doctor", "downgrade"),
    "docs/scaling.md": ("settings", "upstream"),
    "docs/testigo.md": ("witness-new", "witness-watch"),
    "docs/ark.md": ("ark-write",),
    "docs/arca.md": ("ark-verify",),
    "docs/continuar.md": ("ark-continue", "ark-redirects", "ark-erase"),
    "docs/observatorio.md": ("sites", "observatory"),
    "docs/languages.md": ("language",),
    "docs/difusion.md": ("postfix", "fetchmail"),
}
NOT_COMMANDS = {
    "settings": "a settings.env that names other machines; test_two_machines.py runs such a site",
    "upstream": "a line for nginx that names other machines",
    "sites": "a sample CSV",
}


def read_blocks(page: str) -> list[str]:
    """Return the fenced and the indented blocks of a page."""
    tokens = MarkdownIt().parse((ROOT / page).read_text(encoding="utf-8"))
    return [token.content.strip() for token in tokens if token.type in ("fence", "code_block")]


def strip_comments(block: str) -> str:
    return re.sub(r" +# .*", "", block)


def name_blocks(*pages: str) -> dict[str, str]:
    """Return the command blocks of some pages by name, without their comments."""
    named = (pair for page in pages for pair in zip(NAMES[page], read_blocks(page), strict=True))
    return {name: strip_comments(block) for name, block in named if name not in NOT_COMMANDS}
