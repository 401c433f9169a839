"""Train models on a Trainyard cluster, and predict with them.

>>> model = trainyard.connect().train(frame, label="price")
>>> model.predict(new_rows)
"""

import importlib
import sys
from typing import TYPE_CHECKING

# A queued script gets this package on its PYTHONPATH, so pip has not checked the version.
if sys.version_info < (3, 14):  # noqa: UP036
    raise ImportError(f"trainyard needs Python 3.14 or later, and {sys.executable} is older.")

from .errors import AccessError, DataWarning, RunFailedError, TrainyardError
from .estimate import Estimate
from .person import Person
from .tracking.media import Histogram, Image
from .tracking.script_run import ScriptRun
from .tracking.start import init

if TYPE_CHECKING:
    from .cluster import Cluster, connect
    from .explanation import Explanation
    from .model import Model
    from .network import Network
    from .run import Run
    from .search import Conclusion, Search
else:
    # These modules import pandas, for which a script that only logs its metrics need not wait.
    _MODULES = {
        "Cluster": "cluster",
        "connect": "cluster",
        "Explanation": "explanation",
        "Model": "model",
        "Network": "network",
        "Run": "run",
        "Conclusion": "search",
        "Search": "search",
    }

    def __getattr__(name: str) -> object:
        if name not in _MODULES:
            raise AttributeError(f"module 'trainyard' has no attribute '{name}'")
        return getattr(importlib.import_module(f"{__name__}.{_MODULES[name]}"), name)

    def __dir__() -> list[str]:
        return [*globals(), *_MODULES]


__all__ = [
    "AccessError",
    "Cluster",
    "Conclusion",
    "DataWarning",
    "Estimate",
    "Explanation",
    "Histogram",
    "Image",
    "Model",
    "Network",
    "Person",
    "Run",
    "RunFailedError",
    "ScriptRun",
    "Search",
    "TrainyardError",
    "connect",
    "init",
]
