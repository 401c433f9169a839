"""The pictures, texts and histograms that a script logs."""

from __future__ import annotations

import base64
import io
import os
import sys
from dataclasses import dataclass
from typing import Any

from . import values
from .values import Json

_PICTURE_BYTES = 250_000
_LONGEST_SIDE = 2048
_CAPTION_LENGTH = 500
# One more than the master takes, so that it says what it has shortened.
_TEXT_LENGTH = 20_001
_CHANNELS = (1, 3, 4)


@dataclass(frozen=True)
class Image:
    """A picture for `log`. It needs the package Pillow.

    `data` is the path of a file, an image of Pillow, a figure of Matplotlib, or an array or tensor
    with its channels first or last. Integers range from 0 to 255, and floats from 0 to 1. Other
    values are scaled to that range.
    """

    data: Any
    caption: str | None = None


@dataclass(frozen=True)
class Histogram:
    """The distribution of the finite numbers in an array or tensor, for `log`."""

    values: Any
    bins: int = 64


@dataclass(frozen=True)
class Encoded:
    """An item that already has the form of the REST API."""

    fields: Json


def of(value: Any) -> list[Json] | None:
    """The items that a logged value stands for; None if it must be a number."""
    if isinstance(value, list | tuple):
        items = [_item(inner) for inner in value]
        return [item for item in items if item] if items and all(items) else None
    item = _item(value)
    return [item] if item else None


def picture(content: bytes, caption: str | None) -> Json:
    named = {"caption": values.text(caption, _CAPTION_LENGTH)} if caption else {}
    return {"type": "picture", "data": base64.b64encode(content).decode()} | named


def histogram(counts: Any, edges: Any) -> Json:
    return {"type": "histogram", "edges": [*map(float, edges)], "counts": [*map(float, counts)]}


def _item(value: Any) -> Json | None:
    if isinstance(value, Encoded):
        return value.fields
    if isinstance(value, str):
        return {"type": "text", "text": values.text(value, _TEXT_LENGTH)}
    if isinstance(value, Histogram):
        import numpy

        numbers = _array(value.values).astype(float)
        return histogram(*numpy.histogram(numbers[numpy.isfinite(numbers)], value.bins))
    if _is(value, "PIL.Image", "Image") or _is(value, "matplotlib.figure", "Figure"):
        value = Image(value)
    return picture(_file(_image(value.data)), value.caption) if isinstance(value, Image) else None


def _is(value: Any, module: str, name: str) -> bool:
    """Imports nothing: a script that has such a value has imported its module."""
    return isinstance(value, getattr(sys.modules.get(module), name, ()))


def _array(data: Any) -> Any:
    import numpy

    if _is(data, "torch", "Tensor"):
        data = data.detach().cpu()
        # NumPy has no bfloat16.
        data = data.float() if data.is_floating_point() else data
    return numpy.asarray(data)


def _image(data: Any) -> Any:
    import PIL.Image

    if _is(data, "matplotlib.figure", "Figure"):
        figure, data = data, io.BytesIO()
        figure.savefig(data, format="png")
    if isinstance(data, str | os.PathLike | io.BytesIO):
        with PIL.Image.open(data) as image:
            return _image(image)
    if not isinstance(data, PIL.Image.Image) or data.mode.startswith(("I", "F")):
        return PIL.Image.fromarray(_pixels(_array(data)))
    return data.convert(data.mode if data.mode in ("L", "RGB") else "RGBA")


def _pixels(array: Any) -> Any:
    import numpy

    if array.ndim == 3 and array.shape[-1] not in _CHANNELS:
        array = numpy.moveaxis(array, 0, -1)
    if array.ndim == 3 and array.shape[-1] == 1:
        array = array[..., 0]
    if array.ndim != 2 and (array.ndim != 3 or array.shape[-1] not in _CHANNELS):
        raise ValueError("a picture needs a height, a width, and 1, 3 or 4 channels")
    white = 255 if array.dtype.kind in "iu" else 1
    array = numpy.nan_to_num(array.astype(float), posinf=0, neginf=0)
    low, high = array.min(), array.max()
    if low >= 0 and high <= white:
        low, high = 0, white
    return ((array - low) * (255 / ((high - low) or 1))).round().astype(numpy.uint8)


def _file(image: Any) -> bytes:
    """A PNG if that is small enough, or else a JPEG that is scaled down until it is."""
    image.thumbnail((_LONGEST_SIDE, _LONGEST_SIDE))
    kind = "PNG"
    while True:
        file = io.BytesIO()
        image.save(file, kind, quality=90)
        if file.tell() <= _PICTURE_BYTES:
            return file.getvalue()
        if kind == "JPEG":
            image.thumbnail([max(1, side * 3 // 4) for side in image.size])
        image, kind = image.convert("RGB"), "JPEG"
