"""Gives each worker a short run of its own, so that all have equally compiled code."""

import json

from computers import Computer
from speedup_cluster import in_parallel, wait_until, wait_until_idle


def train_on_each(host: Computer, count: int, arguments: list[str]) -> None:
    runs = _submit(host, count, arguments)
    wait_until(lambda: all(host.get(f"runs/{run}").get("endedAt") for run in runs), "the warm-up")
    views = [host.get(f"runs/{run}") for run in runs]
    if failed := [view["reason"] for view in views if not view.get("result")]:
        raise RuntimeError(f"the warm-up has failed: {failed[0]}")
    if (warm := len({view["attempts"][-1]["worker"] for view in views})) < count:
        print(f"  only {warm} of {count} workers have warmed up")
    wait_until_idle(host, count)


def load_on_each(host: Computer, count: int, arguments: list[str]) -> None:
    """Afterwards, each computer has the whole dataset in its cache."""
    runs = _submit(host, count, arguments)

    def trains(run: str) -> bool:
        view = host.get(f"runs/{run}")
        return bool(view.get("endedAt") or (view.get("progress") or {}).get("iteration"))

    wait_until(lambda: all(map(trains, runs)), "the guests to load the data")
    cancel_open_runs(host)
    wait_until_idle(host, count)


def cancel_open_runs(host: Computer) -> None:
    for view in host.get("runs")["runs"]:
        if not view.get("endedAt"):
            host.trainyard("cancel", view["runId"])


def _submit(host: Computer, count: int, arguments: list[str]) -> list[str]:
    """All at once, so that no worker is done in time to take a second run."""
    command = (*arguments, "--workers=1", "--detach", "--json")
    printed = in_parallel(lambda _: host.trainyard(*command), range(count), count)
    return [json.loads(text.splitlines()[-1])["runId"] for text in printed]
