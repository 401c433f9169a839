"""Finds the model that an optimizer trains."""

from __future__ import annotations

import gc
from collections.abc import Iterable
from typing import Any

from torch import nn

_INNER = ("module", "_orig_mod")


def parameters_of(optimizers: Iterable[Any]) -> set[int]:
    groups = (group for optimizer in optimizers for group in optimizer.param_groups)
    return {id(parameter) for group in groups for parameter in group["params"]}


def owners(optimizers: list[Any], known: Iterable[nn.Module]) -> list[nn.Module]:
    """The fewest outermost modules that have the optimizers' parameters.

    Hooks on calls would miss a model that is called through a method, as in Lightning.
    """
    groups = (group for optimizer in optimizers for group in optimizer.param_groups)
    parameters = {
        id(it) for group in groups for it in group["params"] if isinstance(it, nn.Parameter)
    }
    modules = list(known)
    # The search takes a tenth of a second, and some scripts create an optimizer for each batch.
    if parameters.difference(*map(held_by, modules)):
        modules = _all_modules()
    inner = {id(child) for module in modules for child in module._modules.values()}
    roots = [(it, held_by(it)) for it in modules if id(it) not in inner]
    found, rest = [], set(parameters)
    while candidates := [(it, held) for it, held in roots if held & rest]:
        # A wrapper for averaged weights or for a loss can have the model and more.
        best, held = max(candidates, key=lambda it: (len(it[1] & rest), -len(it[1])))
        found.append(_unwrapped(best))
        rest -= held
    return found


def held_by(module: nn.Module) -> set[int]:
    return {id(parameter) for parameter in module.parameters()}


def name_of(roots: list[nn.Module], parameters: set[int]) -> str:
    """That of the smallest part of the model that has these parameters."""
    name = "parameters"
    parts = [(type(root).__name__, root) for root in roots]
    while part := next((it for it in parts if held_by(it[1]) >= parameters), None):
        name = part[0] if part[0].isidentifier() and part[0] not in _INNER else name
        children = list(part[1].named_children())
        # The only child with parameters, such as "layers", says less than its parent.
        parts = children if held_by(part[1]) > parameters else []
    return name


def _unwrapped(module: nn.Module) -> nn.Module:
    wrappers = (nn.parallel.DistributedDataParallel, nn.DataParallel)
    return module.module if isinstance(module, wrappers) else module


def _all_modules() -> list[nn.Module]:
    """`isinstance` would run the code of lazy proxies."""
    kinds, unvisited = set(), [nn.Module]
    while unvisited:
        kinds.add(kind := unvisited.pop())
        unvisited += type.__subclasses__(kind)
    ids = set(map(id, kinds))
    found = [it for it in gc.get_objects() if id(type(it)) in ids]
    return [it for it in found if "_modules" in vars(it)]
