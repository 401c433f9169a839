"""Starts the ranks of one worker: `python -m _trainyard.ranks.launch COMMAND...`.

torchrun would import PyTorch once more and open a port. The worker ends the other ranks once this
has ended.
"""

from __future__ import annotations

import ctypes
import os
import queue
import signal
import subprocess
import sys
import threading
from typing import IO

from . import link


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
    pipe = subprocess.PIPE if local else None
    try:
        process = subprocess.Popen(sys.argv[1:], env=os.environ | place, stdout=pipe, stderr=pipe)
    except OSError as error:
        print(f"Cannot start {sys.argv[1]}: {error.strerror}.", file=sys.stderr)
        ends.put((rank, 127))
        return
    copies = [
        threading.Thread(target=_copy, args=[f"[rank{rank}]: ".encode(), lines, to], daemon=True)
        for lines, to in ((process.stdout, 1), (process.stderr, 2))
        if lines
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


def _copy(prefix: bytes, lines: IO[bytes], descriptor: int) -> None:
    while line := lines.readline(64_000):
        # Of a progress bar, only its last state is kept.
        text = line.rstrip(b"\r\n").rpartition(b"\r")[2]
        os.write(descriptor, (text if text.startswith(prefix.strip()) else prefix + text) + b"\n")


if __name__ == "__main__":
    os._exit(main())
