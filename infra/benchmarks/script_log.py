"""Times a call of `log` beside MLflow's and TensorBoard's, and its way to the event stream.

It uses the Trainyard that runs, and adds three runs to it. The peers write into a temporary folder.
"""

import argparse
import json
import os
import random
import statistics
import tempfile
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from typing import Any

import httpx
import torch
import trainyard
from torch.utils.tensorboard import SummaryWriter

Log = Callable[[Any, int], object]

PAUSE_SECONDS = 0.001


@contextmanager
def ours() -> Iterator[Log]:
    with trainyard.init("benchmark of log") as run:
        yield lambda loss, step: run.log({"loss": loss}, step)


@contextmanager
def mlflow_metric(folder: str, synchronous: bool) -> Iterator[Log]:
    # MLflow reads this when it is imported.
    os.environ["MLFLOW_DISABLE_TELEMETRY"] = "true"
    import mlflow

    mlflow.set_tracking_uri(f"sqlite:///{folder}/mlflow.db")
    with mlflow.start_run():
        yield lambda loss, step: mlflow.log_metric("loss", loss, step, synchronous=synchronous)
        mlflow.flush_async_logging()


@contextmanager
def tensorboard(folder: str, **options: int) -> Iterator[Log]:
    writer: Any = SummaryWriter
    with writer(folder, **options) as events:
        yield lambda loss, step: events.add_scalar("loss", loss, step)


def time_calls(logger: AbstractContextManager[Log], loss: Any, calls: int) -> list[float]:
    """In microseconds: the median, the mean, 99 %, and the processor time of all threads."""
    times = []
    with logger as log:
        log(loss, 0)
        before = time.process_time()
        for step in range(1, calls + 1):
            # A training leaves the interpreter to other threads while it computes.
            time.sleep(PAUSE_SECONDS)
            start = time.perf_counter()
            log(loss, step)
            times.append(time.perf_counter() - start)
    used = (time.process_time() - before) / calls
    slow = statistics.quantiles(times, n=100)[-1]
    return [1e6 * it for it in (statistics.median(times), statistics.mean(times), slow, used)]


def delays(points: int) -> list[float]:
    """The seconds from each call until a reader of the run's event stream has its point."""
    found: list[float] = []
    address, token = trainyard.local.find()
    headers = {"Authorization": f"Bearer {token.read_text().strip()}"}

    def read(lines: Iterator[str]) -> None:
        for line in lines:
            if line.startswith("data:") and '"points"' in line:
                arrived = json.loads(line[5:])["script"]["points"]
                found.extend(time.perf_counter() - it["values"]["called"] for it in arrived)

    with trainyard.init("benchmark of the delay") as run:
        while run.id is None:
            time.sleep(0.05)
        url = f"{address}/logs/stream?run={run.id}"
        with httpx.stream("GET", url, headers=headers, timeout=60, trust_env=False) as stream:
            reader = threading.Thread(target=read, args=[stream.iter_lines()])
            reader.start()
            for _ in range(points):
                run.log({"called": time.perf_counter()})
                time.sleep(random.uniform(0, 0.04))
            run.finish()
            reader.join()
    if len(found) != points:
        raise SystemExit(f"The stream had {len(found)} of {points} points.")
    return found


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--calls", type=int, default=3000)
    calls = parser.parse_args().calls
    tensor = torch.ones((), requires_grad=True) / 3
    with tempfile.TemporaryDirectory() as folder:
        cases = {
            "Trainyard, a number": (ours(), 1 / 3),
            "Trainyard, a tensor": (ours(), tensor),
            "TensorBoard": (tensorboard(folder), 1 / 3),
            "TensorBoard, max_queue=100000": (tensorboard(folder, max_queue=100_000), 1 / 3),
            "MLflow": (mlflow_metric(folder, synchronous=True), 1 / 3),
            "MLflow, synchronous=False": (mlflow_metric(folder, synchronous=False), 1 / 3),
        }
        print(f"{'microseconds':32}{'median':>9}{'mean':>9}{'99 %':>9}{'processor':>10}")
        for name, (logger, loss) in cases.items():
            print(f"{name:32}" + "".join(f"{it:9.1f}" for it in time_calls(logger, loss, calls)))
    found = delays(1000)
    median, slow = statistics.median(found), statistics.quantiles(found, n=100)[-1]
    print(f"to the event stream: median {median:.2f} s, 99 % {slow:.2f} s, most {max(found):.2f} s")


if __name__ == "__main__":
    main()
