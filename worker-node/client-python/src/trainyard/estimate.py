"""How good a model is."""

from dataclasses import dataclass, field
from typing import Any


@dataclass(frozen=True)
class Estimate:
    """The score that a model is expected to have on new items.

    `metric` is "accuracy", from 0 to 1, or "error": the mean absolute error in the unit of the
    label. `low` and `high` are the 95 % interval, and `baseline` is the score of always guessing
    the most frequent class or the median. `verdict` says it in the words of the command line, and
    is what `print` and a notebook show.

    For tags, `metric` is "f1": the micro F1, from 0 to 1. `recall` is the share of the true tags
    that are found, and `precision` the share of the given tags that are right.

    For a detector, `metric` is "mAP50", and `items` counts pictures. `recall` and `precision` are
    those of the objects at the model's threshold. `boxes` has that `threshold`, `map50to95`, and
    the numbers of `objects`, of those that are `found`, and of false positives (`invented`).

    `changed` has the `value`, `low` and `high` on a changed dataset, if they are better than can
    be promised: changes that follow a model's answers flatter them.

    `sums` is set for amounts, and `verdict` says whether their predictions can be added up. They
    add up to its `share` of the true total; `deviation` says why that is off, and `leftOut` counts
    rows without an amount. Its `answer` is "typical", "mean", or "expected", whose baseline
    guesses the mean.
    """

    metric: str
    value: float
    low: float
    high: float
    baseline: float
    items: int
    rmse: float | None = None
    r2: float | None = None
    verdict: str | None = field(default=None, repr=False, compare=False)
    precision: float | None = field(default=None, repr=False)
    recall: float | None = field(default=None, repr=False)
    changed: dict[str, float] | None = field(default=None, repr=False, compare=False)
    sums: dict[str, Any] | None = field(default=None, repr=False, compare=False)
    boxes: dict[str, float] | None = field(default=None, repr=False, compare=False)

    def _repr_pretty_(self, printer: Any, _cycle: bool) -> None:
        printer.text(str(self))

    def __str__(self) -> str:
        if self.verdict:
            return self.verdict
        value, low, high, baseline = map(
            self._text, (self.value, self.low, self.high, self.baseline)
        )
        return f"{self.metric} {value} ({low} to {high}); always guessing gives {baseline}"

    def _text(self, score: float) -> str:
        if self.metric in ("accuracy", "f1", "mAP50"):
            return f"{100 * score:.1f} %"
        return f"{score:,.0f}" if score >= 100 else f"{score:.3g}"
