"""Runs one rank of a script with Gloo and a hook of PyTorch, for ranks.py: WAY SCRIPT..."""

import runpy
import sys
from pathlib import Path
from typing import Any

from torch import distributed
from torch.distributed.algorithms.ddp_comm_hooks import post_localSGD_hook, powerSGD_hook
from torch.distributed.algorithms.model_averaging.averagers import PeriodicModelAverager
from torch.nn.parallel import DistributedDataParallel
from torch.optim.optimizer import register_optimizer_step_post_hook

EXACT_STEPS = 2
# As in the example of PostLocalSGDOptimizer.
PERIOD = 4


def add_hook(way: str, model: DistributedDataParallel) -> None:
    if way == "powersgd":
        power = powerSGD_hook.PowerSGDState(None, 8, start_powerSGD_iter=EXACT_STEPS)
        model.register_comm_hook(power, one_bucket_at_a_time)
    elif way == "local-sgd":
        local = post_localSGD_hook.PostLocalSGDState(None, None, EXACT_STEPS, False)  # type: ignore[no-untyped-call]
        model.register_comm_hook(local, post_localSGD_hook.post_localSGD_hook)
        averager = PeriodicModelAverager(PERIOD, EXACT_STEPS)
        register_optimizer_step_post_hook(
            lambda *_: averager.average_parameters(model.parameters())
        )


def one_bucket_at_a_time(state, bucket):  # type: ignore[no-untyped-def]
    """With Gloo, the reductions of two buckets could otherwise overtake each other."""
    result = powerSGD_hook.powerSGD_hook(state, bucket)
    result.wait()
    return result


def main(way: str, script: str, *arguments: str) -> None:
    join, wrap = distributed.init_process_group, DistributedDataParallel.__init__

    def hooked(model: DistributedDataParallel, *given: Any, **options: Any) -> None:
        wrap(model, *given, **options)
        add_hook(way, model)

    distributed.init_process_group = lambda *_, **_options: join("gloo")
    DistributedDataParallel.__init__ = hooked  # type: ignore[assignment, method-assign]
    sys.argv, sys.path[0] = [script, *arguments], str(Path(script).parent)
    runpy.run_path(script, run_name="__main__")


if __name__ == "__main__":
    main(*sys.argv[1:])
