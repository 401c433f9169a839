"""What the script's user is told."""

from __future__ import annotations

import logging
import os
import sys
import threading
from collections.abc import Callable
from contextlib import suppress

_MOST = 100
_THREAD = "trainyard-"
PREFIX = "Trainyard: "


class Messages:
    """Prints each message once, to standard error. For any thread."""

    def __init__(self) -> None:
        self._relay = os.environ.get("TRAINYARD_RUN_URL", "").rstrip("/")
        self._said: set[str] = set()

    def say(self, text: str, topic: str | None = None) -> None:
        """Of the messages with the same `topic`, only the first is printed."""
        if (topic or text) in self._said:
            return
        if len(self._said) >= _MOST and not topic:
            return self.say("There are further notices, which are not printed.", "further")
        self._said.add(topic or text)
        # Its address is a secret.
        text = text.replace(self._relay, "TRAINYARD_RUN_URL") if self._relay else text
        # A closed pipe must not end the training, and there is nowhere else to say so.
        with suppress(OSError, ValueError, AttributeError, RuntimeError):
            sys.stderr.write(f"{PREFIX}{''.join(filter(str.isprintable, text))}\n")
            sys.stderr.flush()


def background(name: str, work: Callable[[], None]) -> threading.Thread:
    """Starts a thread whose requests stay out of the script's own log."""
    for logger in ("httpx", "httpcore.connection", "httpcore.http11"):
        logging.getLogger(logger).addFilter(_is_from_script)
    thread = threading.Thread(target=work, name=_THREAD + name, daemon=True)
    thread.start()
    return thread


def _is_from_script(_record: logging.LogRecord) -> bool:
    return not threading.current_thread().name.startswith(_THREAD)
