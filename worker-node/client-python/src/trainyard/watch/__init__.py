"""What `run.watch` measures. Only this package imports PyTorch."""

from .watcher import Watcher

__all__ = ["Watcher"]
