"""Turns what a script logs into JSON."""

from __future__ import annotations

import argparse
import dataclasses
import math
import sys
from collections.abc import Callable, Mapping
from types import SimpleNamespace
from typing import Any

Json = dict[str, Any]

_PLAIN = (float, int, bool)


class ShardedError(TypeError):
    """A DTensor that is spread over the ranks. Reading it would wait for all of them."""


class Pending:
    """A value on its way from a GPU. The device copies it before any later update changes it."""

    def __init__(self, tensor: Any, backend: Any) -> None:
        self._copy = tensor.detach().to("cpu", non_blocking=True)
        if tensor.device.type == "mps":
            self._copied = backend.Event()
            self._copied.record()
        else:
            self._copied = backend.current_stream(tensor.device).record_event()

    def __float__(self) -> float:
        self._copied.synchronize()
        return float(self._copy.item())


def snapshot(value: Any) -> float | Pending:
    """The value as it is now, without its autograd graph. Raises unless it is one number."""
    if type(value) in _PLAIN:
        return float(value)
    if hasattr(value, "_local_tensor"):
        if not all(it.is_replicate() for it in value.placements):
            raise ShardedError
        value = value._local_tensor
    if not getattr(value, "is_cpu", True) and value.numel() == 1:
        backend = getattr(sys.modules["torch"], value.device.type, None)
        if hasattr(backend, "Event"):
            return Pending(value, backend)
    number = value.item() if hasattr(value, "item") else value
    if isinstance(number, str | bytes):
        raise TypeError("it is a text")
    return float(number)


def jsonable(value: Any) -> Any:
    """JSON has no NaN and no infinities, so the master takes them as texts."""
    if isinstance(value, float) and not math.isfinite(value):
        return "NaN" if math.isnan(value) else "Infinity" if value > 0 else "-Infinity"
    if isinstance(value, dict):
        return {key: jsonable(inner) for key, inner in value.items()}
    return [jsonable(inner) for inner in value] if isinstance(value, list | tuple) else value


def settings(config: Any, say: Callable[[str], None]) -> dict[str, str]:
    """Nested settings get names such as `optimizer.lr`. Says what it renames or leaves out."""
    found: dict[str, str] = {}

    def add(name: str, value: Any, outer: list[int]) -> None:
        try:
            if id(value) in outer:
                raise ValueError("it contains itself")
            if fields := _fields(value):
                for key, inner in fields.items():
                    add(f"{name}.{key}", inner, [*outer, id(value)])
                return
            # The end of a name stays, because it tells the master which values are secrets.
            free = name
            while free in found:
                free = f"duplicate.{free}"
            found[free] = str(value)
            if free != name:
                say(f'Two settings have the name "{name}", so the later one is "{free}".')
        except Exception as error:
            say(f'The setting "{name}" is left out: {error!r}.')

    try:
        fields = _fields(config)
        for key, value in (_attributes(config) if fields is None else fields).items():
            add(str(key), value, [id(config)])
    except Exception as error:
        say(f"config needs a dict or an object with attributes, so it is left out: {error!r}.")
    return found


def _fields(config: Any) -> Mapping[Any, Any] | None:
    if dataclasses.is_dataclass(config) and not isinstance(config, type):
        return {field.name: getattr(config, field.name) for field in dataclasses.fields(config)}
    if isinstance(config, argparse.Namespace | SimpleNamespace):
        return vars(config)
    return config if isinstance(config, Mapping) else None


def _attributes(config: Any) -> dict[str, Any]:
    """The public data of an object or a class, also what it inherits."""
    owners = (config if isinstance(config, type) else type(config)).__mro__
    inherited = {
        name: value
        for owner in reversed(owners)
        for name, value in vars(owner).items()
        if not hasattr(value, "__get__")
    }
    own = {} if isinstance(config, type) else vars(config)
    return {name: value for name, value in (inherited | own).items() if not name.startswith("_")}


def text(value: object, most: int) -> str:
    """File names can hold halves of characters, which no JSON reader has to accept."""
    return str(value)[:most].encode("utf-8", "replace").decode()
