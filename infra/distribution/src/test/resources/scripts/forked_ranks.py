"""`forked_ranks.py COUNT SCRIPT ARGUMENT...` runs the ranks of a script without Trainyard.

With torchrun, the launcher and each rank would import PyTorch, which takes longer than the script.
"""

import runpy
import sys

# Optimizers and DistributedDataParallel would import it in each rank.
import torch._dynamo
import torch.distributed as dist

count = int(sys.argv[1])
sys.argv = sys.argv[2:]


def run(rank):
    join = dist.init_process_group
    store = dist.FileStore("ranks.store", count)
    dist.init_process_group = lambda name: join(name, store=store, rank=rank, world_size=count)
    runpy.run_path(sys.argv[0], run_name="__main__")


torch.multiprocessing.start_processes(run, nprocs=count, start_method="fork")
