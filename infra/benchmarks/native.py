"""Compiles the C files beside this one, and shares a page of memory with them."""

import mmap
import subprocess
from pathlib import Path

PAGE_BYTES = 4096


def compiled(source: str, target: Path, *flags: str) -> Path:
    file = Path(__file__).with_name(source)
    subprocess.run(["cc", "-O2", "-Wall", *flags, "-o", target, file], check=True)
    return target


def shared_page(file: Path) -> mmap.mmap:
    file.write_bytes(bytes(PAGE_BYTES))
    with file.open("r+b") as opened:
        return mmap.mmap(opened.fileno(), PAGE_BYTES)
