"""The presets of Trainyard's `--layers` that the benchmarks train, as LayerPreset defines them."""

from itertools import pairwise

import torch
from torch import Tensor, nn

WIDTHS = {"convnet-small": (24, 64, 64), "convnet-large": (32, 96, 128), "resnet-8": (16, 32, 64)}
WHITENED_PICTURES = 5000
# Neighbouring pixels are almost equal, so without it, the last filters would amplify noise.
WHITENING_EPSILON = 3e-5


class Preset(nn.Module):
    """A network from [item, row, column] or [item, row, column, channel] to the classes."""

    def __init__(self, name: str, channels: int, classes: int) -> None:
        super().__init__()
        widths = WIDTHS[name]
        self.layers = (_resnet if name == "resnet-8" else _convnet)(channels, widths)
        self.output = nn.Linear(widths[-1], classes)
        for weights in self.layers.parameters():
            if weights.dim() == 4:
                weights.data = weights.data.to(memory_format=torch.channels_last)

    def forward(self, images: Tensor) -> Tensor:
        scores: Tensor = self.output(self.layers(_channels_last(images)).flatten(1))
        return scores

    def fit_whitening(self, images: Tensor) -> None:
        if isinstance(self.layers[0], Whiten):
            self.layers[0].fit(_channels_last(images[:WHITENED_PICTURES]))


class Whiten(nn.Conv2d):
    """Frozen 2x2 filters that decorrelate the pixels of a patch, with their negatives."""

    def __init__(self, channels: int) -> None:
        super().__init__(channels, 8 * channels, 2)
        self.requires_grad_(False)

    def fit(self, images: Tensor) -> None:
        patches = nn.functional.unfold(images, 2).transpose(0, 1).flatten(1)
        variances, directions = torch.linalg.eigh(patches.cov())
        filters = (directions * (variances + WHITENING_EPSILON).rsqrt()).T
        both = torch.cat((filters, -filters))
        self.weight.copy_(both.view(self.weight.shape))
        self.get_parameter("bias").copy_(-both @ patches.mean(1))


class Residual(nn.Module):
    """A block with its ReLU. One that changes the width also halves the picture."""

    def __init__(self, channels: int, filters: int) -> None:
        super().__init__()
        stride = 1 if channels == filters else 2
        self.layers = nn.Sequential(
            _conv(channels, filters, stride=stride),
            *_norm_relu(filters),
            _conv(filters, filters),
            nn.BatchNorm2d(filters),
        )
        self.shortcut = nn.Sequential()
        if channels != filters:
            self.shortcut.extend((_conv(channels, filters, 1, stride), nn.BatchNorm2d(filters)))

    def forward(self, features: Tensor) -> Tensor:
        return torch.relu_(self.layers(features).add_(self.shortcut(features)))


def _channels_last(images: Tensor) -> Tensor:
    """Returns [item, channel, row, column] without a copy."""
    return images.view(*images.shape[:3], -1).permute(0, 3, 1, 2)


def _conv(channels: int, filters: int, size: int = 3, stride: int = 1) -> nn.Conv2d:
    return nn.Conv2d(channels, filters, size, stride, padding=size // 2, bias=False)


def _norm_relu(filters: int) -> tuple[nn.Module, nn.Module]:
    return nn.BatchNorm2d(filters), nn.ReLU(inplace=True)


def _convnet(channels: int, widths: tuple[int, ...]) -> nn.Sequential:
    whiten = Whiten(channels)
    layers = nn.Sequential(whiten, nn.ReLU(inplace=True))
    for before, filters in pairwise((whiten.out_channels, *widths)):
        layers.extend((_conv(before, filters), nn.MaxPool2d(2), *_norm_relu(filters)))
        layers.extend((_conv(filters, filters), *_norm_relu(filters)))
    return layers.append(nn.AdaptiveMaxPool2d(1))


def _resnet(channels: int, widths: tuple[int, ...]) -> nn.Sequential:
    blocks = (Residual(before, filters) for before, filters in pairwise((widths[0], *widths)))
    stem = (_conv(channels, widths[0]), *_norm_relu(widths[0]))
    return nn.Sequential(*stem, *blocks, nn.AdaptiveAvgPool2d(1))
