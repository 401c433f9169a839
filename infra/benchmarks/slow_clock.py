"""A clock that programs share with this one, and that can be slowed while they run."""

import struct
import time
from pathlib import Path

from native import compiled, shared_page

INDEX = struct.Struct("q")
SEGMENT = struct.Struct("qqd")
# A change is announced this early, so that no program sees its clock go back.
NOTICE_NANOS = 100_000_000


class SlowClock:
    """Programs that have `environment` follow it. slow_clock.c reads the segments."""

    def __init__(self, folder: Path) -> None:
        library = compiled("slow_clock.c", folder / "slow_clock.so", "-shared", "-fPIC")
        self.environment = {"LD_PRELOAD": str(library), "SLOW_CLOCK": str(folder / "clock")}
        self._page = shared_page(folder / "clock")
        self._index, self._start, self._lag, self.factor = 0, 0, 0, 1.0
        self._publish()

    def now(self) -> float:
        real = time.monotonic_ns()
        return (real - self._lag_at(real)) / 1e9

    def slow_down(self, factor: float) -> None:
        start = time.monotonic_ns() + NOTICE_NANOS
        self._start, self._lag, self.factor = start, self._lag_at(start), factor
        self._index += 1
        self._publish()
        time.sleep(NOTICE_NANOS / 1e9)

    def _lag_at(self, real: int) -> int:
        return self._lag + int((real - self._start) * (1 - 1 / self.factor))

    def _publish(self) -> None:
        offset = INDEX.size + self._index * SEGMENT.size
        SEGMENT.pack_into(self._page, offset, self._start, self._lag, self.factor)
        self._page[: INDEX.size] = INDEX.pack(self._index)
