"""Trains a public ResNet-20 on CIFAR-10, alone or as a rank, for ranks.py: PICTURES STEPS.

resnet.py of github.com/akamaster/pytorch_resnet_cifar10 must lie beside it. PICTURES is a folder
with train and test, whose pictures the first call packs into cifar/all.pt.
"""

import importlib
import os
import sys
from pathlib import Path

import torch
from torch import Tensor, distributed, nn

BATCH = 128
PACKED = Path("cifar/all.pt")


def pack(pictures: Path) -> None:
    vision = importlib.import_module("torchvision")
    splits = []
    for name in ("train", "test"):
        items = list(vision.datasets.ImageFolder(pictures / name, vision.transforms.PILToTensor()))
        splits += [torch.stack([it[0] for it in items]), torch.tensor([it[1] for it in items])]
    PACKED.parent.mkdir()
    torch.save(splits, PACKED)


def scaled(pictures: Tensor) -> Tensor:
    return (pictures / 64 - 1.9).contiguous(memory_format=torch.channels_last)


def main(pictures: str, steps: str) -> None:
    if not PACKED.exists():
        pack(Path(pictures))
    x, y, test_x, test_y = torch.load(PACKED)
    rank, world = int(os.environ.get("RANK", 0)), int(os.environ.get("WORLD_SIZE", 1))
    torch.manual_seed(0)
    model = network = importlib.import_module("resnet").resnet20()
    network.to(memory_format=torch.channels_last)
    if world > 1:
        distributed.init_process_group()
        model = nn.parallel.DistributedDataParallel(network)
    items = int(steps) * BATCH
    order = torch.cat([torch.randperm(len(x)) for _ in range(0, items, len(x))])
    batches = order[:items].view(-1, BATCH)[:, rank::world]
    optimizer = torch.optim.SGD(model.parameters(), 0.1, 0.9, weight_decay=5e-4)
    schedule = torch.optim.lr_scheduler.OneCycleLR(optimizer, 0.1, len(batches))
    for step, batch in enumerate(batches):
        optimizer.zero_grad()
        inputs = scaled(x[batch].flip(3) if step % 2 else x[batch])
        torch.autograd.backward(nn.functional.cross_entropy(model(inputs), y[batch]))
        optimizer.step()
        schedule.step()
        if step in (5, 15) or step % 100 == 0:
            print(f"step {step} of {len(batches)}")
    print("trained")
    with torch.no_grad():
        answers = [network.eval()(scaled(it)).argmax(1) for it in test_x[rank::world].split(100)]
    right = (torch.cat(answers) == test_y[rank::world]).sum()
    if world > 1:
        distributed.all_reduce(right)
    print(f"{right / len(test_y):.1%} right")


if __name__ == "__main__":
    main(*sys.argv[1:])
