"""The command line of speedup.py."""

import argparse
import os
import sys
from pathlib import Path

from speedup_cases import CASES
from speedup_faults import LEAVERS

# In Mbit/s.
LINKS = {"cable": None, "fast": 100, "wifi": 30, "slow": 2, "outage": 30}


def parse(description: str | None) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=description)
    add = parser.add_argument
    add("cases", nargs="+", choices=CASES)
    add("--computers", nargs="+", type=int, default=[1, 2, 4, 10], metavar="N")
    add("--links", nargs="+", choices=LINKS, default=["fast"], help=f"in Mbit/s: {LINKS}")
    add("--pictures", type=Path, help="for cifar: a folder with train and test")
    add("--epochs", type=int)
    add("--seeds", type=int, default=1)
    add("--first-seed", type=int, default=1)
    add("--cached", action="store_true", help="the guests already have the data")
    add("--cold", action="store_true", help="no warm-up: the workers have compiled nothing")
    add("--slow-guest", action="store_true", help="one guest has a third of the quota")
    add("--churn", action="store_true", help="also, three guests leave midway, and two join")
    add("--peer", action="store_true", help="also time PyTorch; with --seeds 0, only PyTorch")
    add("--baseline", nargs=2, type=float, metavar=("SECONDS", "ACCURACY"), help="as 420 0.88")
    add("--extrapolate", action="store_true", help="stop one computer after its first epoch")
    add("--stop-after", type=float, default=float("inf"), metavar="SECONDS", help="and extrapolate")
    add("--cores", type=float, default=len(os.sched_getaffinity(0)), help="real ones, for all")
    add("--homes", type=Path, help="keeps the datasets and the joined guests for the next call")
    add("--keep", type=Path, help="gets the logs, and results.jsonl for speedup_curve.py")
    add("--svg", type=Path, help="draws the times as bars")
    end = sys.argv.index("--") if "--" in sys.argv else len(sys.argv)
    options = parser.parse_args(sys.argv[1:end])
    options.arguments = sys.argv[end + 1 :]
    if options.baseline:
        options.computers = [count for count in options.computers if count > 1]
    if problem := _problem(options):
        parser.error(problem)
    return options


def _problem(options: argparse.Namespace) -> str | None:
    if "cifar" in options.cases and not options.pictures:
        return "the case cifar needs --pictures FOLDER"
    if {"photos", "boxes"} & set(options.cases) and "TRAINYARD_WEIGHTS_DIR" not in os.environ:
        return (
            "the simulated computers have no internet: set TRAINYARD_WEIGHTS_DIR to the FOLDER of "
            "`trainyard encoder fetch dinov2-small --to FOLDER`"
        )
    if options.churn and any(1 < count < LEAVERS + 2 for count in options.computers):
        return f"--churn needs at least {LEAVERS + 2} computers"
    if "search" in options.cases and options.stop_after != float("inf"):
        return "--stop-after cannot extrapolate a search"
    if options.baseline and len(options.cases) > 1:
        return "--baseline is that of one case"
    if options.svg and (len(options.cases) > 1 or len(options.links) > 1):
        return "--svg draws one case on one link"
    return None
