"""Sends items to a model, and reads its answers."""

import io
import json
import os
import tempfile
import warnings
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pandas as pd

from . import arrays, detections, frames, images, uploads
from .errors import DataWarning, TrainyardError
from .rest import Json, Rest
from .rows import Given, Items, as_items, is_row, takes_pictures
from .uploads import PICTURES

_ROW = "trainyard-row"
FILES_IN_A_REQUEST = 100
_PARQUET = (".parquet", ".parq", ".pq")
_TABLES = (".csv", ".tsv", ".xlsx", ".jsonl")


def predict(
    rest: Rest,
    route: str,
    new: Given | None,
    strict: bool,
    totals: bool = False,
    day_first: bool | None = None,
    threshold: float | None = None,
    encoding: str | None = None,
) -> pd.DataFrame:
    inputs = rest.get(f"{route}/inputs")
    preparation = inputs.get("preparation", {})
    kind = preparation.get("type")
    tags = "tagLabel" in preparation
    query: Json = {"remarks": True, "strict": strict} | ({"totals": True} if totals else {})
    query |= {} if day_first is None else {"dayFirst": day_first}
    query |= {} if threshold is None else {"threshold": threshold}
    query |= {} if encoding is None else {"encoding": encoding}
    asker = _Asker(rest, f"{route}/predictions", query, inputs["labels"], tags)
    new = list(new) if isinstance(new, Iterator) else new
    if "boxLabel" in preparation:
        return detections.detect(rest, f"{route}/predictions", query, new)
    named = [new] if isinstance(new, pd.Series) else new if isinstance(new, list) else []
    has_rows = any(isinstance(row, pd.Series) and is_row(row, inputs) for row in named[:1])
    if takes_pictures(inputs) and not has_rows and (answers := _in_memory(asker, new)) is not None:
        return answers
    items = None if new is None else as_items(new, inputs)
    if kind == "forecast":
        return _forecast(asker, items, preparation, totals)
    if items is None:
        raise TrainyardError("INVALID_REQUEST", "Only a forecast answers without items.")
    if isinstance(items, pd.DataFrame):
        return asker.whole(items) if kind == "series" else asker.frame(items)
    given = [items] if isinstance(items, str | os.PathLike) else list(items)
    texts = preparation.get("texts", [])
    if len(texts) == 1 and all(isinstance(item, str) for item in given):
        return asker.frame(pd.DataFrame({texts[0]["name"]: given}))
    paths = [Path(item).expanduser() for item in given]
    if paths and kind in ("series", "sound"):
        return pd.concat([asker.whole(path) for path in paths], ignore_index=True)
    if len(paths) == 1 and _has_parts(paths[0]):
        return asker.whole(paths[0])
    if len(paths) == 1 and not paths[0].is_dir() and paths[0].suffix.lower() not in PICTURES:
        return asker.table(paths[0])
    if len(paths) == 1 and (listed := _listed(asker, paths[0])) is not None:
        return listed
    return asker.files([file for path in paths for file in uploads.pictures_in(path)])


def _in_memory(asker: _Asker, new: object) -> pd.DataFrame | None:
    """The answers for Pillow images or an array, in their order; None for other items."""
    with tempfile.TemporaryDirectory() as scratch:
        file = Path(scratch) / "pictures"
        if pictures := images.listed(new):
            return asker.files(images.save(pictures, file)).drop(columns="file")
        if arrays.has_numbers(new):
            return asker.table(arrays.save(file, pictures=arrays.as_array(new))).iloc[:, 1:]
    return None


def _listed(asker: _Asker, folder: Path) -> pd.DataFrame | None:
    """The answers in the order of a table in the folder, if the master finds that it lists them."""
    if not folder.is_dir() or all(
        f.suffix.lower() not in _TABLES for f in uploads.files_in(folder)
    ):
        return None
    try:
        return asker.whole(folder)
    except TrainyardError as refusal:
        if refusal.code not in ("INVALID_ITEM", "INVALID_DATASET"):
            raise
        return None


def _forecast(
    asker: _Asker, history: Items | None, preparation: Json, totals: bool
) -> pd.DataFrame:
    time = preparation["source"]["timeColumn"]
    if history is None:
        # An empty table stands for the history that the model contains.
        with tempfile.TemporaryDirectory() as scratch:
            (Path(scratch) / "own.csv").touch()
            forecast = asker.table(Path(scratch) / "own.csv")
    elif isinstance(history, pd.DataFrame):
        forecast = asker.whole(frames.with_times(history, time))
    elif isinstance(history, str | os.PathLike):
        forecast = asker.whole(history)
    else:
        raise TrainyardError("INVALID_REQUEST", "A forecast takes one frame or one table file.")
    # Other answers have their notes in a column.
    for sentence in asker.notes:
        warnings.warn(sentence, DataWarning, stacklevel=4)
    if preparation["step"]["unit"] not in ("YEAR", "NUMBER"):
        for column in ("from", "to") if totals else (time,):
            forecast[column] = pd.to_datetime(forecast[column])
    # Without the two columns of remarks, which are always empty.
    return forecast.iloc[:, :-2]


def _has_parts(path: Path) -> bool:
    endings = {file.suffix.lower() for file in uploads.files_in(path)} if path.is_dir() else set()
    return not endings.isdisjoint(_PARQUET) and endings.isdisjoint(PICTURES)


