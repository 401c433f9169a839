"""The loss of an optimizer step, from the backward passes before it."""

from __future__ import annotations

from typing import Any

Pass = tuple[Any, int, bool]
"""A value for `float`, the line that has called `backward`, and whether it was scaled last."""

_SCALINGS = ("DivBackward", "MulBackward")


def is_scaled(loss: Any) -> bool:
    return type(loss.grad_fn).__name__.startswith(_SCALINGS)


class StepLoss:
    """Adds the losses of different lines, such as a GAN's for real and for fake pictures.

    Passes from one line accumulate gradients. Their mean counts, unless the script has divided.
    """

    def __init__(self, passes: list[Pass]) -> None:
        self._passes = passes

    def __float__(self) -> float:
        lines: dict[tuple[int, bool], list[float]] = {}
        for value, line, scaled in self._passes:
            lines.setdefault((line, scaled), []).append(float(value))
        return sum(sum(it) / (1 if scaled else len(it)) for (_, scaled), it in lines.items())
