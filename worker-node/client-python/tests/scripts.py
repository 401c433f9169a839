"""Runs scripts as their users do."""

import os
import subprocess
import sys
import textwrap
import time
from pathlib import Path

import trainyard


def start(folder, source, launcher=(sys.executable,), **environment):
    file = folder / "train.py"
    file.write_text("import os, signal, sys, trainyard\n" + textwrap.dedent(source))
    return subprocess.Popen(
        [*launcher, file],
        cwd=folder,
        env=os.environ | {"PYTHONPATH": str(Path(trainyard.__file__).parents[1])} | environment,
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
    )


def run(folder, source, launcher=(sys.executable,), **environment):
    with start(folder, source, launcher, **environment) as process:
        try:
            out, err = process.communicate(timeout=180)
        finally:
            process.kill()
    return subprocess.CompletedProcess(process.args, process.returncode, out, err)


def until(condition, seconds=60):
    end = time.monotonic() + seconds
    while not (result := condition()):
        assert time.monotonic() < end, "The condition never held."
        time.sleep(0.02)
    return result


def logged(run, name="loss"):
    """All stored points of a metric, as pairs of step and value."""
    points = run.metrics("iteration").query("name == @name")
    return list(zip(points.step, points.value, strict=True))


def media(run, name, step):
    return run._rest.get(f"/api/v1/runs/{run.id}/media/step", name=name, step=step)["items"]
