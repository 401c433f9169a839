"""Makes a new version of a dataset."""

import json
import os
import re
import tempfile
import unicodedata
import warnings
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import pandas as pd

from . import edited, frames, mp4, uploads
from .errors import DataWarning, TrainyardError
from .rest import Json, Rest, path

Added = uploads.Given | Sequence[str | os.PathLike[str]]

_MAX_FILES = 1000
_ACTIONS = {"": "label", "label": "label", "confirm": "confirm", "leaveout": "leaveOut"}
_SOUND = re.compile(
    r"\.(wave?|flac|mp3|og[ga]|opus|m4a|qta|aac|aif[fc]?|caf|amr|3gpp?|au|wma|web[am])"
)
_TABLE = re.compile(r".*\.((csv|tsv|ts|tab|txt|data|arff|jsonl|ndjson)(\.gz)?|xlsx|ods|parquet)")
_NOTE = re.compile(r"(readme|licen[cs]e)\.txt")
_SPLIT = re.compile(r"(?i)train(ing)?|val(id(ation)?)?|test(ing)?")


def is_medium(file: Path) -> bool:
    if file.suffix.lower() == ".mp4":
        return file.is_file() and mp4.is_only_sound(file)
    return file.suffix.lower() in uploads.PICTURES or bool(_SOUND.fullmatch(file.suffix.lower()))


def items_in(folder: Path) -> list[Path]:
    """Its pictures and sounds or, if it has none, its texts and tables."""
    files = [file for file in uploads.files_in(folder) if not _NOTE.fullmatch(file.name.lower())]
    found = [file for file in files if is_medium(file)]
    found = found or [file for file in files if _TABLE.fullmatch(file.name.lower())]
    if not found:
        raise _refusal(f"The folder {folder} contains no pictures, sounds, texts or tables.")
    return found


