import os
import subprocess
import sys
from pathlib import Path

import trainyard

STARTUP = Path(trainyard.__file__).parent / "follow" / "startup"
# Rank 1 prints while rank 0 is in the middle of a line, which the test's input then completes.
SCRIPT = """
import os, sys
if os.environ["RANK"] == "0":
    print("begun", end=" ")
    open(sys.argv[1], "w").close()
    print(sys.stdin.readline().strip())
else:
    open(sys.argv[1]).read()
    print("other")
"""
WORKER = {
    "PYTHONPATH": str(STARTUP),
    "PYTHONUNBUFFERED": "1",
    "TRAINYARD_RUN_URL": "http://127.0.0.1:1",
    "TRAINYARD_FOLLOW": "0",
    "TRAINYARD_RANKS": "1",
    "RANK": "0",
    "LOCAL_WORLD_SIZE": "2",
}


def test_the_ranks_of_one_worker_do_not_mix_their_lines(tmp_path):
    os.mkfifo(tmp_path / "begun")
    command = [sys.executable, "-c", SCRIPT, tmp_path / "begun"]

    with subprocess.Popen(
        [sys.executable, "-m", "_trainyard.ranks.launch", *command],
        env=os.environ | WORKER,
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
    ) as launcher:
        first = launcher.stdout.readline()
        rest, _ = launcher.communicate(b"ended\n")

    assert (first, rest) == (b"[rank1]: other\n", b"begun ended\n")
    assert launcher.returncode == 0
