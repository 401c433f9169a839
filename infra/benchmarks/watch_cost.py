"""Measures the processor time that `watch` adds to a training of ResNet-18.

Two equal networks take their steps in turns, so that other programs slow both alike.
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


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--steps", type=int, default=1000)
    parser.add_argument("--batch-size", type=int, default=32)
    parser.add_argument("--size", type=int, default=32, help="the side of a picture")
    options = parser.parse_args()
    torch.set_num_threads(1)
    torch.manual_seed(1)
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
