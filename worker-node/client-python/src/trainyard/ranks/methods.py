"""Ways to average the gradients of DistributedDataParallel with less traffic, and their choice."""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Any

import torch
import torch.distributed as dist
from torch import Tensor

LOW_RANK = 8
# The link may take so much time, as a share of the time for computing.
_LINK_SHARE = 1 / 3
_MOST_LOCAL_STEPS = 64
_BLOCK = 256


@dataclass(frozen=True)
class Measured:
    """The seconds of one step, and the sizes of the model."""

    computing: float
    with_8_bits: float
    round_trip: float
    buckets: int
    values: int
    low_rank_values: int


@dataclass(frozen=True)
class Choice:
    name: str
    local_steps: int = 0

    def __str__(self) -> str:
        return f"{self.local_steps} {self.name}" if self.local_steps else self.name


EXACT = Choice("exact gradients")
EIGHT_BITS = Choice("gradients with 8 bits")
POWER_SGD = Choice(f"PowerSGD of rank {LOW_RANK}")


def choose(it: Measured) -> Choice:
    """Takes the method that changes the training least, and for which the link is fast enough."""
    allowed = _LINK_SHARE * it.computing
    trips = it.buckets * it.round_trip
    per_byte = max(0.0, it.with_8_bits - 2 * trips) / it.values
    if it.round_trip + 4 * it.values * per_byte <= allowed:
        return EXACT
    if it.with_8_bits <= allowed:
        return EIGHT_BITS
    if 3 * trips + 4 * it.low_rank_values * per_byte <= allowed:
        return POWER_SGD
    return Choice("local steps", min(_MOST_LOCAL_STEPS, math.ceil(it.with_8_bits / allowed)))


def low_rank_values(parameter: Tensor) -> int:
    """PyTorch sends a tensor whole unless PowerSGD halves it."""
    rows = parameter.shape[0] if parameter.dim() else 1
    factors = LOW_RANK * (rows + parameter.numel() // max(1, rows))
    return int(factors if 2 * factors < parameter.numel() else parameter.numel())


class EightBits:
    """Averages one vector again and again. What is rounded away is added to the next one."""

    def __init__(self, group: Any) -> None:
        self._group = group
        self._rest: Tensor | float = 0.0

    def mean(self, values: Tensor) -> Tensor:
        ranks = self._group.size()
        padded = torch.nn.functional.pad(values.float(), (0, -len(values) % _BLOCK))
        blocks = padded.view(-1, _BLOCK) + self._rest
        # A gradient scaler must see an overflow in all ranks.
        largest = blocks.abs().amax(1, keepdim=True).nan_to_num(math.inf, math.inf)
        dist.all_reduce(largest, dist.ReduceOp.MAX, self._group)
        # With one unit for all ranks, the hub can add the bytes, and their sum still fits.
        unit = (largest / (127 // ranks)).clamp_min(torch.finfo(torch.float32).tiny)
        rounded = (blocks / unit).nan_to_num(0, 0, 0).round()
        self._rest = (blocks - rounded * unit).nan_to_num(0, 0, 0)
        levels = rounded.to(torch.int8)
        dist.all_reduce(levels, group=self._group)
        return (levels * (unit / ranks)).view(-1)[: len(values)].to(values.dtype)


class LocalSteps:
    """Lets each rank train by itself, and adds the mean of their changes to the shared weights."""

    def __init__(self, parameters: list[Tensor], group: Any, steps: int) -> None:
        self.parameters = parameters
        self._eight_bits = EightBits(group)
        # Momentum between short rounds would only double the learning rate.
        self._momentum = min(0.5, steps / 20)
        self.restart()

    def restart(self) -> None:
        self._shared = self._own()
        self._velocity = torch.zeros_like(self._shared)

    def shared(self) -> list[Tensor]:
        parts = self._shared.split([it.numel() for it in self.parameters])
        pairs = zip(parts, self.parameters, strict=True)
        return [part.view(it.shape).to(it.dtype, copy=True) for part, it in pairs]

    def merge(self) -> None:
        change = self._eight_bits.mean(self._own() - self._shared)
        self._velocity.mul_(self._momentum).add_(change)
        self._shared += change + self._momentum * self._velocity
        self.load(self.shared())

    def load(self, values: list[Tensor]) -> None:
        for parameter, value in zip(self.parameters, values, strict=True):
            parameter.data.copy_(value)

    def _own(self) -> Tensor:
        return torch.cat([it.detach().reshape(-1) for it in self.parameters])