class Changes:
    """Collects the changes to one version, as `trainyard dataset change` does."""

    def __init__(self, rest: Rest, dataset: str, rename: Mapping[Any, Any]) -> None:
        self._rest = rest
        self._base = rest.get(path("datasets", dataset))
        names = (dataset, f"{self._base.get('submittedBy')}:{dataset}")
        self._means_newest = self._base["name"] in names and "version" in self._base
        self._rename = {str(old): str(new) for old, new in rename.items()}
        self._classes = [self._rename.get(old, old) for old in self._base["labels"]]
        self._corrections: list[Json] = []
        self._additions: list[Json] = []
        self._parts: dict[Path, int] = {}
        self._listed: set[Path] = set()

    def correct(self, table: uploads.Given) -> None:
        rows, delimiter = edited.rows(frames.as_pandas(table))
        for row in (row for row in rows if row.get("label") or row.get("action")):
            action = _ACTIONS.get(re.sub(r"[-_\s]", "", row.get("action", "").lower()))
            if action is None:
                raise _refusal(f"The action {row['action']} is not label, confirm or leave-out.")
            label = self._label(row, delimiter) if action == "label" else None
            self._corrections.append(self._place(row) | {"action": action, "label": label})

    def _place(self, row: dict[str, str]) -> Json:
        if row.get("file") or row.get("line"):
            file = row.get("file", "").replace("\\", "/")
            return {"file": file or None, "line": _whole(row, "line")}
        if not (row.get("split") and row.get("index")):
            raise _refusal(f"The row {row} needs a file, a line, or a split and an index.")
        if self._means_newest:
            sentence = "An index belongs to one version. Name that of the table, such as"
            raise _refusal(f"{sentence} {_name(self._base)}.")
        return {"split": row["split"].lower(), "index": _whole(row, "index")}

    def _label(self, row: dict[str, str], delimiter: str) -> str:
        """Spreadsheets write "true" as TRUE, and with semicolons a decimal comma."""
        label = row.get("label", "")
        if "numberLabel" in self._base:
            return re.sub(r"^(-?\d+),(\d+)$", r"\1.\2", label) if delimiter == ";" else label
        return self._class_called(label)

    def _class_called(self, label: str) -> str:
        alike = (name for name in self._classes if name.lower() == label.lower())
        return label if label in self._classes else next(alike, label)

    def add_labelled(self, given: uploads.Given) -> None:
        table: uploads.Data = frames.as_pandas(given)
        beside = Path() if isinstance(table, pd.DataFrame) else Path(table).expanduser().parent
        rows, delimiter = edited.rows(table)
        for row in rows:
            name = row.get("file", "").replace("\\", "/")
            places = (beside / name, Path(name))
            file = next((path for path in places if name and path.exists()), None)
            if file is None:
                raise _refusal(f"The row {row} names no file that exists. Rows belong in `add`.")
            self._listed.add(file.resolve())
            if row.get("label") or "tagLabel" in self._base:
                self._add(file, row.get("item") or None, self._label(row, delimiter))

    def _add_path(self, given: Path) -> None:
        if "boxLabel" in self._base:
            self._add(given, None, None)
            return
        for file in items_in(given) if given.is_dir() else [given]:
            if self._listed.isdisjoint([file.resolve(), *file.resolve().parents]):
                label = self._folder_label(given, file) if given.is_dir() else None
                if label is None and is_medium(file):
                    sentence = "Give a folder with a folder for each class, or `labels`."
                    raise _refusal(f"{file} has no label. {sentence}")
                self._add(file, None, label)

    def _folder_label(self, root: Path, file: Path) -> str | None:
        """The given folder only counts if it is a class, so that "new photos" becomes none."""
        parts = (*file.relative_to(root).parts[:-1], root.resolve().name)
        folders = [self._class_called(unicodedata.normalize("NFC", part)) for part in parts]
        known = [name for name in folders if name in self._classes]
        if is_medium(file) or file.suffix.lower() == ".txt":
            known += [name for name in folders[:-1] if not _SPLIT.fullmatch(name)]
        return known[0] if known else None

    def _add(self, file: Path, item: str | None, label: str | None) -> None:
        part = self._parts.setdefault(file.resolve(), len(self._parts))
        if part >= _MAX_FILES:
            raise _refusal("One change can add at most 1,000 files. Add them in several steps.")
        self._additions.append({"part": part, "item": item, "label": label})

    def save(self, add: Added | None, note: str | None, onto_newest: bool) -> str:
        added = frames.as_pandas(add)
        route = path("datasets", self._base["id"], "versions")
        newest = self._rest.get(route)["datasets"][0]["id"] if onto_newest else self._base["id"]
        onto = None if newest == self._base["id"] else newest
        with tempfile.TemporaryDirectory() as scratch:
            if isinstance(added, pd.DataFrame):
                added = uploads.as_file(added, Path(scratch) / "added", added.index.names)
            for given in [added] if isinstance(added, str | os.PathLike) else added or ():
                self._add_path(Path(given).expanduser())
            request = {"corrections": self._corrections, "additions": self._additions}
            body = json.dumps(request | {"classes": self._rename, "onto": onto, "note": note})
            answer = self._send(route, body, onto_newest)
        for sentence in answer["notes"]:
            warnings.warn(sentence, DataWarning, stacklevel=3)
        return _name(answer["dataset"])

    def _send(self, route: str, body: str, onto_newest: bool) -> Json:
        parts: list[Any] = [("changes", ("changes.json", body))]
        labels = {(added["part"], added["label"]) for added in self._additions}
        for file, part in self._parts.items():
            name, content = uploads.as_part(file)
            # A file in the folder of its class is known by both, as in the first version.
            folder = f"{file.parent.name}/" if (part, file.parent.name) in labels else ""
            parts.append(("file", (folder + name, content)))
        try:
            answer: Json = self._rest.send("POST", route, files=parts).json()
        except TrainyardError as error:
            if error.code != "VERSION_CONFLICT" or onto_newest:
                raise
            remedy = f'For that, repeat the call for "{_name(self._base)}" with onto_newest=True.'
            raise TrainyardError(error.code, f"{error.detail} {remedy}") from error
        return answer


def _whole(row: dict[str, str], column: str) -> int | None:
    cell = row.get(column, "").removesuffix(".0")
    if cell and not cell.isdecimal():
        raise _refusal(f"The {column} must be a whole number, not {cell}.")
    return int(cell) if cell else None


def _name(dataset: Json) -> str:
    return f"{dataset['name']}@{dataset.get('version', {}).get('number', 1)}"


def _refusal(sentence: str) -> TrainyardError:
    return TrainyardError("INVALID_REQUEST", sentence)
