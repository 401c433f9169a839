"""Measures how much later a script starts and ends with `trainyard run` than with Python alone.

It uses the Trainyard that runs, and adds runs to it. The script has a terminal; not for Windows.
"""

import argparse
import os
import re
import statistics
import subprocess
import sys
import time

SCRIPT = "import time; print(f'at {time.time()}')"


def seconds(command: list[str]) -> tuple[float, float]:
    """Returns the time until the script's first line, and from there to the command's end."""
    ours, theirs = os.openpty()
    start = time.time()
    subprocess.run(command, stdin=theirs, stdout=theirs, stderr=theirs, check=True)
    end = time.time()
    [first_line] = re.findall(rb"at (\d+\.\d+)", os.read(ours, 4096))
    os.close(ours)
    os.close(theirs)
    return float(first_line) - start, end - float(first_line)


def medians(command: list[str], repeats: int) -> list[float]:
    times = [seconds(command) for _ in range(repeats)]
    return [statistics.median(part) for part in zip(*times, strict=True)]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="the file bin/trainyard")
    parser.add_argument("--repeats", type=int, default=9)
    arguments = parser.parse_args()
    python = [sys.executable, "-c", SCRIPT]
    plain = medians(python, arguments.repeats)
    tracked = medians([arguments.program, "run", "--", *python], arguments.repeats)
    print(f"{tracked[0] - plain[0]:.2f} s at the start, {tracked[1] - plain[1]:.2f} s at the end")


if __name__ == "__main__":
    main()
