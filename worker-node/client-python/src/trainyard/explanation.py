"""Where a model looks, and the filters and activations of its layers."""

import base64
import json
import os
import tempfile
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import numpy as np
import numpy.typing as npt
import pandas as pd

from . import arrays, images
from .rest import Json, Rest

Floats = npt.NDArray[np.float64]


@dataclass(frozen=True, eq=False)
class Explanation:
    """Which parts of an item decide. An effect is what the answer loses without a part.

    `value` is the probability of `label`, or the number, and `value_without` the same without the
    strongest part. If the explanation is `flat`, no part decides. `heat_map` has the effects of a
    grid over `png`, the picture as the model receives it; both are None for texts.
    """

    label: str | None
    value: float
    value_without: float
    flat: bool
    heat_map: Floats | None = field(repr=False)
    png: bytes | None = field(repr=False)
    words: pd.DataFrame = field(repr=False)


def explain(rest: Rest, route: str, item: object, label: object) -> Explanation:
    query = {} if label is None else {"label": str(label)}
    answer = post(rest, route, "explanation", item, query)
    picture = answer.get("picture")
    words = [
        (text["column"], word["text"].strip(), word["effect"])
        for text in answer["texts"]
        for word in text["words"]
    ]
    return Explanation(
        answer.get("label"),
        answer["value"],
        answer["valueWithout"],
        answer["flat"],
        np.array(picture["effects"]) if picture else None,
        base64.b64decode(picture["png"]) if picture else None,
        pd.DataFrame(words, columns=["column", "word", "effect"]),
    )


def layers(answer: Json) -> dict[str, Floats]:
    return {layer["name"]: _values(layer) for layer in answer["layers"]}


def _values(layer: Json) -> Floats:
    levels = np.frombuffer(base64.b64decode(layer["bytes"]), np.uint8).reshape(layer["shape"])
    values: Floats = layer["low"] + (layer["high"] - layer["low"]) * (levels / 255)
    return values


def post(rest: Rest, route: str, action: str, item: object, query: Json) -> Json:
    body = _body(item, rest.get(f"{route}/inputs"))
    answer: Json = rest.send("POST", f"{route}/{action}", params=query, **body).json()
    return answer


def _body(item: Any, inputs: Json) -> Json:
    texts = inputs.get("preparation", {}).get("texts", [])
    if isinstance(item, str) and len(texts) == 1:
        return {"json": {"row": {texts[0]["name"]: item}}}
    if isinstance(item, Mapping | pd.Series):
        return {"json": {"row": json.loads(pd.Series(item).to_json(date_format="iso"))}}
    if isinstance(item, str | os.PathLike):
        return _file(Path(item).expanduser())
    if len(pictures := images.listed(item)) == 1:
        with tempfile.TemporaryDirectory() as scratch:
            return _file(images.save(pictures, Path(scratch) / "pictures")[0])
    return {"json": {"item": arrays.as_array(item).ravel().tolist()}}


def _file(file: Path) -> Json:
    return {"content": file.read_bytes(), "headers": {"Content-Type": "application/octet-stream"}}
