"""Rows that come in another form than a data frame."""

import os
from collections.abc import Iterable, Mapping
from typing import Any

import pandas as pd
from pandas.api.types import is_list_like

from . import arrays, frames, images
from .errors import TrainyardError
from .rest import Json

Items = pd.DataFrame | str | os.PathLike[str] | list[str | os.PathLike[str]]
Given = Items | frames.Convertible | Iterable[Any] | images.Image


def as_items(given: Given, inputs: Json) -> Items:
    """Rows whose cells have names become a frame. Texts and paths stay what they are."""
    items = frames.as_pandas(given)
    if isinstance(items, pd.DataFrame | str | os.PathLike):
        return items
    if isinstance(items, Mapping):
        has_columns = all(is_list_like(value) for value in items.values())
        return pd.DataFrame(dict(items) if has_columns else [dict(items)])
    if isinstance(items, pd.Series) and is_row(items, inputs):
        return pd.DataFrame([items])
    listed: list[Any] = list(items) if isinstance(items, Iterable) else [items]
    if all(isinstance(item, str | os.PathLike) for item in listed):
        return listed
    if all(isinstance(item, Mapping | pd.Series) for item in listed):
        return pd.DataFrame([dict(item) for item in listed])
    if takes_pictures(inputs):
        sentence = "Give the paths of pictures. `predict` also takes an array or Pillow images."
        raise TrainyardError("INVALID_REQUEST", sentence)
    if (rows := arrays.as_rows(listed, inputs)) is not None:
        return rows
    raise TrainyardError(
        "INVALID_REQUEST",
        "These items are neither texts, nor paths, nor rows whose cells have names."
        " Give a data frame, as in pd.DataFrame(rows, columns=[...]).",
    )


def takes_pictures(inputs: Json) -> bool:
    return "fit" in inputs.get("preparation", {})


def is_row(series: pd.Series[Any], inputs: Json) -> bool:
    """A series can also be a column of texts or paths, whose index names no learned column."""
    table = inputs.get("preparation", {})
    learned = {column["name"] for column in table.get("inputs", []) + table.get("texts", [])}
    learned |= set(table.get("table", {}).get("pictures", []))
    return any(isinstance(name, str) and name in learned for name in series.index)
