"""The run of one model and its optimizers."""

from __future__ import annotations

import time
import weakref
from dataclasses import dataclass
from typing import Any

from torch import nn

from ..tracking import values
from ..tracking.script_run import ScriptRun
from . import arguments, models

_LONGEST_GAP_SECONDS = 1
_SHORTEST_GAP_SECONDS = 0.02
_SETTINGS = ("lr", "momentum", "weight_decay")


@dataclass
class Curve:
    """The steps of an optimizer, and of those that replace it. `suffix` tells several apart."""

    training: Training
    suffix: str
    step: int = 0
    stepper: int = 0
    due: float = 0

    def __post_init__(self) -> None:
        self.loss = f"auto/loss{self.suffix}"


class Training:
    """Keeps neither model nor optimizer alive, because the script may need their memory."""

    waited = 0.0
    """The seconds that the process has waited for the batches of data loaders."""

    def __init__(self, run: ScriptRun) -> None:
        self.run = run
        self.add = run._recorder.add
        self.curves: dict[str, Curve] = {}
        self.roots: weakref.WeakSet[nn.Module] = weakref.WeakSet()
        self._optimizers: weakref.WeakSet[Any] = weakref.WeakSet()
        self._clock: Curve | None = None
        self._began = time.time()
        self.first_step = run._first_automatic_step
        self._mark = (self._began, self.first_step, Training.waited)
        run._recorder.add_settings(values.settings(arguments.settings(), run._messages.say))

    def has(self, parameters: set[int]) -> bool:
        own = models.parameters_of(self._optimizers).union(*map(models.held_by, self.roots))
        return not own.isdisjoint(parameters)

    def is_alive(self) -> bool:
        return any(True for _ in self._optimizers)

    def is_cleared_by(self, owner: Any) -> bool:
        """Whether `zero_grad` of this optimizer or module discards all passes so far."""
        return self.curves.keys() == {""} and (owner in self._optimizers or owner in self.roots)

    def curve(self, name: str) -> Curve:
        return self.curves.setdefault(name, Curve(self, name and f"/{name}", self.first_step))

    def adopt(self, optimizers: list[Any], roots: list[nn.Module]) -> dict[Any, Curve]:
        """A later optimizer of the same model, as after unfreezing, continues the curve."""
        held = {it: frozenset(models.parameters_of([it])) for it in optimizers}
        names: dict[frozenset[int], str] = {}
        several = len(set(held.values())) > 1 or self.curves.keys() - {""}
        for parameters in dict.fromkeys(held.values()):
            name = models.name_of(roots, set(parameters)) if several else ""
            names[parameters] = f"{name}{len(names) + 1}" if name in names.values() else name
        self.roots.update(roots)
        self._optimizers.update(optimizers)
        for optimizer, parameters in held.items():
            weakref.finalize(optimizer, self._release).atexit = False
            self._describe(optimizer, names[parameters])
        for name in names.values():
            self.curve(name).stepper = 0
        return {it: self.curve(names[parameters]) for it, parameters in held.items()}

    def watch(self, roots: list[nn.Module]) -> None:
        named: dict[str, nn.Module] = {}
        for number, root in enumerate(roots, 1):
            name = type(root).__name__
            named[f"{name}{number}" if name in named else name] = root
        self.run._watch(roots[0] if len(roots) == 1 else nn.ModuleDict(named), None)

    def stop_watching(self) -> None:
        if self.run._watcher:
            self.run._watcher.close()

    def pace(self, curve: Curve, optimizer: Any, now: float) -> None:
        """Logs what changes slowly: up to once a second, and more often at the beginning."""
        gap = (now - self._began) / 10
        curve.due = now + min(max(gap, _SHORTEST_GAP_SECONDS), _LONGEST_GAP_SECONDS)
        rates = [it["lr"] for it in getattr(optimizer, "param_groups", ()) if it.get("lr")]
        logged = {f"auto/lr{curve.suffix}": max(map(float, rates), default=0)} if optimizer else {}
        then, step, waited = self._mark
        # Another curve takes over if the optimizer of the first one no longer steps.
        if self._clock is None or now - then > 30 * _LONGEST_GAP_SECONDS:
            step, self._clock = step if curve is self._clock else curve.step, curve
        if curve is self._clock:
            self._mark = (now, curve.step, Training.waited)
            if curve.step > step and now > then:
                logged["auto/steps_per_second"] = (curve.step - step) / (now - then)
                if Training.waited:
                    logged["auto/data_wait"] = (Training.waited - waited) / (now - then)
        self.add((curve.step, now, logged))

    def _describe(self, optimizer: Any, name: str) -> None:
        """A loop over learning rates has the same arguments for all of its trainings."""
        prefix = f"auto/{name}/" if name else "auto/"
        group = optimizer.param_groups[0]
        settings = {prefix + key: group[key] for key in _SETTINGS if group.get(key)}
        if "initial_lr" in group:
            settings[prefix + "lr"] = group["initial_lr"]
        self.run.update_config({prefix + "optimizer": type(optimizer).__name__} | settings)

    def _release(self) -> None:
        if not self.is_alive():
            self.stop_watching()
