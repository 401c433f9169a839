"""Leads the script's calls of `torch.distributed` to the hub, whichever back end they name."""

from __future__ import annotations

import functools
import inspect
import itertools
import os
import sys
import tempfile
from collections.abc import Callable
from typing import Any

import torch
import torch.distributed as dist
from torch.optim.optimizer import register_optimizer_step_pre_hook

from . import group, link

_NEVER_JOINED = (
    "The script trains without torch.distributed, so each rank would train a copy of its own. "
    "Call init_process_group and wrap the model in DistributedDataParallel, or leave out --workers."
)
_SILENT_STEPS = 20
_NO_EXCHANGE = (
    f"The ranks have exchanged nothing in {_SILENT_STEPS} steps, so each trains a copy of its own. "
    "Wrap the model in DistributedDataParallel. If you want copies, broadcast any tensor first."
)
_RANK = int(os.environ["RANK"])
_WORLD = int(os.environ["WORLD_SIZE"])
_has_joined = False
_steps = itertools.count(1)


def attach() -> None:
    register_optimizer_step_pre_hook(_before_step)
    _replace("init_process_group", _join)
    if not torch.cuda.device_count():
        # Without this, Accelerate joins the group and then trains alone.
        os.environ.setdefault("ACCELERATE_USE_CPU", "true")
    if link.address():
        dist.Backend.register_backend(
            group.BACKEND, group.create, extended_api=True, devices=["cpu", "cuda"]
        )
        _replace("new_group", _use_hub)
        _replace("monitored_barrier", lambda _, given: dist.barrier(given.get("group")))
    if os.environ.get("TRAINYARD_SAVE_TRAFFIC") and _WORLD > 1:
        from . import saving

        saving.attach()


def _replace(name: str, call: Callable[[Any, dict[str, Any]], Any]) -> None:
    """`call` gets the original function, and the script's arguments by their names."""
    original = getattr(dist, name)
    signature = inspect.signature(original)

    @functools.wraps(original)
    def wrapper(*arguments: Any, **options: Any) -> Any:
        return call(original, signature.bind(*arguments, **options).arguments)

    for module_name, module in list(sys.modules.items()):
        if module_name.startswith("torch.distributed") and vars(module).get(name) is original:
            setattr(module, name, wrapper)


def _join(original: Any, given: dict[str, Any]) -> None:
    global _has_joined
    _check_place(given.get("rank", -1), given.get("world_size", -1))
    given.update(rank=_RANK, world_size=_WORLD, init_method=None, store=None)
    if link.address():
        link.connect(_RANK)
        _use_hub(original, given | {"store": dist.PrefixStore("", _store())})
    else:
        # Tutorials set MASTER_ADDR to localhost.
        original(**given | {"init_method": "tcp://" + os.environ["TRAINYARD_DIRECT"]})
    _has_joined = True


def _store() -> Any:
    """PyTorch wants a store, but the hub needs none. Windows has no store in memory."""
    if hasattr(dist, "HashStore"):
        return dist.HashStore()
    return dist.FileStore(os.path.join(tempfile.mkdtemp(), "store"), 1)


def _use_hub(original: Any, given: dict[str, Any]) -> Any:
    # These are for NCCL.
    kept = {name: it for name, it in given.items() if name not in ("device_id", "pg_options")}
    return original(**kept | {"backend": group.BACKEND})


def _check_place(rank: int, world: int) -> None:
    as_started = os.environ.get("TORCHELASTIC_RUN_ID") == os.environ["TRAINYARD_RANKS"]
    if rank not in (-1, _RANK) or world not in (-1, _WORLD) or not as_started:
        raise RuntimeError(
            f"This process is rank {_RANK} of {_WORLD}, but the script chooses ranks of its own. "
            "With --workers, it must not start processes with torchrun or mp.spawn. "
            "Let it read RANK and WORLD_SIZE from the environment."
        )


def _before_step(*_: Any) -> None:
    if not torch.compiler.is_compiling():
        if not _has_joined and _WORLD > 1:
            raise RuntimeError(_NEVER_JOINED)
        if next(_steps) == _SILENT_STEPS and _WORLD > 1 and link.is_unused():
            raise RuntimeError(_NO_EXCHANGE)
        link.times.step()
