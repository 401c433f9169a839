"""Moves what a script reports from memory into its spool."""

import json
import threading
import time
from collections import deque
from collections.abc import Callable, Iterator
from itertools import islice
from typing import Any

from ..rest import Json
from . import values
from .messages import Messages, background
from .spool import Spool

Point = tuple[int, float, dict[Any, float | values.Pending]]
"""The step, the time in seconds, and the values."""

_INTERVAL_SECONDS = 0.25
_MOST_WAITING = 200_000
_BATCH_BYTES = 399_000
# One more than the master takes, so that it says what it has left out or shortened.
_NAME_LENGTH, _SETTING_LENGTH, _SETTINGS = 251, 501, 501
# So many fit into a batch even if each character is escaped.
_VALUES_AT_ONCE, _SETTINGS_AT_ONCE = 100, 40

_encode = json.JSONEncoder(separators=(",", ":")).encode


class Recorder:
    """Has a thread of its own, so that neither a GPU, the disk nor the network holds up `add`."""

    def __init__(self, spool: Spool, messages: Messages, written: Callable[[], None]) -> None:
        self._spool = spool
        self._messages = messages
        self._written = written
        self._waiting: deque[Point | Json] = deque()
        self._unwritten: deque[str] = deque()
        self._closing = threading.Event()
        self._end: Json = {}
        self._deadline = 0.0
        self._taken = 0
        self._thread = background("recorder", self._record)

    def add(self, item: Point | Json) -> None:
        """Takes a point, or the fields of a batch of their own."""
        if len(self._waiting) < _MOST_WAITING:
            self._waiting.append(item)
        else:
            self._messages.say("Points come faster than they can be written, so some are left out.")

    def add_settings(self, settings: dict[str, str]) -> None:
        rest = (
            (values.text(name, _NAME_LENGTH), values.text(value, _SETTING_LENGTH))
            for name, value in islice(settings.items(), _SETTINGS)
        )
        while some := dict(islice(rest, _SETTINGS_AT_ONCE)):
            self.add({"config": some})

    def close(self, end: Json, patience: float, seconds: float) -> None:
        """The end follows the last batch, unless the disk stays full for `patience` seconds."""
        self._end, self._deadline = end, time.monotonic() + min(patience, seconds / 2)
        self._closing.set()
        self._thread.join(seconds)
        if lost := self._taken + len(self._waiting):
            what = f"up to {lost} of its last points, settings and samples of the network"
            self._messages.say(f"The run lacks {what}, which could not be written.", "lost")
        self._spool.end = end
        self._written()

    def _record(self) -> None:
        while True:
            closing = self._closing.wait(_INTERVAL_SECONDS)
            try:
                self._write()
                if closing:
                    self._spool.write("end", self._end)
            except OSError as error:
                self._messages.say(f"Points cannot be written to the disk: {error}", "disk")
                if closing and time.monotonic() < self._deadline:
                    time.sleep(_INTERVAL_SECONDS)
                    continue
            self._written()
            if closing:
                return

    def _write(self) -> None:
        """While the disk is full, points stay in memory."""
        self._flush()
        self._unwritten.extend(self._batches())
        self._flush()

    def _flush(self) -> None:
        while self._unwritten:
            self._spool.append(self._unwritten[0])
            self._unwritten.popleft()
        self._taken = 0

    def _batches(self) -> Iterator[str]:
        points: list[str] = []
        size = 0
        for _ in range(len(self._waiting)):
            item = self._waiting.popleft()
            self._taken += 1
            alone = isinstance(item, dict)
            for part in self._encoded(item):
                if points and (alone or size + len(part) > _BATCH_BYTES):
                    yield f'"points":[{",".join(points)}]'
                    points, size = [], 0
                if alone:
                    yield part[1:-1]
                else:
                    points.append(part)
                    size += len(part) + 1
        if points:
            yield f'"points":[{",".join(points)}]'

    def _encoded(self, item: Point | Json) -> list[str]:
        try:
            parts = [_encode(values.jsonable(part)) for part in _parts(item)]
        except Exception as error:
            # A GPU reports its errors to whoever waits for it next.
            self._messages.say(f"Values are left out: {error}", "unreadable")
            return []
        if any(len(part) > _BATCH_BYTES for part in parts):
            self._messages.say("The statistics of the network are too large, and are left out.")
            return []
        return parts


def _parts(item: Point | Json) -> Iterator[Json]:
    if isinstance(item, dict):
        yield item
        return
    step, seconds, logged = item
    rest = ((values.text(name, _NAME_LENGTH), float(value)) for name, value in logged.items())
    while some := dict(islice(rest, _VALUES_AT_ONCE)):
        yield {"step": step, "at": int(seconds * 1000), "values": some}
