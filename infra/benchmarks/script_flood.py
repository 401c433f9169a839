"""Logs two million random values at once, and measures the time and the space until all are stored.

It uses the Trainyard that runs, which must be in embedded mode, and adds two runs to it.
"""

import argparse
import random
import sqlite3
import time
from contextlib import closing
from pathlib import Path

import httpx
import trainyard


def used_bytes(database: Path) -> int:
    """Counts the pages in use, wherever the write-ahead log has them at the moment."""
    with closing(sqlite3.connect(f"{database.as_uri()}?mode=ro", uri=True)) as sql:
        pages, free, size = (
            int(sql.execute(f"PRAGMA {name}").fetchone()[0])
            for name in ("page_count", "freelist_count", "page_size")
        )
    return (pages - free) * size


def stored_values(run_id: str | None) -> int:
    address, token = trainyard.local.find()
    answer = httpx.get(
        f"{address}/api/v1/runs/{run_id}/series?max=10",
        headers={"Authorization": f"Bearer {token.read_text().strip()}"},
        timeout=60,
        trust_env=False,
    )
    return sum(curve["count"] for curve in answer.raise_for_status().json()["curves"])


def flood(values: int, per_call: int, database: Path) -> None:
    names = [f"metric{i}" for i in range(per_call)]
    before, start = used_bytes(database), time.perf_counter()
    with trainyard.init(f"flood of {per_call} in a call", patience=600) as run:
        for step in range(values // per_call):
            run.log({name: random.random() for name in names}, step)
    stored = stored_values(run.id)
    seconds, each = time.perf_counter() - start, (used_bytes(database) - before) / stored
    print(f"{per_call:2} in a call: {stored:,} of {values:,} in {seconds:.1f} s, {each:.1f} bytes")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("database", type=Path, help="the file trainyard.db in Trainyard's folder")
    parser.add_argument("--values", type=int, default=2_000_000)
    arguments = parser.parse_args()
    for per_call in (1, 10):
        flood(arguments.values, per_call, arguments.database.resolve())


if __name__ == "__main__":
    main()
