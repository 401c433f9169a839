"""Follows an unchanged script under `trainyard run`, from inside its process.

`startup/sitecustomize.py` loads this package as `_trainyard.follow`, so that it cannot collide with
a client that the script has installed. It needs only Python 3.10 and its standard library.
"""

from __future__ import annotations

import importlib
import sys
from types import ModuleType

from .. import imports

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
    imports.listen(_FOLLOWERS, _attach)


def _attach(module: ModuleType) -> None:
    try:
        importlib.import_module(f".{_FOLLOWERS[module.__name__]}", __name__).attach(module)
    except Exception as error:
        print(f"Trainyard: {module.__name__} is not followed: {error!r}.", file=sys.stderr)
