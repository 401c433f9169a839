"""Where a script runs."""

from __future__ import annotations

import multiprocessing
import os
import re
import socket
import subprocess
import sys
from pathlib import Path
from typing import Any

from . import values
from .values import Json

_COMMAND_LENGTH = 7000
_PROJECT_LENGTH = 80
_GIT_SECONDS = 2
_GIT_STATUS = ["git", "--no-optional-locks", "status", "--porcelain=v2", "--branch", "-uno"]


def reports() -> bool:
    """False for all ranks but the first, and while a spawned worker imports the script again."""
    if getattr(multiprocessing.current_process(), "_inheriting", False):
        return False
    if distributed := _distributed():
        return bool(distributed.get_rank() == 0)
    # Lightning starts its processes without RANK.
    names = ["RANK"] if "RANK" in os.environ else ["LOCAL_RANK", "NODE_RANK"]
    return not any(re.fullmatch(r"[1-9]\d*", os.environ.get(name, "")) for name in names)


def process() -> str:
    """Rank 0 of `torch.multiprocessing.spawn` trains for its parent, which may have the logger."""
    parent = multiprocessing.parent_process()
    return str(parent.pid if parent and _distributed() else os.getpid())


def _distributed() -> Any:
    module = sys.modules.get("torch.distributed")
    return module if module and module.is_available() and module.is_initialized() else None


def command() -> list[str]:
    words = "\0".join([Path(sys.executable or "python").name, *sys.orig_argv[1:]])
    return values.text(words, _COMMAND_LENGTH).split("\0")


def script(project: str | None) -> Json:
    return {
        "command": command(),
        "computer": "".join(filter(str.isprintable, socket.gethostname())).strip() or None,
        "commit": _commit(),
        "project": project or project_name(Path(_folder() or ".").resolve().name),
    }


def project_name(given: Any) -> str | None:
    """A name that the master accepts, so that a long one does not cost the run."""
    printable = "".join(filter(str.isprintable, "" if given is None else str(given))).strip()
    # The master counts UTF-16 units.
    return (
        printable.encode("utf-16-le")[: 2 * _PROJECT_LENGTH].decode("utf-16-le", "ignore") or None
    )


def _folder() -> Path | None:
    file = getattr(sys.modules.get("__main__"), "__file__", None)
    return Path(file).parent if file and os.path.isfile(file) else None


def _commit() -> str | None:
    """That of the script's folder; None without git or a repository."""
    try:
        status = subprocess.run(
            _GIT_STATUS,
            cwd=_folder(),
            stdin=subprocess.DEVNULL,
            capture_output=True,
            timeout=_GIT_SECONDS,
            check=True,
        ).stdout
    except (OSError, subprocess.SubprocessError):
        return None
    found = re.search(rb"^# branch\.oid ([0-9a-f]{40,64})", status, re.MULTILINE)
    dirty = "-dirty" if re.search(rb"^[12u] ", status, re.MULTILINE) else ""
    return found[1].decode() + dirty if found else None
