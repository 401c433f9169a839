"""One rank of PyTorch's DistributedDataParallel, which speedup.py starts: EXPORT MODEL ACCURACY.

Prints the images per second for each way to exchange. It times only some steps, because a whole
training over Wi-Fi would take up to an hour. Local SGD, by far the fastest there, then trains until
it has the accuracy.
"""

import sys
from pathlib import Path
from time import perf_counter

import torch
from torch import distributed, nn
from torch.distributed.algorithms.ddp_comm_hooks import powerSGD_hook
from torch.distributed.algorithms.model_averaging.averagers import PeriodicModelAverager

from dataset import Dataset, Split, read_export
from networks import Layout, build

BATCH = 128
WARM_UP_STEPS = 4
MAX_EPOCHS = 3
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


def accuracy_of(network: nn.Module, split: Split) -> float:
    with torch.no_grad():
        answers = torch.cat([network(part).argmax(1) for part in torch.split(split.images, 500)])
    return float((answers == split.labels).float().mean())


def time_to_accuracy(layout: Layout, data: Dataset, wanted: float) -> str:
    """The tests between the rounds do not count, and neither does the start."""
    torch.manual_seed(1)
    network = build(layout)
    learned = [tensor for tensor in network.parameters() if tensor.requires_grad]
    optimizer = torch.optim.Adam(learned, fused=True)
    averager = PeriodicModelAverager(period=1)
    order = torch.cat([torch.randperm(len(data.training)) for _ in range(MAX_EPOCHS)])
    seconds = accuracy = 0.0
    for items in torch.split(order, BATCH * TIMED_STEPS["local SGD"]):
        distributed.barrier()
        start = perf_counter()
        for batch in torch.split(items, BATCH):
            share = batch[distributed.get_rank() :: distributed.get_world_size()]
            optimizer.zero_grad()
            outputs = network(data.training.images[share])
            torch.autograd.backward(
                nn.functional.cross_entropy(outputs, data.training.labels[share])
            )
            optimizer.step()
        averager.average_parameters(learned)
        seconds += perf_counter() - start
        if (accuracy := accuracy_of(network, data.test)) >= wanted:
            break
    return f"{accuracy:.4f} after {seconds:.1f} s"


def main(export: str, model: str, accuracy: str) -> None:
    torch.set_num_threads(1)
    torch.set_flush_denormal(True)
    data, layout = read_export(Path(export)), LAYOUTS[model]
    distributed.init_process_group("gloo")
    speeds = {way: round(images_per_second(layout, data.training, way)) for way in TIMED_STEPS}
    reached = time_to_accuracy(layout, data, float(accuracy))
    if distributed.get_rank() == 0:
        print(f"images/s of PyTorch's {model}: {speeds}; local SGD has {reached}", flush=True)
    distributed.destroy_process_group()


if __name__ == "__main__":
    main(*sys.argv[1:])
