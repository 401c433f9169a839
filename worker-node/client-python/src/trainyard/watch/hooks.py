"""Ways to listen to a script that store nothing on its model, and the lines of that script."""

import functools
import os
import sys
import sysconfig
import traceback
from collections.abc import Callable, Iterable, Iterator
from typing import Any

import torch
from torch import nn
from torch._dynamo.callback import callback_handler
from torch.utils._python_dispatch import is_in_torch_dispatch_mode

Guard = Callable[[Callable[..., None]], Callable[..., None]]

_LIBRARIES = (sysconfig.get_path("stdlib"), os.path.dirname(os.path.dirname(__file__)), "<")


class Patch:
    """Calls `notice` with the arguments of a function of PyTorch that has no hook, before it."""

    def __init__(self, owner: Any, name: str, notice: Callable[..., None]) -> None:
        original = getattr(owner, name)

        @functools.wraps(original)
        def wrapper(*arguments: Any, **keywords: Any) -> Any:
            if self._active:
                notice(*arguments)
            return original(*arguments, **keywords)

        self._active = True
        self._owner, self._name, self._original, self._wrapper = owner, name, original, wrapper
        setattr(owner, name, wrapper)

    def remove(self) -> None:
        """A wrapper that somebody has put around this one stays."""
        self._active = False
        if getattr(self._owner, self._name) is self._wrapper:
            setattr(self._owner, self._name, self._original)


class ModuleHook:
    """Calls `called(module, arguments, result)` for all modules, which slows each call."""

    def __init__(self, called: Callable[..., None]) -> None:
        self._handles = [
            nn.modules.module.register_module_forward_hook(called),
            nn.modules.module.register_module_module_registration_hook(self._adopted),
        ]
        # A compiled function would depend on the hook, and fail if it went during the compilation.
        callback_handler.register_start_callback(self._unhook)

    def _unhook(self, *_: Any) -> None:
        self._handles[0].remove()

    def _adopted(self, parent: nn.Module, *_: Any) -> None:
        """torch.compile and a strict torch.export wrap the model, and bear no hook on modules."""
        if type(parent).__module__.startswith("torch._dynamo"):
            self._unhook()

    def remove(self) -> None:
        for handle in self._handles:
            handle.remove()
        if self._unhook in callback_handler.start_callbacks:
            callback_handler.remove_start_callback(self._unhook)


def is_recording() -> bool:
    """A measurement would break the graph that PyTorch records, or become a part of it."""
    return bool(
        torch.compiler.is_compiling()
        or torch.jit.is_tracing()
        # Such modes trace for make_fx, compute with fake tensors, or cache for checkpointing.
        or is_in_torch_dispatch_mode()
        or torch._C._are_functorch_transforms_active()
        or (torch.cuda.is_initialized() and torch.cuda.is_current_stream_capturing())
    )


def has_compiled() -> bool:
    """A script can also compile the model after `watch`, or a function that calls it."""
    counters = getattr(sys.modules.get("torch._dynamo.utils"), "counters", {})
    return bool(counters.get("stats"))


def callers() -> Iterator[tuple[str, int, str]]:
    """The file, line and function of each frame, from the innermost."""
    for frame, line in traceback.walk_stack(sys._getframe(1)):
        yield frame.f_code.co_filename, line, frame.f_code.co_name


def is_script(file: str) -> bool:
    return not file.startswith(_LIBRARIES) and "-packages" not in file


def place(frames: Iterable[tuple[Any, ...]]) -> str | None:
    """The first of the frames that is no library's, as `train.py:12`."""
    own = (it for it in frames if is_script(it[0]))
    return next((f"{os.path.basename(it[0])[-80:]}:{it[1]}" for it in own), None)
