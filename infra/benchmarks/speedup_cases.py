"""The commands that speedup.py times. Most take about a minute on one core."""

import argparse
import os
import re
import uuid
import zlib
from collections.abc import Callable
from pathlib import Path

import numpy as np
from PIL import Image

from computers import Computer

CASES = {
    "cnn": "train cnn --epochs 5",
    "lstm": "train lstm --epochs 3",
    "mlp": "train mlp --epochs 16",
    "short": "train mlp --epochs 2",
    "fashion": "train cnn --dataset fashion --epochs 2",
    "cifar": "train cnn",
    "photos": "train mlp --encoder dinov2-small",
    "boxes": "train",
    "texts": "train --dataset texts --encoder minilm --fine-tune",
    "table": "train mlp --dataset table --folds 5 --trees=true --epochs 3",
    "search": "search mlp --set learning-rate=0.0003..0.003 --runs 8 --epochs 2 --method random",
}
ENCODED_CASES = ("photos", "boxes", "texts")
# From Debian's package dataset-fashion-mnist.
FASHION = Path("/usr/share/datasets/fashion-mnist")
NOISE_PICTURES = 1500


def store_data(host: Computer, case: str, options: argparse.Namespace) -> None:
    if case == "fashion":
        _store(host, "fashion", lambda: FASHION)
    elif case == "cifar":
        _store(host, _name_of(options.pictures), options.pictures.resolve)
    elif case == "table":
        _store(host, "table", lambda: _table(host.folder), "--label", "y")
    elif case == "texts":
        _store(host, "texts", lambda: Path(os.environ["TEXTS"]), "--label", "label")
    elif case not in ("photos", "boxes") and not _is_stored(host, "mnist"):
        host.trainyard("dataset", "mnist")


def command(host: Computer, case: str, options: argparse.Namespace) -> list[str]:
    if case == "cifar":
        return _with_epochs(f"{CASES[case]} --dataset {_name_of(options.pictures)}", options.epochs)
    return _command(host, case, options.epochs, photos=1000)


def warm_up_command(host: Computer, case: str, options: argparse.Namespace) -> list[str]:
    """A network for pictures warms up on noise. Other cases have their own data, or less of it."""
    if case in (*ENCODED_CASES, "table"):
        return _command(host, case, epochs=1, photos=100)
    shape = (32, 32, 3) if case == "cifar" else (28, 28)
    name = f"noise-{shape[0]}"
    _store(host, name, lambda: _noise(host.folder / name, shape))
    epochs = 2 if case == "cifar" else 10
    return ["train", CASES[case].split()[1], "--dataset", name, "--epochs", str(epochs)]


def dataset_of(arguments: list[str]) -> str:
    return arguments[arguments.index("--dataset") + 1] if "--dataset" in arguments else "mnist"


def _command(host: Computer, case: str, epochs: int | None, photos: int) -> list[str]:
    """Photos are new each time, because their embeddings are stored."""
    arguments = _with_epochs(CASES[case], epochs)
    if case == "photos":
        name = f"photos-{uuid.uuid4().hex[:8]}"
        host.trainyard("dataset", "add", _photos(host.folder / name, photos), "--name", name)
        arguments += ["--dataset", name]
    if case == "boxes":
        arguments += ["--dataset", _boxes(host, small=epochs == 1)]
    return arguments


def _with_epochs(line: str, epochs: int | None) -> list[str]:
    if epochs:
        line = re.sub(r" --epochs \d+", "", line) + f" --epochs {epochs}"
    return line.split()


def _name_of(folder: Path) -> str:
    return f"pictures-{zlib.crc32(bytes(folder.resolve())):08x}"


def _is_stored(host: Computer, name: str) -> bool:
    return any(view["name"] == name for view in host.get("datasets")["datasets"])


def _store(host: Computer, name: str, source: Callable[[], Path], *flags: str) -> None:
    if not _is_stored(host, name):
        host.trainyard("dataset", "add", source(), "--name", name, *flags)


def _noise(folder: Path, shape: tuple[int, ...]) -> Path:
    random = np.random.default_rng(1)
    for index in range(NOISE_PICTURES):
        (folder / f"class{index % 10}").mkdir(parents=True, exist_ok=True)
        pixels = random.integers(0, 76 + 20 * (index % 10), shape, dtype=np.uint8)
        Image.fromarray(pixels).save(folder / f"class{index % 10}" / f"{index}.png")
    return folder


def _boxes(host: Computer, small: bool) -> str:
    """Stores the folder in BOXES anew, because its embeddings are deleted with it."""
    if _is_stored(host, "boxes"):
        host.trainyard("dataset", "rm", "boxes")
    size = ["--resize=56x56"] if small else []
    host.trainyard("dataset", "add", os.environ["BOXES"], "--name", "boxes", *size)
    return "boxes"


def _table(folder: Path) -> Path:
    random = np.random.default_rng(1)
    x = random.normal(size=(100_000, 12))
    y = x[:, 0] * x[:, 1] + np.sin(2 * x[:, 2]) + x[:, 3] > random.normal(size=len(x))
    header = ",".join([*(f"x{column}" for column in range(x.shape[1])), "y"])
    file = folder / "table.csv"
    np.savetxt(file, np.column_stack([x, y]), "%.4g", ",", header=header, comments="")
    return file


def _photos(folder: Path, count: int) -> Path:
    """Blurred noise, which compresses as badly as photos do."""
    random = np.random.default_rng()
    for index in range(count):
        side = 16 if index % 2 else 48
        (folder / f"grain{side}").mkdir(parents=True, exist_ok=True)
        noise = Image.fromarray(random.integers(0, 256, (side, side, 3), dtype=np.uint8))
        noise.resize((224, 168)).save(folder / f"grain{side}" / f"{index}.jpg")
    return folder
