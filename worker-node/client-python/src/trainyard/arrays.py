"""Packs arrays and images for the master, which decides what their axes and values mean."""

import os
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import ArrayLike, NDArray

from . import frames, images, uploads
from .errors import TrainyardError
from .rest import Json

Trainable = uploads.Given | ArrayLike | Sequence[Any]

_LABEL = "label"


@contextmanager
def packed(given: Trainable, options: Json) -> Iterator[tuple[uploads.Data, Json]]:
    """Data with separate labels becomes a frame or a temporary file, with options to match."""
    data: Any = frames.as_pandas(given)
    labels = options.get("label")
    is_labelled = isinstance(labels, np.ndarray | pd.Series)
    if isinstance(data, str | os.PathLike) or (isinstance(data, pd.DataFrame) and not is_labelled):
        yield data, options
        return
    name = labels.name if isinstance(labels, pd.Series) and isinstance(labels.name, str) else _LABEL
    with tempfile.TemporaryDirectory() as scratch:
        training = _pack(data, labels, name, Path(scratch) / "pictures")
        changed: Json = {"label": name if isinstance(training, pd.DataFrame) else _LABEL}
        if (test := options.get("test")) is not None:
            if not isinstance(test, tuple) or len(test) != 2:
                raise _refusal("Give the test data with its labels: test=(x_test, y_test).", "test")
            changed["test"] = _pack(test[0], test[1], name, Path(scratch) / "test")
        yield training, options | changed


def _pack(data: Any, labels: Any, name: str, file: Path) -> uploads.Data:
    if pictures := images.listed(data):
        column = _column(labels, len(pictures))
        names = [picture.name for picture in images.save(pictures, file)]
        frames.write(pd.DataFrame({"file": names, _LABEL: column}), file / "labels.csv")
        return file
    if isinstance(frame := frames.as_pandas(data), pd.DataFrame):
        return _labelled(frame, labels, name)
    array = as_array(data)
    if array.ndim < 2:
        raise _refusal(
            "Give a frame, a path, Pillow images, or an array with a row or a picture for each"
            " item. For a single feature, use reshape(-1, 1)."
        )
    if array.ndim == 2:
        return _table(array).assign(**{name: _column(labels, len(array))})
    return save(file, pictures=array, label=_plain(_labels(labels, len(array))))


def has_numbers(given: Any) -> bool:
    """Whether it is an array, a tensor or a list of numbers, unlike frames and paths."""
    if isinstance(frames.as_pandas(given), pd.DataFrame):
        return False
    is_array = hasattr(given, "__array__") or (isinstance(given, list | tuple) and len(given) > 0)
    return is_array and as_array(given).dtype.kind in "biuf"


def as_array(given: Any) -> NDArray[Any]:
    try:
        return np.asarray(given)
    except (ValueError, TypeError, RuntimeError) as error:
        raise _refusal(
            f"The items are no array ({error}). Give pictures of different sizes as Pillow images."
        ) from error


def save(file: Path, **arrays: NDArray[Any]) -> Path:
    """Writes a .npz file, which never has a pickle."""
    if any(array.dtype.hasobject for array in arrays.values()):
        raise _refusal("The array has Python objects. Give numbers, as with astype(float).")
    ordered: Json = {name: np.ascontiguousarray(array) for name, array in arrays.items()}
    np.savez(file.with_suffix(".npz"), **ordered)
    return file.with_suffix(".npz")


def _labels(given: Any, count: int) -> NDArray[Any]:
    labels = as_array(given)
    if labels.ndim == 0:
        raise _refusal("Give one label for each item, as in train(x, label=y).", "label")
    if len(labels) != count:
        raise _refusal(f"There are {len(labels)} labels for {count} items.", "label")
    return labels


def _plain(labels: NDArray[Any]) -> NDArray[Any]:
    """pandas keeps texts, and numbers with gaps, as objects, for which NumPy needs a pickle."""
    if labels.dtype.kind not in "OT":
        return labels
    gaps = pd.isna(labels.astype(object))
    known = np.array(labels[~gaps].tolist())
    filled = np.where(gaps, np.nan if known.dtype.kind in "iuf" else "", labels.astype(object))
    return filled.astype(float if known.dtype.kind in "iuf" else str)


def _labelled(frame: pd.DataFrame, labels: Any, name: str) -> pd.DataFrame:
    labelled = frame.assign(**{name: _column(labels, len(frame))})
    if name in frame and not frame[name].astype(object).equals(labelled[name].astype(object)):
        sentence = f'The frame has another column "{name}". Rename it, or the labels.'
        raise _refusal(sentence, "label")
    return labelled


def _column(given: Any, count: int) -> Any:
    labels = _labels(given, count)
    if labels.size != count:
        sentence = "Give one label for each item. For one-hot rows, use argmax(axis=1)."
        raise _refusal(sentence, "label")
    # A categorical column keeps its type, which says that it has classes.
    return given.array if isinstance(given, pd.Series) else labels.reshape(count)


def _table(array: NDArray[Any]) -> pd.DataFrame:
    return pd.DataFrame(array, columns=_names(array.shape[1]))


def _names(count: int) -> list[str]:
    return [f"x{number + 1}" for number in range(count)]


def as_rows(given: Any, inputs: Json) -> pd.DataFrame | None:
    """None unless the model has learned from an array, for only then do positions name columns."""
    table = inputs.get("preparation", {})
    columns = [name for name in table.get("columns", []) if name != table.get("classColumn")]
    if not columns or columns != _names(len(columns)):
        return None
    array = as_array(given)
    if array.ndim > 2 or array.shape[-1:] != (len(columns),):
        raise _refusal(f"The model takes rows of {len(columns)} values, not {array.shape}.")
    return _table(array.reshape(-1, len(columns)))


def _refusal(sentence: str, field: str | None = None) -> TrainyardError:
    return TrainyardError("INVALID_REQUEST", sentence, field)
