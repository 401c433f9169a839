"""Measures how long the master takes to sort and filter many runs of a script.

It uses the Trainyard that runs. The first call adds the runs, each with 30 settings and 20 metrics.
"""

import argparse
import random
import statistics
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial

import httpx
import trainyard

PROJECT = "sort benchmark"
QUERIES = [
    {"sort": "val/metric3"},
    {"sort": "best:val/metric7"},
    {"sort": "setting5"},
    {"sort": "took"},
    {"where": "setting2=0.1..0.5"},
    {"where": "val/metric1>0.5", "sort": "best:val/metric2"},
]


def add_run(master: httpx.Client, number: int) -> None:
    """Uses the routes that `init` uses, without its thread and its spool."""
    values = random.Random(number)
    config = {f"setting{i}": str(values.random() if i < 10 else i) for i in range(30)}
    points = [
        {"step": step, "at": 0, "values": {f"val/metric{i}": values.random() for i in range(20)}}
        for step in range(3)
    ]
    script = {"script": {"command": ["sort_runs.py"], "project": PROJECT}}
    run = master.post("/api/v1/scripts", json=script).raise_for_status().json()["runId"]
    batch = {"sequence": 1, "points": points, "config": config}
    master.post(f"/api/v1/runs/{run}/batches", json={"batches": [batch]}).raise_for_status()
    master.post(f"/api/v1/runs/{run}/end", json={"state": "SUCCEEDED"}).raise_for_status()


def timed(master: httpx.Client, query: dict[str, str]) -> tuple[float, int]:
    """The seconds until the first 50 runs have arrived, and the number of matches."""
    start = time.perf_counter()
    answer = master.get("/api/v1/runs", params=query | {"project": PROJECT}).raise_for_status()
    return time.perf_counter() - start, answer.json()["total"]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=3_000)
    wanted = parser.parse_args().runs
    address, token = trainyard.local.find()
    headers = {"Authorization": f"Bearer {token.read_text().strip()}"}
    with httpx.Client(base_url=address, headers=headers, timeout=60, trust_env=False) as master:
        with ThreadPoolExecutor(4) as threads:
            list(threads.map(partial(add_run, master), range(timed(master, {})[1], wanted)))
        for query in QUERIES:
            first, total = timed(master, query)
            median = statistics.median(timed(master, query)[0] for _ in range(9))
            print(f"first {first:.3f} s, median {median:.3f} s, {total:,} runs: {query}")


if __name__ == "__main__":
    main()
