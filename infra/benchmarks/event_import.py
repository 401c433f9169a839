"""Times `trainyard import` of a large folder of event files, and TensorBoard's loading of it.

It uses the Trainyard that runs, and adds runs to it. The files are in a temporary folder.
"""

import argparse
import json
import random
import subprocess
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import grpc
import tensorboard_data_server
from tensorboard.backend.event_processing.event_accumulator import EventAccumulator
from tensorboard.compat.proto.event_pb2 import Event
from tensorboard.data.proto import data_provider_pb2, data_provider_pb2_grpc
from tensorboard.summary.writer.record_writer import RecordWriter

from program import trainyard

TAGS = ["train/loss", "val/loss", "lr", *(f"norm/layer{layer}" for layer in range(7))]


def write(folder: Path, steps: int) -> None:
    """Writes what `SummaryWriter.add_scalar` does, without its queue."""
    folder.mkdir()
    with (folder / f"events.out.tfevents.{int(time.time())}.benchmark").open("wb") as file:
        records: Any = RecordWriter(file)
        records.write(
            Event(wall_time=time.time(), file_version="brain.Event:2").SerializeToString()
        )
        for step in range(steps):
            for tag in TAGS:
                event = Event(wall_time=time.time(), step=step)
                event.summary.value.add(tag=tag, simple_value=random.random() + 99 / (step + 9))
                records.write(event.SerializeToString())


def accumulator(root: Path, steps: int) -> None:
    for folder in root.iterdir():
        events: Any = EventAccumulator(str(folder), size_guidance={"scalars": 0}).Reload()
        if any(len(events.Scalars(tag)) != steps for tag in TAGS):
            raise SystemExit("TensorBoard has not loaded all values.")


def data_server(root: Path, steps: int) -> None:
    """Waits until the loader in Rust, which `tensorboard` prefers, lists the last steps."""
    binary = tensorboard_data_server.server_binary()
    options = ["--port=0", "--reload=once", "--samples-per-plugin=scalars=all"]
    with subprocess.Popen(
        [binary, f"--logdir={root}", *options, "--host=127.0.0.1", "--port-file=/dev/stdout"],
        stdout=subprocess.PIPE,
        text=True,
    ) as server:
        try:
            port = next(line for line in server.stdout or [] if line.strip().isdigit()).strip()
            channel = grpc.insecure_channel(f"127.0.0.1:{port}", [("grpc.enable_http_proxy", 0)])
            stub = data_provider_pb2_grpc.TensorBoardDataProviderStub(channel)
            request = data_provider_pb2.ListScalarsRequest(plugin_filter={"plugin_name": "scalars"})
            complete = 0
            while complete < len(TAGS) * len(list(root.iterdir())):
                time.sleep(0.02)
                runs = stub.ListScalars(request).runs
                complete = sum(
                    tag.metadata.max_step == steps - 1 for run in runs for tag in run.tags
                )
        finally:
            server.terminate()


def ours(root: Path, steps: int) -> None:
    runs = json.loads(trainyard("import", root, "--json"))["runs"]
    if any(run["status"] != "imported" or run["notices"] for run in runs):
        raise SystemExit(f"The import of {steps} steps is incomplete: {runs}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=10)
    parser.add_argument("--steps", type=int, default=20_000)
    options = parser.parse_args()
    cases: dict[str, Callable[[Path, int], None]] = {
        "trainyard import": ours,
        "TensorBoard's EventAccumulator": accumulator,
        "TensorBoard's data server": data_server,
    }
    with tempfile.TemporaryDirectory() as folder:
        for run in range(options.runs):
            write(Path(folder, f"benchmark-{run}"), options.steps)
        print(f"{options.runs * options.steps * len(TAGS):,} values in {options.runs} runs")
        for name, load in cases.items():
            start = time.perf_counter()
            load(Path(folder), options.steps)
            print(f"{name:32}{time.perf_counter() - start:7.1f} s", flush=True)


if __name__ == "__main__":
    main()
