"""The loss of an optimizer step, from the backward passes before it."""

from __future__ import annotations

from types import FrameType
from typing import Any

Pass = tuple[Any, int, float]
"""A value for `float`, the line of the script, and its `divisor`."""


def line_of(frame: FrameType) -> int:
    """Libraries such as Accelerate call `backward` from one line for all losses."""
    while "-packages" in frame.f_code.co_filename and frame.f_back:
        frame = frame.f_back
    return frame.f_lineno


def divisor(loss: Any) -> float:
    """The number by which the loss was divided last, or else 0."""
    node = loss.grad_fn
    kind = type(node).__name__
    if not kind.startswith(("DivBackward", "MulBackward")):
        return 0
    other = getattr(node, "_saved_other", None)
    # Reading a tensor would wait for its GPU.
    if other is None or (hasattr(other, "is_cpu") and (other.ndim or not other.is_cpu)):
        return 0
    number = float(other.item() if hasattr(other, "item") else other)
    return round(1 / number, 3) if number and kind.startswith("Mul") else number


class StepLoss:
    """Adds the losses of different lines, such as a GAN's for real and for fake pictures.

    Passes from one line accumulate gradients, so their mean counts. `most` is the number of passes
    of a whole step; the last step of an epoch can have fewer.
    """

    def __init__(self, passes: list[Pass], most: int) -> None:
        self._passes, self._most = passes, most

    def __float__(self) -> float:
        lines: dict[int, list[Pass]] = {}
        for each in self._passes:
            lines.setdefault(each[1], []).append(each)
        return sum(map(self._mean, lines.values()))

    def _mean(self, passes: list[Pass]) -> float:
        total, divided_by = sum(float(it[0]) for it in passes), passes[0][2]
        # Transformers divides by the tokens of the whole step, and Accelerate then by 1.
        if divided_by == 1:
            return total
        return total * (divided_by if divided_by in (len(passes), self._most) else 1) / len(passes)
