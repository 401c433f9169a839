"""What the scripts share: their data, and the list in which each states what is wrong with it."""

import gzip
import os
from collections.abc import Callable, Iterator
from functools import cache
from pathlib import Path
from typing import Any

import torch
from torch import Tensor

Script = Callable[[Any], None]

# For each module, its scripts with the code of the finding that names the fault; None if healthy.
SCRIPTS: dict[str, list[tuple[str, Script, str | None]]] = {}


def script(cause: str | None = None) -> Callable[[Script], Script]:
    def add(train: Script) -> Script:
        group = train.__module__.rpartition(".")[2]
        SCRIPTS.setdefault(group, []).append((train.__name__, train, cause))
        return train

    return add


@cache
def mnist(part: str = "train") -> tuple[Tensor, Tensor]:
    """10,000 pictures of 1 x 28 x 28 pixels from 0 to 1, and their labels."""

    def read(name: str, header: int, size: int) -> Tensor:
        with gzip.open(Path(os.environ["TRAINYARD_MNIST_DIR"], f"{part}-{name}-ubyte.gz")) as file:
            return torch.frombuffer(bytearray(file.read(header + size)[header:]), dtype=torch.uint8)

    pictures = read("images-idx3", 16, 10_000 * 784).view(-1, 1, 28, 28)
    return pictures / 255, read("labels-idx1", 8, 10_000).long()


def batches(x: Tensor, y: Tensor, steps: int, size: int = 32) -> Iterator[tuple[Tensor, Tensor]]:
    for _ in range(steps):
        chosen = torch.randint(len(x), (size,))
        yield x[chosen], y[chosen]
