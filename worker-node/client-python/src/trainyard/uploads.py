"""Stores a data frame, a file or a folder as a dataset."""

import json
import os
import re
import tempfile
import warnings
import zipfile
from collections.abc import Iterable, Mapping
from contextlib import ExitStack
from datetime import date
from itertools import count
from pathlib import Path
from typing import Any

import pandas as pd

from . import frames, person
from .errors import DataWarning, TrainyardError
from .rest import Json, Rest, camel_case, path

Data = pd.DataFrame | str | os.PathLike[str]
Given = Data | frames.Convertible

_FEW_NUMBERS = 5
PICTURES = {".png", ".jpg", ".jpeg", ".jfif", ".gif", ".bmp", ".webp", ".tif", ".tiff"}
PICTURES |= {".heic", ".heif", ".hif", ".avif"}
_PLAIN = ["label", "predict", "merge_classes", "header", "delimiter", "resize", "grey"]
_PLAIN += ["test_share", "group", "split", "as_", "id_column", "time_column", "window", "stride"]
_FORECAST = ["horizon", "every", "combine", "missing", "holidays", "keep_partial", "keep_far_times"]
_PLAIN += ["tag_separator", "encoding", "join_files", *_FORECAST]
OPTIONS = (*_PLAIN, "columns", "gaps", "decimal", "dates", "test", "plan", "yes")
"""The keywords that say how to read data. All others are settings of the run."""


def add(rest: Rest, given: Given, name: str | None, options: Json) -> str:
    """Returns the name of the dataset. Without `name`, changed data gets the next free one."""
    data: Data = frames.as_pandas(given)
    stem = str(options.get("label", "frame")) if isinstance(data, pd.DataFrame) else _stem(data)
    forecast = any(name in options for name in (*_FORECAST, "plan"))
    if isinstance(data, pd.DataFrame) and (forecast or _is_one_series(data)):
        data = frames.with_times(data)
    newest, following = (name, name) if name else _versions(rest, stem)
    upload = _stage(rest, data, newest, options)
    route = path("uploads", upload["id"])
    _report(rest, route, upload["preview"], options.get("yes", False))
    try:
        return _publish(rest, route)
    except TrainyardError as error:
        if name or error.code != "NAME_TAKEN":
            if error.code == "NAME_TAKEN":
                rest.send("DELETE", route)
            raise
    sentence = f"The data differs from {newest}, and becomes the separate dataset {following}."
    warnings.warn(f"{sentence} To correct or add items, use `change`.", stacklevel=4)
    renamed = rest.send("PATCH", route, json={"name": following}).json()
    return _publish(rest, path("uploads", renamed["id"]))


def _is_one_series(frame: pd.DataFrame) -> bool:
    """Times and one quantity, which the master forecasts without being asked."""
    if len(frame.columns) == 1:
        return isinstance(frame.index, pd.DatetimeIndex | pd.PeriodIndex)
    others = frame.select_dtypes(exclude="datetimetz")
    return len(frame.columns) == 2 and len(others.columns) == 1 and _is_quantity(others.iloc[:, 0])


def _is_quantity(column: pd.Series[Any]) -> bool:
    return column.dtype.kind in "iuf" and column.nunique() > _FEW_NUMBERS


def _stem(data: str | os.PathLike[str]) -> str:
    file = Path(data).expanduser().resolve()
    return file.name if file.is_dir() else Path(file.name.removesuffix(".gz")).stem


def _stage(rest: Rest, data: Data, name: str, options: Json) -> Json:
    fields = {"name": name, **_fields(data, options)}
    named = [options.get(key) for key in ("label", "group", "id_column", "time_column")]
    with tempfile.TemporaryDirectory() as scratch, ExitStack() as opened:
        files: Json = {}
        for role, given in (("train", data), ("test", _second(options))):
            if given is not None:
                file = as_file(given, Path(scratch) / role, [*named, *options.get("columns", ())])
                part = camel_case(f"test_{next(iter(files))}") if files else _part(file)
                files[part] = (file.name, opened.enter_context(file.open("rb")))
        ask = {} if options.get("yes") else {"Prefer": "ask"}
        upload: Json = rest.send(
            "POST", path("uploads"), headers=ask, data=fields, files=files
        ).json()
    return upload


def _second(options: Json) -> Data | None:
    """The test set, or the plan of a forecast, whose index may have the times."""
    if options.get("plan") is None:
        return None if options.get("test") is None else frames.as_pandas(options["test"])
    if options.get("test") is not None:
        raise TrainyardError("INVALID_REQUEST", "Give either test or plan, not both.", "plan")
    plan: Data = frames.as_pandas(options["plan"])
    return frames.with_times(plan) if isinstance(plan, pd.DataFrame) else plan


