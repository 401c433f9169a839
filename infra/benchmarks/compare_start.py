"""Times how soon Trainyard and TensorBoard deliver the first charts of many long runs.

Both start as new processes on the same values, with their files in the system's cache. The times
end when the data of six charts has arrived and is parsed, so they include no drawing. It adds runs
to the Trainyard that runs, and restarts it. A second call reuses the runs and the event files.
"""

import argparse
import base64
import json
import socket
import subprocess
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import httpx
import numpy as np
import trainyard as client
from numpy.typing import NDArray
from tensorboard.compat.tensorflow_stub.pywrap_tensorflow import CRC_TABLE

from program import trainyard

NAMES = [f"part{i // 5}/metric{i:02}" for i in range(20)]
CHARTS = NAMES[:6]
STEPS_PER_BATCH = 400
FIRST_SECOND = 1_700_000_000


def values_of(run: int, steps: int) -> NDArray[np.float32]:
    """Noisy falling curves with a row for each step. Event files can hold only 32 bits."""
    noise = np.random.default_rng(run).random((steps, len(NAMES)))
    return (noise + (run + 1) * 999 / (np.arange(steps)[:, None] + 999)).astype(np.float32)


def checksums(rows: NDArray[np.uint8]) -> NDArray[np.uint8]:
    """The masked CRC-32C of each row. TensorBoard's own writer is too slow for so many."""
    table, crc = np.array(CRC_TABLE, np.uint32), np.full(len(rows), 0xFFFFFFFF, np.uint32)
    for column in np.ascontiguousarray(rows.T):
        crc = table[crc.astype(np.uint8) ^ column] ^ (crc >> 8)
    return as_bytes(((~crc >> 15) | (~crc << 17)) + np.uint32(0xA282EAD8))


def as_bytes(numbers: NDArray[Any]) -> NDArray[np.uint8]:
    return np.ascontiguousarray(numbers).view(np.uint8).reshape(len(numbers), -1)


def records(name: str, values: NDArray[np.float32]) -> NDArray[np.uint8]:
    """One event for each value, as `add_scalar` writes it, but always with 3 bytes for the step."""

    def repeated(content: bytes) -> NDArray[np.uint8]:
        return np.tile(np.frombuffer(content, np.uint8), (len(values), 1))

    steps, size = np.arange(len(values)), len(name)
    varint = np.stack([steps & 127 | 128, steps >> 7 & 127 | 128, steps >> 14], 1).astype(np.uint8)
    summary = bytes([0x2A, size + 9, 0x0A, size + 7, 0x0A, size]) + name.encode() + b"\x15"
    time_and_step = [repeated(b"\x09"), as_bytes(FIRST_SECOND + steps / 10), repeated(b"\x10")]
    event = np.hstack([*time_and_step, varint, repeated(summary), as_bytes(values)])
    length = repeated(event.shape[1].to_bytes(8, "little"))
    return np.hstack([length, checksums(length), event, checksums(event)])


def write_events(folder: Path, values: NDArray[np.float32]) -> None:
    folder.mkdir(parents=True, exist_ok=True)
    columns = [records(name, values[:, i]) for i, name in enumerate(NAMES)]
    np.hstack(columns).tofile(folder / f"events.out.tfevents.{FIRST_SECOND}.benchmark")


def send(api: httpx.Client, name: str, tag: str, values: NDArray[np.float32]) -> None:
    """Uses the routes that `log` uses. The tag marks the run as complete."""
    script = {"script": {"command": ["compare_start.py"]}, "name": name}
    run = api.post("scripts", json=script).raise_for_status().json()["runId"]
    for number, first in enumerate(range(0, len(values), STEPS_PER_BATCH), 1):
        points = [
            {
                "step": step,
                "at": FIRST_SECOND * 1000 + step * 100,
                "values": dict(zip(NAMES, row, strict=True)),
            }
            for step, row in enumerate(values[first : first + STEPS_PER_BATCH].tolist(), first)
        ]
        batch = {"sequence": number, "points": points}
        api.post(f"runs/{run}/batches", json={"batches": [batch]}).raise_for_status()
    api.post(f"runs/{run}/end", json={"state": "SUCCEEDED"}).raise_for_status()
    while sum(curve["count"] for curve in chart(api, [run], NAMES[-1])) < len(values):
        time.sleep(0.2)
    api.patch(f"runs/{run}", json={"tags": [tag]}).raise_for_status()


def connect() -> httpx.Client:
    address, token = client.local.find()
    headers = {"Authorization": f"Bearer {token.read_text().strip()}"}
    return httpx.Client(
        base_url=f"{address}/api/v1/", headers=headers, timeout=600, trust_env=False
    )


def tagged(api: httpx.Client, tag: str) -> dict[str, str]:
    runs = api.get("runs", params={"tag": tag}).raise_for_status().json()["runs"]
    return {run["name"]: run["runId"] for run in runs}


