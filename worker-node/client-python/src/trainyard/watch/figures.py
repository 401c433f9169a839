"""The figures of tensors, as Trainyard's engine defines them for its own networks."""

import functools
import math
from collections.abc import Callable, Mapping
from typing import Any

import torch
from torch import Tensor

_MAX_WEIGHTS = 4096
_MAX_OUTPUTS = 8192
_MAX_ITEMS = 32
_MAX_LOSS_VALUES = 1_000_000
_BINS = 20
# Steps of this prime reach all rows and columns of a tensor evenly.
_STRIDE = 1_000_000_007
# With fewer values for each unit, too many healthy ones would be silent by chance.
MIN_VALUES = 16

# Whether the slope at an output is at most about 2 % of the function's largest.
IS_FLAT: dict[str, Callable[[Tensor], Tensor]] = {
    "relu": lambda output: output <= 0,
    "relu6": lambda output: (output <= 0) | (output >= 6),
    "gelu": lambda output: (output <= 0) & (output > -0.01),
    "tanh": lambda output: output.abs() > 0.99,
    "sigmoid": lambda output: (2 * output - 1).abs() > 0.99,
    "selu": lambda output: output < -1.72,
}
_FUNCTIONS = {"Softmax": "softmax", "LogSoftmax": "log_softmax", "Sigmoid": "sigmoid"}
RESHAPES = ("View", "Squeeze", "Unsqueeze", "Reshape", "UnsafeView", "ToCopy")


def rounded(value: float | Tensor | None) -> float | None:
    """Three significant digits; None unless it is finite."""
    number = math.nan if value is None else float(value)
    return float(f"{number:.3g}") if math.isfinite(number) else None


