"""Compares Trainyard on files as they are exported with Prophet and statsforecast on clean series.

Trainyard gets only --label and --horizon. The peers get the series that an expert would make of the
file, and Prophet also the known inputs. Errors are those of forecasts.py.
"""

import argparse
import subprocess
import tempfile
from pathlib import Path
from typing import Any

import numpy
import pandas

import forecasts
import public_exports
import series_peers
from program import trainyard
from public_exports import Export
from public_series import KEYS, Split

PEERS = ("statsforecast", "prophet")


def prophet(split: Split) -> Any:
    from prophet import Prophet

    answers = []
    for past, new in series_peers.histories(split):
        model = Prophet(uncertainty_samples=0)
        for name in split.inputs:
            model.add_regressor(name)
        model.fit(past.dropna().rename(columns={"value": "y"}).rename_axis("ds").reset_index())
        answers.append(model.predict(new.rename(columns={"time": "ds"})).yhat.to_numpy())
    return numpy.concatenate(answers)


def peers(export: Export, split: Split, folder: Path) -> pandas.DataFrame:
    """An expert would forecast no sales below 0, and none for a closed store."""
    answers = series_peers.forecasts(split, folder, ("prophet", prophet)).clip(lower=0)
    return answers.mul(split.new[export.opened], axis=0) if export.opened else answers


def measure(export: Export, rows: pandas.DataFrame, split: Split) -> pandas.DataFrame:
    """Trainyard's answer to each new row. A ValueError means that it forecast something else."""
    with tempfile.TemporaryDirectory() as folder:
        given, output = Path(folder, f"{split.key}.csv"), Path(folder, "next.csv")
        public_exports.before(export, rows, split).to_csv(given, index=False)
        run, seconds = forecasts.train(given, export.horizon, [], export.label)
        trainyard("predict", run, "-o", output)
        answers = pandas.read_csv(output, encoding="utf-8-sig", dtype={export.store: str})
    *ids, time = answers.columns[:-3]
    if ids != ([export.store] if export.store else []):
        raise ValueError(f"the series are told apart by {ids}")
    answers = answers.assign(
        time=pandas.to_datetime(answers[time]), series=answers[ids[0]] if ids else export.name
    )
    return split.new[KEYS].merge(answers, how="left", on=KEYS).assign(seconds=seconds)


def parse() -> argparse.Namespace:
    names = [export.name for export in public_exports.EXPORTS]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--sets", nargs="+", choices=names, default=names, metavar="NAME")
    parser.add_argument("--files", type=Path, default=Path("exports"), help="keeps the downloads")
    parser.add_argument("--peers", type=Path, default=Path("peers"), help="keeps their forecasts")
    parser.add_argument("--only-peers", action="store_true", help="only fill that folder")
    return parser.parse_args()


def main() -> None:
    options = parse()
    names, figures, failed = [], [], []
    for export in (export for export in public_exports.EXPORTS if export.name in options.sets):
        rows = public_exports.cells(export, options.files)
        for split in public_exports.splits(export, rows):
            others = peers(export, split, options.peers)
            if options.only_peers:
                continue
            try:
                figures.append(forecasts.judge(split, measure(export, rows, split), others, PEERS))
            except (ValueError, subprocess.CalledProcessError) as wrong:
                failed.append(f"{split.key} was refused or misread: {wrong}")
                continue
            names.append(export.name)
            print(split.key, *(f"{n}={v:g}" for n, v in figures[-1].items()), flush=True)
    if figures:
        print("", *forecasts.report(pandas.DataFrame(figures, names), PEERS), sep="\n")
    if failed:
        raise SystemExit("\n".join(failed))


if __name__ == "__main__":
    main()
