"""Measures the processor time that `watch` adds to a training of ResNet-18.

Two equal networks take their steps in turns, so that other programs slow both alike.
With --tiny, it trains a small MLP with and without `watch` in turns, and compares the best times.
"""

import argparse
import copy
import time
from typing import Any

import torch
import torchvision
from trainyard.watch import Watcher


class Training:
    def __init__(self, model: torch.nn.Module) -> None:
        self.model = model
        self.optimizer = torch.optim.SGD(model.parameters(), 0.01, momentum=0.9)
        self.seconds = 0.0

    def step(self, pictures: torch.Tensor, labels: torch.Tensor) -> None:
        start = time.process_time()
        self.optimizer.zero_grad()
        loss: Any = torch.nn.functional.cross_entropy(self.model(pictures), labels)
        loss.backward()
        self.optimizer.step()
        self.seconds += time.process_time() - start


def tiny_seconds(steps: int, watches: bool) -> list[float]:
    """The times of the first `steps`, and of as many more."""
    layers = [torch.nn.Linear(16, 32), torch.nn.ReLU(), torch.nn.Linear(32, 4)]
    training = Training(torch.nn.Sequential(*layers))
    rows, labels = torch.randn(32, 16), torch.randint(4, (32,))
    watcher = Watcher(training.model, training.optimizer, lambda *_: None) if watches else None
    seconds: list[float] = []
    for _ in range(2):
        for _ in range(steps):
            training.step(rows, labels)
        seconds.append(training.seconds - sum(seconds))
    if watcher:
        watcher.close()
    return seconds


def compare_tiny(steps: int) -> None:
    rounds = [(tiny_seconds(steps, False), tiny_seconds(steps, True)) for _ in range(9)]
    for part, name in enumerate(("first", "next")):
        plain, watched = (min(it[side][part] for it in rounds) for side in (0, 1))
        added = f"{1000 * (watched - plain):.0f} ms, {watched / plain - 1:.1%}"
        print(f"The {name} {steps} steps, {plain:.2f} s: watch adds {added}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--steps", type=int, default=1000)
    parser.add_argument("--batch-size", type=int, default=32)
    parser.add_argument("--size", type=int, default=32, help="the side of a picture")
    parser.add_argument("--tiny", action="store_true")
    options = parser.parse_args()
    torch.set_num_threads(1)
    torch.manual_seed(1)
    if options.tiny:
        compare_tiny(options.steps)
        return
    plain = Training(torchvision.models.resnet18(num_classes=10))
    watched = Training(copy.deepcopy(plain.model))
    samples: list[Any] = []
    watcher = Watcher(watched.model, watched.optimizer, lambda *report: samples.append(report))
    for step in range(1, options.steps + 1):
        pictures = torch.randn(options.batch_size, 3, options.size, options.size)
        labels = torch.randint(10, (options.batch_size,))
        for training in (plain, watched) if step % 2 else (watched, plain):
            training.step(pictures, labels)
        if step in (100, 300, options.steps):
            added = watched.seconds / plain.seconds - 1
            print(f"{step} steps, {plain.seconds:.1f} s: {len(samples)} samples add {added:.1%}")
    watcher.close()
    states = (it.model.state_dict().values() for it in (plain, watched))
    same = all(map(torch.equal, *states, strict=True))
    print("The weights are", "identical." if same else "DIFFERENT.")


if __name__ == "__main__":
    main()
