"""Finds and starts the cluster of this user, as the command line does."""

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path
from urllib.parse import urlsplit

from .errors import TrainyardError
from .gateway import Gateway

_FORMAT = 1
_LISTENING = "0A"
_NO_WINDOW = 0x08000000


def find() -> tuple[str, Path]:
    """Returns the address of the master and the file with the access token."""
    folder = _folder()
    try:
        cluster = json.loads((folder / "cluster.json").read_text(encoding="utf-8"))
    except FileNotFoundError:
        sentence = "The cluster is not running; start it with `trainyard start`."
        raise TrainyardError("MASTER_UNAVAILABLE", sentence) from None
    if cluster.get("format", _FORMAT) > _FORMAT:
        raise TrainyardError("UPGRADE_NEEDED", "A newer Trainyard runs; update this package.")
    return cluster["master"].split(",")[0], folder / "token"


def name() -> str:
    """Tells the home's own cluster from its containers, and from each that it joins."""
    folder = _folder()
    joined = folder / "box-joined/joined.json"
    return str(json.loads(joined.read_bytes())["fingerprint"]) if joined.exists() else folder.name


def remote() -> Gateway | None:
    """The cluster that this home has joined without lending, unless another one is chosen."""
    file = home() / "remote.json"
    if _kind() or not file.exists():
        return None
    joined = json.loads(file.read_text(encoding="utf-8"))
    return Gateway(joined["hosts"], joined["port"], joined["fingerprint"], joined["token"])


def start() -> bool:
    """Has the command start what the home has. False if there is no command, or for containers."""
    command = None if _kind() == "compose" else _command()
    if command is None:
        return False
    ended = subprocess.run(
        # cmd.exe would split a path at "&", which Python does not quote.
        f'"{command}" start' if _is_windows() else [command, "start"],
        creationflags=_NO_WINDOW if _is_windows() else 0,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        encoding="utf-8",
        errors="replace",
        check=False,
    )
    if ended.returncode != 0:
        raise TrainyardError("MASTER_UNAVAILABLE", f"`trainyard start` failed: {ended.stderr}")
    return True


def runs_other_mode() -> bool:
    """Whether TRAINYARD_CLUSTER names the embedded mode while a cluster runs, or the reverse."""
    file = _folder() / "cluster.json"
    if _kind() not in ("embedded", "box") or not file.exists():
        return False
    topology: str = json.loads(file.read_text(encoding="utf-8")).get("topology", "")
    return topology != "joined" and (topology == "embedded") != (_kind() == "embedded")


def _command() -> str | None:
    """The one on the PATH, else the installed one, else that of the sources of this package."""
    built = Path("infra/distribution/target/trainyard/bin")
    sources = [str(folder / built) for folder in Path(__file__).parents[4:5]]
    if not _is_windows():
        return shutil.which("trainyard", path=os.pathsep.join([*os.get_exec_path(), *sources]))
    # A notebook that was started before the installation has the old PATH.
    local = os.environ.get("LOCALAPPDATA")
    installed = [f"{local}/Programs/Trainyard/app/bin"] if local else []
    # Not shutil.which, which prefers the working folder there.
    folders = [*filter(None, os.get_exec_path()), *installed, *sources]
    scripts = (Path(folder.strip('"'), "trainyard.cmd") for folder in folders)
    return next((str(script) for script in scripts if os.path.isfile(script)), None)


def _is_windows() -> bool:
    return sys.platform == "win32"


def _kind() -> str:
    return os.environ.get("TRAINYARD_CLUSTER", "").strip().lower()


def home() -> Path:
    return Path(os.environ.get("TRAINYARD_HOME") or Path.home() / ".trainyard")


def _folder() -> Path:
    own = home()
    kind = _kind()
    if kind in ("", "embedded", "box"):
        return own / "joined" if (own / "joined/box-joined/joined.json").exists() else own
    if kind != "compose":
        sentence = f"TRAINYARD_CLUSTER must be embedded, box or compose, not {kind}."
        raise TrainyardError("INVALID_REQUEST", sentence)
    named = os.environ.get("TRAINYARD_COMPOSE_DIR")
    around = [place / "infra" / "compose" for place in (Path.cwd(), *Path.cwd().parents)]
    secrets = [folder / "secrets" for folder in ([Path(named)] if named else around)]
    return next((place for place in secrets if (place / "cluster.json").exists()), own / "compose")


def check_owner(address: str, token_file: Path, sockets: Path = Path("/proc/net")) -> None:
    """Keeps the token from another user who has taken the master's port. Only Linux tells."""
    if _is_windows():
        return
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
            " token; restart your cluster with `trainyard down` and `trainyard start`.",
        )
