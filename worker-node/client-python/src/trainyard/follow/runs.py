"""What all followers share."""

from __future__ import annotations

import functools
import multiprocessing.util
import os
import platform
import sys
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from ..tracking import endings, origin
from ..tracking.messages import Messages
from ..tracking.relay import Relay
from ..tracking.script_run import ScriptRun
from ..tracking.values import Json

messages = Messages()
_latest: dict[str, ScriptRun] = {}
trainings = 0
"""The number of models that this process has begun to train."""


def begin(source: str, labels: Json, project: str | None = None) -> ScriptRun | None:
    """Joins the current training, or begins the next one. None in all ranks but the first."""
    if not origin.reports():
        return None
    run = ScriptRun()
    relay = Relay(source, labels, messages, project)
    run._begin(relay, patience=2)
    run._continue_after(relay.steps)
    if earlier := _latest.get(source):
        # An error at the end of the script belongs to its last training.
        endings.remove(earlier._finish)
        endings.add(lambda _end, _seconds: finish(earlier, "SUCCEEDED"))
    _latest[source] = run
    relay.put("trainyard/packages.txt", _packages().encode(errors="replace"))
    if multiprocessing.parent_process():
        # Before Python 3.13, a forked process does not call the functions of `atexit`.
        multiprocessing.util.Finalize(None, finish, [run], exitpriority=0)
    return run


def finish(run: ScriptRun, state: str | None = None) -> None:
    run._finish({"state": state} if state else endings.of(sys.exc_info()[1]), float("inf"))


def failed(library: str, error: Exception) -> None:
    messages.say(f"The run lacks data of {library}, and the script goes on: {error!r}.", library)


def after(owner: Any, name: str, listener: Callable[..., None]) -> None:
    """Calls `listener` with the arguments of each call that has succeeded."""
    original = getattr(owner, name)

    @functools.wraps(original)
    def wrapper(*arguments: Any, **options: Any) -> Any:
        result = original(*arguments, **options)
        try:
            listener(*arguments, **options)
        except Exception as error:
            failed(owner.__module__.partition(".")[0], error)
        return result

    setattr(owner, name, wrapper)


def _packages() -> str:
    """The names of the folders have the versions. Reading their metadata would take a second."""
    versions: dict[str, str] = {}
    for folder in reversed(sys.path):
        # sys.path also has zip files, and folders that do not exist.
        with suppress(OSError):
            stems = (os.path.splitext(name) for name in os.listdir(folder))
            parts = (stem.split("-") for stem, end in stems if end in (".dist-info", ".egg-info"))
            versions.update({it[0].lower().replace("_", "-"): it[1] for it in parts if it[1:]})
    lines = (f"{name}=={version}\n" for name, version in sorted(versions.items()))
    return f"# Python {platform.python_version()}\n{''.join(lines)}"
