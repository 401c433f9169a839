"""Checks each collective call against its definition, and then trains with several ranks.

Its argument names the back end. Rank 0 saves the weights in weights.json.
"""

import json
import sys

import torch
import torch.distributed as dist
from torch import nn

dist.init_process_group(sys.argv[1])
rank, world = dist.get_rank(), dist.get_world_size()
RANKS = range(world)
# More than the pieces that are on their way at a time.
LARGE = 700_001


def of(who, size=5, dtype=torch.float32):
    return ((torch.arange(size) * (who + 2)) % 5 + who).to(dtype)


def same(result, expected):
    torch.testing.assert_close(result, expected, rtol=0, atol=0)


def reductions():
    floats = (torch.float32, torch.float64, torch.float16, torch.bfloat16)
    for dtype in (*floats, torch.int8, torch.uint8, torch.int32, torch.int64):
        every = torch.stack([of(it, dtype=dtype) for it in RANKS])
        for op, expected in (
            (dist.ReduceOp.SUM, every.sum(0).to(dtype)),
            (dist.ReduceOp.MIN, every.amin(0)),
            (dist.ReduceOp.MAX, every.amax(0)),
        ):
            dist.all_reduce(own := of(rank, dtype=dtype), op)
            same(own, expected)
    for size in (0, LARGE):
        dist.all_reduce(own := of(rank, size))
        same(own, sum(of(it, size) for it in RANKS))
    dist.all_reduce(turned := of(rank, 6).view(2, 3).t())
    same(turned, sum(of(it, 6) for it in RANKS).view(2, 3).t())
    dist.all_reduce(flag := torch.tensor(rank == 1))
    assert flag
    dist.reduce(own := of(rank), 1)
    if rank == 1:
        same(own, sum(map(of, RANKS)))
    dist.reduce_scatter(part := torch.empty(5), [of(rank + it) for it in RANKS])
    same(part, sum(of(it + rank) for it in RANKS))


def copies():
    dist.broadcast(own := of(rank, LARGE), world - 1)
    same(own, of(world - 1, LARGE))
    dist.all_gather(every := [torch.empty(LARGE) for _ in RANKS], of(rank, LARGE))
    same(every, [of(it, LARGE) for it in RANKS])
    dist.all_gather_object(texts := [None] * world, "x" * rank)
    assert texts == ["x" * it for it in RANKS]
    dist.gather(of(rank), every := [torch.empty(5) for _ in RANKS] if rank == 1 else None, 1)
    if rank == 1:
        same(every, list(map(of, RANKS)))
    dist.scatter(own := torch.empty(5), list(map(of, RANKS)) if rank == 0 else None, 0)
    same(own, of(rank))
    dist.all_to_all_single(mixed := torch.empty(world), of(rank, world))
    same(mixed, torch.stack([of(it, world)[rank] for it in RANKS]))


def pairs():
    sent = dist.isend(of(rank, LARGE), (rank + 1) % world)
    dist.barrier()
    dist.recv(got := torch.empty(LARGE), (rank - 1) % world)
    sent.wait()
    same(got, of((rank - 1) % world, LARGE))
    ends = dist.new_group([0, world - 1], backend="gloo")
    if rank in (0, world - 1):
        dist.all_reduce(own := of(rank), group=ends)
        same(own, of(0) + of(world - 1))


def train():
    torch.manual_seed(rank)
    layers = nn.Sequential(nn.Linear(8, 300), nn.BatchNorm1d(300), nn.ReLU(), nn.Linear(300, 1))
    model = nn.parallel.DistributedDataParallel(layers, bucket_cap_mb=0.005)
    optimizer = torch.optim.SGD(model.parameters(), 0.003, momentum=0.9)
    for _ in range(30):
        x = torch.randn(16, 8)
        optimizer.zero_grad()
        (model(x) - x.sum(1, keepdim=True)).square().mean().backward()
        optimizer.step()
    return nn.utils.parameters_to_vector(model.parameters()).tolist()


reductions()
copies()
pairs()
with open("weights.json", "w") as file:
    json.dump(train(), file)
print(f"rank {rank} of {world} is done")
dist.destroy_process_group()
