"""Finds the trainings of a script, by listening to PyTorch's optimizers and backward passes.

Nothing is stored on the script's objects. `on_backward` and `on_step` run in every step, so they
must take only microseconds.
"""

from __future__ import annotations

import functools
import os
import sys
import time
import weakref
from collections.abc import Callable
from typing import Any

import torch
from torch.compiler import is_compiling
from torch.optim.optimizer import register_optimizer_step_post_hook

from ..tracking import endings, origin, values
from . import losses, models, runs
from .training import Curve, Training

# After so many passes without a step, the script seems to update its weights in another way.
_PASSES_WITHOUT_STEP = 50
_MOST_PASSES = 100_000
_MOST_TRAININGS = 100

_set_compiler = torch._C._dynamo.eval_frame.set_eval_frame


class _Follower:
    def __init__(self) -> None:
        self.training: Training | None = None
        self.fresh: list[weakref.ref[Any]] = []
        self.curves: weakref.WeakKeyDictionary[Any, Curve] = weakref.WeakKeyDictionary()
        self.passes: list[losses.Pass] = []
        self.most_passes = 1
        self.unscaled: Any = None
        self.unstepped: list[tuple[float, Any]] = []
        self.has_optimizer = self.has_stepped = self.nested = False
        self.on = self.watches = True

    def on_creation(self, optimizer: Any, *_: Any, **_options: Any) -> None:
        self.fresh.append(weakref.ref(optimizer))
        self.has_optimizer = True

    def on_zero_grad(self, owner: Any, *_: Any, **_options: Any) -> None:
        """Passes that are cleared without a step, as in an adversarial attack, are not the loss."""
        if self.fresh:
            self._adopt()
        if self.passes and not self.has_stepped:
            self._count_without_step()
        elif self.passes and self.training and self.training.is_cleared_by(owner):
            self.passes = []

    def on_scale(self, scaler: Any, outputs: Any) -> None:
        self.unscaled = outputs if scaler.is_enabled() else None

    def on_scaler_update(self, *_: Any, **_options: Any) -> None:
        """The scaler has skipped the step if its passes are still there."""
        self.passes = []

    def on_backward(self, tensors: Any, grad_tensors: Any = None, *_: Any, **_options: Any) -> None:
        if self.fresh:
            self._adopt()
        loss, self.unscaled = tensors if self.unscaled is None else self.unscaled, None
        # With a given gradient, it is a part of another pass, as in checkpointing.
        if not isinstance(loss, torch.Tensor) or (grad_tensors is not None and loss.numel() != 1):
            return
        value = loss.item() if type(loss) is torch.Tensor and loss.is_cpu else _snapshot(loss)
        if value is None:
            return
        if len(self.passes) < _MOST_PASSES:
            self.passes.append((value, losses.line_of(sys._getframe(2)), losses.divisor(loss)))
        if not self.has_optimizer:
            self._count_without_step()

    def on_step(self, optimizer: Any) -> None:
        self.has_stepped = True
        loss, curve = self._take_loss(), self.curves.get(optimizer)
        # An optimizer such as Lookahead wraps one that has just taken this step.
        if curve and (loss is not None or curve.stepper in (0, id(optimizer))):
            curve.stepper = id(optimizer)
            if curve.training is not self.training:
                self.training, self.nested = curve.training, True
            self._log(curve, optimizer, loss, time.time())

    def flush(self, *_: Any) -> None:
        """Logs the passes of a training without steps. A single pass was no training."""
        if self.passes and not self.has_stepped:
            self._count_without_step()
        if not self.has_stepped and (len(self.unstepped) > 1 or self._has_logged()):
            self._log_without_step()

    def _take_loss(self) -> Any:
        passes, self.passes = self.passes, []
        if len(passes) > self.most_passes:
            self.most_passes = len(passes)
        if self.most_passes == 1 and passes:
            return passes[0][0]
        return losses.StepLoss(passes, self.most_passes) if passes else None

    def _log(self, curve: Curve, optimizer: Any, loss: Any, now: float) -> None:
        curve.step += 1
        if loss is not None:
            curve.training.add((curve.step, now, {curve.loss: loss}))
        if now >= curve.due:
            curve.training.pace(curve, optimizer, now)

    def _count_without_step(self) -> None:
        if not self.unstepped and not self._has_logged():
            endings.add(self.flush)
        self.unstepped.append((time.time(), self._take_loss()))
        if len(self.unstepped) >= _PASSES_WITHOUT_STEP or self._has_logged():
            self._log_without_step()

    def _log_without_step(self) -> None:
        if training := self.training or self._begin():
            curve = next(iter(training.curves.values()), None) or training.curve("")
            for now, loss in self.unstepped:
                self._log(curve, None, loss, now)
        self.unstepped.clear()

    def _has_logged(self) -> bool:
        curves = self.training.curves.values() if self.training else ()
        return any(it.step > it.training.first_step for it in curves)

    def _adopt(self) -> None:
        """Optimizers of a new model begin a new training, once the previous one has stepped."""
        optimizers = [it for ref in self.fresh if hasattr(it := ref(), "param_groups")]
        self.fresh = []
        parameters = models.parameters_of(optimizers)
        current = self.training
        is_other = current is not None and not current.has(parameters)
        self.on = origin.reports()
        if not self.on or not parameters or (is_other and self._ignores_others()):
            return
        roots = models.owners(optimizers, current.roots if current else ())
        if current and is_other:
            # Bare tensors, such as a latent code or an adversarial input, are not a model.
            if not roots and current.is_alive():
                return
            self._leave(current)
        if training := self.training or self._begin():
            self.curves.update(training.adopt(optimizers, roots))
            if roots and self.watches:
                training.watch(roots)

    def _ignores_others(self) -> bool:
        """A training that has gone on after another one has inner ones, as meta-learning does."""
        has_inner = self.nested and self.training is not None and self.training.is_alive()
        return has_inner or runs.trainings > _MOST_TRAININGS

    def _leave(self, current: Training) -> None:
        self.flush()
        if self._has_logged():
            current.stop_watching()
            if not current.is_alive():
                runs.finish(current.run, "SUCCEEDED")
            self.training, self.nested, self.has_stepped = None, False, False
            self.unstepped.clear()
            self.most_passes = 1

    def _begin(self) -> Training | None:
        run = runs.begin("model", {})
        runs.trainings += 1
        self.training = Training(run) if run else None
        self.on = run is not None
        return self.training

    def stop(self, error: Exception) -> None:
        self.on = False
        runs.failed("PyTorch", error)