def present(figures: dict[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in figures.items() if value is not None}


def local(tensor: Tensor) -> Tensor:
    """This rank's part of a DTensor. Computing with the whole would wait for the other ranks."""
    return getattr(tensor, "_local_tensor", tensor).detach()


def first_tensor(value: Any) -> Tensor | None:
    """Looks into tuples and dictionaries, and passes over a loss that a model returns."""
    if isinstance(value, Tensor):
        dense = value.layout == torch.strided and not value.is_nested and not value.is_complex()
        plain = dense and not value.is_meta and not hasattr(value, "_local_tensor")
        return value if plain and value.dim() and value.numel() else None
    parts = list(value.values()) if isinstance(value, Mapping) else value
    found = map(first_tensor, parts) if isinstance(parts, list | tuple) else ()
    return next((it for it in found if it is not None), None)


def sample(tensor: Tensor, most: int) -> Tensor:
    """Copies the same places in each call."""
    tensor = local(tensor)
    if tensor.numel() <= most:
        return tensor.reshape(-1).to(torch.float32, copy=True)
    places = _places(tensor.numel(), most, tensor.device)
    if tensor.is_contiguous():
        return tensor.view(-1).index_select(0, places).float()
    # Flattening would copy all of it, for example with the channels last.
    shape = tensor.shape
    index = tuple(places // math.prod(shape[i + 1 :]) % size for i, size in enumerate(shape))
    return tensor[index].float()


@functools.lru_cache(maxsize=128)
def _places(size: int, most: int, device: torch.device) -> Tensor:
    places = torch.arange(most, device="cpu") * (_STRIDE % size) % size
    return places.sort().values.to(device)


def sample_weights(weights: list[Tensor]) -> Tensor:
    return torch.cat([sample(it, max(1, _MAX_WEIGHTS // len(weights))).cpu() for it in weights])


def mean_and_deviation(tensor: Tensor) -> Tensor:
    values = sample(tensor, _MAX_OUTPUTS)
    return torch.stack([values.mean(), values.std(correction=0)])


def root_mean_square(gradients: list[Tensor]) -> Tensor:
    gradients = list(map(local, gradients))
    stored = [it.coalesce().values() if it.is_sparse else it for it in gradients]
    # PyTorch adds up in float32 anyway, but the result may not fit into a float16.
    wider = {torch.float16: torch.float32}
    norms = [torch.linalg.vector_norm(it, dtype=wider.get(it.dtype)) for it in stored]
    size = sum(it.numel() for it in gradients)
    norm: Tensor = torch.linalg.vector_norm(torch.stack(norms).float())
    return norm / math.sqrt(size)


def histogram(values: Tensor) -> dict[str, Any] | None:
    low, high = float(values.min()), float(values.max())
    if not math.isfinite(high - low):
        return None
    bins = (values.double() - low) * (_BINS / (high - low) if high > low else 0)
    counts = torch.bincount(bins.long().clamp(max=_BINS - 1), minlength=_BINS).tolist()
    shares = [math.ceil(1000 * count / len(values)) for count in counts]
    return {"min": rounded(low), "max": rounded(high), "perMille": shares}


def flat_share(kind: str, output: Tensor) -> Tensor:
    """The share of the units, in dimension 1, at which an activation is flat for all items."""
    items = output[:_MAX_ITEMS] if output.dim() > 2 else output
    others = [0, *range(2, items.dim())]
    if kind == "relu":
        return (items.amax(others) <= 0).float().mean()
    return IS_FLAT[kind](items).all(others).float().mean()


def silent_share(gradients: list[Tensor]) -> Tensor:
    """The share of the units, in dimension 0, whose parameters all have no gradient."""
    units = [(it[..., None], list(range(1, it.dim() + 1))) for it in gradients]
    silent = [(it.amax(others) == 0) & (it.amin(others) == 0) for it, others in units]
    return torch.stack(silent).all(0).float().mean()


def last_function(output: Tensor) -> str | None:
    """Reads it from the autograd graph, which also has the functional ones."""
    node: Any = output.grad_fn
    while node is not None and node.name().startswith(RESHAPES):
        node = node.next_functions[0][0]
    return None if node is None else _FUNCTIONS.get(node.name().partition("Backward")[0])


def recognise_loss(output: Tensor, gradient: Tensor) -> dict[str, Any]:
    """Recognises a loss by the gradient that it gives the output, which also shows the labels."""
    scores, slopes = _items(output), _items(gradient)
    counted = (slopes != 0).any(1)
    scores, slopes = scores[counted], slopes[counted]
    labels = (slopes < 0).float()
    one_label = scores.shape[1] > 1 and bool((labels.sum(1) <= 1).all())
    if one_label and _is_multiple(slopes, scores.softmax(1) - labels):
        return _loss("cross_entropy", scores.log_softmax(1), labels)
    if one_label and not (slopes > 0).any() and _is_multiple(slopes, -labels):
        # Log-probabilities need not come from log_softmax.
        normalised = bool((scores.logsumexp(1).abs() < 0.05).all())
        return _loss("nll_loss", scores, labels) | {"logProbabilities": normalised}
    if _is_multiple(slopes, scores.sigmoid() - labels):
        both = torch.stack([-scores, scores], 2).flatten(0, 1)
        sides = torch.stack([1 - labels, labels], 2).flatten(0, 1)
        return _loss("binary_cross_entropy", torch.nn.functional.logsigmoid(both), sides)
    return {}


def _items(tensor: Tensor) -> Tensor:
    """A row for each item, token or pixel."""
    tensor = tensor.detach()
    tensor = tensor[:1].movedim(1, -1) if tensor.dim() > 3 else tensor
    rows = tensor.reshape(-1, tensor.shape[-1] if tensor.dim() > 1 else 1)
    return rows[:: math.ceil(rows.numel() / _MAX_LOSS_VALUES)].float()


def _is_multiple(slopes: Tensor, expected: Tensor) -> bool:
    """Allows for the rounding of bfloat16, which leaves little of a small difference."""
    ratios = (slopes / expected)[expected.abs() > 0.01]
    return len(ratios) >= 4 and bool(0 < ratios.max() < 1.03 * ratios.min())


def _loss(name: str, log_probabilities: Tensor, labels: Tensor) -> dict[str, Any]:
    """Guessing answers each item with the frequencies of the labels of the others."""
    items, classes = labels.shape
    chosen = labels.bool()
    guesses = (labels.sum(0) / (items - 1 + classes)).log().expand_as(labels)[chosen]
    guessing = min(math.log(classes), -float(guesses.mean()))
    # A batch with a single label does not show how hard guessing is.
    tells = items >= MIN_VALUES and int(chosen.any(0).sum()) > 1
    share = -log_probabilities[chosen].mean() / guessing if tells else None
    return present({"loss": name, "shareOfGuessing": rounded(share)})
