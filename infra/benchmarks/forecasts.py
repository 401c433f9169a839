"""Compares Trainyard's forecasts with statsforecast and Chronos-2, after the end of the file.

All have their defaults. An error is the mean absolute one, after each series was divided by its
mean change from step to step. `statsforecast` is the mean of AutoETS and AutoTheta.
"""

import argparse
import json
import tempfile
import time
from collections.abc import Sequence
from pathlib import Path

import numpy
import pandas

import public_series
import series_peers
from program import trainyard
from public_series import KEYS, Split

PEERS = ("statsforecast", "chronos")
TIMED_SIZES = ((1, 1000), (100, 500), (1000, 500))


def train(
    file: Path, horizon: int, options: list[str], label: str | None = "value"
) -> tuple[str, float]:
    """The run and its seconds."""
    start = time.monotonic()
    options = [*(["--label", label] if label else []), "--horizon", str(horizon), *options]
    printed = trainyard("train", file, *options, "--yes", "--json")
    result = next(e for e in map(json.loads, printed.splitlines()) if e["event"] == "result")
    return result["runId"], time.monotonic() - start


def write(split: Split, file: Path, inputs: bool) -> None:
    """Known inputs stand in rows at the end that have no value."""
    rows = split.given[[*KEYS, "value"]]
    if inputs and split.inputs:
        rows = pandas.concat([split.given, split.new.drop(columns="value")]).sort_values(KEYS)
    rows.drop(columns=[] if rows.series.nunique() > 1 else ["series"]).to_csv(file, index=False)


def measure(split: Split, options: list[str], inputs: bool) -> pandas.DataFrame:
    """Trainyard's answer to each new row."""
    with tempfile.TemporaryDirectory() as folder:
        given, output = Path(folder, f"{split.key}.csv"), Path(folder, "next.csv")
        write(split, given, inputs)
        run, seconds = train(given, split.source.horizon, options)
        trainyard("predict", run, "-o", output)
        answers = pandas.read_csv(output, encoding="utf-8-sig", parse_dates=["time"])
    keys = [key for key in KEYS if key in answers]
    return split.new[keys].merge(answers, how="left", on=keys).assign(seconds=seconds)


def judge(
    split: Split, answers: pandas.DataFrame, peers: pandas.DataFrame, names: Sequence[str] = PEERS
) -> dict[str, float]:
    # A series with a gap at its end is forecast from there, so it lacks the last times.
    truth = split.new.value.where(answers.prediction.notna())
    if truth.count() < 0.95 * split.new.value.count():
        raise ValueError(f"{split.key}: many times have no forecast")
    changes = split.given.groupby("series").value.agg(lambda values: values.diff().abs().mean())
    forecasts = peers[list(names)].assign(trainyard=answers.prediction)
    errors = forecasts.sub(truth, axis=0).abs().div(split.new.series.map(changes), axis=0)
    return dict(errors.mean()) | {
        "in_range": truth.between(answers.low, answers.high)[truth.notna()].mean(),
        "seconds": answers.seconds.iloc[0],
    }


def report(splits: pandas.DataFrame, peers: Sequence[str] = PEERS) -> list[str]:
    """Each set counts once in the means, however often it was cut."""
    sets = splits.groupby(level=0, sort=False).mean()
    ratios = pandas.DataFrame({f"to {peer}": sets.trainyard / sets[peer] for peer in peers})
    lines = [ratios.join(sets[["in_range", "seconds"]]).round(3).to_string()]
    for name, ratio in ratios.items():
        lines.append(
            f"error relative {name}: {numpy.exp(numpy.log(ratio).mean()):.3f},"
            f" lower on {(ratio < 1).sum()} of {len(ratio)} sets"
        )
    held = sets.in_range
    return [*lines, f"in range: {held.mean():.1%}, {held.min():.1%} to {held.max():.1%}"]


def report_times(options: list[str]) -> None:
    """Daily sales with a week, a wandering level and noise."""
    random = numpy.random.default_rng()
    for count, steps in TIMED_SIZES:
        days = pandas.date_range("2020-01-01", periods=steps)
        levels = 100 + random.normal(0, 1, (count, steps)).cumsum(axis=1)
        values = levels + 20 * (days.dayofweek > 4) + random.normal(0, 5, levels.shape)
        rows = pandas.MultiIndex.from_product([[f"s{i}" for i in range(count)], days], names=KEYS)
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, "sales.csv")
            pandas.DataFrame({"value": values.ravel().round(1)}, rows).to_csv(file)
            print(f"{count} x {steps}: {train(file, 14, options)[1]:.1f} s", flush=True)


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    choice = parser.add_mutually_exclusive_group()
    choice.add_argument("--group", choices=public_series.GROUPS, help="default: both")
    choice.add_argument("--sets", nargs="+", choices=public_series.SOURCES, metavar="NAME")
    choice.add_argument("--times", action="store_true", help="only time generated series")
    parser.add_argument("--peers", type=Path, default=Path("peers"), help="keeps their forecasts")
    parser.add_argument("--only-peers", action="store_true", help="only fill that folder")
    parser.add_argument("--encoder", help="for trainyard train; none: no pretrained model")
    parser.add_argument("--no-inputs", action="store_true", help="hide them from Trainyard")
    return parser.parse_args()


def chosen(options: argparse.Namespace) -> dict[str, list[public_series.Source]]:
    if options.sets:
        return {"chosen": [public_series.SOURCES[name] for name in options.sets]}
    return {n: sets for n, sets in public_series.GROUPS.items() if options.group in (None, n)}


def main() -> None:
    options = parse()
    passed = ["--encoder", options.encoder] if options.encoder else []
    if options.times:
        report_times(passed)
        return
    for group, sources in chosen(options).items():
        names, figures = [], []
        for split in (split for source in sources for split in public_series.splits(source)):
            peers = series_peers.forecasts(split, options.peers, ("chronos", series_peers.chronos))
            if not options.only_peers:
                names.append(split.source.name)
                figures.append(judge(split, measure(split, passed, not options.no_inputs), peers))
                print(split.key, *(f"{n}={v:g}" for n, v in figures[-1].items()), flush=True)
        if figures:
            print(f"\n{group} sets", *report(pandas.DataFrame(figures, names)), "", sep="\n")


if __name__ == "__main__":
    main()
