"""Judges Trainyard on small pictures, beside PyTorch with the same layers and splits. Needs Linux.

A FOLDER has train/CLASS/* and test/CLASS/*. Trainyard decodes it once, into a home in --cache.
"""

import argparse
import hashlib
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from statistics import median
from typing import Any, NamedTuple

from program import trainyard

PEER = Path(__file__).with_name("benchmark.py")
EPOCHS = {"small": 4, "large": 10}
MAX_RACE_EPOCHS = 20
RESNET = ["--layers=resnet-8", "--optimizer=adamw", "--batch-size=128", "--learning-rate=0.001"]
RESNET += ["--weight-decay=0.05", "--label-smoothing=0", "--shift=0", "--mirror=false"]
RUN_COLUMNS = "data | training | accuracy, % | seconds | worker's peak memory, MB"
STEP_COLUMNS = "data | network | Trainyard, images/s | PyTorch, images/s | speed / PyTorch's"


class Data(NamedTuple):
    name: str
    export: Path
    side: int
    training_items: int


class Run(NamedTuple):
    accuracy: float
    seconds: float
    images_per_second: float


def store(folder: Path, options: argparse.Namespace) -> Data:
    """The name has a hash of the files' names and sizes, so a changed folder is decoded again."""
    classes = sorted(path for path in (folder / "train").iterdir() if path.is_dir())
    files = [file for label in classes for file in sorted(label.iterdir())[: options.per_class]]
    listing = [(str(file), file.stat().st_size) for file in files + sorted(folder.glob("test/*/*"))]
    name = f"{folder.name}-{hashlib.sha256(repr(listing).encode()).hexdigest()[:6]}"
    export = options.cache / f"{name}.zip"
    if not export.exists():
        with tempfile.TemporaryDirectory() as sample:
            for file in files:
                Path(sample, file.parent.name).mkdir(exist_ok=True)
                shutil.copy(file, Path(sample, file.parent.name))
            trainyard("dataset", "add", sample, "--test", folder / "test", "--name", name, "--yes")
        trainyard("export", "--dataset", name, "--output", export)
    trainyard("start")
    stored = json.loads(trainyard("dataset", "list", "--json"))["datasets"]
    view = next(view for view in stored if view["name"] == name)
    return Data(name, export, view["itemShape"][0], view["trainingItems"])


def recipe(size: str, data: Data, epochs: int) -> list[str]:
    """Both programs take the same options."""
    return [
        *(f"--layers=convnet-{size}", "--optimizer=muon", "--batch-size=256"),
        *("--learning-rate=0.01", "--weight-decay=0.05", "--label-smoothing=0.1"),
        *("--schedule=linear", f"--epochs={epochs}", f"--warmup-epochs={epochs / 10}"),
        *(f"--shift={2 / data.side}", "--mirror=true"),
    ]


def train(data: Data, arguments: list[str]) -> Run:
    start = time.monotonic()
    output = trainyard("train", *arguments, "--dataset", data.name, "--json")
    seconds = time.monotonic() - start
    events = [json.loads(line) for line in output.splitlines()]
    speed = max(event["imagesPerSecond"] for event in events if event.get("type") == "epoch")
    return Run(events[-1]["testAccuracy"], seconds, speed)


def peer(*arguments: str | Path) -> Any:
    # With this variable, each start would compile PyTorch's sources again.
    environment = {**os.environ, "PYTHONDONTWRITEBYTECODE": ""}
    output = subprocess.check_output([sys.executable, PEER, *arguments], env=environment)
    return json.loads(output.splitlines()[-1])


