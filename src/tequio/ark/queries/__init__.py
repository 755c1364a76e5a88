"""What is read of arks, and for them."""

from tequio.ark.queries.cargo import cargo

__all__ = ["cargo"]