_follower = _Follower()


def attach(_torch: Any) -> None:
    _before(torch.optim.Optimizer, "__init__", _follower.on_creation)
    _before(torch.optim.Optimizer, "zero_grad", _follower.on_zero_grad)
    _before(torch.nn.Module, "zero_grad", _follower.on_zero_grad)
    _before(torch.autograd, "backward", _follower.on_backward)
    scaler = getattr(torch.amp, "GradScaler", torch.cuda.amp.GradScaler)
    _before(scaler, "scale", _follower.on_scale)
    _before(scaler, "update", _follower.on_scaler_update)
    _time_batches(torch.utils.data.dataloader._BaseDataLoaderIter)
    register_optimizer_step_post_hook(_after_step)
    if hasattr(os, "register_at_fork"):
        os.register_at_fork(after_in_child=_follower.__init__)  # type: ignore[misc]


def leave_watching() -> None:
    """The script has called `watch` itself."""
    _follower.watches = False
    if _follower.training:
        _follower.training.stop_watching()


def _snapshot(loss: Any) -> Any:
    # This import takes a second, which a process that does not train should not pay.
    from ..watch.hooks import is_recording

    return None if is_recording() else values.snapshot(loss)


def _before(owner: Any, name: str, listener: Callable[..., None]) -> None:
    original = getattr(owner, name)

    @functools.wraps(original)
    def wrapper(*arguments: Any, **options: Any) -> Any:
        if is_compiling():
            # torch.compile leaves these calls out of its graphs anyway.
            return uncompiled(*arguments, **options)
        if _follower.on:
            # Between the graphs of a compiled function, each new frame would be compiled, too.
            compiler = _set_compiler(None)
            try:
                listener(*arguments, **options)
            except Exception as error:
                _follower.stop(error)
            finally:
                _set_compiler(compiler)
        return original(*arguments, **options)

    uncompiled = torch._disable_dynamo(wrapper)
    setattr(owner, name, wrapper)


def _after_step(optimizer: Any, _arguments: Any, _options: Any) -> None:
    if not is_compiling() and _follower.on:
        compiler = _set_compiler(None)
        try:
            _follower.on_step(optimizer)
        except Exception as error:
            _follower.stop(error)
        finally:
            _set_compiler(compiler)


def _time_batches(iterator: Any) -> None:
    original = iterator.__next__

    @functools.wraps(original)
    def wrapper(self: Any) -> Any:
        if is_compiling():
            return original(self)
        start = time.perf_counter()
        batch = original(self)
        Training.waited += time.perf_counter() - start
        return batch

    iterator.__next__ = wrapper
