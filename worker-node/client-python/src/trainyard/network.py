"""The inside of a run's network."""

from dataclasses import dataclass

import pandas as pd

from . import frames
from .rest import Json

_COLUMNS = [
    "iteration",
    "layer",
    "gradient",
    "update_ratio",
    "activation_mean",
    "activation_deviation",
    "dead_share",
    "weights.min",
    "weights.max",
    "weights.per_mille",
]


@dataclass(frozen=True, eq=False)
class Network:
    """The layers of a network, and how they have learned.

    `layers` has a row for each layer. `statistics` has a row for each layer at each measured
    iteration; a figure that a layer lacks is NaN. `findings` say what keeps it from learning.
    """

    layers: pd.DataFrame
    statistics: pd.DataFrame
    findings: list[Json]

    @classmethod
    def of(cls, answer: Json) -> Network:
        rows = [
            {"iteration": sample["iteration"], **layer}
            for sample in answer["samples"]
            for layer in sample["layers"]
        ]
        statistics = frames.of_records(rows).reindex(columns=_COLUMNS)
        return cls(frames.of_records(answer["layers"]), statistics, answer["findings"])
