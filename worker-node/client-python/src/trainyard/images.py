"""Pillow images as picture files. Pillow is imported only by those who have such images."""

import sys
from collections.abc import Iterable
from pathlib import Path
from typing import Any, Protocol

import numpy as np
import pandas as pd

from .errors import TrainyardError

_PNG_MODES = ("1", "L", "LA", "P", "RGB", "RGBA", "I;16")


class Image(Protocol):
    """An image of Pillow."""

    def getbands(self) -> tuple[str, ...]: ...


def listed(given: object) -> list[Any]:
    """The images of a list, or a single image; empty for anything else."""
    pillow = sys.modules.get("PIL.Image")
    if pillow is None:
        return []
    has_objects = isinstance(given, np.ndarray | pd.Series) and given.dtype == object
    several = isinstance(given, list | tuple) or has_objects
    items = list(given) if several and isinstance(given, Iterable) else [given]
    return items if all(isinstance(item, pillow.Image) for item in items) else []


def save(images: list[Any], folder: Path) -> list[Path]:
    """Without loss, and named by their positions."""
    from PIL import ImageOps

    folder.mkdir()
    files = [folder / f"{number}.png" for number in range(len(images))]
    for image, file in zip(images, files, strict=True):
        if image.mode in ("F", "I"):
            sentence = f"An image of the mode {image.mode} has no white. Give np.asarray of it."
            raise TrainyardError("INVALID_REQUEST", sentence)
        # The PNG file would not keep the orientation that a camera has stored.
        upright = ImageOps.exif_transpose(image)
        plain = upright if upright.mode in _PNG_MODES else upright.convert("RGB")
        plain.save(file, compress_level=1, icc_profile=None)
    return files
