"""What the model, the optimizer and the scheduler show of quiet mistakes. See `ScriptClues`."""

import dis
import math
import statistics
import sys
from typing import Any

import torch
from torch import nn

from . import hooks
from .figures import local, present, rounded
from .rows import Row, Rows

_ENVIRONMENTS = ("gym", "gymnasium", "dm_env", "pettingzoo", "torchrl", "envpool")
# A rate that has fallen to this share of its start no longer trains.
_SPENT = 1e-3


def has_environment() -> bool:
    return any(it in sys.modules for it in _ENVIRONMENTS)


def unlisted(rows: Rows, held: set[int]) -> dict[str, Any] | None:
    """Finds layers in a plain list or dict that get gradients, and that no optimizer has."""
    for owner in rows.modules:
        for name, value in vars(owner).items():
            if type(value) not in (list, tuple, dict) or name == "_modules" or not value:
                continue
            parts = value.values() if isinstance(value, dict) else value
            if not isinstance(next(iter(parts)), nn.Module | list | tuple):
                continue
            lost = [it for it in _modules(parts) if it not in rows.modules and _is_lost(it, held)]
            # A single trained network in a list is hidden on purpose, as a teacher is.
            layers = (Row("", layer) for it in lost for layer in it.modules())
            if len(lost) > 1 or any(it.has_initial_weights() for it in layers):
                attribute = f"{type(owner).__name__}.{name}"[-80:]
                return present({"attribute": attribute, "place": _assignment(owner, name)})
    return None


def _modules(parts: Any) -> list[nn.Module]:
    flat = (it for part in parts for it in (part if type(part) in (list, tuple) else [part]))
    return [it for it in flat if isinstance(it, nn.Module)]


def _is_lost(module: nn.Module, held: set[int]) -> bool:
    own = list(module.parameters())
    return any(it.grad is not None for it in own) and held.isdisjoint(map(id, own))


def _assignment(owner: nn.Module, name: str) -> str | None:
    code = getattr(type(owner).__init__, "__code__", None)
    if code is None:
        return None
    stores = (it for it in dis.get_instructions(code) if it.opname == "STORE_ATTR")
    offsets = [it.offset for it in stores if it.argval == name][:1]
    lines = (line for start, end, line in code.co_lines() for at in offsets if start <= at < end)
    return hooks.place((code.co_filename, line) for line in lines)


def schedule(scheduler: Any) -> dict[str, Any] | None:
    """`span` is the number of its steps that the scheduler was made for."""
    kind, gamma = type(scheduler).__name__, getattr(scheduler, "gamma", 1)
    if kind in ("StepLR", "ExponentialLR") and 0 < gamma < 1:
        span = getattr(scheduler, "step_size", 1) * math.log(_SPENT) / math.log(gamma)
    elif kind == "MultiStepLR" and gamma < 1:
        span = 2 * max(scheduler.milestones, default=0)
    elif kind == "CosineAnnealingLR":
        span = scheduler.T_max
    elif kind == "PolynomialLR":
        span = scheduler.total_iters
    else:
        return None
    counts = {"steps": int(scheduler.last_epoch) + 1, "span": math.ceil(min(span, 1e15))}
    return present({"scheduler": kind, "place": hooks.place(hooks.callers())} | counts)


def decay(
    optimizer: Any, rows: list[Row], layers: list[dict[str, Any]], sizes: dict[Row, float]
) -> dict[str, Any] | None:
    """Compares the pull of the weight decay with the gradient, in the median layer."""
    groups = [it for it in getattr(optimizer, "param_groups", ()) if it.get("weight_decay")]
    if not groups:
        return None
    group = max(groups, key=lambda it: float(it["weight_decay"]))
    rate, own = float(group["weight_decay"]), set(map(id, group["params"]))
    name = type(optimizer).__name__
    coupled = name in ("SGD", "Adam", "RMSprop", "Adagrad", "Adadelta", "Adamax", "NAdam", "RAdam")
    coupled &= not group.get("decoupled_weight_decay")
    shares, kept = [], []
    for row, layer in zip(rows, layers, strict=True):
        size, other = sizes.get(row), layer.get("gradient" if coupled else "updateRatio")
        if size and other and row.kind in ("dense", "conv") and id(row.weights[0]) in own:
            row.first_size = row.first_size or size
            shares.append(rate * (size if coupled else float(group.get("lr") or 0)) / other)
            kept.append(size / row.first_size)
    if not shares or not math.isfinite(sum(shares) + sum(kept)):
        return None
    share, size = (rounded(statistics.median(it)) for it in (shares, kept))
    return {"rate": rate, "coupled": coupled, "share": share, "size": size}


def has_equal_units(row: Row) -> bool:
    if row.kind not in ("dense", "conv") or not row.weights:
        return False
    weight = local(row.weights[0])
    return len(weight) >= 4 and all(torch.equal(weight[0], weight[it]) for it in (1, 2, -1))


def looks_trained(rows: Rows, rate: float) -> bool:
    """Whether most layers are further from PyTorch's initial weights than a few steps go."""
    weights = [it.weights[0] for it in rows.all if it.kind in ("dense", "conv") and it.weights]
    beyond = [
        float(local(it).abs().max()) > math.sqrt(len(it) / it.numel()) + 5 * rate
        for it in weights[:8]
        if local(it).numel()
    ]
    return sum(beyond) > len(beyond) / 2
