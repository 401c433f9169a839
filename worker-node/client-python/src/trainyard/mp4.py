"""Tells .mp4 files that are only sound from videos."""

import struct
from collections.abc import Iterator
from pathlib import Path
from typing import BinaryIO


def is_only_sound(file: Path) -> bool:
    with file.open("rb") as stream:
        kinds = set(_kinds(stream, 0, file.stat().st_size, [b"moov", b"trak", b"mdia", b"hdlr"]))
    return b"soun" in kinds and b"vide" not in kinds


def _kinds(stream: BinaryIO, at: int, end: int, boxes: list[bytes]) -> Iterator[bytes]:
    """The kinds of the tracks, to which these boxes lead."""
    while at + 16 <= end:
        stream.seek(at)
        size, name, large = struct.unpack(">I4sQ", stream.read(16))
        head, size = (16, large) if size == 1 else (8, size)
        if not head <= size <= end - at:
            return
        if name == boxes[0] and len(boxes) > 1:
            yield from _kinds(stream, at + head, at + size, boxes[1:])
        elif name == boxes[0]:
            stream.seek(at + head + 8)
            yield stream.read(4)
        at += size
