"""Compares `trainyard train` with LightGBM, both with their defaults, on new rows.

Both get the same 70 % of a table. Scores are the accuracy, or R² if the label is a number.
"""

import argparse
import json
import math
import os
import subprocess
import tempfile
import time
from pathlib import Path
from typing import NamedTuple

import lightgbm
import pandas
from sklearn.metrics import accuracy_score, r2_score

import public_tables

SMALL_ROWS = 2500
CONFIDENCE_BINS = 10
ANSWER_COLUMNS = {"prediction", "probability", "low", "high", "unfamiliar"}


class Outcome(NamedTuple):
    """The result of one split; what does not apply to the kind of label is NaN."""

    table: str
    given: int
    trainyard: float
    lightgbm: float
    seconds: float
    in_range: float
    estimate_held: float
    unfamiliar: float


def trainyard(*arguments: str | Path) -> str:
    program = os.environ.get("TRAINYARD", "trainyard")
    return subprocess.run([program, *arguments], check=True, stdout=subprocess.PIPE).stdout.decode()


def is_number(labels: pandas.Series) -> bool:
    return bool(pandas.api.types.is_numeric_dtype(labels))


def score(truth: pandas.Series, answers: pandas.Series) -> float:
    return float((r2_score if is_number(truth) else accuracy_score)(truth, answers))


def peer_answers(rows: pandas.DataFrame, given: int) -> pandas.Series:
    columns, labels = rows.iloc[:, :-1], rows.iloc[:, -1]
    words = columns.select_dtypes(exclude=["number", "bool"])
    columns = columns.astype(dict.fromkeys(words, "category"))
    model = (lightgbm.LGBMRegressor if is_number(labels) else lightgbm.LGBMClassifier)(verbose=-1)
    return pandas.Series(model.fit(columns[:given], labels[:given]).predict(columns[given:]))


def measure(
    name: str, rows: pandas.DataFrame, given: int, folder: Path
) -> tuple[Outcome, pandas.DataFrame]:
    """Trains on the first rows. Also returns the answers for the others, each with its truth."""
    table, new, output = folder / f"{name}.csv", folder / "new.csv", folder / "answers.csv"
    rows[:given].to_csv(table, index=False)
    rows.iloc[given:, :-1].to_csv(new, index=False)
    start = time.monotonic()
    printed = trainyard("train", table, "--label", rows.columns[-1], "--yes", "--json")
    seconds = time.monotonic() - start
    result = next(e for e in map(json.loads, printed.splitlines()) if e["event"] == "result")
    trainyard("predict", result["runId"], new, "-o", output)
    truth = rows.iloc[given:, -1].reset_index(drop=True)
    answers = pandas.read_csv(output, encoding="utf-8-sig", usecols=ANSWER_COLUMNS.__contains__)
    answers["truth"] = truth
    ours = score(truth, answers.prediction)
    estimated = (truth - answers.prediction).abs().mean() if is_number(truth) else ours
    estimate = result["estimate"]
    outcome = Outcome(
        table=name,
        given=given,
        trainyard=ours,
        lightgbm=score(truth, peer_answers(rows, given)),
        seconds=seconds,
        in_range=truth.between(answers.low, answers.high).mean() if "low" in answers else math.nan,
        estimate_held=float(estimate["low"] <= estimated <= estimate["high"]),
        unfamiliar=(answers.unfamiliar == "yes").mean(),
    )
    return outcome, answers


def calibration_error(answers: pandas.DataFrame) -> float:
    """The expected calibration error, with bins of equal width."""
    gaps = (answers.prediction == answers.truth) - answers.probability
    bins = (answers.probability * CONFIDENCE_BINS).astype(int)
    return float(gaps.groupby(bins).sum().abs().sum() / len(answers))


def report(outcomes: list[Outcome], answers: list[pandas.DataFrame]) -> None:
    splits = pandas.DataFrame(outcomes)
    tables = splits.groupby("table", sort=False).mean()
    tables.insert(3, "ahead", tables.trainyard - tables.lightgbm)
    print(pandas.concat([tables, tables.mean().to_frame("mean").T]).round(3).to_string())
    print(f"the estimate held in {splits.estimate_held.sum():.0f} of {len(splits)} splits")
    classes = [part for part in answers if "probability" in part]
    if classes:
        together = pandas.concat(classes, ignore_index=True)
        print(f"calibration error over {len(together)} rows: {calibration_error(together):.3f}")


def main() -> None:
    names = [table.name for table in public_tables.TABLES]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--tables", nargs="+", choices=[*names, public_tables.GENERATED])
    parser.add_argument("--splits", type=int, help="default: 5 of a small table, 1 of a large one")
    parser.add_argument("--given", type=int, help="rows to learn from, instead of 70 %%")
    options = parser.parse_args()
    outcomes, answers = [], []
    for name in options.tables or names:
        rows = public_tables.load(name)
        for seed in range(options.splits or (5 if len(rows) <= SMALL_ROWS else 1)):
            given = options.given or int(0.7 * len(rows))
            with tempfile.TemporaryDirectory() as folder:
                shuffled = rows.sample(frac=1, random_state=seed)
                outcome, answered = measure(name, shuffled, given, Path(folder))
            print(outcome, flush=True)
            outcomes.append(outcome)
            answers.append(answered)
    report(outcomes, answers)


if __name__ == "__main__":
    main()
