"""One rank of PyTorch's DistributedDataParallel, which speedup.py starts: EXPORT MODEL.

Prints the images per second for each way to exchange. It times only some steps, because a whole
training over Wi-Fi would take up to an hour.
"""

import sys
from pathlib import Path
from time import perf_counter

import torch
from torch import distributed, nn
from torch.distributed.algorithms.ddp_comm_hooks import powerSGD_hook
from torch.distributed.algorithms.model_averaging.averagers import PeriodicModelAverager

from dataset import Split, read_export
from networks import Layout, build

BATCH = 128
WARM_UP_STEPS = 4
TIMED_STEPS = {"alone": 100, "allreduce": 8, "PowerSGD": 20, "local SGD": 200}
LAYOUTS = {
    "mlp": Layout("mlp", 28, 28, 10, (512, 256)),
    "cnn": Layout("cnn", 28, 28, 10, (128,), (32, 64)),
    "lstm": Layout("lstm", 28, 28, 10, (128,)),
}


def connected(network: nn.Module, way: str) -> nn.Module:
    if way in ("alone", "local SGD"):
        return network
    parallel = nn.parallel.DistributedDataParallel(network, bucket_cap_mb=100)
    if way == "PowerSGD":
        state = powerSGD_hook.PowerSGDState(None, start_powerSGD_iter=2)
        parallel.register_comm_hook(state, powerSGD_hook.powerSGD_hook)
    return parallel


def images_per_second(layout: Layout, split: Split, way: str) -> float:
    network = connected(build(layout), way)
    learned = [tensor for tensor in network.parameters() if tensor.requires_grad]
    optimizer = torch.optim.Adam(learned, fused=True)
    averager = PeriodicModelAverager(period=TIMED_STEPS["local SGD"])
    share = BATCH if way == "alone" else BATCH // distributed.get_world_size()

    def learn(steps: int) -> float:
        start = perf_counter()
        for items in torch.randint(len(split), (steps, share)):
            optimizer.zero_grad()
            loss = nn.functional.cross_entropy(network(split.images[items]), split.labels[items])
            torch.autograd.backward(loss)
            optimizer.step()
            if way == "local SGD":
                averager.average_parameters(learned)
        return steps * BATCH / (perf_counter() - start)

    learn(WARM_UP_STEPS)
    return learn(TIMED_STEPS[way])


def main(export: str, model: str) -> None:
    torch.set_num_threads(1)
    torch.set_flush_denormal(True)
    split = read_export(Path(export)).training
    distributed.init_process_group("gloo")
    speeds = {way: round(images_per_second(LAYOUTS[model], split, way)) for way in TIMED_STEPS}
    if distributed.get_rank() == 0:
        print(f"images/s of PyTorch's {model}: {speeds}", flush=True)
    distributed.destroy_process_group()


if __name__ == "__main__":
    main(*sys.argv[1:])
