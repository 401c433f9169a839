"""Looks at some of the passes in which a script calls its model without training it."""

import re
import sys
from typing import Any

import torch
from torch import Tensor, nn

from . import figures, hooks
from .figures import present, rounded
from .rows import Row, Rows

_ENOUGH_ITEMS = 64
_MAX_PASSES = 32
# After so many looks, each waits until the steps have doubled.
_EAGER_LOOKS = 4
_NAMES = re.compile(r"(?!.*train)(.*_)?(val|valid|validat.*|eval|evaluat.*|test|testing)(_.*)?")


class Validations:
    """Hooks the modules only from a change of the mode until the script trains again."""

    def __init__(self, rows: Rows, guarded: hooks.Guard) -> None:
        self._rows = rows
        self._called = guarded(self._on_call)
        self._begin = guarded(self._attach)
        self._patches: list[hooks.Patch] = []
        self._hook: hooks.ModuleHook | None = None
        self._first: Row | None = None
        self._layers: list[Row] = []
        self._seen: dict[str, Any] = {}
        self._moments: list[Tensor] = []
        self._random = torch.empty(0)
        self._looks = self._due = self._passes = 0
        self.steps = 0
        self.is_open = False
        self.unreported: dict[str, Any] | None = None

    def expect(self, first: Row, layers: list[Row]) -> None:
        """Takes the first layer with weights and all layers that a training pass has called."""
        self._first, self._layers = first, layers
        if not self._patches:
            modes = (torch.no_grad, torch.inference_mode, torch.set_grad_enabled)
            self._patches = [hooks.Patch(it, "__enter__", self._on_mode) for it in modes]
            self._patches.append(hooks.Patch(nn.Module, "train", self._on_train))

    def _on_train(self, _module: Any = None, mode: bool = True, *_: Any) -> None:
        if not torch.compiler.is_compiling() and not mode and self._is_due():
            self._begin()

    def _on_mode(self, *_: Any) -> None:
        if torch.compiler.is_compiling() or not self._is_due():
            return
        # PyTorch's own functions, such as clip_grad_norm_, turn the gradients off in each step.
        frame = sys._getframe(2)
        user = frame.f_globals.get("__name__")
        if user == "torch.utils._contextlib":
            user = getattr(frame.f_locals.get("func"), "__module__", None)
        if not str(user).startswith("torch."):
            self._begin()

    def _is_due(self) -> bool:
        return not self.is_open and self.steps >= self._due

    def _attach(self) -> None:
        if self._rows.compiled or hooks.has_compiled():
            self._due = sys.maxsize
        else:
            self.is_open, self._hook = True, hooks.ModuleHook(self._called)

    def _on_call(self, module: nn.Module, arguments: Any, _result: Any) -> None:
        assert self._first
        if module is not self._first.module:
            if self._passes == 1 and "active" not in self._seen:
                self._find_functional_dropout(module)
        elif torch.is_grad_enabled() and module.training:
            self.end()
        elif self._passes == _MAX_PASSES or self._seen.get("items", 0) >= _ENOUGH_ITEMS:
            self._unhook()
        else:
            self._measure(self._first, figures.first_tensor(arguments))

    def _measure(self, first: Row, items: Tensor | None) -> None:
        self._passes += 1
        if self._passes == 1:
            frames = [it for it in hooks.callers() if hooks.is_script(it[0]) and it[2] != "forward"]
            self._random = _random_state(first)
            self._seen = present(
                {
                    "place": hooks.place(frames),
                    "named": bool(frames and _NAMES.fullmatch(frames[0][2])),
                    "pause": self.steps - self._due,
                    "training": first.module.training,
                    "active": next((it.name for it in self._layers if _is_active(it)), None),
                    "shape": [] if items is None else list(items.shape[1:]),
                    "items": 0,
                }
            )
        self._seen["items"] += 1 if items is None else len(items)
        if items is not None and items.is_floating_point():
            self._moments.append(figures.mean_and_deviation(items))

    def _find_functional_dropout(self, module: nn.Module) -> None:
        """The code names dropout, which is no layer, and the pass has drawn random numbers."""
        assert self._first
        names = getattr(getattr(module.forward, "__code__", None), "co_names", ())
        if (
            any(it.startswith("dropout") and not callable(getattr(module, it, 0)) for it in names)
            and (module.training or "training" not in names)
            and module in self._rows.modules
            and not torch.equal(self._random, _random_state(self._first))
        ):
            self._seen["active"] = type(module).__name__[:80]

    def _unhook(self) -> None:
        if self._hook:
            self._hook.remove()
            self._hook = None

    def end(self) -> None:
        self._unhook()
        self.is_open = False
        if self._first and self._moments:
            means, deviations = torch.stack(self._moments).unbind(1)
            spread = (deviations.square().mean() + means.var(correction=0)).sqrt()
            mean, deviation = rounded(means.mean()), rounded(spread)
            if mean is not None and deviation is not None:
                layer = self._first.name
                self._seen["input"] = {"layer": layer, "mean": mean, "deviation": deviation}
        if self._seen:
            self.unreported = self._seen
            self._looks += 1
            self._due = self.steps + (1 if self._looks < _EAGER_LOOKS else self.steps + 1)
        self._seen, self._moments, self._passes = {}, [], 0

    def close(self) -> None:
        self._unhook()
        self._first, self._layers = None, []
        while self._patches:
            self._patches.pop().remove()


def _is_active(row: Row) -> bool:
    """Whether the layer computes something else than it would in evaluation mode."""
    setting = {"dropout": "p", "batchnorm": "track_running_stats", "lstm": "dropout"}.get(row.kind)
    return bool(setting and row.module.training and getattr(row.module, setting, 0))


def _random_state(row: Row) -> Tensor:
    device = row.weights[0].device
    return torch.cuda.get_rng_state(device) if device.type == "cuda" else torch.get_rng_state()
