"""Trains and times a network in the steps of a run of Trainyard."""

from dataclasses import dataclass
from time import perf_counter

import torch
from torch.nn.functional import cross_entropy

from dataset import Dataset, Split
from networks import Layout, build, count_parameters

EVALUATION_BATCH = 256
TRIAL_STEPS = 40


@dataclass(frozen=True)
class Settings:
    """`steps` ends each epoch after this many batches; with None, epochs are complete."""

    epochs: int
    batch_size: int
    learning_rate: float
    seed: int
    steps: int | None = None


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
        self._batch_size = settings.batch_size
        learned = [tensor for tensor in self.network.parameters() if tensor.requires_grad]
        self._optimizer = torch.optim.Adam(learned, lr=settings.learning_rate, fused=True)

    def learn_epoch(self, split: Split, steps: int | None) -> float:
        """Returns images per second. As in Trainyard, the time includes the shuffling."""
        self.network.train()
        start = perf_counter()
        batches = torch.split(torch.randperm(len(split)), self._batch_size)[:steps]
        for batch in batches:
            self._optimizer.zero_grad()
            scores = self.network(split.images.index_select(0, batch))
            torch.autograd.backward(cross_entropy(scores, split.labels.index_select(0, batch)))
            self._optimizer.step()
        return sum(len(batch) for batch in batches) / (perf_counter() - start)

    def accuracy(self, split: Split) -> float:
        self.network.eval()
        with torch.inference_mode():
            batches = torch.split(split.images, EVALUATION_BATCH)
            answers = torch.cat([self.network(images).argmax(1) for images in batches])
            return int((answers == split.labels).sum()) / len(split)


def train(dataset: Dataset, layout: Layout, settings: Settings) -> Result:
    """Trains a new network for all epochs, and tests it once."""
    learner = Learner(layout, settings)
    speeds = []
    for _ in range(settings.epochs):
        speeds.append(learner.learn_epoch(dataset.training, settings.steps))
        # Trainyard validates after each epoch, which warms up the code of its test.
        learner.accuracy(dataset.validation)
    start = perf_counter()
    accuracy = learner.accuracy(dataset.test)
    test_seconds = perf_counter() - start
    return Result(count_parameters(learner.network), max(speeds), accuracy, test_seconds)


def fastest_threads(candidates: list[int], split: Split, layout: Layout, settings: Settings) -> int:
    """Finds out in short trials with which of these numbers of threads a network learns fastest."""
    learner = Learner(layout, settings)

    def speed(threads: int) -> float:
        torch.set_num_threads(threads)
        # The first trial also starts the threads and chooses the kernels.
        return max(learner.learn_epoch(split, TRIAL_STEPS) for _ in range(2))

    return max(candidates, key=speed)
