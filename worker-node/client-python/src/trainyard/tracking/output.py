"""Keeps what a script prints, if it has not been started by `trainyard run`."""

from __future__ import annotations

import re
import sys
import time
from collections import deque
from collections.abc import Callable
from itertools import count
from typing import Any

from . import values
from .messages import PREFIX
from .values import Json

_LINE_LENGTH = 4000
# Of a flood, only so many lines are kept for each interval of the recorder.
_MOST_LINES = 1000
# So many fit into a batch even if each character is escaped.
_CHARACTERS_AT_ONCE = 25_000
_ESCAPES = re.compile(r"\x1b(\[[0-?]*[ -/]*[@-~]|][^\x07\x1b]*(\x07|\x1b\\))")


class Output:
    """Wraps `write` of the streams themselves, because log handlers already hold them."""

    def __init__(self, add: Callable[[Json], None]) -> None:
        self._add = add
        self._lines: deque[tuple[int, str, bool]] = deque(maxlen=_MOST_LINES)
        self._numbers = count()
        self._taken = self._sent = 0
        self._open = True
        self._unfinished = {False: "", True: ""}
        streams = ((sys.stdout, False), (sys.stderr, True))
        self._restorers = [self._wrap(*it) for it in streams if hasattr(it[0], "__dict__")]

    def collect(self) -> None:
        lines: list[tuple[str, bool]] = []
        size = 0
        for _ in range(len(self._lines)):
            number, line, is_error = self._lines.popleft()
            if number > self._taken:
                lines.append((f"{PREFIX}{number - self._taken:,} lines are left out here.", True))
            self._taken = number + 1
            lines.append((values.text(_ESCAPES.sub("", line), _LINE_LENGTH), is_error))
            size += len(lines[-1][0])
            if size > _CHARACTERS_AT_ONCE:
                self._send(lines)
                lines, size = [], 0
        if lines:
            self._send(lines)

    def close(self) -> None:
        for is_error, rest in self._unfinished.items():
            if rest:
                self._printed("\n", is_error)
        self._open = False
        for restore in self._restorers:
            restore()

    def _wrap(self, stream: Any, is_error: bool) -> Callable[[], None]:
        original = stream.write

        def write(text: str) -> Any:
            written = original(text)
            # The master writes its findings into the log itself.
            if self._open and isinstance(text, str) and not text.startswith(PREFIX):
                self._printed(text, is_error)
            return written

        def restore() -> None:
            if stream.write is write:
                stream.write = original

        stream.write = write
        return restore

    def _printed(self, text: str, is_error: bool) -> None:
        *lines, rest = (self._unfinished[is_error] + text).split("\n")
        self._unfinished[is_error] = _last_drawn(rest) + "\r" * rest.endswith("\r")
        self._lines.extend((next(self._numbers), _last_drawn(it), is_error) for it in lines)

    def _send(self, lines: list[tuple[str, bool]]) -> None:
        output = {
            "first": self._sent + 1,
            "at": int(time.time() * 1000),
            "lines": [line for line, _ in lines],
            "errors": [place for place, (_, is_error) in enumerate(lines) if is_error],
        }
        self._sent += len(lines)
        self._add({"output": output})


def _last_drawn(line: str) -> str:
    """A progress bar returns to the start of its line for each update."""
    return line.rstrip("\r").rpartition("\r")[2][: 2 * _LINE_LENGTH]
