"""A process group of `torch.distributed` that reduces and gathers at the hub."""

from __future__ import annotations

import ctypes
from collections.abc import Callable, Iterable, Sequence
from typing import Any

import torch
import torch.distributed as dist
from torch import Tensor
from torch._C._distributed_c10d import _create_work_from_future

from . import link
from .link import Transfer

BACKEND = "trainyard"
# How many pieces may be on their way. A rank can send to many others at once.
_WINDOW = 16
_WINDOW_OF_PAIR = 4
# The hub knows these by their places, after 0 for gathering.
_OPERATIONS = ("SUM", "PRODUCT", "MIN", "MAX", "BAND", "BOR", "BXOR")
_KINDS = ("float32", "float64", "float16", "bfloat16", "int8", "uint8", "int16", "int32", "int64")
_FOR_BOOL = {"SUM": "BOR", "PRODUCT": "BAND"}


def create(options: Any, _of_backend: Any) -> HubGroup:
    ranks = list(options.global_ranks_in_group) or list(range(options.group_size))
    link.allow(options.timeout)
    return HubGroup(options.group_id, ranks, options.group_rank)


class _Call:
    """One collective call of one rank, which becomes one or more transfers."""

    def __init__(self, name: str, ranks: Sequence[int], me: int) -> None:
        self.transfers: list[Transfer] = []
        self._name = name
        self._ranks = ranks
        self._me = me
        self._everyone = range(len(ranks))
        self._afterwards: list[Callable[[], Any]] = []

    def reduce(self, source: Tensor, target: Tensor | None, op: Any, to: int | None = None) -> None:
        """`to` is the only rank that gets the result."""
        averages = op == dist.ReduceOp.AVG
        operation, kind = _codes(dist.ReduceOp.SUM if averages else op, source.dtype)
        self._add(source, self._everyone, to, source, [] if target is None else [target])
        self.transfers[-1].operation, self.transfers[-1].kind = operation, kind
        if averages and target is not None:
            self._afterwards.append(lambda: target.div_(len(self._ranks)))

    def gather(self, source: Tensor, targets: Sequence[Tensor], to: int | None = None) -> None:
        """The hub sends the parts of the others in the order of their ranks in the world."""
        others = sorted(
            (it for it in self._everyone if it != self._me), key=self._ranks.__getitem__
        )
        self._add(source, self._everyone, to, source, [targets[it] for it in others if targets])
        self.transfers[-1].piece //= len(self._ranks)
        if targets:
            self._afterwards.append(
                lambda: targets[self._me].copy_(source.view_as(targets[self._me]))
            )

    def broadcast(self, tensor: Tensor, root: int) -> None:
        source, targets = (tensor, []) if self._me == root else (None, [tensor])
        self._add(tensor, self._everyone, None, source, targets, f" from {self._ranks[root]}")

    def hand(
        self, sender: int, receiver: int, source: Tensor | None, target: Tensor | None
    ) -> None:
        """Does nothing in the other ranks."""
        pair = (sender, receiver)
        if self._me == sender == receiver and source is not None and target is not None:
            self._afterwards.append(lambda: target.copy_(source.view_as(target)))
        elif self._me == sender and source is not None:
            self._add(source, pair, receiver, source, [])
        elif self._me == receiver and target is not None:
            self._add(target, pair, receiver, None, [target])

    def _add(
        self,
        like: Tensor,
        members: Iterable[int],
        reader: int | None,
        source: Tensor | None,
        targets: Sequence[Tensor],
        origin: str = "",
    ) -> None:
        what = f"{self._name} of {like.numel()} {_name_of(like.dtype)}{origin}"
        size = like.numel() * like.element_size()
        everyone = self._bits(members)
        readers = everyone if reader is None else self._bits([reader])
        given = None if source is None else _bytes(_plain(source))
        wanted = [self._landing(it, size) for it in targets]
        self.transfers.append(Transfer(what, everyone, readers, size, given, wanted))

    def _bits(self, places: Iterable[int]) -> int:
        return sum(1 << self._ranks[it] for it in places)

    def _landing(self, target: Tensor, size: int) -> memoryview:
        if target.numel() * target.element_size() != size:
            raise ValueError(f"The tensors of {self._name} must have the same size.")
        if target.is_cpu and not target.is_sparse and target.is_contiguous():
            return _bytes(target)
        plain = torch.empty(target.shape, dtype=target.dtype, device="cpu")
        if target.is_sparse:
            self._afterwards.append(lambda: target.copy_(plain.to_sparse(target.sparse_dim())))
        else:
            self._afterwards.append(lambda: target.copy_(plain))
        return _bytes(plain)

    def start(self, channel: str, window: int, result: list[Tensor]) -> Any:
        future = torch.futures.Future(devices=list({it.device for it in result if it.is_cuda}))

        def done() -> None:
            # Only this mode may change both parameters and tensors that were made in it.
            with torch.inference_mode():
                for step in self._afterwards:
                    step()
            future.set_result(result)

        if self.transfers:
            link.submit(channel, window, self.transfers, done)
        else:
            done()
        return _create_work_from_future(future)


