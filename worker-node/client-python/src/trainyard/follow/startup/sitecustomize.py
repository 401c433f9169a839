"""Python imports this at its start, because `trainyard run` puts its folder on PYTHONPATH."""

import importlib
import importlib.util
import os
import sys
import types

_FOLDER = os.path.dirname(os.path.abspath(__file__))


def _install() -> None:
    # The package's own __init__ would import pandas and httpx.
    package = sys.modules["_trainyard"] = types.ModuleType("_trainyard")
    package.__path__ = [os.path.dirname(os.path.dirname(_FOLDER))]
    if os.environ.get("TRAINYARD_FOLLOW") != "0":
        importlib.import_module("_trainyard.follow").install()
    if os.environ.get("TRAINYARD_RANKS"):
        importlib.import_module("_trainyard.ranks").install()


def _run_hidden_module() -> None:
    """The system, conda or the user can have a sitecustomize, too."""
    sys.path[:] = [entry for entry in sys.path if os.path.abspath(entry) != _FOLDER]
    own = sys.modules.pop(__name__)
    if importlib.util.find_spec(__name__):
        importlib.import_module(__name__)
    else:
        sys.modules[__name__] = own


if os.environ.get("TRAINYARD_RUN_URL") and "_trainyard" not in sys.modules:
    if sys.version_info >= (3, 10):  # noqa: UP036
        _install()
    elif os.environ.get("TRAINYARD_FOLLOW") != "0":
        sys.stderr.write("Trainyard: Curves are only found in Python 3.10 or later.\n")
_run_hidden_module()
