"""Asks a detector about pictures, and turns its boxes into rows."""

import os
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pandas as pd

from . import arrays, images, uploads
from .errors import TrainyardError
from .rest import Json, Rest

# A detector takes about half a second for a picture.
_FILES_IN_A_REQUEST = 8
_NUMBERS = ["probability", "xmin", "ymin", "xmax", "ymax"]


def detect(rest: Rest, route: str, query: Json, new: Any) -> pd.DataFrame:
    """Files are named in the column `file`, and pictures in memory numbered in `picture`."""

    def ask(parts: Any) -> list[Json]:
        return list(rest.send("POST", route, params=query, files=parts).json()["predictions"])

    def about(files: list[Path]) -> Iterator[Json]:
        for start in range(0, len(files), _FILES_IN_A_REQUEST):
            some = files[start : start + _FILES_IN_A_REQUEST]
            yield from ask([("pictures", uploads.as_part(file)) for file in some])

    with tempfile.TemporaryDirectory() as scratch:
        file = Path(scratch) / "pictures"
        if pictures := images.listed(new):
            return _frame("picture", enumerate(about(images.save(pictures, file))))
        if arrays.has_numbers(new):
            table = arrays.save(file, pictures=arrays.as_array(new))
            return _frame("picture", enumerate(ask({"table": uploads.as_part(table)})))
    files = _files(new)
    return _frame("file", zip(files, about(files), strict=True))


def as_coco(rest: Rest, route: str, query: Json, folder: Path) -> bytes:
    root = folder if folder.is_dir() else folder.parent
    parts = [("pictures", (f.relative_to(root).as_posix(), f.read_bytes())) for f in _files(folder)]
    return rest.send("POST", f"{route}/predictions", params=query, files=parts).content


def _files(new: Any) -> list[Path]:
    single = new is None or isinstance(new, str | os.PathLike | pd.DataFrame)
    given = [new] if single else list(new)
    if not all(isinstance(item, str | os.PathLike) for item in given):
        raise TrainyardError("INVALID_REQUEST", "A detector takes pictures, or folders of them.")
    files = [file for item in given for file in uploads.pictures_in(Path(item).expanduser())]
    if not files:
        raise TrainyardError("INVALID_REQUEST", "There is no picture to answer.")
    return files


def _frame(key: str, answers: Iterator[tuple[object, Json]]) -> pd.DataFrame:
    rows = [
        {key: name, "prediction": box.get("label"), **box, "notes": answer.get("error", "")}
        for name, answer in answers
        for box in answer.get("objects", {}).get("boxes") or [{}]
    ]
    frame = pd.DataFrame(rows, columns=[key, "prediction", *_NUMBERS, "notes"])
    return frame.astype(dict.fromkeys(_NUMBERS, float))