class HubGroup(dist.ProcessGroup):  # type: ignore[misc]
    """PyTorch calls these methods by name, also from native code. The names vary by version."""

    def __init__(self, name: str, ranks: list[int], me: int) -> None:
        super().__init__(me, len(ranks))
        self._name = name
        self._ranks = ranks
        self._me = me

    def getBackendName(self) -> str:  # noqa: N802
        return BACKEND

    @property
    def group_name(self) -> str:
        return self._name

    def _call(self, name: str) -> _Call:
        return _Call(name, self._ranks, self._me)

    def _start(self, call: _Call, result: Iterable[Tensor]) -> Any:
        return call.start(self._name, _WINDOW, list(result))

    def allreduce(self, tensors: list[Tensor] | Tensor, opts: Any = None) -> Any:
        call, listed = self._call("all_reduce"), _listed(tensors)
        for tensor in listed:
            call.reduce(tensor, tensor, _op_of(opts))
        return self._start(call, listed)

    def reduce(self, tensors: list[Tensor], opts: Any) -> Any:
        call, target = self._call("reduce"), tensors[0] if self._me == opts.rootRank else None
        call.reduce(tensors[0], target, opts.reduceOp, opts.rootRank)
        return self._start(call, tensors)

    def reduce_scatter(self, outputs: list[Tensor], inputs: Any, opts: Any = None) -> Any:
        call = self._call("reduce_scatter")
        for output, parts in zip(outputs, inputs, strict=True):
            for rank, part in enumerate(parts):
                call.reduce(part, output if rank == self._me else None, _op_of(opts), rank)
        return self._start(call, outputs)

    def reduce_scatter_single_coalesced(self, outputs: Any, inputs: Any, opts: Any = None) -> Any:
        return self.reduce_scatter(outputs, [self._parts(it.contiguous()) for it in inputs], opts)

    def reduce_scatter_single(self, output: Tensor, whole: Tensor, opts: Any = None) -> Any:
        return self.reduce_scatter_single_coalesced([output], [whole], opts)

    def broadcast(self, tensors: list[Tensor], opts: Any) -> Any:
        call = self._call("broadcast")
        call.broadcast(tensors[0], opts.rootRank)
        return self._start(call, tensors)

    def barrier(self, opts: Any = None) -> Any:
        transfer = Transfer("barrier", sum(1 << it for it in self._ranks), 0, 0, None, [])
        call = self._call("barrier")
        call.transfers.append(transfer)
        return self._start(call, [])

    def monitored_barrier(self, *_: Any, **_options: Any) -> None:
        """The hub names a missing rank for every call."""
        self.barrier().wait()

    def allgather(self, outputs: Any, inputs: list[Tensor], opts: Any = None) -> Any:
        call = self._call("all_gather")
        for targets, source in zip(outputs, inputs, strict=True):
            call.gather(source, targets)
        return self._start(call, (it for targets in outputs for it in targets))

    def all_gather_single_coalesced(self, outputs: Any, inputs: Any, opts: Any = None) -> Any:
        return self.allgather([self._parts(it) for it in outputs], inputs)

    def all_gather_single(self, output: Tensor, source: Tensor, opts: Any = None) -> Any:
        return self.all_gather_single_coalesced([output], [source])

    def gather(self, outputs: Any, inputs: list[Tensor], opts: Any) -> Any:
        call, targets = self._call("gather"), outputs[0] if self._me == opts.rootRank else []
        call.gather(inputs[0], targets, opts.rootRank)
        return self._start(call, targets)

    def scatter(self, outputs: list[Tensor], inputs: Any, opts: Any) -> Any:
        call, root = self._call("scatter"), opts.rootRank
        for rank in range(len(self._ranks)):
            call.hand(root, rank, inputs[0][rank] if self._me == root else None, outputs[0])
        return self._start(call, outputs)

    def alltoall(self, outputs: Any, inputs: Any, opts: Any = None) -> Any:
        call = self._call("all_to_all")
        for sender, target in enumerate(outputs):
            for receiver, source in enumerate(inputs):
                call.hand(sender, receiver, source, target)
        return self._start(call, outputs)

    def all_to_all_single(
        self, output: Tensor, whole: Tensor, output_sizes: Any, sizes: Any, opts: Any = None
    ) -> Any:
        outputs = output.split(output_sizes) if output_sizes else self._parts(output)
        return self.alltoall(outputs, whole.split(sizes) if sizes else self._parts(whole))

    def send(self, tensors: list[Tensor], receiver: int, tag: int = 0) -> Any:
        return self._hand(self._me, receiver, tag, tensors)

    def recv(self, tensors: list[Tensor], sender: int, tag: int = 0) -> Any:
        return self._hand(sender, self._me, tag, tensors)

    def recv_anysource(self, *_: Any) -> Any:
        raise NotImplementedError("With --workers, recv needs the rank of its sender.")

    def _hand(self, sender: int, receiver: int, tag: int, tensors: list[Tensor]) -> Any:
        call = self._call("send")
        call.hand(sender, receiver, tensors[0], tensors[0])
        return call.start(f"{self._name} {sender} {receiver} {tag}", _WINDOW_OF_PAIR, tensors)

    def _parts(self, whole: Tensor) -> Sequence[Tensor]:
        return list(whole.detach().view(len(self._ranks), whole.numel() // len(self._ranks)))

    allreduce_coalesced = allreduce
    allgather_into_tensor_coalesced = all_gather_single_coalesced
    reduce_scatter_tensor_coalesced = reduce_scatter_single_coalesced
    alltoall_base = all_to_all_single
    _allgather_base = all_gather_single
    _reduce_scatter_base = reduce_scatter_single


def _listed(tensors: list[Tensor] | Tensor) -> list[Tensor]:
    return [tensors] if isinstance(tensors, Tensor) else tensors


def _op_of(opts: Any) -> Any:
    return dist.ReduceOp.SUM if opts is None else getattr(opts, "reduceOp", opts)


def _name_of(dtype: Any) -> str:
    return str(dtype).removeprefix("torch.")


def _codes(op: Any, dtype: Any) -> tuple[int, int]:
    operation = next((it for it in _OPERATIONS if op == getattr(dist.ReduceOp, it)), "")
    kind = _name_of(dtype)
    if kind == "bool":
        operation, kind = _FOR_BOOL.get(operation, operation), "uint8"
    if not operation or kind not in _KINDS:
        raise NotImplementedError(f"With --workers, {kind} cannot be reduced in this way.")
    return _OPERATIONS.index(operation) + 1, _KINDS.index(kind)


def _plain(tensor: Tensor) -> Tensor:
    detached = tensor.detach()
    return (detached.to_dense() if tensor.is_sparse else detached).cpu().contiguous()


def _bytes(tensor: Tensor) -> memoryview:
    """Shares the memory of the tensor, and keeps it alive. NumPy may not be installed."""
    array: Any = (ctypes.c_ubyte * (tensor.numel() * tensor.element_size())).from_address(
        tensor.data_ptr()
    )
    array.tensor = tensor
    return memoryview(array).cast("B")
