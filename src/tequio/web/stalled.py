"""Hanging up on clients that have stopped reading.

The web server has no time limit for sending, and lends no socket: a thread waits in it until its connection ends. But
the sockets are this process's own, and Linux says of each what it has yet to send, and when it last sent any (tcp(7)).
"""

from __future__ import annotations

import os
import socket
import struct
from collections.abc import Iterator
from contextlib import suppress

# Of `struct tcp_info` in linux/tcp.h: tcpi_state, tcpi_last_data_sent (milliseconds ago), tcpi_notsent_bytes.
_INFO = struct.Struct("=B43xI96xI")
_LISTENING = 10


def hang_up_on_stalled(seconds: float) -> int:
    """End the connections to this process whose client has taken nothing of its answer for so long; return how many."""
    ended = 0
    for one, quiet in _list_unfinished():
        if quiet >= seconds * 1000:
            with suppress(OSError):
                one.shutdown(socket.SHUT_RDWR)
                ended += 1
    return ended


def count_unfinished() -> int:
    """Return how many connections to this process have yet to send something of their answer."""
    return sum(1 for _one in _list_unfinished())


def _list_unfinished() -> Iterator[tuple[socket.socket, int]]:
    """Lend each of those, with the milliseconds since it last sent any."""
    served = {port for _one, port, state, *_more in _list_sockets() if state == _LISTENING}
    for one, port, state, quiet, unsent in _list_sockets():
        if port in served and state != _LISTENING and unsent:
            yield one, quiet


def _list_sockets() -> Iterator[tuple[socket.socket, int, int, int, int]]:
    """Lend each TCP socket of this process, with its own port and its `_INFO`; none where there is no Linux."""
    with suppress(FileNotFoundError):
        for name in os.listdir("/proc/self/fd"):
            with suppress(OSError, struct.error):
                # Borrowed and never copied: to close a copy of what has become SQLite's file would end its locks.
                one = socket.socket(fileno=int(name))
                try:
                    state, quiet, unsent = _INFO.unpack(one.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, _INFO.size))
                    yield one, one.getsockname()[1], state, quiet, unsent
                finally:
                    one.detach()
