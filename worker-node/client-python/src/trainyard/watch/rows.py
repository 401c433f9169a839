"""The rows of the tab Network for the modules of a PyTorch model."""

import math
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

import torch
from torch import nn

from .figures import local

# With these limits, a sample and the description of its rows take less than 300 kB.
MAX_ROWS = 300
_MAX_TEXT = 80
# A module without weights gets a row for each place at which it is used, up to so many.
_MAX_USES = 16

_CONVOLUTIONS = (nn.Conv1d, nn.Conv2d, nn.Conv3d)
_KINDS: dict[Any, str] = {
    nn.Linear: "dense",
    _CONVOLUTIONS: "conv",
    nn.modules.batchnorm._BatchNorm: "batchnorm",
    nn.modules.dropout._DropoutNd: "dropout",
    (nn.MaxPool1d, nn.MaxPool2d, nn.MaxPool3d): "maxpool",
    (nn.AvgPool1d, nn.AvgPool2d, nn.AvgPool3d): "avgpool",
    (nn.AdaptiveAvgPool1d, nn.AdaptiveAvgPool2d): "globalavgpool",
    nn.RNNBase: "lstm",
}


@dataclass(eq=False)
class Row:
    """A module, or one use of a module without weights. `shape` has the channels first."""

    name: str
    module: nn.Module
    shape: list[int] = field(default_factory=list)
    first_size: float = 0

    @cached_property
    def kind(self) -> str:
        known = (kind for types, kind in _KINDS.items() if isinstance(self.module, types))
        return next(known, _short(type(self.module).__name__.lower()))

    @property
    def parameters(self) -> list[torch.Tensor]:
        own = (it for it in self.module._parameters.values() if it is not None)
        return [it for it in own if not nn.parameter.is_lazy(it) and it.numel()]

    @property
    def weights(self) -> list[torch.Tensor]:
        """Its parameters without the biases, unless only those are trained."""
        own = [it for it in self.parameters if it.is_floating_point()]
        own = [it for it in own if it.requires_grad] or own
        biases = {id(it) for name, it in self.module._parameters.items() if "bias" in name}
        return [it for it in own if id(it) not in biases] or own

    def has_initial_weights(self) -> bool:
        """PyTorch draws them evenly up to a bound, which training soon takes some of them past."""
        if self.kind not in ("dense", "conv") or not self.weights:
            return False
        bound = math.sqrt(len(self.weights[0]) / self.weights[0].numel())
        weight = local(self.weights[0])
        return weight.numel() >= 32 and 0.8 * bound < float(weight.abs().max()) <= 1.00001 * bound

    def view(self, last: bool) -> dict[str, Any]:
        multiplies = self.kind in ("dense", "conv") and self.weights
        shape = self.shape or [len(self.weights[0]) if multiplies else 1]
        settings = self.module.extra_repr()
        return {
            "name": self.name,
            "kind": "output" if last and self.kind == "dense" else self.kind,
            "text": _short(f"{type(self.module).__name__}({settings})"),
            "shortcut": False,
            "outputShape": shape,
            "parameters": sum(it.numel() for it in self.parameters),
            "multiplyAdds": self.weights[0].numel() * math.prod(shape[1:]) if multiplies else 0,
        }


class Rows:
    """The rows of one model, in the order of their calls as far as that is known."""

    def __init__(self, model: nn.Module) -> None:
        wrappers = (nn.parallel.DistributedDataParallel, nn.DataParallel)
        self.compiled = False
        while isinstance(model, wrappers) or "_orig_mod" in model._modules:
            self.compiled |= not isinstance(model, wrappers)
            model = next(model.children())
        self.model = model
        self.input_shape: list[int] = []
        self.all: list[Row] = []
        self.of_module: dict[nn.Module, Row] = {}
        self.modules: set[nn.Module] = set()
        self._uses: dict[nn.Module, dict[Row | None, Row]] = {}

    def refresh(self) -> None:
        """Follows a model whose modules were replaced."""
        named = dict(self.model.named_modules())
        if set(named.values()) == self.modules:
            return
        self.modules = set(named.values())
        self.compiled |= any(
            "_orig_mod" in it._modules or it._compiled_call_impl for it in self.modules
        )
        rows = [
            Row(_name(name or type(module).__name__, number), module)
            for number, (name, module) in enumerate(named.items())
            if _has_parameters(module) or _is_operation(module)
        ]
        if len(rows) > MAX_ROWS:
            rows = [row for row in rows if _has_parameters(row.module)]
        if len(rows) > MAX_ROWS:
            rows = [rows[i * (len(rows) - 1) // (MAX_ROWS - 1)] for i in range(MAX_ROWS)]
        self.all, self.of_module, self._uses = rows, {row.module: row for row in rows}, {}

    def forget(self) -> None:
        """A closed watcher must not keep the model in memory."""
        self.model = nn.Identity()
        self.refresh()

    def of_call(self, module: nn.Module, after: Row | None) -> Row | None:
        """Tells the uses of a shared activation apart by the layer with weights before each."""
        row = self.of_module.get(module)
        if row is None or _has_parameters(module):
            return row
        uses = self._uses.setdefault(module, {after: row})
        if after not in uses and len(uses) < _MAX_USES and len(self.all) < MAX_ROWS:
            uses[after] = Row(f"{row.name}#{len(uses) + 1}", module)
            self.all.append(uses[after])
        return uses.get(after)

    def order(self, called: list[Row]) -> None:
        """A row that was not called stays behind the one that it followed."""
        numbers = {row: number for number, row in enumerate(called)}
        places, place = {}, -1
        for row in self.all:
            place = places[row] = numbers.get(row, place)
        self.all.sort(key=lambda row: (places[row], row not in numbers))

    def last_with_weights(self) -> Row | None:
        return next((row for row in reversed(self.all) if row.weights), None)

    def describe(self) -> dict[str, Any]:
        last = self.last_with_weights()
        views = [row.view(row is last) for row in self.all]
        return {"inputShape": self.input_shape, "layers": views}


def _has_parameters(module: nn.Module) -> bool:
    return any(it is not None for it in module._parameters.values())


def _is_operation(module: nn.Module) -> bool:
    plumbing = (nn.Identity, nn.Flatten, nn.Sequential, nn.modules.loss._Loss)
    return not module._modules and not isinstance(module, plumbing)


def _name(path: str, number: int) -> str:
    """The end of a long path says most, and the number keeps it unique."""
    path = path.replace("_orig_mod.", "")
    return path if len(path) <= _MAX_TEXT else f"{number}…{path[-_MAX_TEXT:]}"


def _short(text: str) -> str:
    line = " ".join(text.split())
    return line if len(line) <= _MAX_TEXT else line[: _MAX_TEXT - 1] + "…"