class _Asker:
    def __init__(self, rest: Rest, route: str, query: Json, classes: list[str], tags: bool) -> None:
        self._rest = rest
        self._route = route
        self._query = query
        self._classes = classes
        self._tags = [f"probability_{tag}" for tag in classes] if tags else []
        self.notes: list[str] = []

    def frame(self, frame: pd.DataFrame) -> pd.DataFrame:
        # With its number, a row of gaps is no empty line, and each answer finds its row.
        rows = frames.with_index(frame, frame.index.names).copy(deep=False)
        rows.insert(0, _ROW, range(len(rows)))
        with tempfile.TemporaryDirectory() as scratch:
            frames.write(rows, Path(scratch) / "rows.csv")
            answered = self._ask_table(Path(scratch) / "rows.csv")
        answers = self._answers(answered).set_axis(answered.iloc[:, 0].astype(int))
        return _beside(frame, answers.reindex(range(len(frame))).set_axis(frame.index))

    def whole(self, data: uploads.Data) -> pd.DataFrame:
        """Sends a folder as one file. Each row, recording or window gets a row with a new index."""
        with tempfile.TemporaryDirectory() as scratch:
            named = data.index.names if isinstance(data, pd.DataFrame) else []
            # The answer names a single recording after its file.
            name = Path(data).resolve().name if isinstance(data, str | os.PathLike) else "items"
            return self.table(uploads.as_file(data, Path(scratch) / name, named))

    def table(self, file: Path) -> pd.DataFrame:
        answered = self._ask_table(file)
        answers = self._answers(answered)
        added = list(answers.columns).index("notes") + 1
        cells = answered.iloc[:, :-added].to_csv(index=False)
        return _beside(pd.read_csv(io.StringIO(cells), skip_blank_lines=False), answers)

    def files(self, files: list[Path]) -> pd.DataFrame:
        if not files:
            raise TrainyardError("INVALID_REQUEST", "There is no picture to answer.")
        answers = []
        for start in range(0, len(files), FILES_IN_A_REQUEST):
            some = files[start : start + FILES_IN_A_REQUEST]
            parts = [("pictures", (file.name, file.read_bytes())) for file in some]
            answers.append(self._answers(self._ask(files=parts)))
        return _beside(pd.DataFrame({"file": files}), pd.concat(answers, ignore_index=True))

    def _ask_table(self, file: Path) -> pd.DataFrame:
        with file.open("rb") as content:
            return self._ask(files={"table": (file.name, content)})

    def _ask(self, **body: Any) -> pd.DataFrame:
        accept = {"Accept": "text/csv"}
        answer = self._rest.send("POST", self._route, params=self._query, headers=accept, **body)
        self.notes += json.loads(answer.headers.get("Trainyard-Predictions", "{}")).get("notes", [])
        cells = pd.read_csv(io.BytesIO(answer.content), dtype=str, header=None, na_filter=False)
        return cells[1:].set_axis(list(cells.iloc[0]), axis="columns").reset_index(drop=True)

    def _answers(self, answered: pd.DataFrame) -> pd.DataFrame:
        """The last columns, which the master has added, with the types that they stand for."""
        is_number = str(answered.columns[-3]).startswith("high")
        names = ["prediction", "low", "high"] if is_number else ["prediction", "probability"]
        names = self._tags + names
        cells = answered.iloc[:, -len(names) - 2 :]
        cells = cells.set_axis([*names, "unfamiliar", "notes"], axis="columns")
        numbers = [name for name in names if is_number or name != "prediction"]
        typed: Json = {name: pd.to_numeric(cells[name]).astype(float) for name in numbers}
        if self._tags:
            # An empty text is an answer; the apostrophe is for spreadsheets.
            joined = cells["prediction"].str.replace(r"^'(?=[-+=@])", "", regex=True)
            typed["prediction"] = joined.where(typed["probability"].notna())
        elif not is_number:
            typed["prediction"] = as_classes(cells["prediction"], self._classes)
        typed["unfamiliar"] = cells["unfamiliar"].map({"yes": True, "no": False}).astype("boolean")
        if len(self._classes) == 2 and not self._tags:
            for name in self._classes:
                chosen, sure = cells["prediction"].isin([name, f"'{name}"]), typed["probability"]
                typed[f"probability_{name}"] = sure.where(chosen, 1 - sure).round(6)
        for sentence in self.notes:
            # No row has this note in its own column.
            if sentence.startswith("A spreadsheet seems to have swapped"):
                warnings.warn(sentence, DataWarning, stacklevel=5)
        answers = cells.assign(**typed)
        answers.attrs["notes"] = list(self.notes)
        return answers


def as_classes(cells: pd.Series[str], classes: list[str]) -> pd.Series[Any]:
    """Numbers and truth values get their type back, so that they compare with the label."""
    values: list[Any] = classes
    for parse in (int, float, {"True": True, "False": False}.__getitem__):
        try:
            parsed = [parse(name) for name in classes]
        except ValueError, KeyError:
            continue
        if [str(value).removesuffix(".0") for value in parsed] == classes:
            values = parsed
            break
    by_name = dict(zip(classes, values, strict=True))
    # The master writes an apostrophe before a text that a spreadsheet would take for a formula.
    return cells.map({f"'{name}": value for name, value in by_name.items()} | by_name)


def _beside(items: pd.DataFrame, answers: pd.DataFrame) -> pd.DataFrame:
    """Adds the answers; one whose name the items have gets a number, as `notes_2`."""
    together = items.copy(deep=False)
    together.attrs = {**items.attrs, **answers.attrs}
    for name in answers.columns:
        numbered = (f"{name}_{number}" for number in range(2, len(together.columns) + 3))
        free = next(key for key in (name, *numbered) if key not in together.columns)
        together[free] = answers[name].array
    return together
