"""Calls a function once a module has been imported. Needs only Python 3.10."""

from __future__ import annotations

import sys
from collections.abc import Callable, Collection, Sequence
from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import Any


def listen(names: Collection[str], attach: Callable[[ModuleType], None]) -> None:
    sys.meta_path.insert(0, _ImportListener(names, attach))
    for name in sys.modules.keys() & names:
        attach(sys.modules[name])


class _ImportListener:
    """Leaves finding and loading to the other finders."""

    def __init__(self, names: Collection[str], attach: Callable[[ModuleType], None]) -> None:
        self._names = names
        self._attach = attach

    def find_spec(
        self, name: str, path: Sequence[str] | None = None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        if name not in self._names:
            return None
        later = sys.meta_path[sys.meta_path.index(self) + 1 :]
        specs = (it.find_spec(name, path, target) for it in later if hasattr(it, "find_spec"))
        spec = next(filter(None, specs), None)
        # A folder that wandb has written its runs to is a package without an origin.
        if spec and spec.origin and spec.loader:
            spec.loader = _Loader(spec.loader, self._attach)  # type: ignore[assignment]
        return spec


class _Loader:
    def __init__(self, original: Any, attach: Callable[[ModuleType], None]) -> None:
        self._original = original
        self._attach = attach

    def __getattr__(self, name: str) -> Any:
        return getattr(self._original, name)

    def exec_module(self, module: Any) -> None:
        module.__loader__ = module.__spec__.loader = self._original
        self._original.exec_module(module)
        self._attach(module)
