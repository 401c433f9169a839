"""Passes the events of TensorBoard's writers to the relay, which decodes them.

The files themselves would be too late: a writer flushes its file every two minutes.
"""

from __future__ import annotations

import base64
import json
import os
from collections import deque
from pathlib import Path
from typing import Any, cast
from weakref import WeakKeyDictionary, ref

from ..tracking.relay import Relay
from ..tracking.script_run import ScriptRun
from . import runs

_BYTES_AT_ONCE = 1_000_000


class _Writers:
    """The writers of one training. The first one has the main folder."""

    def __init__(self, run: ScriptRun, writer: Any) -> None:
        self.run, self.folder = run, _folder(writer)
        self.main: ref[Any] | None = None
        self.process = os.getpid()
        self.trainings = 0
        """How many models had begun at the last event."""
        self.events: dict[str, deque[bytes]] = {}
        run._recorder.collectors.append(self._send)

    def takes(self, folder: Path) -> bool:
        """`add_scalars` and `add_hparams` write into subfolders."""
        if self.process != os.getpid():
            return False
        is_open = self.main is not None and self.main() is not None
        has_new_model = 0 < self.trainings < runs.trainings
        if is_open and self.folder in folder.parents:
            return True
        return not has_new_model and (is_open or folder.is_relative_to(self.folder))

    def queue_of(self, folder: Path) -> deque[bytes]:
        inside = folder.is_relative_to(self.folder)
        name = "/".join(folder.relative_to(self.folder).parts) if inside else folder.name
        return self.events.setdefault(name, deque())

    def _send(self) -> None:
        for folder, waiting in list(self.events.items()):
            while waiting:
                events, size = [], 0
                while waiting and size < _BYTES_AT_ONCE:
                    events.append(base64.b64encode(waiting.popleft()).decode())
                    size += len(events[-1])
                request = json.dumps({"folder": folder, "events": events})
                cast(Relay, self.run._outlet).post("events", request)


_current: _Writers | None = None
_queues: WeakKeyDictionary[Any, deque[bytes] | None] = WeakKeyDictionary()


def attach(module: Any) -> None:
    runs.after(module.EventFileWriter, "add_event", _added)
    runs.after(module.EventFileWriter, "close", _closed)


def _added(writer: Any, event: Any) -> None:
    if not event.HasField("summary"):
        return
    if writer not in _queues:
        _queues[writer] = _queue_of(writer)
    if _current:
        _current.trainings = runs.trainings
    if (queue := _queues[writer]) is not None:
        queue.append(event.SerializeToString())


def _closed(writer: Any) -> None:
    if _current and _folder(writer) == _current.folder:
        _current.main = None


def _queue_of(writer: Any) -> deque[bytes] | None:
    global _current
    folder = _folder(writer)
    if _current is None or not _current.takes(folder):
        run = runs.begin("tensorboard", {})
        if run is None:
            return None
        _current = _Writers(run, writer)
    if folder == _current.folder:
        _current.main = ref(writer)
    return _current.queue_of(folder)


def _folder(writer: Any) -> Path:
    return Path(os.path.abspath(writer.get_logdir()))
