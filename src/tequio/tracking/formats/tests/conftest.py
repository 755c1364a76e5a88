"""The tests of this subject's pages start from what those of its room start from."""

from tequio.tracking.tests.conftest import client_of, story, that_day

__all__ = ["client_of", "story", "that_day"]
