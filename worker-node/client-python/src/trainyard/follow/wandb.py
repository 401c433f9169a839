"""Listens to the calls of Weights & Biases. They still do all that they did before."""

from __future__ import annotations

import functools
import netrc
import os
from collections.abc import Mapping
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from urllib.parse import urlsplit

from ..tracking import media
from ..tracking.script_run import ScriptRun
from . import runs


@dataclass
class _Copy:
    """Our run beside one of theirs. `axes` has the metric that is the step, by pattern of names."""

    run: ScriptRun
    step: int
    axes: dict[str, str] = field(default_factory=dict)
    positions: dict[str, int] = field(default_factory=dict)

    def log(self, data: Mapping[str, Any]) -> None:
        for axis in data.keys() & self.axes.values():
            if (position := float(data[axis])) >= 0 and position.is_integer():
                self.positions[axis] = int(position)
            else:
                # Steps are whole numbers, so this axis becomes a metric like any other.
                self.axes = {name: it for name, it in self.axes.items() if it != axis}
                self.positions.pop(axis, None)
        by_step: dict[int, dict[str, Any]] = {}
        for name in data:
            if name not in self.positions and not name.startswith("_"):
                by_step.setdefault(self._step_of(name), {})[name] = _converted(data[name])
        for step, values in by_step.items():
            self.run.log(values, step)

    def _step_of(self, name: str) -> int:
        matching = (axis for it, axis in reversed(self.axes.items()) if fnmatchcase(name, it))
        return self.positions.get(self.axes.get(name) or next(matching, ""), self.step)


_copies: dict[int, _Copy] = {}
_wandb: Any = None
_has_key = False


def attach(wandb: Any) -> None:
    global _wandb
    _wandb = wandb
    run = wandb.sdk.wandb_run.Run
    runs.after(run, "log", _logged)
    runs.after(run, "define_metric", _defined)
    runs.after(run, "_config_callback", _configured)
    runs.after(run, "_summary_update_callback", _summarised)
    runs.after(run, "_finish", _finished)
    wandb.init = functools.update_wrapper(functools.partial(_init, wandb.init), wandb.init)
    wandb.login = functools.update_wrapper(functools.partial(_login, wandb.login), wandb.login)


def _login(login: Any, *arguments: Any, **options: Any) -> Any:
    """Without a key, it would ask for one, or end the script."""
    global _has_key
    _has_key |= bool(options.get("key") or any(arguments))
    return login(*arguments, **options) if _has_account(None) else False


def _init(init: Any, *arguments: Any, **options: Any) -> Any:
    if options.get("mode") in (None, "online") and not _has_account(options.get("settings")):
        runs.messages.say("There is no login for Weights & Biases, so it runs offline.")
        options["mode"] = "offline"
    theirs = init(*arguments, **options)
    try:
        if id(theirs) not in _copies and not theirs.disabled:
            name = options.get("name") or os.environ.get("WANDB_NAME")
            _begin(theirs, name, options.get("project") or os.environ.get("WANDB_PROJECT"))
    except Exception as error:
        runs.failed("wandb", error)
    return theirs


def _has_account(given: Any) -> bool:
    """Also true if the user has chosen a mode that needs none, or if it cannot be found out."""
    try:
        settings = _wandb.setup().settings
        chosen = SimpleNamespace(**given) if isinstance(given, Mapping) else given
        for it in (chosen, settings):
            has_key = getattr(it, "api_key", None) or getattr(it, "identity_token_file", None)
            if has_key or getattr(it, "mode", None) in ("offline", "dryrun", "disabled"):
                return True
        host = urlsplit(settings.base_url).netloc.partition(":")[0]
        files = [os.environ.get("NETRC", ""), *map(os.path.expanduser, ("~/.netrc", "~/_netrc"))]
        hosts = (it for file in files if os.path.isfile(file) for it in netrc.netrc(file).hosts)
        known = any(it.partition(":")[0] == host for it in hosts)
        return _has_key or known or bool(os.environ.get("WANDB_API_KEY"))
    except Exception as error:
        runs.failed("wandb", error)
        return True


def _begin(theirs: Any, name: str | None, project: str | None) -> None:
    if run := runs.begin("wandb", {"name": name, "tags": list(theirs.tags or ())}, project):
        _copies[id(theirs)] = _Copy(run, theirs.step or run._step + 1)
        _configured(theirs)


def _logged(
    theirs: Any,
    data: Mapping[str, Any],
    step: int | None = None,
    commit: bool | None = None,
    *_: Any,
    **_options: Any,
) -> None:
    if copy := _copies.get(id(theirs)):
        # Weights & Biases drops a value whose step is in the past. Here it keeps that step.
        following = max(copy.step, step or 0) + bool(commit or (step is None and commit is None))
        copy.step = copy.step if step is None else step
        try:
            copy.log(data)
        finally:
            copy.step = following


def _defined(theirs: Any, name: str, step_metric: Any = None, *_: Any, **_options: Any) -> None:
    if step_metric and (copy := _copies.get(id(theirs))):
        copy.axes[name] = getattr(step_metric, "name", step_metric)


def _configured(theirs: Any, key: Any = None, val: Any = None, data: Any = None) -> None:
    if copy := _copies.get(id(theirs)):
        changed = {key: val} if isinstance(key, str) else data or dict(theirs.config)
        copy.run.update_config({it: changed[it] for it in changed if not str(it).startswith("_")})


def _summarised(theirs: Any, record: Any) -> None:
    """A summary is one more value at the last step."""
    if copy := _copies.get(id(theirs)):
        items = {"/".join(it.key): it.value for it in record.update if it.key[0][:1] != "_"}
        copy.run.log(_converted(items), max(copy.run._step, 0))


def _finished(theirs: Any, exit_code: int | None = None, *_: Any, **_options: Any) -> None:
    if copy := _copies.pop(id(theirs), None):
        runs.finish(copy.run, "FAILED" if exit_code else None)


def _converted(value: Any) -> Any:
    if isinstance(value, _wandb.Image) and value._path and os.path.isfile(value._path):
        return media.Encoded(media.picture(Path(value._path).read_bytes(), value._caption))
    if isinstance(value, _wandb.Histogram):
        return media.Encoded(media.histogram(value.histogram, value.bins))
    if isinstance(value, Mapping):
        return {name: _converted(inner) for name, inner in value.items() if inner is not None}
    return [_converted(inner) for inner in value] if isinstance(value, list) else value
