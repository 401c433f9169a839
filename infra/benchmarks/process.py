"""Settings of the whole process."""

import ctypes
import os
import platform
import sys
import threading

import torch

# From glibc's malloc.h.
M_TRIM_THRESHOLD = -1
M_MMAP_MAX = -4


def tune() -> None:
    """Must run before the first computation, because PyTorch's threads inherit the flushing."""
    # Adam's moments of unused weights decay to denormal numbers, which processors handle slowly.
    torch.set_flush_denormal(True)
    if platform.libc_ver()[0] == "glibc":
        # Else glibc returns large arrays to the system after each batch, and faults them in again.
        libc = ctypes.CDLL(None)
        libc.mallopt(M_MMAP_MAX, 0)
        libc.mallopt(M_TRIM_THRESHOLD, 2**31 - 1)


def end_with_input() -> None:
    """Ends the process once standard input is closed, which also happens if the parent crashes."""

    def watch() -> None:
        while os.read(sys.stdin.fileno(), 1024):
            pass
        os._exit(1)

    threading.Thread(target=watch, name="parent-watch", daemon=True).start()
