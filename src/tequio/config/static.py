"""How style sheets and scripts are collected: named by their content, with a compressed copy beside each."""

from __future__ import annotations

from typing import Any

from whitenoise.compress import Compressor
from whitenoise.storage import CompressedManifestStaticFilesStorage


class Storage(CompressedManifestStaticFilesStorage):  # type: ignore[misc]
    """Compresses with gzip alone, also where the tools that cut our fonts brought Brotli, which takes many seconds."""

    def create_compressor(self, **kwargs: Any) -> Compressor:
        """Return what writes the compressed copies."""
        return Compressor(use_brotli=False, **kwargs)
