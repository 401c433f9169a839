"""`trainyard.init`."""

import hashlib
import tempfile
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from .. import local
from ..destination import destination
from . import endings, origin, relay, values
from .delivery import Delivery
from .messages import Messages
from .script_run import ScriptRun
from .spool import Spool
from .values import Json


def init(
    name: str | None = None,
    config: Any = None,
    tags: Iterable[str] = (),
    *,
    project: str | None = None,
    resume: str | None = None,
    address: str | None = None,
    token: str | None = None,
    patience: float = 10,
) -> ScriptRun:
    """Begins a run for this script, without waiting for the cluster.

    `config` is a dict, a dataclass, or an object such as the result of argparse. `project` is by
    default the name of the script's folder. `address` and `token` are those of `connect`. At the
    end, the script waits until all is sent, or until the cluster has been away for `patience`
    seconds. Never raises.

    `resume` is the id or the name of a run of yours that has ended. The script continues it, and
    waits up to `patience` seconds to learn its last step. If that is refused, it begins a new run.
    """
    run = ScriptRun()
    if not origin.reports():
        return run
    try:
        words = tags if isinstance(tags, Iterable) and not isinstance(tags, str) else [tags]
        labels = {
            "name": None if name is None else values.text(name, 1000),
            "tags": [values.text(tag, 1000) for tag in words if tag is not None],
        }
        if relay.address():
            outlet = relay.Relay("init", labels, run._messages, project)
            run._begin(outlet, float(patience))
            run._continue_after(outlet.steps)
            if resume is not None and max(outlet.steps.values(), default=-1) < 0:
                run._messages.say("resume is ignored here. Use `trainyard run --resume RUN`.")
        else:
            request = {"script": origin.script(origin.project_name(project))} | labels
            request |= {} if resume is None else {"resume": str(resume)}
            delivery = _delivery(request, address, token, run._messages)
            run._begin(delivery, float(patience))
            if resume is not None:
                run._continue_after(delivery.earlier_steps(float(patience)))
            run._keep_output()
        endings.catch_termination()
        run.update_config({} if config is None else config)
    except Exception as error:
        run._messages.say(f"This script goes on without a run: {error}", "no run")
    return run


def _delivery(
    request: Json, address: str | None, token: str | None, messages: Messages
) -> Delivery:
    cluster = hashlib.sha256(destination(address, token, 0)[1].encode()).hexdigest()[:16]
    spools = local.home().absolute() / "spool" / cluster
    try:
        local.home().mkdir(mode=0o700, parents=True, exist_ok=True)
        spool = Spool.create(spools, request)
    except OSError as error:
        messages.say(f"Points that are unsent at the end will be lost: {error}.")
        spool = Spool.create(Path(tempfile.gettempdir()), request)
    return Delivery(spool, lambda: destination(address, token, 0)[0], messages, spools)
