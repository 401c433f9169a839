"""Measures the layers of a PyTorch model now and then. The master judges the figures.

Nothing is stored on the model, so it can be pickled, copied and scripted while it is watched:
the hooks on modules and optimizers are PyTorch's global ones, and those on tensors are not copied.
"""

from __future__ import annotations

import json
import logging
import math
import weakref
from collections.abc import Callable
from typing import Any

import torch
from torch.optim.optimizer import (
    register_optimizer_step_post_hook,
    register_optimizer_step_pre_hook,
)
from torch.utils._python_dispatch import is_in_torch_dispatch_mode

from .forward import Json
from .measurement import Measurement, parameters_of
from .rows import Rows

# The master keeps 8 MB of a run's samples. From the first limit on, each gap doubles the steps.
_SPARING_BYTES = 3_000_000
_MAX_BYTES = 7_500_000
# A gradient scaler skips fewer steps than this while it looks for its scale.
_FIRST_PATIENCE = 32
# An optimizer that takes so many steps alone has replaced the one whose steps are counted.
_TAKEOVER_STEPS = 10


class Watcher:
    """Calls `report(network, probe)` with the figures of single optimizer steps.

    Without `optimizer`, it follows the first one that steps a parameter of the model.
    It counts on from `earlier`, a closed watcher of the same run.
    """

    def __init__(
        self,
        model: torch.nn.Module,
        optimizer: Any,
        report: Callable[[Json, Json], None],
        earlier: Watcher | None = None,
    ) -> None:
        # An older PyTorch must fail here, before there is a hook that would fail in each step.
        _is_recording()
        # Accelerate and Lightning wrap the optimizer that takes the steps.
        while isinstance(getattr(optimizer, "optimizer", None), torch.optim.Optimizer):
            optimizer = optimizer.optimizer
        self._rows = Rows(model)
        self._report = report
        self._clock = optimizer
        self._is_ours: weakref.WeakKeyDictionary[Any, bool] = weakref.WeakKeyDictionary()
        self._measurement: Measurement | None = None
        self._steps = self._other_steps = self._iteration = self._bytes = 0
        if earlier:
            self._steps, self._iteration = earlier._steps, earlier._iteration
            self._bytes = earlier._bytes
        self._due = 1
        self._patience = _FIRST_PATIENCE
        self._described: list[str] = []
        self._hooks = [
            register_optimizer_step_pre_hook(self._guarded(self._before_step)),
            register_optimizer_step_post_hook(self._guarded(self._after_step)),
        ]
        self._guarded(self._begin)()

    def close(self) -> None:
        """Removes all hooks. A training that has taken no step is reported now."""
        if self._steps == 0 and self._measurement and self._measurement.passes:
            self._guarded(self._finish)(False)
        self._detach()

    def _detach(self) -> None:
        while self._hooks:
            self._hooks.pop().remove()
        if self._measurement:
            self._measurement.detach()
            self._measurement = None

    def _guarded(self, action: Callable[..., None]) -> Callable[..., None]:
        """Makes a hook that changes nothing, never raises, and is left out of compiled code."""

        def hook(*arguments: Any) -> None:
            if _is_recording() or not self._hooks:
                return
            try:
                action(*arguments)
            except Exception as error:
                self._stop(f"{type(error).__name__}: {error}")

        # Otherwise torch.save warns of a tensor that has this hook.
        torch.utils.hooks.unserializable_hook(hook)
        return hook

    def _stop(self, reason: str) -> None:
        logging.getLogger("trainyard").warning(
            "Trainyard no longer watches the model, and the training goes on. %s", reason
        )
        # PyTorch may be iterating over the optimizers' hooks, so they stay, and do nothing.
        self._due = -1
        if self._measurement:
            self._measurement.detach()
            self._measurement = None

    def _begin(self) -> None:
        self._measurement = Measurement(self._rows, self._guarded, self._patience, self._no_step)
        self._measurement.attach(self._clock, first=not self._described)

    def _concerns(self, optimizer: Any) -> bool:
        if optimizer not in self._is_ours:
            own = {id(parameter) for parameter in self._rows.model.parameters()}
            self._is_ours[optimizer] = not own.isdisjoint(parameters_of(optimizer))
        return self._is_ours[optimizer] or optimizer is self._clock

    def _before_step(self, optimizer: Any, *_: Any) -> None:
        if self._measurement and self._concerns(optimizer):
            self._measurement.read_gradients(optimizer)

    def _after_step(self, optimizer: Any, *_: Any) -> None:
        if self._due < 0 or not self._concerns(optimizer):
            return
        if self._measurement:
            # With a closure, as in Lightning, the backward pass is a part of the step.
            self._measurement.read_gradients(optimizer)
        self._other_steps += 1
        if self._clock is None or self._other_steps >= _TAKEOVER_STEPS:
            self._clock = optimizer
        if optimizer is not self._clock:
            return
        self._steps += self._other_steps if self._other_steps >= _TAKEOVER_STEPS else 1
        self._other_steps = 0
        if self._measurement:
            self._finish(True)
        if 0 <= self._due <= self._steps + 1:
            self._begin()

    def _no_step(self) -> None:
        self._finish(False)
        self._patience *= 2
        if self._due >= 0:
            self._begin()

    def _finish(self, stepped: bool) -> None:
        measurement, self._measurement = self._measurement, None
        assert measurement
        measurement.detach()
        passed = 1 if stepped else measurement.passes
        self._iteration = max(self._steps, self._iteration + passed)
        optimizers = [it for it, ours in self._is_ours.items() if ours] + [self._clock]
        layers, probe = measurement.result(stepped, self._clock, optimizers)
        names = [layer["layer"] for layer in layers]
        if names != self._described:
            self._described = names
            probe |= self._rows.describe()
        network = {"iteration": self._iteration, "layers": layers}
        self._bytes += len(json.dumps([network, probe]))
        self._due = self._steps + self._gap()
        self._report(network, probe)
        if self._bytes > _MAX_BYTES:
            self._stop("The run has no room for further samples.")

    def _gap(self) -> int:
        """Half of the steps so far, but at most 50 until that is a tenth of them."""
        if self._bytes > _SPARING_BYTES:
            return self._steps
        return math.ceil(min(self._steps / 2, max(50, self._steps / 10)))


def _is_recording() -> bool:
    """A measurement would break the graph that PyTorch records, or become a part of it."""
    return bool(
        torch.compiler.is_compiling()
        or torch.jit.is_tracing()
        # Such modes trace for make_fx, compute with fake tensors, or cache for checkpointing.
        or is_in_torch_dispatch_mode()
        or torch._C._are_functorch_transforms_active()
        or (torch.cuda.is_initialized() and torch.cuda.is_current_stream_capturing())
    )
