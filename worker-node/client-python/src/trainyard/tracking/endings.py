"""Finds out how a script ends."""

import atexit
import dis
import os
import signal
import sys
import threading
import traceback
from collections.abc import Callable
from types import FrameType, TracebackType
from typing import Any, NoReturn

from ..rest import Json
from . import values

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
    if isinstance(error, KeyboardInterrupt):
        return {"state": "CANCELLED"}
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


def add(finish: Finish) -> None:
    """Has `finish` called when the process ends."""
    global _hooked
    _open.append(finish)
    if not _hooked:
        _hooked = True
        _ExitHooks()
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
    """Python tells `atexit` nothing about the reason, and `excepthook` nothing of `sys.exit`."""

    def __init__(self) -> None:
        self._error: BaseException | None = None
        self._exit_call: tuple[Any, FrameType] | None = None
        self._show, sys.excepthook = sys.excepthook, self._uncaught
        self._leave, sys.exit = sys.exit, self._exit
        atexit.register(self._finish)
        if hasattr(os, "register_at_fork"):
            os.register_at_fork(after_in_child=self._forget)

    def _uncaught(
        self, kind: type[BaseException], error: BaseException, trace: TracebackType | None
    ) -> None:
        # The interactive prompt goes on after an exception.
        self._error = None if hasattr(sys, "ps1") else error
        self._show(kind, error, trace)

    def _exit(self, code: Any = None, /) -> NoReturn:
        if _is_main_thread():
            *_, (outermost, _line) = traceback.walk_stack(sys._getframe())
            self._exit_call = code, outermost
        self._leave(code)

    def _finish(self) -> None:
        if self._error is None and self._exit_call:
            code, frame = self._exit_call
            # A script that has reached its last line has caught the SystemExit.
            if not dis.opname[frame.f_code.co_code[frame.f_lasti]].startswith("RETURN"):
                self._error = SystemExit(code)
        for finish in list(_open):
            finish(of(self._error), float("inf"))

    def _forget(self) -> None:
        _open.clear()
        _restore_signal()
