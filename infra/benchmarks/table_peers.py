"""The programs that tables.py compares Trainyard with, all with their default settings."""

import json
import os
from collections.abc import Callable
from pathlib import Path
from typing import Any

import catboost
import lightgbm
import pandas
from sklearn.compose import make_column_selector, make_column_transformer
from sklearn.impute import SimpleImputer
from sklearn.linear_model import LogisticRegression, Ridge
from sklearn.metrics import accuracy_score, r2_score
from sklearn.pipeline import make_pipeline
from sklearn.preprocessing import OneHotEncoder, StandardScaler

from public_tables import Split

THREADS = int(os.environ.get("OMP_NUM_THREADS", "-1"))
DATE_PARTS = ("year", "month", "day", "day_of_week", "hour")


def is_number(values: pandas.Series) -> bool:
    return bool(pandas.api.types.is_numeric_dtype(values))


def score(truth: pandas.Series, answers: pandas.Series) -> float:
    return float((r2_score if is_number(truth) else accuracy_score)(truth, answers))


def prepare(split: Split) -> pandas.DataFrame:
    """The columns as a careful user gives them: dates in parts, words and codes as categories."""
    columns: dict[str, pandas.Series] = {}
    for name, values in split.rows.iloc[:, :-1].items():
        if name in split.table.dates:
            columns |= date_parts(name, values)
        elif name in split.table.codes or not is_number(values):
            # CatBoost refuses gaps in a category.
            columns[name] = values.astype("string").fillna("(gap)").astype("category")
        else:
            columns[name] = values.astype(float)
    return pandas.DataFrame(columns)


def date_parts(name: str, values: pandas.Series) -> dict[str, pandas.Series]:
    """The parts that vary, and the running time, which carries a trend."""
    dates = pandas.to_datetime(values, format="mixed", errors="coerce", utc=True)
    parts = {part: getattr(dates.dt, part).astype(float) for part in DATE_PARTS}
    parts["seconds"] = (dates - dates.min()).dt.total_seconds()
    return {f"{name}_{part}": value for part, value in parts.items() if value.nunique() > 1}


def catboost_model(number: bool, categories: list[str]) -> Any:
    kind = catboost.CatBoostRegressor if number else catboost.CatBoostClassifier
    return kind(cat_features=categories, thread_count=THREADS, verbose=0, allow_writing_files=False)


def lightgbm_model(number: bool, categories: list[str]) -> Any:
    kind = lightgbm.LGBMRegressor if number else lightgbm.LGBMClassifier
    return kind(n_jobs=THREADS, verbose=-1)


def linear_model(number: bool, categories: list[str]) -> Any:
    numbers = make_pipeline(SimpleImputer(add_indicator=True), StandardScaler())
    columns = make_column_transformer(
        (OneHotEncoder(handle_unknown="ignore"), categories),
        (numbers, make_column_selector(dtype_include="number")),
    )
    # The default of 100 steps stops before the solution on some tables.
    return make_pipeline(columns, Ridge() if number else LogisticRegression(max_iter=2000))


PEERS: dict[str, Callable[[bool, list[str]], Any]] = {
    "catboost": catboost_model,
    "lightgbm": lightgbm_model,
    "linear": linear_model,
}


def measure(split: Split) -> dict[str, float]:
    columns, labels = prepare(split), split.rows.iloc[:, -1]
    categories = list(columns.select_dtypes("category"))
    scores = {}
    for name, create in PEERS.items():
        model = create(is_number(labels), categories)
        model.fit(columns[: split.given], labels[: split.given])
        scores[name] = score(split.truth, model.predict(columns[split.given :]).ravel())
    return scores


def scores(split: Split, file: Path | None) -> dict[str, float]:
    """Each peer's score: from the file if it has this split, else measured and added to it."""
    if file is None:
        return measure(split)
    if split.key not in read(file):
        measured = measure(split)
        # An interrupted benchmark must not leave half a file.
        draft = file.with_name(f"{file.name}.{os.getpid()}")
        draft.write_text(json.dumps(read(file) | {split.key: measured}, indent=1))
        draft.replace(file)
    return read(file)[split.key]


def read(file: Path) -> dict[str, dict[str, float]]:
    return dict(json.loads(file.read_text())) if file.exists() else {}
