"""One rank of PyTorch's DistributedDataParallel, for speedup.py: EXPORT MODEL FACTOR ACCURACY.

Prints the images per second for each way to exchange. It times only some steps, because a whole
training over Wi-Fi would take up to an hour. Local SGD, by far the fastest there, then trains until
it has the accuracy, unless that is 0. Real seconds are divided by the factor.
"""

import math
import sys
from dataclasses import dataclass
from pathlib import Path
from time import perf_counter

import torch
from torch import Tensor, distributed, nn
from torch.distributed.algorithms.ddp_comm_hooks import powerSGD_hook
from torch.distributed.algorithms.model_averaging.utils import average_parameters

from dataset import Dataset, read_export
from networks import Layout
from presets import Preset
from training import Learner, Settings, augmented

WARM_UP_STEPS = 4
SIZES = {"mlp": ((512, 256), ()), "cnn": ((128,), (32, 64)), "lstm": ((128,), ())}
PLAIN = Settings(epochs=3, batch_size=128, learning_rate=0.001, seed=1)
# What Trainyard chooses for CIFAR-10.
RECIPE = Settings(7, 128, 0.007, 1, None, "muon", 0.05, "linear", 0.7, 0.1, 0.0625, mirror=True)
# The steps of local SGD are one round.
PLAIN_STEPS = {"alone": 100, "allreduce": 8, "PowerSGD": 20, "local SGD": 200}
RECIPE_STEPS = {"alone": 10, "allreduce": 8, "PowerSGD": 10, "local SGD": 40}


@dataclass(frozen=True)
class Work:
    data: Dataset
    layout: Layout
    settings: Settings
    steps: dict[str, int]
    factor: float

    def learner(self, way: str) -> Learner:
        learner = Learner(self.layout, self.settings)
        if isinstance(learner.network, Preset):
            learner.network.fit_whitening(self.data.training.images)
        if way in ("allreduce", "PowerSGD"):
            parallel = nn.parallel.DistributedDataParallel(
                learner.network, bucket_cap_mb=100, forward_sync_buffers=False
            )
            if way == "PowerSGD":
                state = powerSGD_hook.PowerSGDState(None, start_powerSGD_iter=2)
                parallel.register_comm_hook(state, powerSGD_hook.powerSGD_hook)
            learner.network = parallel
        return learner

    def learn(self, learner: Learner, way: str, batches: Tensor, done: int = 0) -> float:
        """Returns the seconds for these batches, which follow `done` others."""
        split = self.data.training
        per_epoch = len(split) // self.settings.batch_size
        part = slice(distributed.get_rank(), None, distributed.get_world_size())
        learner.network.train()
        distributed.barrier()
        start = perf_counter()
        for iteration, batch in enumerate(batches, done):
            items = batch if way == "alone" else batch[part]
            images = augmented(split.images, items, self.settings, iteration // per_epoch)
            learner.step(images, split.labels[items], self.settings.rate(iteration, per_epoch))
        if way == "local SGD":
            everybody = distributed.group.WORLD
            assert everybody is not None
            state = learner.network.state_dict(keep_vars=True).values()
            average_parameters((each for each in state if each.is_floating_point()), everybody)
        return (perf_counter() - start) / self.factor

    def batches(self) -> Tensor:
        """Those of all epochs, which are the same on each rank."""
        items, size = len(self.data.training), self.settings.batch_size
        random = torch.Generator().manual_seed(self.settings.seed)
        orders = (torch.randperm(items, generator=random) for _ in range(self.settings.epochs))
        return torch.cat([order[: items // size * size] for order in orders]).view(-1, size)


def speed(work: Work, way: str) -> str:
    learner, batches = work.learner(way), work.batches()
    work.learn(learner, way, batches[:WARM_UP_STEPS])
    timed = batches[: work.steps[way]]
    per_second = timed.numel() / work.learn(learner, way, timed)
    whole = f"{batches.numel() / per_second:.0f} s for {work.settings.epochs} epochs"
    return f"{way}: {per_second:.0f} images/s, or {whole}"


def time_to_accuracy(work: Work, wanted: float) -> str:
    """The tests do not count, and neither does the start. A schedule is only tested at its end."""
    learner, batches, steps = work.learner("local SGD"), work.batches(), work.steps["local SGD"]
    seconds, accuracy = 0.0, math.nan
    for done in range(0, len(batches), steps):
        seconds += work.learn(learner, "local SGD", batches[done : done + steps], done)
        if work.settings.schedule == "constant" or done + steps >= len(batches):
            accuracy = learner.accuracy(work.data.test)
            if accuracy >= wanted:
                break
    return f"local SGD: {accuracy:.2%} right after {seconds:.1f} s"


def main(export: str, model: str, factor: str, accuracy: str) -> None:
    torch.set_num_threads(1)
    torch.set_flush_denormal(True)
    data = read_export(Path(export))
    shape = (data.rows, data.columns, data.classes)
    if model in SIZES:
        work = Work(data, Layout(model, *shape, *SIZES[model]), PLAIN, PLAIN_STEPS, float(factor))
    else:
        layout = Layout("cnn", *shape, (), (), model, data.channels)
        work = Work(data, layout, RECIPE, RECIPE_STEPS, float(factor))
    distributed.init_process_group("gloo")

    def report(text: str) -> None:
        if distributed.get_rank() == 0:
            print(f"  PyTorch's {model}, {text}", flush=True)

    for way in work.steps:
        report(speed(work, way))
    if float(accuracy):
        report(time_to_accuracy(work, float(accuracy)))
    distributed.destroy_process_group()


if __name__ == "__main__":
    main(*sys.argv[1:])
