"""The forward pass of a measured step."""

import functools
from typing import Any

import torch
from torch import Tensor, nn

from . import figures
from .figures import present, rounded
from .hooks import Guard
from .rows import Row, Rows

Json = dict[str, Any]

_CHANNELS_FIRST = ("conv", "batchnorm", "groupnorm", "convtranspose1d", "instancenorm1d")


class ForwardPass:
    """What the modules put out in the first training pass of a step."""

    def __init__(self, rows: Rows, guarded: Guard) -> None:
        self._rows = rows
        self._guarded = guarded
        self._previous: Row | None = None
        self._output_hook: Any = None
        self._evaluating = False
        self.count = 0
        self.outputs: dict[Row, Tensor] = {}
        self.dead: dict[Row, Tensor] = {}
        self.enough_values: set[Row] = set()
        self.input: tuple[Row, Tensor] | None = None
        self.tokens: Tensor | None = None
        self.output: Json = {}

    def called(self, module: nn.Module, arguments: Any, result: Any) -> None:
        if not torch.is_grad_enabled() or module not in self._rows.modules:
            return
        output = figures.first_tensor(result)
        if output is None or not output.is_floating_point():
            return
        if self._evaluating and self._rows.model.training:
            # The passes so far were a validation without no_grad.
            self.outputs, self.dead, self.input = {}, {}, None
        self._evaluating = not self._rows.model.training
        self._await_gradient(output)
        first = next(iter(self.outputs), None)
        if first is None or first.module is module:
            self.count += 1
            self._previous = None
        row = self._rows.of_call(module, self._previous)
        if row is None or (module is self._rows.model and self.outputs):
            return
        weighted = bool(row.weights)
        self._previous = row if weighted else self._previous
        if row not in self.outputs:
            self._measure(row, output.detach())
        if weighted and self.input is None:
            self._measure_input(row, figures.first_tensor(arguments))

    def _measure(self, row: Row, output: Tensor) -> None:
        self.outputs[row] = figures.mean_and_deviation(output)
        if output.dim() == 1:
            output = output[None]
        elif (self._previous or row).kind == "dense" or (
            output.dim() == 3 and (self._previous or row).kind not in _CHANNELS_FIRST
        ):
            output = output.movedim(-1, 1)
        row.shape = list(output.shape[1:])
        if output.numel() >= figures.MIN_VALUES * output.shape[1]:
            self.enough_values.add(row)
            if row.kind in figures.IS_FLAT and self._previous:
                self.dead[row] = figures.flat_share(row.kind, output)

    def _measure_input(self, row: Row, items: Tensor | None) -> None:
        self.input = row, torch.empty(0)
        if items is not None:
            self._rows.input_shape = list(items.shape[1:])
            if items.is_floating_point():
                self.input = row, figures.mean_and_deviation(items)
            else:
                self.tokens = items

    def _await_gradient(self, output: Tensor) -> None:
        """The module that ends last gives the output, also if a script calls only parts."""
        if output.requires_grad:
            self.detach()
            hook = functools.partial(self._read, output.detach(), figures.last_function(output))
            self._output_hook = output.register_hook(self._guarded(hook))

    def _read(self, output: Tensor, function: str | None, gradient: Tensor | None) -> None:
        if gradient is not None and not gradient.is_sparse:
            self.output = present({"function": function}) | figures.recognise_loss(output, gradient)

    def detach(self) -> None:
        if self._output_hook:
            self._output_hook.remove()

    def input_figures(self) -> Json | None:
        if self.input is None or not len(self.input[1]):
            return None
        mean, deviation = ("NaN" if it is None else it for it in map(rounded, self.input[1]))
        return {"layer": self.input[0].name, "mean": mean, "deviation": deviation}
