"""Measures the share of a training of ResNet-18 that `watch` takes, and compares the weights.

The share is the processor time inside its hooks within one run, so other programs hardly change
it. PyTorch's own time for calling the hooks is not in it.
"""

import argparse
import time
from collections.abc import Callable
from typing import Any

import torch
import torchvision
from trainyard.watch import Watcher


class TimedWatcher(Watcher):  # type: ignore[misc]
    seconds = 0.0

    def _guarded(self, action: Callable[..., None]) -> Callable[..., None]:
        hook = super()._guarded(action)

        def timed(*arguments: Any) -> None:
            start = time.process_time()
            hook(*arguments)
            self.seconds += time.process_time() - start

        return timed


def train(options: argparse.Namespace, watches: bool) -> list[torch.Tensor]:
    torch.manual_seed(1)
    model = torchvision.models.resnet18(num_classes=10)
    optimizer = torch.optim.SGD(model.parameters(), 0.01, momentum=0.9)
    samples: list[Any] = []
    start = time.process_time()
    watcher = TimedWatcher(model, optimizer, lambda *it: samples.append(it)) if watches else None
    for _ in range(options.steps):
        pictures = torch.randn(options.batch_size, 3, options.size, options.size)
        labels = torch.randint(10, (options.batch_size,))
        optimizer.zero_grad()
        loss: Any = torch.nn.functional.cross_entropy(model(pictures), labels)
        loss.backward()
        optimizer.step()
    seconds = time.process_time() - start
    print(f"{'with' if watches else 'without'} watch: {seconds:.1f} s")
    if watcher:
        watcher.close()
        each = 1000 * watcher.seconds / len(samples)
        print(
            f"{len(samples)} samples of {each:.0f} ms: {watcher.seconds / seconds:.2%} of the time"
        )
    return list(model.state_dict().values())


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--steps", type=int, default=200)
    parser.add_argument("--batch-size", type=int, default=32)
    parser.add_argument("--size", type=int, default=32, help="the side of a picture")
    options = parser.parse_args()
    torch.set_num_threads(1)
    same = all(map(torch.equal, train(options, True), train(options, False)))
    print("The weights are", "identical." if same else "DIFFERENT.")


if __name__ == "__main__":
    main()
