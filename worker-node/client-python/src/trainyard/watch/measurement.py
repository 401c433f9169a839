"""One measurement of a PyTorch model: from the end of an optimizer step to the end of the next."""

import functools
import itertools
from collections.abc import Callable
from typing import Any

import torch
from torch import Tensor
from torch.optim.lr_scheduler import LRScheduler

from . import clues, figures, hooks
from .figures import present, rounded
from .forward import ForwardPass, Json
from .loss import Loss
from .rows import Row, Rows

# Passes that add to the same gradients may be those of one step, so they get more patience.
_ACCUMULATED = 32


def parameters_of(optimizer: Any) -> set[int]:
    return {id(it) for group in getattr(optimizer, "param_groups", ()) for it in group["params"]}


class Measurement:
    """Calls `no_step` if the script has begun its gradients anew `patience` times."""

    def __init__(
        self, rows: Rows, guarded: hooks.Guard, patience: int, no_step: Callable[[], None]
    ) -> None:
        self._rows = rows
        self._guarded = guarded
        self._patience = patience
        self._no_step = no_step
        self.forward = ForwardPass(rows, guarded)
        self.loss = Loss()
        self._losses = 0
        self._tracing = False
        self._schedule: Json | None = None
        self._hooks: list[Any] = []
        self._module_hook: Any = None
        self._before: dict[Row, Tensor] = {}
        self._gradients: dict[Row, Tensor] = {}
        self._silent: dict[Row, Tensor] = {}
        self._reached: set[Row] = set()
        self._evaluating: str | None = None
        # The passes are counted at the first parameter that gets a gradient.
        self._counter: Tensor | None = None
        self._backward = self._fresh = 0
        self._had_gradient = self._lost = self._first = False
        self._read: set[int] = set()

    @property
    def passes(self) -> int:
        return self._backward or self.forward.count

    def attach(self, optimizer: Any, first: bool, traces: bool) -> None:
        self._rows.refresh()
        self._first = first
        self._copy_weights()
        trained = [(row, it) for row in self._rows.all for it in row.parameters if it.requires_grad]
        stepped = parameters_of(optimizer) & {id(it) for _, it in trained}
        for row, parameter in trained:
            counts = not stepped or id(parameter) in stepped
            hook = functools.partial(self._arrives, row, parameter, counts)
            self._hooks.append(parameter.register_hook(self._guarded(hook)))
        self._hooks += [
            # Unlike `backward`, this is also reached through a name that a script has imported.
            hooks.Patch(torch.autograd, "_engine_run_backward", self._guarded(self._read_loss)),
            hooks.Patch(LRScheduler, "step", self._guarded(self._read_schedule)),
        ]
        # Each new hook on modules would make torch.compile compile again.
        if not self._rows.compiled and not hooks.has_compiled():
            self._module_hook = hooks.ModuleHook(self._guarded(self.forward.called))
            self._hooks.append(self._module_hook)
            if traces and not torch.is_anomaly_enabled():
                # Each node of the graph then keeps the line that made it.
                self._tracing = True
                torch.set_anomaly_enabled(True, False)

    def _end_tracing(self) -> None:
        if self._tracing and not torch.is_anomaly_check_nan_enabled():
            torch.set_anomaly_enabled(False, True)
        self._tracing = False

    def _read_loss(self, roots: Any = None, *_: Any) -> None:
        self._end_tracing()
        root = roots[0] if isinstance(roots, list | tuple) and roots else roots
        if isinstance(root, Tensor) and root.numel() == 1 and self._losses < _ACCUMULATED:
            self._losses += 1
            self.loss.read(root, self.forward.tokens if self._losses == 1 else None)

    def _read_schedule(self, scheduler: Any, *_: Any) -> None:
        if any(
            parameters_of(scheduler.optimizer) & set(map(id, it.weights)) for it in self._before
        ):
            self._schedule = clues.schedule(scheduler) or self._schedule

    def detach(self) -> None:
        self._end_tracing()
        self.forward.detach()
        while self._hooks:
            self._hooks.pop().remove()

    def _copy_weights(self) -> None:
        with_weights = (row for row in self._rows.all if row.weights)
        self._before = {row: figures.sample_weights(row.weights) for row in with_weights}

    def _arrives(self, row: Row, parameter: Tensor, counts: bool, gradient: Tensor | None) -> None:
        """Runs before the gradient is added to `parameter.grad`."""
        if gradient is None or not self._hooks:
            return
        self._reached.add(row)
        if self._counter is None and counts:
            self._counter = parameter
            self._end_forward()
        if id(parameter) == id(self._counter):
            self._backward += 1
            self._fresh += _is_empty(parameter.grad)
            self._had_gradient = not _is_empty(gradient)
        waited = max(self._fresh, self._backward // _ACCUMULATED)
        if waited >= self._patience:
            self._no_step()
        elif waited == self._patience - 1 and parameter is row.weights[0]:
            self._gradients[row] = figures.root_mean_square([gradient])

    def _end_forward(self) -> None:
        if self._module_hook:
            self._module_hook.remove()
        if self._first:
            # A script may load its weights after the call of watch.
            self._copy_weights()
        if not self._rows.model.training:
            names = (row.name for row in self._rows.all if _misses_training(row))
            self._evaluating = next(names, None)

    def read_gradients(self, optimizer: Any) -> None:
        """Takes them as the optimizer gets them: accumulated, averaged, unscaled and clipped."""
        own = parameters_of(optimizer)
        counted = self._counter is not None and id(self._counter) in own
        if id(optimizer) in self._read:
            return
        if counted and self._counter is not None:
            self._read.add(id(optimizer))
            self._lost = self._had_gradient and _is_empty(self._counter.grad)
        # A fused optimizer gets the gradients of a GradScaler as they are, with their scale.
        scale = getattr(optimizer, "grad_scale", None)
        for row in self._rows.all:
            gradients = [it.grad for it in row.weights if id(it) in own and it.grad is not None]
            if gradients and (counted or row not in self._gradients):
                self._gradients[row] = figures.root_mean_square(gradients) / float(scale or 1)
                if row.kind in ("dense", "conv", "batchnorm"):
                    self._measure_silence(row)

    def _measure_silence(self, row: Row) -> None:
        gradients = [it.grad for it in row.parameters if it.grad is not None and it.dim()]
        gradients = list(map(figures.local, gradients))
        if row in self.forward.enough_values and len({len(it) for it in gradients}) == 1:
            self._silent[row] = figures.silent_share(gradients)

    def result(self, stepped: bool, clock: Any, optimizers: list[Any]) -> tuple[list[Json], Json]:
        """Returns the JSON of each LayerStatistics, and that of the ScriptProbe."""
        self._rows.order(list(self.forward.outputs))
        dead = self._dead_shares()
        layers = [self._statistics(row, dead.get(row), stepped) for row in self._rows.all]
        held = set().union(*map(parameters_of, optimizers)) if clock else None
        step = {
            "optimizer": type(clock).__name__[:80] if clock else None,
            "stepped": stepped,
            "forwardPasses": self.forward.count,
            "backwardPasses": self._backward,
            "freshPasses": self._fresh,
            "gradientsLost": self._lost,
            "evaluating": self._evaluating,
            "idle": [idle for row in self._rows.all if (idle := self._idle(row, held))],
            "input": self.forward.input_figures(),
            "output": self.loss.confirm(self.forward.output) or None,
        }
        rates = [
            float(it["lr"]) for it in getattr(clock, "param_groups", ()) if it.get("lr") is not None
        ]
        rate = rounded(max(rates, default=None))
        return layers, present({"learningRate": rate, "step": present(step)})

    def find_clues(self, layers: list[Json], clock: Any, optimizers: list[Any]) -> Json:
        """Returns the parts of the ScriptClues that one step shows."""
        held = set().union(*map(parameters_of, optimizers))
        sizes = {row: float(it.norm()) / len(it) ** 0.5 for row, it in self._before.items()}
        last = self._rows.last_with_weights()
        hidden = (it for it in self._rows.all if it in self._reached and it is not last)
        return {
            "loss": self.loss.result(),
            "schedule": self._schedule,
            "decay": clues.decay(clock, self._rows.all, layers, sizes),
            "unlisted": clues.unlisted(self._rows, held) if clock else None,
            "equalUnits": next((it.name for it in hidden if clues.has_equal_units(it)), None),
            "environment": clues.has_environment(),
        }

    def _dead_shares(self) -> dict[Row, Tensor]:
        """A functional activation has no row, so the gradients of the layer before it tell."""
        rows, last = self._rows.all, self._rows.last_with_weights()
        hidden = {
            row: self._silent[row]
            for row, following in itertools.pairwise(rows)
            if row in self._silent and row is not last
            if following.kind not in (*figures.IS_FLAT, "batchnorm")
        }
        return hidden | self.forward.dead

    def _statistics(self, row: Row, dead: Tensor | None, stepped: bool) -> Json:
        before, update = self._before.get(row), None
        if before is not None and any(it.requires_grad for it in row.weights):
            after = figures.sample_weights(row.weights)
            if after.shape == before.shape:
                update = (after - before).norm() / before.norm() / (1 if stepped else self.passes)
        mean, deviation = self.forward.outputs.get(row, (None, None))
        return present(
            {
                "layer": row.name,
                "gradient": rounded(self._gradients.get(row)),
                "updateRatio": rounded(update),
                "activationMean": rounded(mean),
                "activationDeviation": rounded(deviation),
                "deadShare": rounded(dead),
                "weights": None if before is None else figures.histogram(before),
            }
        )

    def _idle(self, row: Row, held: set[int] | None) -> Json | None:
        trained = [it for it in row.parameters if it.requires_grad]
        if not row.weights:
            return None
        if not trained:
            reason = "frozen"
        elif held is not None and held.isdisjoint(map(id, trained)):
            reason = "not_in_optimizer"
        elif row not in self._reached and row not in self._gradients:
            reason = "no_gradient"
        else:
            return None
        return {"layer": row.name, "reason": reason, "initialWeights": row.has_initial_weights()}


def _is_empty(gradient: Tensor | None) -> bool:
    if gradient is not None and gradient.is_sparse:
        gradient = gradient.coalesce().values()
    return gradient is None or not bool(figures.local(gradient).any())


def _misses_training(row: Row) -> bool:
    """Batch norm with frozen weights is in evaluation mode on purpose."""
    drops = row.kind == "dropout" and getattr(row.module, "p", 0) > 0
    normalises = row.kind == "batchnorm" and any(it.requires_grad for it in row.parameters)
    return not row.module.training and (drops or normalises)
