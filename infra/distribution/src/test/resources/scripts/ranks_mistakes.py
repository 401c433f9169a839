"""Makes the mistake that its argument names."""

import sys

import torch
import torch.distributed as dist

mistake = sys.argv[1]
if mistake == "alone":
    torch.optim.SGD([torch.zeros(1, requires_grad=True)]).step()
dist.init_process_group("gloo")
for _ in range(20 if mistake == "unwrapped" else 0):
    torch.optim.SGD([torch.zeros(1, requires_grad=True)]).step()
if mistake == "error" and dist.get_rank() == 1:
    raise ValueError("bad batch")
if mistake == "error" or dist.get_rank() == 1:
    dist.barrier()
