"""The run of the script in which this code runs."""

from __future__ import annotations

import os
import sys
import time
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

from . import endings, media, values
from .messages import Messages
from .output import Output
from .recorder import Outlet, Recorder
from .values import Json

_FILE_BYTES = 2_000_000_000
_WRITING_SECONDS = 60
_FOLLOWER = "_trainyard.follow.pytorch"


class ScriptRun:
    """`init` creates it. In other ranks and in the workers of a DataLoader, it keeps nothing."""

    _outlet: Outlet

    def __init__(self) -> None:
        self._process: int | None = None
        self._messages = Messages()
        self._output: Output | None = None
        self._watcher: Any = None
        self._step = -1
        self._first_automatic_step = 0
        self._patience = 0.0

    def __enter__(self) -> ScriptRun:
        return self

    def __exit__(self, _kind: object, error: BaseException | None, _trace: object) -> None:
        self._finish(endings.of(error), float("inf"))

    def __reduce__(self) -> tuple[type[ScriptRun], tuple[()]]:
        """A model or a dataset that holds the run can still be saved, or sent to a worker."""
        return ScriptRun, ()

    @property
    def id(self) -> str | None:
        """None until the cluster has answered."""
        return None if self._process is None else self._outlet.id

    @property
    def cancelled(self) -> bool:
        """Whether somebody has cancelled the run. It is up to the script to stop."""
        return self._process is not None and self._outlet.cancelled

    def log(self, values: Mapping[str, Any], step: int | None = None) -> None:
        """Records numbers, tensors with one element, texts, `Image`s and `Histogram`s.

        A nested dict gives names such as `val/loss`. Without `step`, it is one more than in the
        previous call. Never raises, and never waits for the cluster.
        """
        try:
            if self._process != os.getpid():
                self._takes(values)
                return
            number = self._step + 1 if step is None else int(step)
            if not 0 <= number < 2**63:
                raise ValueError("the step must be 0 or more")
            self._step = number
            numbers: Json = {}
            self._sort(values, "", numbers)
            if numbers:
                self._recorder.add((number, time.time(), numbers))
        except Exception as error:
            self._messages.say(f"log needs a dict of values and a step: {error}.", "log")

    def update_config(self, config: Any) -> None:
        """Adds settings, or replaces those with the same names. Never raises."""
        if self._is_active():
            self._recorder.add_settings(values.settings(config, self._messages.say))

    def watch(self, model: Any, optimizer: Any = None) -> None:
        """Measures the layers of a `torch.nn.Module` now and then, for the diagnosis.

        It takes the place of an earlier call, and of the model that `trainyard run` would choose.
        Never raises.
        """
        if self._is_active() and _FOLLOWER in sys.modules:
            sys.modules[_FOLLOWER].leave_watching()
        self._watch(model, optimizer)

    def save(self, path: str | os.PathLike[str], name: str | None = None) -> None:
        """Keeps a copy of the file as it is now, in place of an earlier one with the same name.

        The name is its path from the working folder, or else its last part. Never raises.
        """
        if not self._takes([path]):
            return
        try:
            file, here = Path(os.path.abspath(path)), Path.cwd()
            if file.stat().st_size > _FILE_BYTES:
                raise ValueError("a file of a run can have at most 2 GB")
            known = file.relative_to(here).as_posix() if file.is_relative_to(here) else file.name
            self._outlet.add_file(file, values.text(name or known, 1000))
        except (OSError, TypeError, ValueError) as error:
            self._messages.say(f"The file {path} is left out: {error}.")

    def finish(self) -> None:
        """Ends the run, as `with` and the end of the script do.

        In a `finally` or an `except`, the exception decides how it ends.
        """
        self._finish(endings.of(sys.exc_info()[1]), float("inf"))

    def _begin(self, outlet: Outlet, patience: float) -> None:
        self._outlet, self._patience = outlet, patience
        self._recorder = Recorder(outlet, self._messages)
        self._process = os.getpid()
        endings.add(self._finish)

    def _continue_after(self, steps: Json) -> None:
        """Steps that are counted from 0 again would replace the curves of a resumed run."""
        self._step = steps.get("own", -1)
        self._first_automatic_step = max(0, steps.get("automatic", 0))

    def _keep_output(self) -> None:
        self._output = Output(self._recorder.add)
        self._recorder.collectors.append(self._output.collect)

    def _is_active(self) -> bool:
        if self._process == 0:
            self._messages.say("The run has ended, so it takes nothing more.")
        return self._process == os.getpid()

    def _takes(self, names: Iterable[object]) -> bool:
        """Another rank, a worker or a copy of the run says once that it keeps nothing."""
        if self._process not in (0, os.getpid()):
            self._messages.say(
                "Only the process that has begun the run (rank 0) can log and save."
                f" This one leaves out {', '.join(map(str, names))} and all that follows.",
                "no run",
            )
        return self._is_active()

    def _sort(self, logged: Mapping[str, Any], prefix: str, numbers: Json) -> None:
        """Puts the numbers into `numbers`, and records all other values."""
        for key, value in logged.items():
            name = f"{prefix}{key}"
            if type(value) is float:
                numbers[name] = value
            elif isinstance(value, Mapping):
                self._sort(value, f"{name}/", numbers)
            elif hasattr(value, "__float__") or not self._log_media(name, value):
                self._snapshot(name, value, numbers)

    def _log_media(self, name: str, value: Any) -> bool:
        try:
            items = media.of(value)
        except Exception as error:
            self._messages.say(f'"{name}" is left out: {error}.', name)
            return True
        place = {"name": values.text(name, 1000), "step": self._step, "at": int(time.time() * 1000)}
        for item in items or ():
            self._recorder.add({"media": [item | place]})
        return items is not None

    def _snapshot(self, name: str, value: Any, numbers: Json) -> None:
        try:
            numbers[name] = values.snapshot(value)
        except values.ShardedError:
            self._messages.say(f'"{name}" is left out: all ranks must call its full_tensor().')
        except Exception:
            kind = type(value).__name__
            self._messages.say(
                f'"{name}" is left out: this {kind} is not one number, a text, an Image or a'
                " Histogram."
            )

    def _watch(self, model: Any, optimizer: Any) -> None:
        if not self._is_active():
            return
        try:
            if not isinstance(model, getattr(sys.modules.get("torch.nn"), "Module", ())):
                raise TypeError(f"watch needs a torch.nn.Module, not {type(model).__name__}")
            from ..watch import Watcher

            if self._watcher:
                self._watcher.close()
            self._watcher = Watcher(model, optimizer, self._report, self._watcher)
        except Exception as error:
            self._messages.say(f"The model is not watched, and the training goes on: {error!r}.")

    def _report(self, network: Json, probe: Json) -> None:
        if self._process == os.getpid():
            self._recorder.add({"network": network, "probe": probe})

    def _finish(self, end: Json, seconds: float) -> None:
        if self._process != os.getpid():
            return
        try:
            watcher, self._watcher = self._watcher, None
            if watcher:
                watcher.close()
        except Exception as error:
            self._messages.say(f"The last statistics of the network are left out: {error!r}.")
        finally:
            self._process = 0
            if self._output:
                self._output.close()
            self._recorder.close(end, self._patience, min(seconds, _WRITING_SECONDS))
            endings.remove(self._finish)
            self._outlet.wait(end, self._patience, seconds)
