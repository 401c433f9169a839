"""Finds the cluster of this user, as the command line does."""

import json
import os
from pathlib import Path
from urllib.parse import urlsplit

from .errors import TrainyardError

_FORMAT = 1
_LISTENING = "0A"


def find() -> tuple[str, Path]:
    """Returns the address of the master and the file with the access token."""
    folder = _folder()
    try:
        cluster = json.loads((folder / "cluster.json").read_text(encoding="utf-8"))
    except FileNotFoundError:
        sentence = "The cluster is not running; start it with `trainyard up --detach`."
        raise TrainyardError("MASTER_UNAVAILABLE", sentence) from None
    if cluster.get("format", _FORMAT) > _FORMAT:
        raise TrainyardError("UPGRADE_NEEDED", "A newer Trainyard runs; update this package.")
    return cluster["master"].split(",")[0], folder / "token"


def _folder() -> Path:
    home = Path(os.environ.get("TRAINYARD_HOME") or Path.home() / ".trainyard")
    kind = os.environ.get("TRAINYARD_CLUSTER", "").strip().lower()
    if kind in ("", "box"):
        return home / "joined" if (home / "joined/box-joined/joined.json").exists() else home
    if kind != "compose":
        sentence = f"TRAINYARD_CLUSTER must be box or compose, not {kind}."
        raise TrainyardError("INVALID_REQUEST", sentence)
    named = os.environ.get("TRAINYARD_COMPOSE_DIR")
    around = [place / "infra" / "compose" for place in (Path.cwd(), *Path.cwd().parents)]
    secrets = [folder / "secrets" for folder in ([Path(named)] if named else around)]
    return next((place for place in secrets if (place / "cluster.json").exists()), home / "compose")


def check_owner(address: str, token_file: Path, sockets: Path = Path("/proc/net")) -> None:
    """Keeps the token from another user who has taken the master's port. Only Linux tells."""
    port = urlsplit(address).port
    tables = [table for table in (sockets / "tcp", sockets / "tcp6") if os.access(table, os.R_OK)]
    rows = [line.split() for table in tables for line in table.read_text().splitlines()[1:]]
    owners = {
        int(row[7]) for row in rows if row[3] == _LISTENING and row[1].endswith(f":{port:04X}")
    }
    if owners and owners - {0, os.getuid(), token_file.stat().st_uid}:
        raise TrainyardError(
            "FORBIDDEN_PORT",
            f"Port {port} belongs to a program of another user, which did not get your access"
            " token; restart your cluster with `trainyard down` and `trainyard up --detach`.",
        )
