"""Times a script in its folder on simulated computers of two cores that share one link. Needs root.

Each line of its output gets the simulated seconds since the command. The script follows --.
"""

import argparse
import os
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from contextlib import ExitStack
from pathlib import Path

import speedup_cluster as cluster
from computers import Room, simulated
from speedup_warm_up import cancel_open_runs

OF_TRAINYARD = {"exact": [], "save-traffic": ["--save-traffic"]}
OF_PYTORCH = ("gloo", "powersgd", "local-sgd")
PEER = str(Path(__file__).with_name("ranks_peer.py"))


def with_trainyard(ways: list[str], options: argparse.Namespace) -> None:
    with cluster.hosted(options.homes, options.computers) as room:
        host, *guests = room.computers
        cancel_open_runs(host)
        cluster.start_guests(host, guests)
        clock = room.clock.environment
        for computer in room.computers:
            folder = Path(clock["SLOW_CLOCK"]).parent
            computer.trainyard("scripts", "allow", "host", "--yes", "--read", folder)
        host.workers()
        queue = ["run", "--queue", f"--workers={options.computers}", *options.option]
        queue += [f"--env={name}={value}" for name, value in clock.items()]
        # Each computer then has the data, as for PyTorch's own back end.
        join = "import torch.distributed as it; it.init_process_group(); it.barrier()"
        host.trainyard(*queue, "python", "-c", join)
        for way in ways:
            room.slow_down(options.cores, options.megabits)
            command = host.trainyard_command(*queue, *OF_TRAINYARD[way], "python", *options.script)
            follow(way, room, [command], options)
            room.lift_limits()
            cancel_open_runs(host)
            cluster.wait_until_idle(host, options.computers)


def with_pytorch(way: str, options: argparse.Namespace) -> None:
    count = 1 if way == "alone" else options.computers
    with simulated(options.homes, count) as room:
        room.slow_down(options.cores if count > 1 else 1, options.megabits)
        variables = [f"{name}={value}" for name, value in room.clock.environment.items()]
        variables += ["OMP_NUM_THREADS=1", "PYTHONUNBUFFERED=1"]
        if way == "alone":
            commands = [room.computers[0].command(*variables, sys.executable, *options.script)]
        else:
            variables += ["GLOO_SOCKET_IFNAME=wire", f"MASTER_ADDR={room.computers[0].address}"]
            variables += ["MASTER_PORT=29500", "LOCAL_RANK=0", f"WORLD_SIZE={count}"]
            peer = [sys.executable, PEER, way, *options.script]
            commands = [
                each.command(*variables, f"RANK={rank}", *peer)
                for rank, each in enumerate(room.computers)
            ]
        follow(way, room, commands, options)


def follow(
    way: str, room: Room, commands: Sequence[Sequence[str | Path]], options: argparse.Namespace
) -> None:
    """Prints the output of the first command. A further one that fails prints its error."""
    began = room.clock.now()
    most = float("inf") if way in ("alone", "save-traffic") else options.stop_after
    with ExitStack() as cleanup:
        first = subprocess.Popen(
            commands[0], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
        )
        others = [subprocess.Popen(it, stdout=subprocess.DEVNULL, text=True) for it in commands[1:]]
        for process in [first, *others]:
            cleanup.enter_context(process)
            cleanup.callback(process.kill)
        assert first.stdout is not None
        for line in first.stdout:
            print(f"{way} {room.clock.now() - began:6.1f} s: {line}", end="", flush=True)
            if room.clock.now() - began > most:
                break


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("--ways", nargs="+", choices=["alone", *OF_TRAINYARD, *OF_PYTORCH], required=True)
    add("--computers", type=int, default=4)
    add("--megabits", type=float, default=100)
    add("--stop-after", type=float, default=float("inf"), help="seconds, for PyTorch and exact")
    add("--option", action="append", default=[], help="for trainyard run, as in =--data=photos")
    add("--homes", type=Path, help="keeps the computers for further calls")
    add("script", nargs="+")
    options = parser.parse_args()
    options.cores = min(1, len(os.sched_getaffinity(0)) / (options.computers + 1))
    os.environ["PATH"] = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
    with tempfile.TemporaryDirectory(prefix="ty") as folder:
        options.homes = (options.homes or Path(folder)).resolve()
        if own := [way for way in options.ways if way in OF_TRAINYARD]:
            with_trainyard(own, options)
        for way in options.ways:
            if way not in OF_TRAINYARD:
                with_pytorch(way, options)


if __name__ == "__main__":
    main()
