"""Finds out how a script ends."""

from __future__ import annotations

import atexit
import ctypes
import gc
import os
import signal
import sys
import threading
import traceback
from collections.abc import Callable
from types import FrameType, TracebackType
from typing import Any

from . import values
from .values import Json

Finish = Callable[[Json, float], None]
"""Ends a run, within so many seconds."""

_REASON_LENGTH = 2000
# Whoever sends SIGTERM soon sends SIGKILL.
_TERMINATION_SECONDS = 5
_TERMINATED = {"state": "FAILED", "reason": "The script was stopped by SIGTERM.", "exitCode": 143}

_open: list[Finish] = []
_hooked = False


def of(error: BaseException | None) -> Json:
    if error is None:
        return {"state": "SUCCEEDED"}
    if isinstance(error, KeyboardInterrupt) or _answers_interrupt(error):
        return {"state": "CANCELLED"}
    # With this SystemExit, Lightning answers SIGTERM, and exits with 0.
    if type(error).__name__ == "SIGTERMException":
        return _TERMINATED | {"exitCode": None}
    if not isinstance(error, SystemExit):
        reason = traceback.format_exception_only(error)
        # A syntax error begins with the indented lines of its source.
        line = next(line for line in reason if not line.startswith(" "))
        return {"state": "FAILED", "reason": values.text(" ".join(line.split()), _REASON_LENGTH)}
    if error.code is None or isinstance(error.code, int):
        code = int(error.code or 0)
        # Windows has unsigned codes, and the master has signed ones.
        signed = (code + 2**31) % 2**32 - 2**31
        return {"state": "FAILED" if code else "SUCCEEDED", "exitCode": signed}
    return {"state": "FAILED", "reason": values.text(error.code, _REASON_LENGTH), "exitCode": 1}


def _answers_interrupt(error: BaseException) -> bool:
    """Lightning and Click catch the KeyboardInterrupt, and then exit with 1."""
    cause = error.__context__ if isinstance(error, SystemExit) else None
    while cause is not None and not isinstance(cause, KeyboardInterrupt):
        cause = cause.__context__
    return cause is not None


def add(finish: Finish) -> None:
    """Has `finish` called when Python exits."""
    global _hooked
    _open.append(finish)
    if not _hooked:
        _hooked = True
        _ExitHooks()


def catch_termination() -> None:
    """Also finishes the runs at SIGTERM, unless the script handles that signal."""
    if _is_main_thread() and signal.getsignal(signal.SIGTERM) == signal.SIG_DFL:
        signal.signal(signal.SIGTERM, _terminate)


def remove(finish: Finish) -> None:
    if finish in _open:
        _open.remove(finish)
    _restore_signal()


def _restore_signal() -> None:
    if not _open and _is_main_thread() and signal.getsignal(signal.SIGTERM) is _terminate:
        signal.signal(signal.SIGTERM, signal.SIG_DFL)


def _is_main_thread() -> bool:
    return threading.current_thread() is threading.main_thread()


def _terminate(number: int, _frame: FrameType | None) -> None:
    # Lightning's handler calls the one that it has replaced, and then ends the script itself.
    if signal.getsignal(number) is _terminate:
        signal.signal(number, signal.SIG_DFL)
        for finish in list(_open):
            finish(_TERMINATED, _TERMINATION_SECONDS)
        signal.raise_signal(number)


class _ExitHooks:
    """Python tells `atexit` nothing about the reason, and `excepthook` nothing of SystemExit."""

    def __init__(self) -> None:
        self._end = of(None)
        self._show, sys.excepthook = sys.excepthook, self._uncaught
        self._observe_exit_code()
        atexit.register(self._finish)
        if hasattr(os, "register_at_fork"):
            os.register_at_fork(after_in_child=self._forget)

    def _uncaught(
        self, kind: type[BaseException], error: BaseException, trace: TracebackType | None
    ) -> None:
        # The interactive prompt goes on after an exception.
        self._end = of(None if hasattr(sys, "ps1") else error)
        self._show(kind, error, trace)

    def _observe_exit_code(self) -> None:
        """To exit, the interpreter reads the attribute `code` when no Python frame is left.

        Only a trace function would see that exception, too, and it would slow down the script.
        """
        slot = vars(SystemExit)["code"]

        def code(error: SystemExit) -> Any:
            caller = sys._getframe().f_back
            # The copy of this module that `trainyard run` loads can have wrapped this property.
            if caller is None or (caller.f_back is None and caller.f_code.co_name == "code"):
                self._end = of(error)
            return slot.__get__(error)

        (attributes,) = gc.get_referents(vars(SystemExit))
        attributes["code"] = property(code, slot.__set__, slot.__delete__)
        ctypes.pythonapi.PyType_Modified(ctypes.py_object(SystemExit))

    def _finish(self) -> None:
        # The newest comes first, and may begin a run that must be finished, too.
        while _open:
            _open.pop()(self._end, float("inf"))

    def _forget(self) -> None:
        _open.clear()
        _restore_signal()
