"""Times `trainyard train` on 1,000 rows, in turns with CatBoost in a new Python process."""

import os
import random
import subprocess
import sys
import time
from pathlib import Path
from statistics import median

from program import trainyard

ROWS = 1000
COLUMNS = 30
TURNS = 3
PEER = Path(__file__).with_name("verdict_peer.py")


def write_table(folder: Path, columns: int = COLUMNS) -> Path:
    """Each call gives another dataset, so that every training stores its own."""
    seed = random.randrange(10**9)
    generator = random.Random(seed)
    lines = [",".join([*(f"x{column}" for column in range(columns)), "label"])]
    for _ in range(ROWS):
        row = [round(generator.gauss(0, 1), 3) for _ in range(columns)]
        label = "yes" if row[0] * row[1] + row[2] + generator.gauss(0, 0.5) > 0 else "no"
        lines.append(",".join([*map(str, row), label]))
    file = folder / f"table-{seed}.csv"
    file.write_text("\n".join(lines) + "\n")
    return file


def trainyard_seconds(table: Path) -> float:
    start = time.monotonic()
    trainyard("train", table, "--label", "label", "--yes")
    return time.monotonic() - start


def peer_seconds(table: Path) -> float:
    environment = dict(os.environ)
    # Else each start would compile the sources of pandas again, which no user waits for.
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    start = time.monotonic()
    subprocess.run([sys.executable, PEER, table], check=True, env=environment)
    return time.monotonic() - start


def take_turn(folder: Path, columns: int = COLUMNS) -> dict[str, tuple[float, float]]:
    """Trainyard's seconds and the peer's on the same table, from a stop and while running."""
    first, second = write_table(folder, columns), write_table(folder, columns)
    trainyard("down")
    # Now no process of Trainyard can slow the peer down.
    peer_first, peer_second = peer_seconds(first), peer_seconds(second)
    stopped = trainyard_seconds(first)
    running = trainyard_seconds(second)
    return {"stopped": (stopped, peer_first), "running": (running, peer_second)}


def measure(folder: Path, columns: int = COLUMNS) -> dict[str, float]:
    """The medians of the turns, and their ratios."""
    # Not timed: Python caches its bytecode, and Trainyard writes class archives when it stops.
    table = write_table(folder, columns)
    peer_seconds(table)
    trainyard_seconds(table)
    turns = [take_turn(folder, columns) for _ in range(TURNS)]
    figures: dict[str, float] = {}
    for case in turns[0]:
        own = median(turn[case][0] for turn in turns)
        peer = median(turn[case][1] for turn in turns)
        figures[f"{case} to the verdict: s"] = own
        figures[f"{case}: CatBoost's process: s"] = peer
        figures[f"{case}: time / CatBoost's"] = own / peer
    return figures
