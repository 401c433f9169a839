import os
import subprocess
import sys

# Rank 1 prints while rank 0 is in the middle of a line, which the test's input then completes.
SCRIPT = r"""
import os, sys
if os.environ["RANK"] == "0":
    os.write(1, b"begun ")
    open(sys.argv[1], "w").close()
    os.write(1, sys.stdin.buffer.read())
else:
    open(sys.argv[1]).read()
    print("other")
"""


def test_the_ranks_of_one_worker_do_not_mix_their_lines(tmp_path):
    os.mkfifo(tmp_path / "begun")
    command = [sys.executable, "-c", SCRIPT, tmp_path / "begun"]

    with subprocess.Popen(
        [sys.executable, "-m", "trainyard.ranks.launch", *command],
        env=os.environ | {"RANK": "0", "LOCAL_WORLD_SIZE": "2"},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
    ) as launcher:
        first = launcher.stdout.readline()
        rest, _ = launcher.communicate(b"ended \xff\r\n\r1 of 2\r2 of 2")

    assert first == b"[rank1]: other\n"
    assert rest == b"begun ended \xff\r\n\r1 of 2\r2 of 2\n"
    assert launcher.returncode == 0
