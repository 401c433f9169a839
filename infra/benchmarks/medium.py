"""The network of the simulated computers: one queue for all bytes, in both directions."""

import struct
import subprocess
from contextlib import ExitStack
from pathlib import Path
from typing import NamedTuple

from native import compiled, shared_page

LINK = struct.Struct("4d")
PORT = struct.Struct("3q")
DELAY_NANOS = (7e6, 13e6)
QUEUE_NANOS = 100e6
MIN_QUEUE_BYTES = 100_000


class Traffic(NamedTuple):
    """Bytes of frames, with all headers."""

    sent: int
    received: int


class Medium:
    """Controls medium.c. It begins as a cable, and its ports count from 1."""

    def __init__(self, folder: Path, namespaces: list[str], cleanup: ExitStack) -> None:
        self._page = shared_page(folder / "link")
        self.set_link(None)
        # A relay that waited for a core would add to the delay.
        command = ["nice", "-n", "-20", str(compiled("medium.c", folder / "medium"))]
        command += [str(folder / "link"), *(f"/run/netns/{name}" for name in namespaces)]
        relay = subprocess.Popen(command, stdin=subprocess.PIPE, start_new_session=True)
        cleanup.enter_context(relay)

    def set_link(self, megabits: float | None, factor: float = 1) -> None:
        """None is a cable, without a limit or a delay."""
        times = [0, 0, 0, float("inf")]
        if megabits:
            per_byte = 8000 / megabits
            times = [per_byte, *DELAY_NANOS, max(QUEUE_NANOS, MIN_QUEUE_BYTES * per_byte)]
        self._page[: LINK.size] = LINK.pack(*(factor * nanos for nanos in times))

    def set_lost(self, port: int, lost: bool) -> None:
        """The packets of a lost computer vanish, and nothing tells it so."""
        struct.pack_into("q", self._page, _offset(port), lost)

    def traffic(self, port: int) -> Traffic:
        return Traffic(*PORT.unpack_from(self._page, _offset(port))[1:])


def _offset(port: int) -> int:
    return LINK.size + (port - 1) * PORT.size
