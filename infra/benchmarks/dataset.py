"""Reads a file of `trainyard export`, so that PyTorch gets the splits that the cluster has."""

import json
import math
from dataclasses import dataclass
from pathlib import Path
from zipfile import ZipFile

import torch
from torch import Tensor

LABEL_BYTES = 2


@dataclass(frozen=True)
class Split:
    """Pictures as [item, row, column] or [item, row, column, channel] from 0 to 1, with classes."""

    images: Tensor
    labels: Tensor

    def __len__(self) -> int:
        return len(self.labels)


@dataclass(frozen=True)
class Dataset:
    rows: int
    columns: int
    classes: int
    training: Split
    validation: Split
    test: Split
    channels: int = 1


def read_export(path: Path) -> Dataset:
    """Reads the first dataset of the export into memory."""
    with ZipFile(path) as export:
        datasets = json.loads(export.read("trainyard.json"))["datasets"]
        if not datasets:
            raise ValueError(f"{path} contains no dataset")
        manifest = json.loads(export.read(f"blobs/{datasets[0]}"))
        shape = manifest["itemShape"]
        if len(shape) < 2 or manifest.get("numbers", "BYTE") != "BYTE":
            raise ValueError(f"the dataset in {path} does not consist of pictures")
        if "labelFloats" in manifest:
            raise ValueError(f"the labels of the dataset in {path} are numbers, not classes")
        training, validation, test = (
            _read_split(export, manifest[name]["chunks"], shape)
            for name in ("training", "validation", "test")
        )
    rows, columns, *channels = shape
    return Dataset(rows, columns, manifest["classes"], training, validation, test, *channels)


def _read_split(export: ZipFile, chunks: list[str], shape: list[int]) -> Split:
    """An item is a big-endian label of two bytes, and one byte for each pixel and channel."""
    content = bytearray().join(export.read(f"blobs/{chunk}") for chunk in chunks)
    if not content:
        raise ValueError("the dataset needs items for training, validation and test")
    items = torch.frombuffer(content, dtype=torch.uint8).view(-1, LABEL_BYTES + math.prod(shape))
    labels = items[:, 0].long() * 256 + items[:, 1].long()
    return Split(items[:, LABEL_BYTES:].float().div_(255).view(-1, *shape), labels)
