"""Compares `trainyard train` with CatBoost, LightGBM and a linear model on new rows.

All have their defaults and get the same 70 % of a table. Scores are the accuracy, or R² if the
label is a number.
"""

import argparse
import json
import math
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import NamedTuple

import pandas

import public_tables
import table_peers
from program import trainyard
from public_tables import Split
from table_peers import is_number, score

AUTOGLUON_SCRIPT = Path(__file__).with_name("table_autogluon.py")
CONFIDENCE_BINS = 10
ANSWER_COLUMNS = {"prediction", "probability", "low", "high", "unfamiliar"}


class Outcome(NamedTuple):
    """The result of one split. The answers are Trainyard's, each with its truth."""

    table: str
    figures: dict[str, float]
    peers: dict[str, float]
    answers: pandas.DataFrame


def measure(split: Split, peers: dict[str, float], autogluon: Path | None) -> Outcome:
    with tempfile.TemporaryDirectory() as folder:
        given, new, output = (Path(folder, f"{n}.csv") for n in (split.table.name, "new", "out"))
        split.rows[: split.given].to_csv(given, index=False)
        split.rows.iloc[split.given :, :-1].to_csv(new, index=False)
        start = time.monotonic()
        printed = trainyard("train", given, "--label", split.table.label, "--yes", "--json")
        seconds = time.monotonic() - start
        result = next(e for e in map(json.loads, printed.splitlines()) if e["event"] == "result")
        trainyard("predict", result["runId"], new, "-o", output)
        answers = read_answers(output).assign(truth=split.truth)
        if autogluon:
            command: list[str | Path] = [
                autogluon,
                AUTOGLUON_SCRIPT,
                given,
                new,
                output,
                str(seconds),
            ]
            peers = peers | {"autogluon": autogluon_score(split, command, output)}
    figures = judge(answers, result["estimate"]) | {"seconds": seconds, "given": split.given}
    return Outcome(split.table.name, figures, peers, answers)


def autogluon_score(split: Split, command: list[str | Path], output: Path) -> float:
    """NaN if it fails, as when no model is ready in time; the report then counts fewer tables."""
    run = subprocess.run([*command, "--codes", *split.table.codes], capture_output=True, text=True)
    if run.returncode != 0:
        print(f"AutoGluon failed on {split.key}:\n{run.stderr}", file=sys.stderr)
        return math.nan
    return score(split.truth, read_answers(output).prediction)


def train_and_predict(split: Split, *options: str) -> pandas.DataFrame:
    """Trains on the given rows, and returns the answers for the others."""
    with tempfile.TemporaryDirectory() as folder:
        given, new, output = (Path(folder, f"{n}.csv") for n in (split.table.name, "new", "out"))
        split.rows[: split.given].to_csv(given, index=False)
        split.rows.iloc[split.given :, :-1].to_csv(new, index=False)
        trainyard("train", given, "--label", split.table.label, *options, "--yes")
        trainyard("predict", "last", new, "-o", output)
        return read_answers(output)


def read_answers(file: Path) -> pandas.DataFrame:
    return pandas.read_csv(file, encoding="utf-8-sig", usecols=ANSWER_COLUMNS.__contains__)


def judge(answers: pandas.DataFrame, estimate: dict[str, float]) -> dict[str, float]:
    """What does not apply to the kind of label is NaN."""
    truth = answers.truth
    ours = score(truth, answers.prediction)
    estimated = (truth - answers.prediction).abs().mean() if is_number(truth) else ours
    in_range = truth.between(answers.low, answers.high).mean() if "low" in answers else math.nan
    return {
        "trainyard": ours,
        "in_range": in_range,
        "estimate_held": float(estimate["low"] <= estimated <= estimate["high"]),
        "unfamiliar": (answers.unfamiliar == "yes").mean(),
    }


def calibration_error(answers: pandas.DataFrame) -> float:
    """The expected calibration error, with bins of equal width."""
    gaps = (answers.prediction == answers.truth) - answers.probability
    bins = (answers.probability * CONFIDENCE_BINS).astype(int)
    return float(gaps.groupby(bins).sum().abs().sum() / len(answers))


def report(outcomes: list[Outcome]) -> list[str]:
    """Each table counts once in the means, however often it was split."""
    splits = pandas.DataFrame([o.peers | o.figures for o in outcomes], [o.table for o in outcomes])
    tables = splits.groupby(level=0, sort=False).mean()
    lines = [pandas.concat([tables, tables.mean().to_frame("mean").T]).round(3).to_string()]
    for peer in outcomes[0].peers:
        lead = (splits.trainyard - splits[peer]).groupby(level=0).mean().dropna()
        if lead.empty:
            lines.append(f"{peer} has no scores")
            continue
        lines.append(
            f"lead over {peer}: {lead.mean():+.4f}, ahead on {(lead > 0).sum()} of {len(lead)}"
            f" tables, worst {lead.min():+.3f} on {lead.idxmin()}"
        )
    ranges = tables.in_range.dropna()
    if len(ranges):
        lines.append(f"in range: {ranges.mean():.1%}, {ranges.min():.1%} to {ranges.max():.1%}")
    lines.append(f"the estimate held in {splits.estimate_held.sum():.0f} of {len(splits)} splits")
    classes = [o.answers for o in outcomes if "probability" in o.answers]
    if classes:
        rows = pandas.concat(classes, ignore_index=True)
        lines.append(f"calibration error over {len(rows)} rows: {calibration_error(rows):.3f}")
    seconds = splits.seconds
    lines.append(f"seconds to train: median {seconds.median():.1f}, most {seconds.max():.1f}")
    return lines


def parse(arguments: list[str] | None = None) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    choice = parser.add_mutually_exclusive_group()
    choice.add_argument("--group", choices=public_tables.GROUPS, help="default: both")
    choice.add_argument("--tables", nargs="+", choices=public_tables.TABLES, metavar="NAME")
    parser.add_argument("--splits", type=int, help="default: 3 of a small table, 1 of a large one")
    parser.add_argument("--given", type=int, help="rows to learn from, instead of 70 %%")
    parser.add_argument("--peers", type=Path, help="a file that keeps the peers' scores")
    parser.add_argument("--only-peers", action="store_true", help="only fill that file")
    parser.add_argument(
        "--autogluon",
        type=Path,
        metavar="PYTHON",
        help="also run table_autogluon.py with this Python, for as long as Trainyard took",
    )
    options = parser.parse_args(arguments)
    if options.only_peers and not options.peers:
        parser.error("--only-peers needs --peers")
    return options


def chosen(options: argparse.Namespace) -> dict[str, list[public_tables.Table]]:
    if options.tables:
        return {"chosen": [public_tables.TABLES[name] for name in options.tables]}
    return {n: tables for n, tables in public_tables.GROUPS.items() if options.group in (None, n)}


def main() -> None:
    options = parse()
    for group, tables in chosen(options).items():
        outcomes = []
        for table in tables:
            for split in public_tables.splits(table, options.splits, options.given):
                peers = table_peers.scores(split, options.peers)
                if not options.only_peers:
                    outcomes.append(measure(split, peers, options.autogluon))
                    figures = outcomes[-1].figures | outcomes[-1].peers
                    print(split.key, *(f"{n}={v:g}" for n, v in figures.items()), flush=True)
        if outcomes:
            print(f"\n{group} tables", *report(outcomes), "", sep="\n", flush=True)


if __name__ == "__main__":
    main()
