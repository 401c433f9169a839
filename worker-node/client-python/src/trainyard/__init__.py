"""Train models on a Trainyard cluster, and predict with them.

>>> model = trainyard.connect().train(frame, label="price")
>>> model.predict(new_rows)
"""

from .cluster import Cluster, connect
from .errors import DataWarning, RunFailedError, TrainyardError
from .estimate import Estimate
from .explanation import Explanation
from .model import Model
from .network import Network
from .run import Run
from .search import Conclusion, Search

__all__ = [
    "Cluster",
    "Conclusion",
    "DataWarning",
    "Estimate",
    "Explanation",
    "Model",
    "Network",
    "Run",
    "RunFailedError",
    "Search",
    "TrainyardError",
    "connect",
]
