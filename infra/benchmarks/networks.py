"""The networks of Trainyard, in the form in which PyTorch trains them fastest on a CPU."""

from dataclasses import dataclass
from itertools import pairwise

import torch
from torch import Tensor, nn

from presets import Preset

MODELS = ("mlp", "cnn", "lstm")


@dataclass(frozen=True)
class Layout:
    """The sizes of a network. Only a CNN has filters or a preset, and only a preset has colours."""

    model: str
    rows: int
    columns: int
    classes: int
    units: tuple[int, ...]
    filters: tuple[int, ...] = ()
    preset: str | None = None
    channels: int = 1


def build(layout: Layout) -> nn.Module:
    """A network from [item, row, column] to one number for each class, before softmax."""
    if layout.preset:
        return Preset(layout.preset, layout.channels, layout.classes)
    if layout.channels > 1:
        raise ValueError("only the presets learn pictures with colours")
    if layout.model == "cnn":
        return Cnn(layout)
    if layout.model == "lstm":
        return Lstm(layout)
    return _dense(layout.rows * layout.columns, layout)


def count_parameters(network: nn.Module) -> int:
    """Counts as Trainyard does: with frozen filters and the statistics of batch norm."""
    only_here = ("bias_hh_l0", "num_batches_tracked")
    tensors = network.state_dict().items()
    return sum(tensor.numel() for name, tensor in tensors if not name.endswith(only_here))


def flop_per_item(layout: Layout) -> int | None:
    """The floating-point operations in the matrix products of learning from one item.

    A weight takes a multiplication and an addition in each of three products: the output, its own
    gradient and the gradient of its input. The picture itself needs no gradient. None for a CNN,
    because Trainyard skips the outputs that pooling and ReLU discard.
    """
    if layout.model == "cnn":
        return None
    if layout.model == "lstm":
        layers = pairwise((layout.columns, *layout.units))
        in_step = sum(4 * (inputs + units) * units for inputs, units in layers)
        weights = layout.rows * in_step + layout.units[-1] * layout.classes
        on_picture = layout.rows * 4 * layout.columns * layout.units[0]
    else:
        sizes = (layout.rows * layout.columns, *layout.units, layout.classes)
        weights = sum(inputs * units for inputs, units in pairwise(sizes))
        on_picture = sizes[0] * sizes[1]
    return 6 * weights - 2 * on_picture


class Cnn(nn.Module):
    """Convolutions of 3x3 pixels, each followed by 2x2 pooling, and then dense layers."""

    def __init__(self, layout: Layout) -> None:
        super().__init__()
        self.convolutions = nn.Sequential()
        rows, columns = layout.rows, layout.columns
        for channels, filters in pairwise((1, *layout.filters)):
            # ReLU after the pooling gives the same result from a quarter of the numbers.
            self.convolutions.extend(
                (nn.Conv2d(channels, filters, 3), nn.MaxPool2d(2), nn.ReLU(inplace=True))
            )
            rows, columns = (rows - 2) // 2, (columns - 2) // 2
        # The outputs take the order of the weights. Only in this order is pooling vectorised.
        for weights in self.convolutions.parameters():
            if weights.dim() == 4:
                weights.data = weights.data.to(memory_format=torch.channels_last)
        self.dense = _dense(layout.filters[-1] * rows * columns, layout)

    def forward(self, images: Tensor) -> Tensor:
        features = self.convolutions(images.unsqueeze(1))
        # Flattening in the order of the memory copies nothing.
        scores: Tensor = self.dense(features.permute(0, 2, 3, 1))
        return scores


class Lstm(nn.Module):
    """Reads a picture row by row, and classifies it by the units after the last row."""

    def __init__(self, layout: Layout) -> None:
        super().__init__()
        self.layers = nn.ModuleList()
        for inputs, units in pairwise((layout.columns, *layout.units)):
            layer = nn.LSTM(inputs, units, batch_first=True)
            # PyTorch adds two biases, of which Trainyard has one.
            nn.init.zeros_(layer.get_parameter("bias_hh_l0")).requires_grad_(False)
            self.layers.append(layer)
        self.output = nn.Linear(layout.units[-1], layout.classes)

    def forward(self, images: Tensor) -> Tensor:
        steps = images
        for layer in self.layers:
            steps, (last, _) = layer(steps)
        scores: Tensor = self.output(last[0])
        return scores


def _dense(inputs: int, layout: Layout) -> nn.Sequential:
    layers = nn.Sequential(nn.Flatten())
    for before, units in pairwise((inputs, *layout.units)):
        layers.extend((nn.Linear(before, units), nn.ReLU(inplace=True)))
    return layers.append(nn.Linear(layout.units[-1], layout.classes))
