"""Measures the layers of a PyTorch model now and then. The master judges the figures.

Nothing is stored on the model, so it can be pickled, copied and scripted while it is watched:
the hooks on modules and optimizers are PyTorch's global ones, and those on tensors are not copied.
"""

from __future__ import annotations

import functools
import json
import logging
import math
import time
import weakref
from collections.abc import Callable
from typing import Any

import torch
from torch.optim.optimizer import (
    register_optimizer_step_post_hook,
    register_optimizer_step_pre_hook,
)

from . import clues
from .figures import present
from .forward import Json
from .hooks import is_recording
from .measurement import Measurement, parameters_of
from .rows import Rows
from .validation import Validations

# The master keeps 8 MB of a run's samples. From the first limit on, each gap doubles the steps.
_SPARING_BYTES = 3_000_000
_MAX_BYTES = 7_500_000
# A gradient scaler skips fewer steps than this while it looks for its scale.
_FIRST_PATIENCE = 32
# An optimizer that takes so many steps alone has replaced the one whose steps are counted.
_TAKEOVER_STEPS = 10
# Of the script's time. PyTorch's work to call the hooks brings that to about 1 %.
_TIME_SHARE = 0.007

_watchers: tuple[Watcher, ...] = ()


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
        is_recording()
        # Accelerate and Lightning wrap the optimizer that takes the steps.
        while isinstance(getattr(optimizer, "optimizer", None), torch.optim.Optimizer):
            optimizer = optimizer.optimizer
        self._rows = Rows(model)
        self._report = report
        # The script may need the memory of an optimizer that it has dropped.
        self._clock: Callable[[], Any] = weakref.ref(optimizer) if optimizer else lambda: None
        self._is_ours: weakref.WeakKeyDictionary[Any, bool] = weakref.WeakKeyDictionary()
        self._measurement: Measurement | None = None
        self._steps = self._other_steps = self._iteration = self._bytes = 0
        if earlier:
            self._steps, self._iteration = earlier._steps, earlier._iteration
            self._bytes = earlier._bytes
        self._due = 1
        self._patience = _FIRST_PATIENCE
        self._described: list[tuple[str, bool]] = []
        self._open = True
        self._started, self._spent = time.perf_counter(), 0.0
        self._first_step = self._steps
        self._stepping = False
        self._last_steps: weakref.WeakKeyDictionary[Any, int] = weakref.WeakKeyDictionary()
        self._continued: bool | None = None
        self._suspects = 0
        self._place: str | None = None
        self._last: tuple[Json, Json] | None = None
        self._validations = Validations(self._rows, self._guarded)
        self._before = self._guarded(self._before_step)
        self._after = self._guarded(self._after_step)
        _listen(self)
        self._guarded(self._begin)()

    def close(self) -> None:
        """Stops, and reports a training that has taken no step, or a validation after the last."""
        if self._steps == 0 and self._measurement and self._measurement.passes:
            self._guarded(self._finish)(False)
        self._guarded(self._report_last_validation)()
        self._detach()

    def _report_last_validation(self) -> None:
        self._validations.end()
        if self._last and self._validations.unreported:
            network, probe = self._last
            found = probe["step"]["clues"] | {"validation": self._validations.unreported}
            self._report(network, probe | {"step": probe["step"] | {"clues": found}})

    def _detach(self) -> None:
        global _watchers
        self._open = False
        _watchers = tuple(it for it in _watchers if it is not self)
        self._validations.close()
        self._rows.forget()
        if self._measurement:
            self._measurement.detach()
            self._measurement = None

    def _guarded(self, action: Callable[..., None]) -> Callable[..., None]:
        """Makes a hook that changes nothing, never raises, and is left out of compiled code."""

        def hook(*arguments: Any) -> None:
            if is_recording() or not self._open:
                return
            start = time.perf_counter()
            try:
                action(*arguments)
            except Exception as error:
                self._stop(f"{type(error).__name__}: {error}")
            self._spent += time.perf_counter() - start

        # Otherwise torch.save warns of a tensor that has this hook.
        torch.utils.hooks.unserializable_hook(hook)
        return hook

    def _stop(self, reason: str) -> None:
        logging.getLogger("trainyard").warning(
            "Trainyard no longer watches the model, and the training goes on. %s", reason
        )
        self._detach()

    def _begin(self) -> None:
        self._measurement = Measurement(self._rows, self._guarded, self._patience, self._no_step)
        self._measurement.attach(self._clock(), not self._described, traces=self._suspects == 1)

    def _on_before(self, optimizer: Any) -> None:
        self._stepping = True
        if self._measurement:
            self._before(optimizer)

    def _on_after(self, optimizer: Any) -> None:
        """Most steps are only counted. One that began before this watcher is not even that."""
        waits = not self._measurement and self._steps + 2 < self._due
        if waits and optimizer is self._clock() and not self._validations.is_open:
            self._validations.steps = self._steps = self._steps + 1
            self._other_steps = 0
        elif self._stepping or (self._measurement and self._measurement.passes):
            self._after(optimizer)

    def _concerns(self, optimizer: Any) -> bool:
        if optimizer not in self._is_ours:
            own = {id(parameter) for parameter in self._rows.model.parameters()}
            self._is_ours[optimizer] = not own.isdisjoint(parameters_of(optimizer))
        return self._is_ours[optimizer] or optimizer is self._clock()

    def _before_step(self, optimizer: Any) -> None:
        if self._measurement and self._concerns(optimizer):
            self._measurement.read_gradients(optimizer)

    def _after_step(self, optimizer: Any) -> None:
        self._last_steps[optimizer] = self._steps
        self._validations.end()
        if not self._concerns(optimizer):
            return
        if self._measurement:
            # With a closure, as in Lightning, the backward pass is a part of the step.
            self._measurement.read_gradients(optimizer)
        self._other_steps += 1
        if self._clock() is None or self._other_steps >= _TAKEOVER_STEPS:
            self._clock = weakref.ref(optimizer)
        if optimizer is not self._clock():
            return
        self._steps += self._other_steps if self._other_steps >= _TAKEOVER_STEPS else 1
        self._other_steps = 0
        self._validations.steps = self._steps
        if self._measurement:
            self._finish(True)
        if self._open and self._due <= self._steps + 1:
            self._begin()

    def _no_step(self) -> None:
        self._finish(False)
        self._patience *= 2
        if self._open:
            self._begin()

    def _finish(self, stepped: bool) -> None:
        measurement, self._measurement = self._measurement, None
        assert measurement
        measurement.detach()
        passed = 1 if stepped else measurement.passes
        self._iteration = max(self._steps, self._iteration + passed)
        optimizers = [it for it, ours in self._is_ours.items() if ours] + [self._clock()]
        layers, probe = measurement.result(stepped, self._clock(), optimizers)
        found = self._find_clues(measurement, layers, probe.get("learningRate", 0))
        probe["step"]["clues"] = present(found)
        # The shapes are unknown until a forward pass has been measured.
        names = [(row.name, bool(row.shape)) for row in self._rows.all]
        if names != self._described:
            self._described = names
            probe |= self._rows.describe()
        network = {"iteration": self._iteration, "layers": layers}
        self._bytes += len(json.dumps([network, probe]))
        # The master waits for a second measurement, which should not take as long again.
        begins = self._last and "evaluating" in probe["step"].keys() - self._last[1]["step"].keys()
        self._due = self._steps + (1 if begins else self._gap())
        self._last = network, probe
        self._report(network, probe)
        if self._bytes > _MAX_BYTES:
            self._stop("The run has no room for further samples.")

    def _find_clues(self, measurement: Measurement, layers: list[Json], rate: float) -> Json:
        found = measurement.find_clues(layers, self._clock(), list(self._last_steps))
        if measurement.loss.is_suspect:
            # Only the second such step records the lines of its operations.
            self._suspects += 1
            self._place = self._place if self._suspects > 2 else found["loss"].get("place")
            found["loss"] |= present({"place": self._place})
        if measurement.forward.input:
            self._validations.expect(measurement.forward.input[0], [*measurement.forward.outputs])
        if self._continued is None:
            self._continued = clues.looks_trained(self._rows, rate)
        validation, self._validations.unreported = self._validations.unreported, None
        recent = self._steps - _TAKEOVER_STEPS
        others = (at >= recent for it, at in self._last_steps.items() if it is not self._clock())
        return found | {
            "validation": validation,
            "continued": self._continued,
            "severalOptimizers": any(others),
        }

    def _gap(self) -> int:
        """Half of the steps so far, but at most 50 until that is a tenth of them.

        While measuring has cost too much, the steps double, which the rules need at least.
        """
        costly = self._spent > _TIME_SHARE * (time.perf_counter() - self._started)
        if self._bytes > _SPARING_BYTES:
            return self._steps
        if costly:
            return self._steps - self._first_step
        return math.ceil(min(self._steps / 2, max(50, self._steps / 10)))


def _listen(watcher: Watcher) -> None:
    global _watchers
    _hook_optimizers()
    _watchers += (watcher,)


@functools.cache
def _hook_optimizers() -> None:
    """These stay, since watchers come and go while PyTorch iterates over its hooks."""

    def before(optimizer: Any, *_: Any) -> None:
        if not torch.compiler.is_compiling():
            for watcher in _watchers:
                watcher._on_before(optimizer)

    def after(optimizer: Any, *_: Any) -> None:
        if not torch.compiler.is_compiling():
            for watcher in _watchers:
                watcher._on_after(optimizer)

    register_optimizer_step_pre_hook(before)
    register_optimizer_step_post_hook(after)
