"""Trains and times a network in the steps of a run of Trainyard."""

import math
from collections.abc import Callable
from dataclasses import dataclass
from time import perf_counter
from typing import Any

import torch
from torch import Tensor
from torch.nn.functional import cross_entropy

from dataset import Dataset, Split
from muon import Muon
from networks import Layout, build, count_parameters
from presets import Preset

EVALUATION_BATCH = 256
TRIAL_STEPS = 40
PRESET_TRIAL_STEPS = 5
OPTIMIZERS = ("adam", "adamw", "muon")
SCHEDULES: dict[str, Callable[[float], float]] = {
    "constant": lambda _: 1.0,
    "cosine": lambda done: (1 + math.cos(math.pi * done)) / 2,
    "linear": lambda done: 1 - done,
}


@dataclass(frozen=True)
class Settings:
    """Trainyard's hyperparameters, and `steps`, which ends each epoch after this many batches."""

    epochs: int
    batch_size: int
    learning_rate: float
    seed: int
    steps: int | None = None
    optimizer: str = "adam"
    weight_decay: float = 0
    schedule: str = "constant"
    warmup_epochs: float = 0
    label_smoothing: float = 0
    shift: float = 0
    mirror: bool = False

    def rate(self, iteration: int, iterations_per_epoch: int) -> float:
        """The learning rate of Trainyard's LearningRateSchedule. Iterations count from 0."""
        warmup = self.warmup_epochs * iterations_per_epoch
        total = self.epochs * iterations_per_epoch
        rise = (iteration + 1) / warmup if iteration + 1 < warmup else 1
        done = (iteration - warmup) / (total - warmup) if warmup < iteration < total else 0
        return self.learning_rate * rise * SCHEDULES[self.schedule](done)


@dataclass(frozen=True)
class Result:
    """`images_per_second` is the speed of the fastest epoch, without its validation."""

    parameters: int
    images_per_second: float
    accuracy: float
    test_seconds: float


class Learner:
    """A network with its optimizer."""

    def __init__(self, layout: Layout, settings: Settings) -> None:
        torch.manual_seed(settings.seed)
        self.network = build(layout)
        self._settings = settings
        self._iteration = 0
        learned = [tensor for tensor in self.network.parameters() if tensor.requires_grad]
        muon_rank = 4 if settings.optimizer == "muon" else None
        self._muon = Muon([tensor for tensor in learned if tensor.dim() == muon_rank])
        weights = [tensor for tensor in learned if tensor.dim() not in (1, muon_rank)]
        groups: list[dict[str, Any]] = [
            {"params": weights, "weight_decay": settings.weight_decay},
            {"params": [tensor for tensor in learned if tensor.dim() == 1]},
        ]
        decoupled = settings.optimizer != "adam"
        self._adam = torch.optim.Adam(groups, decoupled_weight_decay=decoupled, fused=True)

    def learn_epoch(self, split: Split, steps: int | None) -> float:
        """Returns images per second. As in Trainyard, the time includes the shuffling."""
        self.network.train()
        start = perf_counter()
        batches = torch.split(torch.randperm(len(split)), self._settings.batch_size)[:steps]
        epoch = self._iteration // len(batches)
        for batch in batches:
            images = augmented(split.images, batch, self._settings, epoch)
            rate = self._settings.rate(self._iteration, len(batches))
            self.step(images, split.labels.index_select(0, batch), rate)
        return sum(len(batch) for batch in batches) / (perf_counter() - start)

    def step(self, images: Tensor, labels: Tensor, rate: float) -> None:
        self.network.zero_grad()
        scores = self.network(images)
        smoothing = self._settings.label_smoothing
        torch.autograd.backward(cross_entropy(scores, labels, label_smoothing=smoothing))
        for group in self._adam.param_groups:
            group["lr"] = rate
        self._adam.step()
        self._muon.step(rate)
        self._iteration += 1

    def accuracy(self, split: Split, *, averaged: bool = False) -> float:
        self.network.eval()
        with torch.inference_mode():
            batches = torch.split(split.images, EVALUATION_BATCH)
            answers = torch.cat([self._scores(images, averaged).argmax(1) for images in batches])
            return int((answers == split.labels).sum()) / len(split)

    def _scores(self, images: Tensor, averaged: bool) -> Tensor:
        """As in Trainyard, the probabilities of a picture and of its mirror image are averaged."""
        scores: Tensor = self.network(images)
        if averaged:
            scores = scores.softmax(1) + self.network(images.flip(2)).softmax(1)
        return scores


def augmented(images: Tensor, batch: Tensor, settings: Settings, epoch: int) -> Tensor:
    """Picks, shifts and mirrors in one gather. A picture is mirrored in every second epoch."""
    if not settings.shift and not settings.mirror:
        return images.index_select(0, batch)

    def shifted(side: int) -> Tensor:
        pixels = round(settings.shift * side)
        offsets = torch.randint(-pixels, pixels + 1, (len(batch), 1))
        return (torch.arange(side) + offsets).clamp_(0, side - 1)

    rows, columns = shifted(images.shape[1]), shifted(images.shape[2])
    if settings.mirror:
        columns = torch.where((batch[:, None] + epoch) % 2 == 1, columns.flip(1), columns)
    return images[batch[:, None, None], rows[:, :, None], columns[:, None, :]]


def train(dataset: Dataset, layout: Layout, settings: Settings) -> Result:
    """Trains a new network for all epochs, and tests it once."""
    learner = Learner(layout, settings)
    if isinstance(learner.network, Preset):
        learner.network.fit_whitening(dataset.training.images)
    speeds = []
    for _ in range(settings.epochs):
        speeds.append(learner.learn_epoch(dataset.training, settings.steps))
        # Trainyard validates after each epoch, which warms up the code of its test.
        learner.accuracy(dataset.validation)
    start = perf_counter()
    accuracy = learner.accuracy(dataset.test, averaged=settings.mirror)
    test_seconds = perf_counter() - start
    return Result(count_parameters(learner.network), max(speeds), accuracy, test_seconds)


def fastest_threads(candidates: list[int], split: Split, layout: Layout, settings: Settings) -> int:
    """Finds out in short trials with which of these numbers of threads a network learns fastest."""
    learner = Learner(layout, settings)
    steps = PRESET_TRIAL_STEPS if layout.preset else TRIAL_STEPS

    def speed(threads: int) -> float:
        torch.set_num_threads(threads)
        # The first trial also starts the threads and chooses the kernels.
        return max(learner.learn_epoch(split, steps) for _ in range(2))

    return max(candidates, key=speed)
