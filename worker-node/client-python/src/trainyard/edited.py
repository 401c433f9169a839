"""Tables of corrections and labels, as frames or as spreadsheets save them."""

import csv
import io
import re
import unicodedata
from itertools import islice
from pathlib import Path

import pandas as pd

from . import frames, uploads
from .errors import TrainyardError

_MAX_TITLE_ROWS = 20
_ENCODINGS = ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "cp1252"]


def rows(table: uploads.Data) -> tuple[list[dict[str, str]], str]:
    """The rows that are not empty, by the names of the columns in lower case, and the delimiter."""
    if isinstance(table, pd.DataFrame):
        text = frames.as_csv(table)
    else:
        text = _decode(Path(table).expanduser().read_bytes())
    for delimiter in ",;\t|":
        lines = csv.reader(io.StringIO(text, newline=""), delimiter=delimiter)
        for cells in islice(lines, _MAX_TITLE_ROWS):
            header = [cell.strip().lower() for cell in cells]
            if len(header) > 1 and {"label", "action"} & set(header):
                return [_row(header, line) for line in lines if "".join(line).strip()], delimiter
    sentence = "The table needs a header such as file,label or line,action."
    raise TrainyardError("INVALID_REQUEST", sentence)


def _decode(content: bytes) -> str:
    # Imported late, so that a script on a worker can report without this package.
    import chardet

    found = chardet.detect(content, max_bytes=max(1, len(content)), include_encodings=_ENCODINGS)
    text = content.decode(found["encoding"] or "utf-8", errors="replace")
    return unicodedata.normalize("NFC", text.removeprefix("\ufeff"))


def _row(header: list[str], cells: list[str]) -> dict[str, str]:
    if "".join(cells[len(header) :]).strip():
        raise TrainyardError("INVALID_REQUEST", f"The row {cells} has more cells than the header.")
    # The apostrophe is for spreadsheets. Of columns with the same name, the first counts.
    plain = [re.sub(r"^'(?=[-+=@])", "", cell.strip()) for cell in cells]
    return dict(reversed(list(zip(header, plain, strict=False))))
