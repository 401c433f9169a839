"""Runs the trainyard command that the variable TRAINYARD names, or the one on the PATH."""

import os
import subprocess
from pathlib import Path


def trainyard(*arguments: str | Path) -> str:
    program = os.environ.get("TRAINYARD", "trainyard")
    return subprocess.run([program, *arguments], check=True, stdout=subprocess.PIPE).stdout.decode()
