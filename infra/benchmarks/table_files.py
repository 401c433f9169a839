"""Writes tables with pyarrow, DuckDB, Polars and pandas, for the tests of Trainyard's readers.

    table_files.py types|rare_types|parts|reviews|logs FOLDER

`expected.json` has the cells of each column as they were before a library got them.
"""

import json
import math
import random
import sys
import uuid
from collections.abc import Callable
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from pathlib import Path
from typing import Any

import duckdb
import pandas as pd
import polars as pl
import pyarrow as pa
import pyarrow.parquet as pq

ROWS = 5000
GROUP = 2048
START = datetime(2024, 2, 29, 23, 59, 30)
WORDS = ["a,b", 'say "hi"', "two\nlines", "Größe", "日本語", "🙂", "plain"]


def moment(i: int) -> datetime:
    return START + timedelta(days=9 * (i - ROWS // 2), microseconds=20_001 * i)


def in_millis(i: int) -> datetime:
    return START + timedelta(milliseconds=20 * i)


COLUMNS: dict[str, tuple[Any, Callable[[int], Any]]] = {
    "flag": (pa.bool_(), lambda i: i % 3 == 0),
    "i8": (pa.int8(), lambda i: i % 256 - 128),
    "i16": (pa.int16(), lambda i: 13 * i - 2**15),
    "i32": (pa.int32(), lambda i: 800_001 * i - 2**31),
    "i64": (pa.int64(), lambda i: (-1) ** i * (2**63 - 1 - i**4)),
    "u8": (pa.uint8(), lambda i: i % 256),
    "u32": (pa.uint32(), lambda i: 2**32 - 1 - i),
    "u64": (pa.uint64(), lambda i: 2**64 - 1 - i),
    "f32": (pa.float32(), lambda i: (i - 2500) / 8),
    "f64": (pa.float64(), lambda i: math.sin(i) * 10.0 ** (i % 40 - 20)),
    "price": (pa.decimal128(9, 2), lambda i: Decimal(37 * i - 9999).scaleb(-2)),
    "wide": (pa.decimal128(28, 4), lambda i: Decimal((-1) ** i * (10**26 + i)).scaleb(-4)),
    "word": (pa.string(), lambda i: WORDS[i % len(WORDS)]),
    "text": (pa.large_string(), lambda i: f"row {i} " + "x" * (i % 50) + "."),
    "day": (pa.date32(), lambda i: date(1965, 1, 1) + timedelta(days=5 * i)),
    "clock": (pa.time64("us"), lambda i: moment(i).time()),
    "at_ms": (pa.timestamp("ms"), in_millis),
    "at_us": (pa.timestamp("us"), moment),
    "at_ns": (pa.timestamp("ns"), moment),
    "zoned": (pa.timestamp("us", "Asia/Tokyo"), lambda i: moment(i).replace(tzinfo=UTC)),
    "nothing": (pa.string(), lambda i: None),
}
UNREAD: dict[str, tuple[Any, Callable[[int], Any]]] = {
    "tags": (pa.list_(pa.int32()), lambda i: list(range(i % 4))),
    "counts": (pa.map_(pa.string(), pa.int32()), lambda i: [("a", i)]),
    "photo": (pa.binary(), lambda i: b"\x89PNG" if i > GROUP else b"text"),
}


def cell(value: Any) -> Any:
    """Floats stay numbers, because their spelling is free."""
    if isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, float):
        return value
    text = "" if value is None else str(value).removesuffix("+00:00")
    return text.rstrip("0") if getattr(value, "microsecond", 0) else text


def expect(folder: Path, columns: dict[str, list[Any]]) -> None:
    cells = {name: [cell(value) for value in values] for name, values in columns.items()}
    (folder / "expected.json").write_text(json.dumps(cells))


def with_duckdb(table: Any, file: Path, options: str = "", columns: str = "*") -> None:
    with duckdb.connect() as database:
        database.register("given", table)
        query = f"COPY (SELECT {columns} FROM given) TO ? (FORMAT parquet{options})"
        database.execute(query, [str(file)])


def types(folder: Path) -> None:
    chance = random.Random(1)
    kinds = UNREAD | COLUMNS
    values = {
        name: [None if chance.random() < 0.1 else value(i) for i in range(ROWS)]
        for name, (_, value) in kinds.items()
    }
    table = pa.table({name: pa.array(values[name], kind) for name, (kind, _) in kinds.items()})
    homes = [{"city": word, "rooms": [1]} if word else None for word in values["word"]]
    table = table.append_column("home", pa.array(homes))
    expect(folder, {name: values[name] for name in COLUMNS} | {"home.city": values["word"]})
    types_of_pyarrow(table, folder)
    for codec in ("uncompressed", "snappy", "gzip", "zstd", "lz4"):
        file = folder / f"polars-{codec}.parquet"
        pl.DataFrame(table).write_parquet(file, compression=codec, row_group_size=GROUP)
        for version in ("V1", "V2"):
            options = f", COMPRESSION {codec}, PARQUET_VERSION {version}, ROW_GROUP_SIZE {GROUP}"
            with_duckdb(table, folder / f"duckdb-{codec}-{version}.parquet", options)


def types_of_pyarrow(table: Any, folder: Path) -> None:
    delta = dict.fromkeys(["i32", "i64", "u64", "day", "at_ns"], "DELTA_BINARY_PACKED")
    delta |= {"word": "DELTA_LENGTH_BYTE_ARRAY", "text": "DELTA_BYTE_ARRAY", "flag": "RLE"}
    split = dict.fromkeys(["f32", "f64", "i32", "i64", "wide"], "BYTE_STREAM_SPLIT")
    ways: dict[str, dict[str, Any]] = {
        codec: {"compression": codec} for codec in ("none", "snappy", "gzip", "zstd", "lz4")
    }
    ways |= {
        "plain": {"use_dictionary": False, "write_page_checksum": True},
        "delta": {"use_dictionary": False, "column_encoding": delta},
        "split": {"use_dictionary": False, "column_encoding": split},
        "full-dictionary": {"dictionary_pagesize_limit": 500, "write_batch_size": 100},
        "spark": {"use_deprecated_int96_timestamps": True, "store_decimal_as_integer": True},
    }
    for name, way in ways.items():
        for pages in ("1.0", "2.0"):
            file = folder / f"pyarrow-{name}-{pages}.parquet"
            sizes = {"row_group_size": GROUP, "data_page_size": 4000}
            pq.write_table(table, file, data_page_version=pages, **sizes, **way)


def rare_types(folder: Path) -> None:
    ids = [uuid.UUID(int=2**127 + i).hex for i in range(3)]
    expect(folder, {"id": ids, "wait": [86_400.02, 172_800.04, 259_200.06]})
    columns = "id::UUID AS id, to_days(n::INT) + to_milliseconds(20 * n) AS wait"
    with_duckdb(pa.table({"id": ids, "n": [1, 2, 3]}), folder / "duckdb.parquet", "", columns)


def parts(folder: Path) -> None:
    cities = ["São Paulo", "a/b=c", "50% + more", None]
    columns: dict[str, list[Any]] = {
        "row": list(range(600)),
        "year": [2023 + i % 2 for i in range(600)],
        "city": [cities[i // 2 % 4] for i in range(600)],
    }
    expect(folder, columns)
    table = pa.table(columns)
    pq.write_to_dataset(table, folder / "pyarrow.parquet", partition_cols=["year", "city"])
    pl.DataFrame(table).write_parquet(folder / "polars.parquet", partition_by=["year", "city"])
    with_duckdb(table, folder / "duckdb.parquet", ", PARTITION_BY (year, city)")
    with_duckdb(table, folder / "threads.parquet", ", PER_THREAD_OUTPUT")


def reviews(folder: Path) -> None:
    """DuckDB puts them into one page of 75 MB."""
    texts = [f"Review {i}: " + "it works well " * 97 + "." for i in range(55_000)]
    with_duckdb(pa.table({"review": texts}), folder / "duckdb.parquet")


def logs(folder: Path) -> None:
    """A log of 50 Hz. Some rows are missing and two are swapped, which only the times show."""
    steps = [i for i in range(3000) if i % 97 != 50]
    steps[10], steps[11] = steps[11], steps[10]
    log = pd.DataFrame({"time": [in_millis(i) for i in steps]})
    log["x"] = [round(math.sin(i / 7), 4) for i in steps]
    log["activity"] = [("walk", "run")[i // 500 % 2] for i in steps]
    log.to_csv(folder / "log.csv", index=False)
    log.to_parquet(folder / "pyarrow.parquet")
    with_duckdb(log, folder / "duckdb.parquet")
    pl.DataFrame(log).write_parquet(folder / "polars.parquet")
    log.to_excel(folder / "log.xlsx", index=False)
    log.to_excel(folder / "log.ods", index=False)
    log.to_json(folder / "iso.jsonl", orient="records", lines=True, date_format="iso")
    millis = log.assign(time=log["time"].dt.as_unit("ms").astype("int64"))
    millis.to_json(folder / "epoch.jsonl", orient="records", lines=True)
    head = '@relation log\n@attribute time date "yyyy-MM-dd HH:mm:ss.SSS"\n@attribute x numeric\n'
    rows = "".join(f'"{t:%F %T.%f}",{x},{label}\n' for t, x, label in log.to_numpy())
    (folder / "log.arff").write_text(f"{head}@attribute activity {{walk,run}}\n@data\n{rows}")


if __name__ == "__main__":
    writers = {writer.__name__: writer for writer in (types, rare_types, parts, reviews, logs)}
    writers[sys.argv[1]](Path(sys.argv[2]))
