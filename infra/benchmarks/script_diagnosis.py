"""Runs broken and healthy PyTorch scripts as runs of the Trainyard that is up, and counts.

A fault is named if the first finding at the end of the run is its cause. A healthy script has a
false alarm if it has any finding, at the end or while it trains.
"""

import argparse
import importlib
import time

import torch
import trainyard

from script_faults.data import SCRIPTS, Script


def findings(name: str, train: Script, seed: int) -> tuple[list[dict[str, str]], set[str]]:
    """Returns the findings at the end, and the codes of all that the run has ever had."""
    torch.manual_seed(seed)
    start = time.process_time()
    cluster = trainyard.connect()
    with trainyard.init(tags=["script-diagnosis"]) as script:
        train(script)
    history = cluster._rest.get(f"/api/v1/runs/{script.id}/network")
    metrics = cluster._rest.get(f"/api/v1/runs/{script.id}/metrics")["metrics"]
    ever = [it for metric in metrics for it in metric.get("findings", [])] + history["findings"]
    losses = [float(metric["loss"]) for metric in metrics]
    print(f"{name}: {time.process_time() - start:.0f} s, loss {losses[0]:.3g} to {losses[-1]:.3g}")
    return history["findings"], {it["code"] for it in ever}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("groups", nargs="+", help="modules of script_faults")
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    torch.set_num_threads(1)
    for group in options.groups:
        importlib.import_module(f"script_faults.{group}")
    named, alarms = [], []
    for name, train, cause in (it for group in options.groups for it in SCRIPTS[group]):
        last, ever = findings(name, train, options.seed)
        if cause:
            named.append(bool(last) and last[0]["code"] == f"SCRIPT_{cause}")
        else:
            alarms.append(bool(ever))
        right = named[-1] if cause else not ever
        print(f"  {'right' if right else 'WRONG'}: expected {cause}, saw {sorted(ever)}")
        for finding in last:
            print(f"  - {finding['text']}")
    print(f"Named {sum(named)} of {len(named)}; false alarms for {sum(alarms)} of {len(alarms)}.")


if __name__ == "__main__":
    main()