def fastest_threads(data: Data, arguments: list[str]) -> str:
    cores = len(os.sched_getaffinity(0))
    among = ",".join(map(str, {max(1, cores // 2), cores}))
    found = peer("threads", f"--among={among}", data.export, "cnn", *arguments)
    return f"--threads={found['threads']}"


def train_peer(data: Data, arguments: list[str]) -> Run:
    start = time.monotonic()
    result = peer("train", data.export, "cnn", *arguments)
    return Run(result["accuracy"], time.monotonic() - start, result["imagesPerSecond"])


def own_row(data: Data, title: str, arguments: list[str]) -> str:
    """Trains on a new worker, so that the time includes its start and the peak is this run's."""
    trainyard("down")
    trainyard("start")
    run = train(data, arguments)
    services = json.loads(trainyard("status", "--json"))["services"]
    pid = next(service["pid"] for service in services if service["kind"] == "worker")
    kibibytes = int(re.findall(r"VmHWM:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())[0])
    return f"{title} | {100 * run.accuracy:.1f} | {run.seconds:.0f} | {kibibytes * 1024 / 1e6:.0f}"


def peer_row(data: Data, size: str, options: argparse.Namespace) -> str:
    trainyard("down")
    epochs = options.epochs or EPOCHS[size]
    arguments = recipe(size, data, epochs)
    arguments.append(fastest_threads(data, arguments))
    title = f"PyTorch, {size} recipe, {epochs} epochs"
    if options.peer_steps:
        # The faster of two short epochs is the one after the warm-up.
        run = train_peer(data, [*arguments, "--epochs=2", f"--steps={options.peer_steps}"])
        seconds = epochs * data.training_items / run.images_per_second
        return f"{title} | | {seconds:.0f}, extrapolated from {options.peer_steps} steps |"
    run = train_peer(data, arguments)
    return f"{title} | {100 * run.accuracy:.1f} | {run.seconds:.0f} |"


def defaults(data: Data, options: argparse.Namespace) -> Iterator[str]:
    yield own_row(data, *(("train cnn", ["cnn"]) if options.cnn else ("train", [])))
    if options.peer:
        yield peer_row(data, options.peer, options)


def budgets(data: Data, options: argparse.Namespace) -> Iterator[str]:
    for budget in options.times:
        yield own_row(data, f"train cnn --time {budget}", ["cnn", f"--time={budget}"])


def race(data: Data, options: argparse.Namespace) -> Iterator[str]:
    """Gives each program one more epoch until it reaches the target."""

    def own(epochs: int) -> str:
        return own_row(data, f"train cnn --epochs {epochs}", ["cnn", f"--epochs={epochs}"])

    def other(epochs: int) -> str:
        return peer_row(data, "large", argparse.Namespace(epochs=epochs, peer_steps=None))

    for contender in (own, other):
        for epochs in range(options.epochs or 1, MAX_RACE_EPOCHS + 1):
            row = contender(epochs)
            yield row
            if float(row.split("|")[1]) >= options.target:
                break


def small(data: Data, options: argparse.Namespace) -> Iterator[str]:
    arguments = recipe("small", data, options.epochs or EPOCHS["small"])
    yield own_row(data, "Trainyard, small recipe", ["cnn", "--gradient=exact", *arguments])
    yield peer_row(data, "small", options)


def steps(data: Data, options: argparse.Namespace) -> Iterator[str]:
    epochs = options.epochs or 3
    networks = {"ResNet-8": [*RESNET, f"--epochs={epochs}"], "small": recipe("small", data, epochs)}
    for title, arguments in networks.items():
        threads = fastest_threads(data, arguments)
        own, other = [], []
        for _ in range(options.turns):
            own.append(train(data, ["cnn", "--gradient=exact", *arguments]).images_per_second)
            other.append(train_peer(data, [*arguments, threads]).images_per_second)
        ratios = [first / second for first, second in zip(own, other, strict=True)]
        spread = f"{median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})"
        yield f"{title} | {median(own):.0f} | {median(other):.0f} | {spread}"


def encoders(data: Data, options: argparse.Namespace) -> Iterator[str]:
    for name in options.encoders:
        arguments = ["cnn"] if name == "none" else ["mlp", "--encoder", name]
        yield own_row(data, " ".join(["train", *arguments]), arguments)


def main() -> None:
    parts = {part.__name__: part for part in (defaults, budgets, race, small, steps, encoders)}
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("part", choices=parts)
    add("folders", metavar="FOLDER", type=Path, nargs="+")
    add("--cache", type=Path, default=Path.home() / ".cache/trainyard/small-pictures")
    add("--per-class", type=int, help="take only so many training pictures of each class")
    add("--cnn", action="store_true", help="defaults: name the model type")
    add("--peer", choices=EPOCHS, help="defaults: also train this recipe with PyTorch")
    add("--peer-steps", type=int, help="extrapolate PyTorch's time from so many steps")
    add("--epochs", type=int, help="of the recipes, of steps and of the first try of a race")
    add("--times", nargs="+", default=["quick", "standard", "best"], help="for budgets")
    add("--target", type=float, default=85, help="race: the accuracy in per cent")
    add("--turns", type=int, default=3, help="for steps")
    add("--encoders", nargs="+", default=["none", "resnet18", "dinov2-small"])
    options = parser.parse_args()
    options.cache.mkdir(parents=True, exist_ok=True)
    os.environ["TRAINYARD_HOME"] = str(options.cache.resolve() / "home")
    print(f"| {STEP_COLUMNS if options.part == 'steps' else RUN_COLUMNS} |\n{'|---' * 5}|")
    try:
        for folder in options.folders:
            for row in parts[options.part](store(folder.resolve(), options), options):
                print(f"| {folder.name} | {row} |", flush=True)
    finally:
        trainyard("down")


if __name__ == "__main__":
    main()
