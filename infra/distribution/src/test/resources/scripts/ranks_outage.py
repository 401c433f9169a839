"""Checks sums until it is stopped. After a resume, it lists the files of the earlier ranks."""

import os
import sys
import time

import torch
import torch.distributed as dist

dist.init_process_group("nccl")
rank, world = dist.get_rank(), dist.get_world_size()
if os.path.exists("rank1.txt"):
    print(f"resumed with {world}:", *sorted(it for it in os.listdir() if it.endswith(".txt")))
    sys.exit()
open(f"rank{rank}.txt", "w").close()
latest = time.monotonic()
for step in range(10**6):
    dist.all_reduce(values := torch.full([300_000], step + rank))
    assert values.eq(2 * step + 1).all()
    latest, gap = time.monotonic(), time.monotonic() - latest
    if step == 0 or gap > 10:
        print("summing after a gap" if step else "summing")
    # This leaves the processors to the test.
    time.sleep(1)
