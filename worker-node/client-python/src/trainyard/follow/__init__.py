"""Follows an unchanged script under `trainyard run`, from inside its process.

`startup/sitecustomize.py` loads this package as `_trainyard.follow`, so that it cannot collide with
a client that the script has installed. It needs only Python 3.10 and its standard library.
"""

from __future__ import annotations

import importlib
import sys
from collections.abc import Sequence
from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import Any

# For each library, the module of this package whose `attach` is called when it has been imported.
_FOLLOWERS = {
    "argparse": "arguments",
    "torch": "pytorch",
    "tensorboard.summary.writer.event_file_writer": "tensorboard",
    "tensorboardX.event_file_writer": "tensorboard",
    "wandb": "wandb",
    "mlflow": "mlflow_mirror",
}


def install() -> None:
    sys.meta_path.insert(0, _ImportListener())
    for name in _FOLLOWERS.keys() & sys.modules.keys():
        _attach(sys.modules[name])


class _ImportListener:
    """Leaves finding and loading to the other finders."""

    def find_spec(
        self, name: str, path: Sequence[str] | None = None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        if name not in _FOLLOWERS:
            return None
        later = sys.meta_path[sys.meta_path.index(self) + 1 :]
        specs = (it.find_spec(name, path, target) for it in later if hasattr(it, "find_spec"))
        spec = next(filter(None, specs), None)
        # A folder that wandb has written its runs to is a package without an origin.
        if spec and spec.origin and spec.loader:
            spec.loader = _Loader(spec.loader)  # type: ignore[assignment]
        return spec


class _Loader:
    def __init__(self, original: Any) -> None:
        self._original = original

    def __getattr__(self, name: str) -> Any:
        return getattr(self._original, name)

    def exec_module(self, module: Any) -> None:
        module.__loader__ = module.__spec__.loader = self._original
        self._original.exec_module(module)
        _attach(module)


def _attach(module: ModuleType) -> None:
    try:
        importlib.import_module(f".{_FOLLOWERS[module.__name__]}", __name__).attach(module)
    except Exception as error:
        print(f"Trainyard: {module.__name__} is not followed: {error!r}.", file=sys.stderr)