def chart(api: httpx.Client, runs: list[str], name: str, **more: int) -> list[Any]:
    """Asks for packed numbers, as the window does."""
    answer = api.get("series", params={"run": runs, "name": name, "packed": True, **more})
    curves = list(answer.raise_for_status().json()["runs"])
    for curve in curves:
        for column in ("x", "values", "means"):
            curve[column] = np.frombuffer(base64.b64decode(curve[column]), ">f8").tolist()
    return curves


def timed[T](what: str, work: Callable[[], T]) -> T:
    start = time.perf_counter()
    result = work()
    print(f"{what:58}{time.perf_counter() - start:7.2f} s", flush=True)
    return result


def ours(names: list[str], tag: str, steps: int) -> None:
    def first_charts() -> list[str]:
        ids = tagged(api, tag)
        runs = [ids[name] for name in names]
        for curves in threads.map(lambda name: chart(api, runs, name), CHARTS):
            if [curve["x"][-1] for curve in curves] != [steps - 1] * len(names):
                raise SystemExit("A chart of Trainyard is incomplete.")
        return runs

    trainyard("down")
    timed("Trainyard: start", lambda: trainyard("start"))
    with connect() as api, ThreadPoolExecutor(len(CHARTS)) as threads:
        runs = timed("Trainyard: then six complete charts", first_charts)
        narrow = {"from": steps // 2, "to": min(steps // 2 + 899, steps - 2)}
        zoomed = timed("Trainyard: zoom to 900 steps", lambda: chart(api, runs, NAMES[0], **narrow))
        wide = {"from": steps // 4, "to": steps * 3 // 4}
        timed("Trainyard: zoom to half of the steps", lambda: chart(api, runs, NAMES[1], **wide))
    logged = values_of(0, steps)[narrow["from"] - 1 : narrow["to"] + 2, 0]
    if zoomed[0]["values"] != logged.tolist():
        raise SystemExit("The zoom does not give the logged values.")


def await_charts(
    board: httpx.Client, names: list[str], enough: Callable[[list[int]], bool]
) -> None:
    """Asks as TensorBoard's page does, until the last steps of each chart's runs are enough."""
    for name in CHARTS:
        request = {"requests": json.dumps([{"plugin": "scalars", "tag": name}])}
        while True:
            try:
                answer = board.post("/data/plugin/timeseries/timeSeries", data=request)
                curves = answer.raise_for_status().json()[0].get("runToSeries", {})
            except httpx.ConnectError:
                curves = {}
            if enough([curves[run][-1]["step"] for run in names if curves.get(run)]):
                break
            # Each request takes processor time from the loading.
            time.sleep(0.5 if curves else 0.05)


def theirs(folder: Path, names: list[str], steps: int) -> None:
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    options = [f"--logdir={folder}", "--host=127.0.0.1", f"--port={port}", "--load_fast=true"]
    command = [sys.executable, "-m", "tensorboard.main", *options]
    complete = [steps - 1] * len(names)
    with (
        httpx.Client(base_url=f"http://127.0.0.1:{port}", timeout=600, trust_env=False) as board,
        subprocess.Popen(command, stderr=subprocess.DEVNULL) as server,
    ):

        def has_any(last_steps: list[int]) -> bool:
            if server.poll() is not None:
                raise SystemExit(f"TensorBoard has ended. To see why, run: {' '.join(command)}")
            return bool(last_steps)

        try:
            timed(
                "TensorBoard: start, and six charts with any values",
                lambda: await_charts(board, names, has_any),
            )
            timed(
                "TensorBoard: then six complete charts",
                lambda: await_charts(board, names, lambda last: has_any(last) and last == complete),
            )
        finally:
            server.terminate()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="for the event files; 2.3 GB by default")
    parser.add_argument("--runs", type=int, default=20, choices=range(1, 51), metavar="1..50")
    parser.add_argument("--steps", type=int, default=100_000, help="from 10 to 2,000,000")
    options = parser.parse_args()
    if not 10 <= options.steps <= 2_000_000:
        parser.error("--steps must be from 10 to 2,000,000")
    tag = f"compare-{options.runs}x{options.steps}"
    names = [f"{tag}-{run}" for run in range(options.runs)]

    def write(api: httpx.Client) -> None:
        stored = tagged(api, tag)
        for run, name in enumerate(names):
            if name not in stored or not (options.folder / tag / name).exists():
                write_events(options.folder / tag / name, values_of(run, options.steps))
            if name not in stored:
                send(api, name, tag, values_of(run, options.steps))

    with connect() as api:
        timed(f"writing {options.runs * options.steps * len(NAMES):,} values", lambda: write(api))
    ours(names, tag, options.steps)
    theirs(options.folder / tag, names, options.steps)


if __name__ == "__main__":
    main()
