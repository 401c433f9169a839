"""`--save-traffic`: measures the first steps of each DistributedDataParallel, and then chooses.

Nothing is stored on the script's model, which it may copy or pickle.
"""

from __future__ import annotations

import functools
import os
import statistics
import sys
import threading
import time
import weakref
from collections.abc import Callable
from contextlib import ExitStack
from typing import Any

import torch
import torch.distributed as dist
from torch import Tensor
from torch.nn.parallel import DistributedDataParallel

from ..follow import runs
from . import link, methods

_MEASURED_STEPS = 5
_savers: weakref.WeakKeyDictionary[Any, _Saver] = weakref.WeakKeyDictionary()


class _Saver:
    def __init__(self, model: Any) -> None:
        self.local: methods.LocalSteps | None = None
        self._group = model.process_group
        self._choice: methods.Choice | None = None
        self._power: Any = None
        self._rounders: dict[int, tuple[list[int], methods.EightBits]] = {}
        self._steps = 0
        self._began = time.monotonic()
        self._exchanging = 0.0
        self._times: list[tuple[float, float]] = []

    def before_forward(self, model: Any) -> None:
        """All ranks get here after the same backward pass, also if one has skipped its step."""
        if self._choice is None and self._steps >= _MEASURED_STEPS:
            self._begin(methods.choose(self._measure(model)), model)
        elif self.local and self._choice and self._steps >= self._choice.local_steps:
            self._steps = 0
            self.local.merge()

    def average(self, bucket: Any) -> Any:
        """Waits for each bucket, so that all ranks call PowerSGD's reductions in one order."""
        from torch.distributed.algorithms.ddp_comm_hooks import default_hooks, powerSGD_hook

        self._steps += bucket.is_last()
        if self._choice == methods.EXACT or bucket.buffer().is_sparse:
            return default_hooks.allreduce_hook(self._group, bucket)
        if self._power:
            result = powerSGD_hook.powerSGD_hook(self._power, bucket).wait()
        else:
            result = bucket.buffer() if self.local else self._in_8_bits(bucket)
        future = torch.futures.Future(devices=[result.device] if result.is_cuda else [])
        future.set_result(result)
        return future

    def _in_8_bits(self, bucket: Any) -> Tensor:
        # The buckets are formed anew after the first step.
        content = [id(it) for it in bucket.parameters()]
        if self._rounders.get(bucket.index(), ([],))[0] != content:
            self._rounders[bucket.index()] = content, methods.EightBits(self._group)
        if self._choice is None and bucket.buffer().is_cuda:
            torch.cuda.synchronize()
        began = time.monotonic()
        mean = self._rounders[bucket.index()][1].mean(bucket.buffer())
        now = time.monotonic()
        self._exchanging += now - began
        if self._choice is None and bucket.is_last():
            self._times.append((now - self._began - self._exchanging, self._exchanging))
            self._began, self._exchanging = now, 0.0
        return mean

    def _measure(self, model: Any) -> methods.Measured:
        """The slowest rank sets the pace, and it alone has waited only for the link."""
        parameters = _trained(model)
        trips = [self._round_trip(parameters[0].device) for _ in range(3)]
        computing, waiting = map(statistics.median, zip(*self._times[1:] or [(1, 0)], strict=True))
        own = torch.tensor([computing, -waiting, min(trips)], device=parameters[0].device)
        dist.all_reduce(own, dist.ReduceOp.MAX, self._group)
        computing, waiting, trip = own.abs().tolist()
        values = sum(it.numel() for it in parameters)
        low_rank = sum(map(methods.low_rank_values, parameters))
        return methods.Measured(computing, waiting, trip, len(self._rounders), values, low_rank)

    def _round_trip(self, device: Any) -> float:
        began, one = time.monotonic(), torch.ones(1, device=device)
        dist.all_reduce(one, group=self._group)
        one.item()
        return time.monotonic() - began

    def _begin(self, choice: methods.Choice, model: Any) -> None:
        from torch.distributed.algorithms.ddp_comm_hooks.powerSGD_hook import PowerSGDState

        self._choice, self._steps = choice, 0
        link.times.paused = False
        if choice != methods.EXACT:
            # The statistics of batch norm would cost a round trip in each step.
            model.broadcast_buffers = False
        if choice == methods.POWER_SGD:
            self._power = PowerSGDState(self._group, methods.LOW_RANK, start_powerSGD_iter=2)
            self._power.iter = _MEASURED_STEPS
        elif choice.local_steps:
            self.local = methods.LocalSteps(_trained(model), self._group, choice.local_steps)
        _record(choice)


