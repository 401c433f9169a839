"""The networks, the generated data and the correct loop of the measured scripts."""

from collections.abc import Callable, Iterable
from typing import Any

import torch
from torch import Tensor, nn
from torch.nn import functional


class SmallCnn(nn.Module):
    def __init__(self, norm: bool = False) -> None:
        super().__init__()
        self.conv1 = nn.Conv2d(1, 8, 5, 2)
        self.conv2 = nn.Conv2d(8, 16, 3, 2)
        self.norm = nn.BatchNorm2d(16) if norm else nn.Identity()
        self.hidden = nn.Linear(400, 64)
        self.drop = nn.Dropout(0.2)
        self.head = nn.Linear(64, 10)

    def forward(self, x: Tensor) -> Any:
        x = functional.relu(self.norm(self.conv2(functional.relu(self.conv1(x), inplace=True))))
        return self.head(self.drop(functional.relu(self.hidden(x.flatten(1)))))


class Transformer(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.tokens = nn.Embedding(10, 32)
        self.places = nn.Parameter(torch.randn(6, 32))
        block = nn.TransformerEncoderLayer(32, 4, 64, dropout=0.05, batch_first=True)
        self.blocks = nn.TransformerEncoder(block, 2)
        self.head = nn.Linear(32, 10)

    def forward(self, tokens: Tensor) -> Any:
        return self.head(self.blocks(self.tokens(tokens) + self.places))


class Residual(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.stem = nn.Conv2d(1, 12, 4, 4)
        self.relu = nn.ReLU(inplace=True)
        self.convs = nn.ModuleList(nn.Conv2d(12, 12, 3, padding=1, bias=False) for _ in range(2))
        self.norms = nn.ModuleList(nn.BatchNorm2d(12) for _ in range(2))
        self.head = nn.Linear(12 * 49, 10)

    def forward(self, x: Tensor) -> Any:
        x = self.relu(self.stem(x))
        for conv, norm in zip(self.convs, self.norms, strict=True):
            x = self.relu(norm(conv(x)) + x)
        return self.head(x.flatten(1))


def waves() -> tuple[Tensor, Tensor]:
    """24 values of a noisy sine, and the next one."""
    angles = 6 * torch.rand(4000, 1) + (0.2 + 0.4 * torch.rand(4000, 1)) * torch.arange(25)
    values = angles.sin() + 0.1 * torch.randn(4000, 25)
    return values[:, None, :24], values[:, 24:]


def sorted_digits() -> tuple[Tensor, Tensor]:
    digits = torch.randint(10, (5000, 6))
    return digits, digits.sort(1).values


def houses() -> tuple[Tensor, Tensor]:
    """Twelve standardised columns, and a standardised price."""
    x = torch.randn(4000, 12)
    price = x[:, :6].sum(1) + x[:, 6] * x[:, 7] + x[:, 8].abs()
    return x, ((price - price.mean()) / price.std())[:, None]


def cross_entropy(logits: Tensor, labels: Tensor) -> Tensor:
    return functional.cross_entropy(logits.flatten(0, -2), labels.flatten())


def fit(
    run: Any,
    model: nn.Module,
    optimizer: torch.optim.Optimizer,
    data: Iterable[tuple[Tensor, Tensor]],
    criterion: Any = cross_entropy,
    after_step: Callable[[], None] = lambda: None,
) -> None:
    """Without a run, it pretrains."""
    if run:
        run.watch(model, optimizer)
    for x, y in data:
        optimizer.zero_grad()
        loss = criterion(model(x), y)
        loss.backward()
        optimizer.step()
        after_step()
        if run:
            run.log({"loss": loss})
