"""The commands that speedup.py times. Most take about a minute on one core."""

import argparse
import os
import uuid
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
    "cifar": "train cnn --dataset cifar",
    "photos": "train mlp --encoder dinov2-small",
    "boxes": "train",
    "texts": "train --dataset texts --encoder minilm --fine-tune",
    "table": "train mlp --dataset table --folds 5 --trees=true --epochs 3",
    "search": "search mlp --set learning-rate=0.0003..0.003 --runs 8 --epochs 2 --method random",
}
# From Debian's package dataset-fashion-mnist.
FASHION = Path("/usr/share/datasets/fashion-mnist")


def store_data(host: Computer, case: str, options: argparse.Namespace) -> None:
    if case == "fashion":
        host.trainyard("dataset", "add", FASHION, "--name", "fashion")
    elif case == "cifar":
        host.trainyard("dataset", "add", options.pictures.resolve(), "--name", "cifar")
    elif case == "table":
        host.trainyard("dataset", "add", _table(host.folder), "--name", "table", "--label", "y")
    elif case == "texts":
        host.trainyard("dataset", "add", os.environ["TEXTS"], "--name", "texts", "--label", "label")


def command(host: Computer, case: str, epochs: int | None, photos: int = 1000) -> list[str]:
    """Photos are new each time, because their embeddings are stored."""
    arguments = CASES[case].split()
    if epochs and "--epochs" in arguments:
        arguments[arguments.index("--epochs") + 1] = str(epochs)
    elif epochs and case in ("cifar", "boxes"):
        arguments += ["--epochs", str(epochs)]
    if case == "photos":
        name = f"photos-{uuid.uuid4().hex[:8]}"
        host.trainyard("dataset", "add", _photos(host.folder / name, photos), "--name", name)
        arguments += ["--dataset", name]
    if case == "boxes":
        arguments += ["--dataset", _boxes(host, small=epochs == 1)]
    return arguments


def _boxes(host: Computer, small: bool) -> str:
    """Stores the folder in BOXES anew, because its embeddings are deleted with it."""
    if '"boxes"' in host.trainyard("dataset", "list", "--json"):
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