def attach() -> None:
    _around(DistributedDataParallel, "forward", _forward)
    _around(torch.nn.Module, "state_dict", _with_shared_weights)
    _around(torch.nn.Module, "load_state_dict", _load)
    _around(torch, "save", _save)


def _around(owner: Any, name: str, call: Callable[..., Any]) -> None:
    original = getattr(owner, name)

    @functools.wraps(original)
    def wrapper(*arguments: Any, **options: Any) -> Any:
        return call(original, *arguments, **options)

    setattr(owner, name, wrapper)


def _forward(original: Any, model: Any, *arguments: Any, **options: Any) -> Any:
    # A script may go on training in evaluation mode.
    if torch.is_grad_enabled() and (model.training or model in _savers):
        torch._disable_dynamo(_before_training)(model)
    return original(model, *arguments, **options)


def _before_training(model: Any) -> None:
    if model in _savers:
        _savers[model].before_forward(model)
    elif not model._comm_hooks:
        # A script that has registered a hook of its own keeps it.
        _savers[model] = _Saver(model)
        # The gain of the computers is that with the chosen method.
        link.times.paused = True
        model.register_comm_hook(_savers[model], lambda saver, bucket: saver.average(bucket))
        # This list is pickled with the model, and the reducer has the hook anyway.
        model._comm_hooks.pop()


def _trained(model: Any) -> list[Tensor]:
    return [it for it in model.parameters() if it.requires_grad]


def _all_local() -> list[methods.LocalSteps]:
    return [it.local for it in _savers.values() if it.local]


def _with_shared_weights(original: Any, module: Any, *arguments: Any, **options: Any) -> Any:
    state = original(module, *arguments, **options)
    # The calls for inner modules have a destination.
    if not arguments and options.get("destination") is None and not options.get("keep_vars"):
        for local in _all_local():
            places = (it.data_ptr() for it in local.parameters)
            shared = dict(zip(places, local.shared(), strict=True))
            for name, value in list(state.items()):
                if type(value) is Tensor and not value.is_sparse:
                    state[name] = shared.get(value.data_ptr(), value)
    return state


def _save(original: Any, *arguments: Any, **options: Any) -> Any:
    """A script can also pickle its whole model. Another thread must not change the weights."""
    trains = threading.current_thread() is threading.main_thread()
    with ExitStack() as afterwards:
        for local in _all_local() if trains else ():
            afterwards.callback(local.load, [it.detach().clone() for it in local.parameters])
            local.load(local.shared())
        return original(*arguments, **options)


def _load(original: Any, module: Any, *arguments: Any, **options: Any) -> Any:
    """Loaded weights are no change that the ranks have learned."""
    loaded = set(map(id, module.parameters()))
    concerned = [it for it in _all_local() if loaded.issuperset(map(id, it.parameters))]
    for local in concerned:
        # What the script does not load must be the same in all ranks, too.
        local.load(local.shared())
    result = original(module, *arguments, **options)
    for local in concerned:
        local.restart()
    return result


def _record(choice: methods.Choice) -> None:
    if os.environ["RANK"] == "0":
        meaning = ", after which they average their weights" if choice.local_steps else ""
        print(f"trainyard: To save traffic, the ranks use {choice}{meaning}.", file=sys.stderr)
        if len(_savers) == 1 and (run := runs.begin("ranks", {})):
            run.update_config({"trainyard.exchange": str(choice)})
