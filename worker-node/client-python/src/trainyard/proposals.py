"""Labels that a model proposes, in the order of `trainyard model propose`."""

import os
import warnings
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pandas as pd

from . import changes, frames, predictions, uploads
from .errors import DataWarning, TrainyardError
from .rest import Json, Rest
from .rows import Given, as_items


def propose(rest: Rest, route: str, new: Given) -> pd.DataFrame:
    inputs = rest.get(f"{route}/inputs")
    items = as_items(new, inputs)
    preparation = inputs.get("preparation", {})
    kind = preparation.get("type")
    if kind == "forecast":
        raise TrainyardError("INVALID_REQUEST", "A forecast has no labels to propose.")
    if "boxLabel" in preparation:
        sentence = "A detector proposes no labels; `save_coco` saves boxes for a labelling tool."
        raise TrainyardError("INVALID_REQUEST", sentence)
    if not isinstance(items, pd.DataFrame):
        given = [items] if isinstance(items, str | os.PathLike) else list(items)
        texts = preparation.get("texts", [])
        if len(texts) != 1 or not all(isinstance(item, str) for item in given):
            paths = [Path(item).expanduser() for item in given]
            found = [
                {"file": file, "item": item} | _proposal(answer)
                for file, item, answer in _answers(rest, route, paths, kind == "series")
            ]
            return _ordered(pd.DataFrame(found, columns=["file", "item", "label", "doubt"]))
        items = pd.DataFrame({texts[0]["name"]: given})
    if "classColumn" not in preparation:
        raise TrainyardError("INVALID_REQUEST", "This model proposes labels for files, not frames.")
    # With a number, a row of gaps is no empty line.
    rows = frames.with_index(items, items.index.names).assign(trainyard_row=range(len(items)))
    table = {"table": ("rows.csv", frames.as_csv(rows).encode("utf-8-sig"))}
    proposed = pd.DataFrame([_proposal(answer) for answer in _ask(rest, route, table)])
    labels = proposed["label"]
    if "numberLabel" not in preparation and "tagLabel" not in preparation:
        labels = predictions.as_classes(labels, inputs["labels"])
    columns = {preparation["classColumn"]: labels.array, "doubt": proposed["doubt"].array}
    return _ordered(items.assign(**columns))


def _answers(
    rest: Rest, route: str, paths: list[Path], recordings: bool
) -> Iterator[tuple[Path, str, Json]]:
    files = [
        file
        for path in paths
        for file in (changes.items_in(path) if path.is_dir() and not recordings else [path])
    ]
    single: list[Path] = []
    for file in files:
        if not recordings and (changes.is_medium(file) or file.suffix.lower() == ".txt"):
            single.append(file)
        else:
            answers = _ask(rest, route, {"table": uploads.as_part(file)})
            yield from ((file, answer["item"], answer) for answer in answers)
    for start in range(0, len(single), predictions.FILES_IN_A_REQUEST):
        some = single[start : start + predictions.FILES_IN_A_REQUEST]
        parts = [("pictures", uploads.as_part(file)) for file in some]
        answers = _ask(rest, route, parts)
        yield from ((file, "", answer) for file, answer in zip(some, answers, strict=True))


def _ask(rest: Rest, route: str, files: Any) -> list[Json]:
    answer = rest.send("POST", f"{route}/predictions", params={"top": 2}, files=files)
    answers: list[Json] = answer.json()["predictions"]
    return answers


def _proposal(answer: Json) -> Json:
    if "error" in answer:
        warnings.warn(f"{answer['item']}: {answer['error']}", DataWarning, stacklevel=4)
        return {"label": None, "doubt": None}
    if "number" in answer:
        return {"label": answer["number"]["value"], "doubt": 0.0}
    if tags := answer.get("tags"):
        return {"label": "|".join(tags["given"]), "doubt": 1 - tags["probability"]}
    first, second = answer["classes"]
    return {"label": first["label"], "doubt": 1 - abs(first["probability"] - second["probability"])}


def _ordered(proposals: pd.DataFrame) -> pd.DataFrame:
    """Without the items that could not be read."""
    return proposals.dropna(subset="doubt").sort_values("doubt", ascending=False, kind="stable")
