"""Train models on a Trainyard cluster, and predict with them.

>>> model = trainyard.connect().train(frame, label="price")
>>> model.predict(new_rows)
"""

import sys

# A queued script gets this package on its PYTHONPATH, so pip has not checked the version.
if sys.version_info < (3, 14):  # noqa: UP036
    raise ImportError(f"trainyard needs Python 3.14 or later, and {sys.executable} is older.")

from .cluster import Cluster, connect
from .errors import AccessError, DataWarning, RunFailedError, TrainyardError
from .estimate import Estimate
from .explanation import Explanation
from .model import Model
from .network import Network
from .person import Person
from .run import Run
from .search import Conclusion, Search
from .tracking.media import Histogram, Image
from .tracking.script_run import ScriptRun
from .tracking.start import init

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
