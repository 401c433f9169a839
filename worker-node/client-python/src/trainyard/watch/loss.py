"""Reads the loss of a step from the end of the autograd graph, which has every functional call."""

import math
import re
from collections.abc import Iterator
from typing import Any

import torch
from torch import Tensor

from . import hooks
from .figures import RESHAPES, present, rounded, sample

_MAX_NODES = 48
_MAX_VALUES = 4096
_NLL = ("NllLoss", "NllLoss2D")
_KINDS = {
    **dict.fromkeys(_NLL, "classes"),
    "BinaryCrossEntropy": "binary",
    "BinaryCrossEntropyWithLogits": "binary",
    "MseLoss": "regression",
    "SmoothL1Loss": "regression",
    "HuberLoss": "regression",
}
# Here the loss ends and the model begins.
_LAYERS = ("Addmm", "Mm", "Bmm", "Convolution", "torch::autograd::AccumulateGrad")
_RANGES = {"Relu": (0, math.inf), "Sigmoid": (0, 1), "Softmax": (0, 1), "Tanh": (-1, 1)}
_FRAME = re.compile(r'File "(.*)", line (\d+)')


class Loss:
    """Gives the JSON of `ScriptClues.Loss` for the backward passes of one step."""

    def __init__(self) -> None:
        self._found: dict[str, Any] = {}
        self._labels: list[Tensor] = []
        self._classes = 0
        self._names: set[str] = set()
        # Whether the line of an operation is worth a slow forward pass that records it.
        self.is_suspect = False

    def read(self, root: Tensor, tokens: Tensor | None) -> None:
        self._found.setdefault("place", hooks.place(hooks.callers()))
        for node, user in _walk(root.grad_fn):
            self._names.add(_name(node))
            if size := _broadcast_size(node, user):
                self._suspect(node, broadcast=size)
            kind = _KINDS.get(_name(node))
            if kind and (target := _saved(node, "target")) is not None and target.numel():
                self._read_criterion(node, kind, target, tokens)

    def _read_criterion(self, node: Any, kind: str, target: Tensor, tokens: Tensor | None) -> None:
        source = _source(node)
        # Q-learning picks the value of one action, and its targets move.
        if kind == "regression" and _name(source) in ("Gather", "Index"):
            kind = "values"
        self._found.setdefault("kind", kind)
        if kind == "regression":
            self._read_regression(node, source, sample(target, _MAX_VALUES))
        elif kind != "values":
            self._read_labels(node, kind, target, tokens)
            while _name(source) in ("LogSoftmax", "Sigmoid"):
                source = _source(source)
            if _name(source) == "Relu":
                self._suspect(source, rectified=True)

    def _read_regression(self, node: Any, source: Any, target: Tensor) -> None:
        output = _saved(node, "self")
        if output is not None and len(target) >= 16:
            error = (sample(output, _MAX_VALUES) - target).square().mean()
            self._found["unexplained"] = rounded(error / target.var())
        if _name(source) in _RANGES:
            low, high = _RANGES[_name(source)]
            beyond = float(((target < low - 0.1) | (target > high + 0.1)).float().mean())
            if beyond:
                self._suspect(source, bound=_name(source).lower(), unreachable=rounded(beyond))

    def _read_labels(self, node: Any, kind: str, target: Tensor, tokens: Tensor | None) -> None:
        if kind == "classes" and tokens is not None and tokens.numel() == target.numel() >= 32:
            self._found["copiesInput"] = torch.equal(tokens.flatten().to(target), target.flatten())
        if target.dim() and len(target) == target.numel() <= _MAX_VALUES:
            self._labels.append(target.flatten().float().cpu())
            shape = _shape(*node.next_functions[0]) if kind == "classes" else ()
            self._classes = shape[-1] if shape else 2

    def _suspect(self, node: Any, **evidence: Any) -> None:
        self.is_suspect = True
        frames = _FRAME.findall("".join(node.metadata.get("traceback_", ())))
        self._found |= present(evidence | {"place": hooks.place(reversed(frames))})

    def confirm(self, output: dict[str, Any]) -> dict[str, Any]:
        """While all outputs are nearly equal, the gradient of one loss looks like another's."""
        function, loss = output.get("function"), output.get("loss")
        if output.get("logProbabilities") is False:
            agrees = "Log" not in self._names and not self._names.isdisjoint(_NLL)
        elif function == "sigmoid" and loss == "binary_cross_entropy":
            agrees = "BinaryCrossEntropyWithLogits" in self._names
        else:
            agrees = function not in ("sigmoid", "softmax") or "LogSoftmax" in self._names
        return output if agrees else present({"function": function})

    def result(self) -> dict[str, Any] | None:
        if not self._found:
            return None
        flags = {"broadcast": 0, "rectified": False, "copiesInput": False, "unreachable": 0}
        return present(flags | self._found | {"labels": self._label_figures()})

    def _label_figures(self) -> dict[str, int] | None:
        labels = torch.cat(self._labels or [torch.empty(0)]).nan_to_num(0, 0, 0).round()
        labels = labels[labels >= 0]
        if not len(labels):
            return None
        runs = len(labels.unique_consecutive())
        first = int(labels[0].clamp(max=self._classes))
        return {"items": len(labels), "classes": self._classes, "runs": runs, "first": first}


def _name(node: Any) -> str:
    return "" if node is None else str(node.name()).partition("Backward")[0]


def _walk(root: Any) -> Iterator[tuple[Any, str]]:
    """The nodes nearest to the loss, each with the name of an operation that takes its result."""
    queue, seen = [(root, "")], {None, root}
    for node, user in queue:
        if node is not None and _name(node) not in _LAYERS:
            yield node, user
            for source, _ in node.next_functions:
                if source not in seen and len(queue) < _MAX_NODES:
                    seen.add(source)
                    queue.append((source, _name(node)))


def _source(node: Any) -> Any:
    source = node.next_functions[0][0]
    return _source(source) if _name(source).startswith(RESHAPES) else source


def _saved(node: Any, name: str) -> Tensor | None:
    """Unpacking a tensor of a checkpoint would run the layers again."""
    raw = getattr(node, f"_raw_saved_{name}", None)
    tensor = None if getattr(raw, "unpack_hook", True) else getattr(node, f"_saved_{name}")
    return tensor.detach() if tensor is not None and type(tensor) is Tensor else None


def _shape(node: Any, number: int = 0) -> tuple[int, ...]:
    results = getattr(node, "_input_metadata", ())
    return tuple(results[number].shape) if results and not results[number].is_nested_tensor else ()


def _broadcast_size(node: Any, user: str) -> int:
    """Finds n outputs that meet n constants in a table of n by n."""
    name = _name(node)
    compares = (
        (name == "Expand" and (user == "Sub" or _KINDS.get(user) == "regression"))
        or (name == "Sub" and user in ("Pow", "Abs"))
        or (name == "Mul" and user in ("Mean", "Sum", "Neg"))
    )
    sizes = [it for it in _shape(node) if it > 1] if compares else []
    sources = [it for it in node.next_functions if it[0] is not None]
    if len(sizes) != 2 or sizes[0] != sizes[1] or len(sources) != 1:
        return 0
    factors = [_saved(node, it) for it in ("self", "other")] if name == "Mul" else []
    counts = [math.prod(_shape(*sources[0])), *(it.numel() for it in factors if it is not None)]
    return sizes[0] if set(counts) == {sizes[0]} else 0
