"""Turns what a script logs into JSON."""

import argparse
import dataclasses
import math
import sys
from collections.abc import Iterator, Mapping
from typing import Any

_PLAIN = (float, int, bool)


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


def settings(config: Any, prefix: str = "") -> Iterator[tuple[str, str]]:
    """Nested settings get names such as `optimizer.lr`."""
    fields = _fields(config)
    if fields is None:
        raise TypeError("config must be a dict, a dataclass or the result of argparse.")
    for key, value in fields.items():
        if _fields(value):
            yield from settings(value, f"{prefix}{key}.")
        else:
            yield f"{prefix}{key}", str(value)


def _fields(config: Any) -> Mapping[Any, Any] | None:
    if dataclasses.is_dataclass(config) and not isinstance(config, type):
        return {field.name: getattr(config, field.name) for field in dataclasses.fields(config)}
    if isinstance(config, argparse.Namespace):
        return vars(config)
    return config if isinstance(config, Mapping) else None


def text(value: object, most: int) -> str:
    """File names can hold halves of characters, which no JSON reader has to accept."""
    return str(value)[:most].encode("utf-8", "replace").decode()