def _fields(data: Data, options: Json) -> dict[str, str]:
    fields: Json = {camel_case(name): options[name] for name in _PLAIN if name in options}
    uses: dict[str, str] = {}
    if isinstance(data, pd.DataFrame):
        fields |= {"header": True, "delimiter": ",", "decimalComma": False}
        uses = dict.fromkeys(frames.categories(data), "category")
        if uses.pop(str(options.get("label")), None):
            fields.setdefault("predict", "classes")
        uses.pop(str(options.get("group")), None)
    uses |= {str(name): use for name, use in options.get("columns", {}).items()}
    if texts := [name for name, use in uses.items() if use == "text"]:
        fields["textColumns"] = texts
    if others := {name: use for name, use in uses.items() if use != "text"}:
        fields["columnUses"] = {name: use.upper().replace("-", "_") for name, use in others.items()}
    if "gaps" in options:
        fields["gaps"] = {str(name): meaning for name, meaning in options["gaps"].items()}
    if "holidays" in options:
        fields["holidays"] = _holidays(options["holidays"])
    if "decimal" in options:
        fields["decimalComma"] = _is_first(options, "decimal", "comma", "point")
    if "dates" in options:
        fields["dayFirst"] = _is_first(options, "dates", "day-first", "month-first")
    return {name: _text(value) for name, value in fields.items()}


def _holidays(given: object) -> str:
    """A country, a date, names by their dates, or a list of these."""
    if isinstance(given, date):
        return f"{given:%Y-%m-%d}"
    if isinstance(given, Mapping):
        names = {day: re.sub(r"[,;\s]+", " ", str(name)) for day, name in given.items()}
        return ",".join(f"{_holidays(day)}={name}" for day, name in names.items())
    if isinstance(given, Iterable) and not isinstance(given, str):
        return ",".join(map(_holidays, given))
    return str(given)


def _is_first(options: Json, name: str, first: str, second: str) -> bool:
    if options[name] not in (first, second):
        raise TrainyardError("INVALID_REQUEST", f"{name} must be {first} or {second}.", name)
    return bool(options[name] == first)


def _text(value: Any) -> str:
    return json.dumps(value) if isinstance(value, bool | list | dict) else str(value)


def as_file(data: Data, scratch: Path, index_levels: Iterable[object]) -> Path:
    """A frame becomes a table and a folder a zip file, both with the name `scratch`."""
    if isinstance(data, pd.DataFrame):
        frames.write(frames.with_index(data, index_levels), scratch.with_suffix(".csv"))
        return scratch.with_suffix(".csv")
    file = Path(data).expanduser()
    if not file.is_dir():
        return file
    with zipfile.ZipFile(scratch.with_suffix(".zip"), "w", strict_timestamps=False) as archive:
        for member in files_in(file):
            archive.write(member, member.relative_to(file))
    return scratch.with_suffix(".zip")


def as_part(file: Path) -> tuple[str, bytes]:
    """The name and content of a file, or of a folder as a zip file."""
    with tempfile.TemporaryDirectory() as scratch:
        packed = as_file(file, Path(scratch) / file.resolve().name, ())
        return packed.name, packed.read_bytes()


def _part(file: Path) -> str:
    """The part "pictures" takes all kinds of folders, also of texts, recordings and Parquet."""
    if file.suffix.lower() != ".zip" or not zipfile.is_zipfile(file):
        return "table"
    with zipfile.ZipFile(file) as archive:
        names = [name for name in archive.namelist() if not name.startswith("__MACOSX/")]
    return "pictures" if sum(not name.endswith("/") for name in names) > 1 else "table"


def pictures_in(path: Path) -> list[Path]:
    if not path.is_dir():
        return [path]
    return [file for file in files_in(path) if file.suffix.lower() in PICTURES]


def files_in(folder: Path, above: tuple[Path, ...] = ()) -> list[Path]:
    """Without hidden files, in a fixed order, so that the same folder is the same dataset."""
    real = folder.resolve()
    if above and not real.is_relative_to(above[0]):
        sentence = f"{folder} is a link to a folder outside {above[0]}: copy the folder there."
        raise TrainyardError("INVALID_REQUEST", sentence)
    files: list[Path] = []
    for entry in sorted(folder.iterdir()) if real not in above else ():
        if entry.exists() and not entry.name.startswith("."):
            files += files_in(entry, (*above, real)) if entry.is_dir() else [entry]
    return files


def _report(rest: Rest, route: str, preview: Json, leave_out_faults: bool) -> None:
    if preview["faults"] and not leave_out_faults:
        rest.send("DELETE", route)
        first = ", ".join(str(value) for value in preview["firstFaults"][0].values())
        raise TrainyardError(
            "INVALID_DATASET",
            f"{preview['faults']} items are faulty (the first: {first})."
            " Correct the data, or add yes=True to train on the rest.",
        )
    sentences = [warning["sentence"] for warning in preview.get("dataWarnings", [])]
    for sentence in dict.fromkeys([*preview["warnings"], *sentences]):
        warnings.warn(sentence, DataWarning, stacklevel=5)


def _publish(rest: Rest, route: str) -> str:
    stored = rest.send("POST", f"{route}/publish", json={"leaveOutFaults": True}).json()
    return str(stored.get("earlierVersion") or stored.get("otherName") or stored["name"])


def _versions(rest: Rest, stem: str) -> tuple[str, str]:
    """The last of `photos`, `photos-2` and so on that is in use, and the name after it."""
    datasets = rest.get(path("datasets"))["datasets"]
    taken = {name for view in datasets for name in (view["name"], *view.get("otherNames", ()))}
    owner = person.submitter(rest)
    stored = f"{owner}:{stem}" if owner else stem
    free = next(number for number in count(2) if f"{stored}-{number}" not in taken)
    return (stem if free == 2 else f"{stem}-{free - 1}"), f"{stem}-{free}"
