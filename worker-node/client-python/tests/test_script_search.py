"""A search over a queued script, with the real master and worker."""

import json
import sys

import pytest

import trainyard
from trainyard.search import script_of

SCRIPT = """
import sys, trainyard
trainyard.init().log({"distance": abs(float(sys.argv[-1]) - 20)})
"""


def test_trials_do_not_get_the_arguments_of_a_resume():
    command = ["python", "train.py", "--checkpoint", "last.pt"]
    run = {"script": {"spec": {"command": command}, "resumed": {"addedArguments": 2}}}

    assert script_of(run, ["lr"], None) == {"command": ["python", "train.py", "--lr", "{lr}"]}


@pytest.mark.skipif(sys.platform == "win32", reason="the test's Python is not on a worker's PATH")
def test_a_search_names_the_best_run_of_a_script(cluster, command, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "guess.py").write_text(SCRIPT)
    command("scripts", "allow", "host", "--yes", "--read", sys.prefix, "--read", sys.base_prefix)
    try:
        options = ["--set", "x=1,2", "--runs", "1", "--minimize", "distance", "--json"]
        lines = command("search", *options, "--", sys.executable, "guess.py", "{x}")
        first = json.loads(lines.splitlines()[-1])["bestRunId"]

        search = cluster.search_script(first, {"x": [50, 21]}, minimize="distance")
        best = search.wait()
        config = best.details()["script"]["config"]
        best.resume("30")
        best.wait()
    finally:
        command("scripts", "deny")

    assert isinstance(best, trainyard.Run)
    assert config["x"] == "21"
    trial = search.trials().query("value == 1").iloc[0]
    assert trial["reason"].startswith("was resumed later")
