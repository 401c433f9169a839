"""The run of the script in which this code runs."""

import functools
import hashlib
import os
import sys
import tempfile
import time
from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from typing import Any

from .. import local
from ..cluster import destination
from ..rest import Json, Rest
from . import endings, origin, values
from .delivery import Delivery
from .messages import Messages
from .recorder import Recorder
from .spool import Spool

_FILE_BYTES = 2_000_000_000
_WRITING_SECONDS = 60


def init(
    name: str | None = None,
    config: Any = None,
    tags: Iterable[str] = (),
    *,
    address: str | None = None,
    token: str | None = None,
    patience: float = 10,
) -> ScriptRun:
    """Begins a run for this script, without waiting for the cluster.

    `config` is a dict, a dataclass, or an object such as the result of argparse. `address` and
    `token` are those of `connect`. At the end, the script waits until all is sent, or until the
    cluster has been away for `patience` seconds. Never raises.
    """
    run = ScriptRun()
    if not origin.reports():
        return run
    try:
        settings = values.settings({} if config is None else config, run._messages.say)
        words = tags if isinstance(tags, Iterable) and not isinstance(tags, str) else [tags]
        request = {
            "script": origin.script(),
            "name": None if name is None else values.text(name, 1000),
            "tags": [values.text(tag, 1000) for tag in words if tag is not None],
        }
        run._patience = float(patience)
        if relay := os.environ.get("TRAINYARD_RUN_URL", "").rstrip("/"):
            # The relay's `runId` only tells the senders of one run apart.
            run._id_field = "id"
            # The address has the secret, and is gone with this process.
            to_relay = functools.partial(Rest, lambda: (relay, "none"), 0, any_version=True)
            run._begin(request, settings, to_relay, None)
        else:
            cluster = hashlib.sha256(destination(address, token, 0)[1].encode()).hexdigest()[:16]
            folder = local.home().absolute() / "spool" / cluster
            run._begin(request, settings, lambda: destination(address, token, 0)[0], folder)
    except Exception as error:
        run._messages.say(f"This script goes on without a run: {error}", "no run")
    return run


class ScriptRun:
    """`init` creates it. In other ranks and in the workers of a DataLoader, it keeps nothing."""

    def __init__(self) -> None:
        self._process: int | None = None
        self._delivery: Delivery | None = None
        self._messages = Messages()
        self._watcher: Any = None
        self._id_field = "runId"
        self._step = -1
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
        return self._delivery.sender.run.get(self._id_field) if self._delivery else None

    @property
    def cancelled(self) -> bool:
        """Whether somebody has cancelled the run. It is up to the script to stop."""
        return self._delivery is not None and self._delivery.cancelled

    def log(self, values: Mapping[str, Any], step: int | None = None) -> None:
        """Records numbers, NumPy scalars or tensors with one element. Never waits or raises.

        Without `step`, it is one more than in the previous call.
        """
        try:
            if not self._takes(values):
                return
            number = self._step + 1 if step is None else int(step)
            if not 0 <= number < 2**63:
                raise ValueError("the step must be 0 or more")
            self._step = number
            self._recorder.add((number, time.time(), self._snapshots(values)))
        except Exception as error:
            self._messages.say(f"log needs a dict of numbers and a step: {error}.", "log")

    def watch(self, model: Any, optimizer: Any = None) -> None:
        """Measures the layers of a `torch.nn.Module` now and then, for the diagnosis.

        It takes the place of an earlier call. Never raises.
        """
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
            self._spool.add_file(file, values.text(name or known, 1000))
        except (OSError, TypeError, ValueError) as error:
            self._messages.say(f"The file {path} is left out: {error}.")

    def finish(self) -> None:
        """Ends the run, as `with` and the end of the script do.

        In a `finally` or an `except`, the exception decides how it ends.
        """
        self._finish(endings.of(sys.exc_info()[1]), float("inf"))

    def _begin(
        self,
        request: Json,
        settings: dict[str, str],
        connect: Callable[[], Rest],
        folder: Path | None,
    ) -> None:
        self._spool = self._create_spool(folder, request)
        self._delivery = Delivery(self._spool, connect, self._messages, folder)
        self._recorder = Recorder(self._spool, self._messages, self._delivery.wake)
        self._recorder.add_settings(settings)
        self._process = os.getpid()
        endings.add(self._finish)

    def _create_spool(self, folder: Path | None, request: Json) -> Spool:
        if folder:
            try:
                local.home().mkdir(mode=0o700, parents=True, exist_ok=True)
                return Spool.create(folder, request)
            except OSError as error:
                self._messages.say(f"Points that are unsent at the end will be lost: {error}.")
        return Spool.create(Path(tempfile.gettempdir()), request)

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

    def _snapshots(self, logged: Mapping[str, Any]) -> dict[str, float | values.Pending]:
        taken = {}
        for name, value in logged.items():
            try:
                taken[name] = values.snapshot(value)
            except values.ShardedError:
                self._messages.say(f'"{name}" is left out: all ranks must call its full_tensor().')
            except Exception:
                kind = type(value).__name__
                self._messages.say(f'"{name}" is left out: this {kind} is not one number.')
        return taken

    def _report(self, network: Json, probe: Json) -> None:
        if self._process == os.getpid():
            self._recorder.add({"network": network, "probe": probe})

    def _finish(self, end: Json, seconds: float) -> None:
        if self._process != os.getpid() or self._delivery is None:
            return
        try:
            watcher, self._watcher = self._watcher, None
            if watcher:
                watcher.close()
        except Exception as error:
            self._messages.say(f"The last statistics of the network are left out: {error!r}.")
        finally:
            self._process = 0
            self._recorder.close(end, self._patience, min(seconds, _WRITING_SECONDS))
            endings.remove(self._finish)
            self._delivery.wait(self._patience, seconds)
