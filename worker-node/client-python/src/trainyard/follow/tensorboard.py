"""Passes the events of TensorBoard's writers to the relay, which decodes them.

The files themselves would be too late: a writer flushes its file every two minutes.
"""

from __future__ import annotations

import base64
import json
import os
import re
from collections import deque
from pathlib import Path
from typing import Any, cast
from weakref import WeakKeyDictionary, ref

from ..tracking.relay import Relay
from ..tracking.script_run import ScriptRun
from . import runs

_BYTES_AT_ONCE = 1_000_000
_HELD_OUT = re.compile("val|test|dev", re.IGNORECASE)


class _Writers:
    """The writers of one training. Metrics from other folders than the main one get a prefix."""

    def __init__(self, run: ScriptRun, main: Any) -> None:
        self.run, self.folder = run, _folder(main)
        self.main: ref[Any] | None = ref(main)
        self.trainings = 0
        """How many models had begun at the last event."""
        self.events: dict[str, deque[bytes]] = {}
        run._recorder.collectors.append(self._send)

    def takes(self, folder: Path) -> bool:
        """`add_scalars` and `add_hparams` write into subfolders."""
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
                taken, size = [], 0
                while waiting and size < _BYTES_AT_ONCE:
                    taken.append(waiting.popleft())
                    size += len(taken[-1])
                events = [base64.b64encode(it).decode() for it in taken]
                try:
                    request = json.dumps({"folder": folder, "events": events})
                    cast(Relay, self.run._outlet).post("events", request)
                except OSError:
                    waiting.extendleft(reversed(taken))
                    raise


_current: _Writers | None = None
_unused: WeakKeyDictionary[Any, Path] = WeakKeyDictionary()
_queues: WeakKeyDictionary[Any, deque[bytes] | None] = WeakKeyDictionary()


def attach(module: Any) -> None:
    runs.after(module.EventFileWriter, "__init__", _created)
    runs.after(module.EventFileWriter, "add_event", _added)
    runs.after(module.EventFileWriter, "close", _closed)
    if hasattr(os, "register_at_fork"):
        os.register_at_fork(after_in_child=_forget)


def _forget() -> None:
    global _current
    _current = None
    _queues.clear()


def _created(writer: Any, *_: Any, **_options: Any) -> None:
    _unused[writer] = _folder(writer)


def _main_writer(writer: Any) -> Any:
    """The outermost around this one. Of writers side by side, that for the training comes first."""
    own = _folder(writer)
    around = [it for it, folder in _unused.items() if folder in own.parents]
    beside = [it for it, folder in _unused.items() if folder.parent == own.parent]
    if around:
        return min(around, key=lambda it: len(_unused[it].parts))
    held_out = _HELD_OUT.search(own.name)
    return next(
        (it for it in beside if held_out and not _HELD_OUT.search(_unused[it].name)), writer
    )


def _added(writer: Any, event: Any) -> None:
    if not event.HasField("summary"):
        return
    if writer not in _queues:
        _queues[writer] = _queue_of(writer)
        _unused.pop(writer, None)
    if _current:
        _current.trainings = runs.trainings
    if (queue := _queues[writer]) is not None:
        queue.append(event.SerializeToString())


def _closed(writer: Any) -> None:
    _unused.pop(writer, None)
    if _current and _folder(writer) == _current.folder:
        _current.main = None


def _queue_of(writer: Any) -> deque[bytes] | None:
    global _current
    folder = _folder(writer)
    if _current is None or not _current.takes(folder):
        run = runs.begin("tensorboard", {})
        if run is None:
            return None
        _current = _Writers(run, _main_writer(writer))
    if folder == _current.folder:
        _current.main = ref(writer)
    return _current.queue_of(folder)


def _folder(writer: Any) -> Path:
    return Path(os.path.abspath(writer.get_logdir()))
