"""The forecasts that forecasts.py and exports.py compare with. Each is kept in a file."""

import functools
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import numpy
import pandas

from public_series import SEASONS, Split


def forecasts(
    split: Split, folder: Path, other: tuple[str, Callable[[Split], Any]]
) -> pandas.DataFrame:
    """A column for statsforecast and one for the other peer, and a row for each new row."""
    name, forecast = other
    file = folder / f"{split.key}.csv"
    if not file.exists():
        folder.mkdir(parents=True, exist_ok=True)
        pandas.DataFrame(classical(split) | {name: forecast(split)}).to_csv(file, index=False)
    peers = pandas.read_csv(file)
    return peers.assign(statsforecast=(peers.ets + peers.theta) / 2)


def histories(split: Split) -> Iterator[tuple[pandas.DataFrame, pandas.DataFrame]]:
    """The past of each series, with an empty row for each gap, and its new rows."""
    for name, new in split.new.groupby("series", sort=False):
        past = split.given[split.given.series == name].drop(columns="series").set_index("time")
        times = pandas.date_range(past.index[0], new.time.iloc[0], freq=split.source.step)
        yield past.reindex(times[:-1]).astype(float), new


def classical(split: Split) -> dict[str, Any]:
    from statsforecast.models import AutoETS, AutoTheta

    pasts = [past.value.interpolate().to_numpy() for past, _ in histories(split)]
    season, horizon = SEASONS[split.source.step.partition("-")[0]], split.source.horizon
    return {
        name: numpy.concatenate([model(season).forecast(past, horizon)["mean"] for past in pasts])
        for name, model in (("ets", AutoETS), ("theta", AutoTheta))
    }


@functools.cache
def pipeline() -> Any:
    from chronos import Chronos2Pipeline

    return Chronos2Pipeline.from_pretrained("amazon/chronos-2")


def chronos(split: Split) -> Any:
    """The medians. It gets the known inputs, too."""
    tasks = [
        {
            "target": past.value.to_numpy(),
            "past_covariates": {name: past[name].to_numpy() for name in split.inputs},
            "future_covariates": {name: new[name].to_numpy(float) for name in split.inputs},
        }
        for past, new in histories(split)
    ]
    medians, _ = pipeline().predict_quantiles(tasks, split.source.horizon, quantile_levels=[0.5])
    return numpy.concatenate([median.numpy().ravel() for median in medians])
