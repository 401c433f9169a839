"""Starts the ranks of one worker: `python -m _trainyard.ranks.launch COMMAND...`.

torchrun would import PyTorch once more and open a port. The worker ends the other ranks once this
has ended.
"""

from __future__ import annotations

import ctypes
import io
import os
import queue
import signal
import subprocess
import sys
import threading
from collections.abc import Iterator
from typing import IO

from . import link

_LONGEST_LINE = 64_000
_WRITING = threading.Lock()


def main() -> int:
    # The worker signals all processes itself, and waits for this one while they save.
    stopped = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stopped.set())
    first, count = int(os.environ["RANK"]), int(os.environ["LOCAL_WORLD_SIZE"])
    ends: queue.Queue[tuple[int, int]] = queue.Queue()
    for local in range(count):
        threading.Thread(target=_run, args=[first + local, local, ends], daemon=True).start()
    result = 0
    for _ in range(count):
        rank, code = ends.get()
        # A signal is negative, and a crash on Windows is beyond the range of an int.
        result = result or (128 - code if code < 0 else ctypes.c_int32(code).value)
        # The signal of a stop can reach a rank before this process.
        if code and not stopped.wait(0.2):
            print(f"trainyard: Rank {rank} has failed.", file=sys.stderr, flush=True)
            break
    return result


def _run(rank: int, local: int, ends: queue.Queue[tuple[int, int]]) -> None:
    place = {"RANK": str(rank), "ROLE_RANK": str(rank), "LOCAL_RANK": str(local)}
    # Python writes a line in pieces, between which the line of another rank could land.
    pipe = subprocess.PIPE if os.environ["LOCAL_WORLD_SIZE"] != "1" else None
    try:
        process = subprocess.Popen(sys.argv[1:], env=os.environ | place, stdout=pipe, stderr=pipe)
    except OSError as error:
        print(f"Cannot start {sys.argv[1]}: {error.strerror}.", file=sys.stderr)
        ends.put((rank, 127))
        return
    copies = [
        threading.Thread(
            target=_copy, args=[_named(rank, out) if local else _unchanged(out), to], daemon=True
        )
        for out, to in ((process.stdout, 1), (process.stderr, 2))
        if out
    ]
    for copy in copies:
        copy.start()
    code = process.wait()
    for copy in copies:
        # A process in the background can keep the pipe open.
        copy.join(2)
    if not code and link.address():
        link.announce_end(rank)
    ends.put((rank, code))


def _unchanged(output: IO[bytes]) -> Iterator[bytes]:
    """Yields each line and each state of a progress bar. Latin-1 keeps all bytes as they are."""
    with io.TextIOWrapper(output, "latin-1", newline="") as text:
        while line := text.readline(_LONGEST_LINE):
            yield (line if line.endswith(("\r", "\n")) else line + "\n").encode("latin-1")


def _named(rank: int, output: IO[bytes]) -> Iterator[bytes]:
    prefix = f"[rank{rank}]: ".encode()
    while line := output.readline(_LONGEST_LINE):
        # Of a progress bar, only its last state is kept.
        text = line.rstrip(b"\r\n").rpartition(b"\r")[2]
        yield (text if text.startswith(prefix.strip()) else prefix + text) + b"\n"


def _copy(lines: Iterator[bytes], descriptor: int) -> None:
    for line in lines:
        with _WRITING:
            os.write(descriptor, line)


if __name__ == "__main__":
    os._exit(main())
