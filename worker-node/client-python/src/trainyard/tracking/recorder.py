"""Moves what a script reports from memory to its outlet."""

from __future__ import annotations

import functools
import json
import threading
import time
from collections import deque
from collections.abc import Callable, Iterator
from itertools import islice
from pathlib import Path
from typing import Any, Protocol

from . import values
from .messages import Messages, background
from .values import Json

Point = tuple[int, float, dict[Any, Any]]
"""The step, the time in seconds, and values that `float` takes."""

_INTERVAL_SECONDS = 0.25
_MOST_WAITING = 200_000
_BATCH_BYTES = 399_000
# One more than the master takes, so that it says what it has left out or shortened.
_NAME_LENGTH, _SETTING_LENGTH, _SETTINGS = 251, 501, 501
# So many fit into a batch even if each character is escaped.
_VALUES_AT_ONCE, _SETTINGS_AT_ONCE = 100, 40

_encode = json.JSONEncoder(separators=(",", ":")).encode


class Outlet(Protocol):
    """Takes the reports of one run to the master. After an OSError, a call can be repeated."""

    @property
    def id(self) -> str | None: ...

    @property
    def cancelled(self) -> bool: ...

    def append(self, fields: str) -> None:
        """Takes a batch, given as the JSON between its braces."""

    def add_file(self, source: Path, name: str) -> None: ...

    def end(self, end: Json) -> None: ...

    def wait(self, end: Json, patience: float, most: float) -> None:
        """Waits for the master, also if `end` has failed."""


class Recorder:
    """Has a thread of its own, so that neither a GPU, the disk nor the network holds up `add`."""

    def __init__(self, outlet: Outlet, messages: Messages) -> None:
        self.collectors: list[Callable[[], None]] = []
        """They are called before each write."""
        self._outlet = outlet
        self._messages = messages
        self._waiting: deque[Point | Json] = deque()
        self._unwritten: deque[str] = deque()
        self._due = threading.Event()
        self._written = threading.Event()
        self._end: Json | None = None
        self._failing = False
        self._deadline = 0.0
        self._taken = 0
        self._thread = background("recorder", self._record)

    def add(self, item: Point | Json) -> None:
        """Takes a point, or the fields of a batch of their own. A flood waits for the writing."""
        while len(self._waiting) >= _MOST_WAITING:
            if self._failing or threading.current_thread() is self._thread:
                return self._messages.say("Points cannot be written, so some are left out.")
            self._written.clear()
            self._due.set()
            self._written.wait(_INTERVAL_SECONDS)
        self._waiting.append(item)

    def add_settings(self, settings: dict[str, str]) -> None:
        rest = (
            (values.text(name, _NAME_LENGTH), values.text(value, _SETTING_LENGTH))
            for name, value in islice(settings.items(), _SETTINGS)
        )
        while some := dict(islice(rest, _SETTINGS_AT_ONCE)):
            self.add({"config": some})

    def close(self, end: Json, patience: float, seconds: float) -> None:
        """The end follows the last batch, unless the disk stays full for `patience` seconds."""
        self._deadline = time.monotonic() + min(patience, seconds / 2)
        self._end = end
        self._due.set()
        self._thread.join(seconds)
        if lost := self._taken + len(self._waiting):
            what = f"up to {lost} of its last points, settings and samples of the network"
            self._messages.say(f"The run lacks {what}, which could not be written.", "lost")

    def _record(self) -> None:
        while True:
            self._due.wait(_INTERVAL_SECONDS)
            self._due.clear()
            end = self._end
            try:
                self._write()
                if end:
                    return self._outlet.end(end)
                self._failing = False
            except OSError as error:
                self._failing = True
                self._messages.say(f"Points cannot be written: {error}", "unwritten")
                if end and time.monotonic() >= self._deadline:
                    return
            self._written.set()

    def _write(self) -> None:
        """While the disk is full, points stay in memory."""
        self._flush()
        for collect in self.collectors:
            collect()
        self._unwritten.extend(self._batches())
        self._flush()

    def _flush(self) -> None:
        while self._unwritten:
            self._outlet.append(self._unwritten[0])
            self._unwritten.popleft()
        self._taken = 0

    def _batches(self) -> Iterator[str]:
        points: list[str] = []
        size = 0
        for _ in range(len(self._waiting)):
            item = self._waiting.popleft()
            self._taken += 1
            alone = type(item) is dict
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
            if isinstance(item, tuple):
                return _points(*item)
            fields = _encode(values.jsonable(item))
        except Exception as error:
            # A GPU reports its errors to whoever waits for it next.
            self._messages.say(f"Values are left out: {error}", "unreadable")
            return []
        # The relay scales pictures down.
        if len(fields) > _BATCH_BYTES and "media" not in item:
            self._messages.say("The statistics of the network are too large, and are left out.")
            return []
        return [fields]


def _points(step: int, seconds: float, logged: dict[Any, Any]) -> list[str]:
    """This runs for each step of a script, and the encoder of `json` takes four times as long."""
    pairs = []
    for name, value in logged.items():
        number = float(value)
        text = repr(number) if number - number == 0 else _encode(values.jsonable(number))
        pairs.append(_key(name) + text)
    head = f'{{"step":{step},"at":{int(seconds * 1000)},"values":{{'
    if len(pairs) == 1:
        return [head + pairs[0] + "}}"]
    starts = range(0, len(pairs), _VALUES_AT_ONCE)
    return [head + ",".join(pairs[start : start + _VALUES_AT_ONCE]) + "}}" for start in starts]


@functools.lru_cache(maxsize=1024)
def _key(name: str) -> str:
    return _encode(values.text(name, _NAME_LENGTH)) + ":"
