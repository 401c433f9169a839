"""Makes an unchanged script one rank of `trainyard run --queue --workers N`.

Like `follow`, this package is loaded into the script's own Python, and needs only Python 3.10.
docs/contribute/ranks.md describes the whole way.
"""

from __future__ import annotations

import functools
import importlib
import io
import os
import sys
from types import ModuleType
from typing import Any

from .. import imports

# For each module of Lightning, the class that chooses the strategy.
_CONNECTORS = {
    "lightning.pytorch.trainer.connectors.accelerator_connector": "_AcceleratorConnector",
    "pytorch_lightning.trainer.connectors.accelerator_connector": "_AcceleratorConnector",
    "lightning.fabric.connector": "_Connector",
    "lightning_fabric.connector": "_Connector",
}


def install() -> None:
    imports.listen(["torch"], lambda _: importlib.import_module(".joining", __name__).attach())
    imports.listen(_CONNECTORS, _give_places_to_lightning)
    if os.environ.get("LOCAL_WORLD_SIZE", "1") != "1":
        _write_whole_lines()


def _write_whole_lines() -> None:
    """Unbuffered, `print` writes a line in pieces, and another rank's line can land among them."""
    for stream in (sys.__stdout__, sys.__stderr__):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(line_buffering=True, write_through=False)


def _give_places_to_lightning(module: ModuleType) -> None:
    """Lightning takes the size of the world from the script, and not from the launcher."""
    connector = getattr(module, _CONNECTORS[module.__name__])
    original = connector.__init__

    @functools.wraps(original)
    def wrapper(self: Any, *arguments: Any, **options: Any) -> None:
        options["devices"] = int(os.environ["LOCAL_WORLD_SIZE"])
        options["num_nodes"] = int(os.environ["GROUP_WORLD_SIZE"])
        # Lightning would choose the GPU of a Mac, and then refuse it for several ranks.
        if options.get("accelerator") == "auto" and not _has_cuda():
            options["accelerator"] = "cpu"
        original(self, *arguments, **options)

    connector.__init__ = wrapper


def _has_cuda() -> bool:
    return bool(importlib.import_module("torch").cuda.device_count())
