"""Data frames as tables for the master, and its answers as data frames."""

import contextlib
import csv
import io
import math
import re
from collections.abc import Iterable
from pathlib import Path
from typing import Any, Protocol, runtime_checkable

import numpy as np
import pandas as pd
from pandas.api.types import is_float

from .errors import TrainyardError
from .rest import Json


@runtime_checkable
class Convertible(Protocol):
    """A frame of Polars, or a table of PyArrow."""

    def to_pandas(self) -> pd.DataFrame: ...


def as_pandas[T](data: Convertible | T) -> pd.DataFrame | T:
    return data.to_pandas() if isinstance(data, Convertible) else data


def with_index(frame: pd.DataFrame, wanted: Iterable[object]) -> pd.DataFrame:
    """The index is no input, as in scikit-learn, except for the levels that `wanted` names."""
    names = set(wanted) - set(frame.columns) - {None}
    levels = [name for name in frame.index.names if name in names]
    return frame.reset_index(levels) if levels else frame


def with_times(frame: pd.DataFrame, name: str = "time") -> pd.DataFrame:
    """For a forecast, an index of dates is the column of times, unless there is another.

    Times keep their own clock, because in UTC midnight in Berlin would be the day before.
    """
    if isinstance(frame.index, pd.PeriodIndex):
        frame = frame.to_timestamp()
    if isinstance(frame.index, pd.DatetimeIndex) and frame.index.name is None:
        frame = frame.rename_axis(name)
    frame = with_index(frame, frame.index.names).copy(deep=False)
    for place, kind in enumerate(frame.dtypes):
        if isinstance(kind, pd.DatetimeTZDtype):
            frame.isetitem(place, frame.iloc[:, place].dt.tz_localize(None))
    return frame


def column_name(column: object) -> str:
    return ".".join(map(str, column)) if isinstance(column, tuple) else str(column)


def as_csv(frame: pd.DataFrame) -> str:
    text = io.StringIO()
    write(frame, text)
    return text.getvalue()


def write(frame: pd.DataFrame, file: Path | io.StringIO) -> None:
    names = [column_name(column) for column in frame.columns]
    if len(set(names)) < len(names):
        raise TrainyardError("INVALID_REQUEST", "Each column of the frame needs its own name.")
    cells = {name: _cells(frame.iloc[:, place]).array for place, name in enumerate(names)}
    # In quotes, a text that starts with # is no comment. With a byte order mark, the master does
    # not have to guess the encoding.
    pd.DataFrame(cells).to_csv(
        file, index=False, quoting=csv.QUOTE_NONNUMERIC, float_format=_text, encoding="utf-8-sig"
    )


def _cells(column: pd.Series[Any]) -> pd.Series[Any]:
    if isinstance(column.dtype, pd.PeriodDtype):
        column = column.dt.to_timestamp()
    if isinstance(column.dtype, pd.DatetimeTZDtype):
        column = column.dt.tz_convert(None)
    if column.dtype.kind == "M":
        column = column.dt.strftime("%Y-%m-%d %H:%M:%S.%f").astype("string")
        column = column.str.removesuffix(".000000")
    if column.dtype.kind == "m":
        column = column.dt.total_seconds()
    lists = isinstance(column.dtype, pd.ArrowDtype) and column.dtype.type is list
    if column.dtype == object or lists or isinstance(column.dtype, pd.CategoricalDtype):
        column = column.astype(object).map(_cell)
    elif column.dtype.kind == "f":
        column = column.astype(getattr(column.dtype, "numpy_dtype", column.dtype))
    return column


def _cell(cell: Any) -> Any:
    if isinstance(cell, set | frozenset):
        cell = sorted(cell, key=str)
    if isinstance(cell, list) or (isinstance(cell, np.ndarray) and cell.ndim == 1):
        # NumPy would shorten a long array, and name the type of each of its values.
        return str([item.item() if isinstance(item, np.generic) else item for item in cell])
    return _text(cell) if is_float(cell) else cell


def _text(number: Any) -> str:
    """One gap turns whole numbers into floats, but 3.0 is still the category 3."""
    return str(number).removesuffix(".0") if math.isfinite(number) else ""


def categories(frame: pd.DataFrame) -> list[str]:
    """The columns whose type says more than their cells, which can look like numbers."""
    kinds = frame.dtypes.items()
    return [column_name(name) for name, kind in kinds if isinstance(kind, pd.CategoricalDtype)]


def of_metrics(runs: list[Json]) -> pd.DataFrame:
    """The columns `last.NAME`, `min.NAME` and `max.NAME`, with the names as they were logged."""
    kinds = {"last": "last", "min": "lowest", "max": "highest"}
    rows = [
        {f"{kind}.{name}": float(it[kinds[kind]]) for name, it in run.items() for kind in kinds}
        for run in runs
    ]
    return pd.DataFrame(rows, index=range(len(runs)))


def of_records(records: list[Json]) -> pd.DataFrame:
    """Nested fields become columns such as `result.estimate.value`, and times become dates."""
    frame = pd.json_normalize(records)
    frame.columns = pd.Index([re.sub("([A-Z])", r"_\1", name).lower() for name in frame.columns])
    for name in frame.columns:
        if name in ("at", "since") or name.endswith("_at"):
            # A script may log a metric or a setting under such a name.
            if pd.api.types.is_numeric_dtype(frame[name]):
                continue
            with contextlib.suppress(ValueError):
                frame[name] = pd.to_datetime(frame[name], format="ISO8601")
    return frame


def of_settings(configs: list[dict[str, str]]) -> pd.DataFrame:
    """The master keeps a script's settings as texts. A column of numbers gets their type back."""
    frame = pd.DataFrame(configs)
    for name in frame.columns:
        with contextlib.suppress(ValueError):
            frame[name] = pd.to_numeric(frame[name])
    return frame
