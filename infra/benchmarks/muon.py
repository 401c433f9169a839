"""Muon as in Trainyard's Muon.java, for convolutions that batch norm follows.

torch.optim.Muon takes only matrices, and computes in bfloat16, which most CPUs emulate.
"""

import torch
from torch import Tensor

MOMENTUM = 0.8
RATE_FACTOR = 8
NEWTON_SCHULZ_STEPS = 3
A, B, C = 3.4445, -4.7750, 2.0315
EPSILON = 1e-7


class Muon:
    def __init__(self, filters: list[Tensor]) -> None:
        self._momenta = [(weights, torch.zeros_like(weights)) for weights in filters]

    @torch.no_grad()
    def step(self, learning_rate: float) -> None:
        for weights, momentum in self._momenta:
            assert weights.grad is not None
            momentum.mul_(MOMENTUM).add_(weights.grad)
            direction = weights.grad.add_(momentum, alpha=MOMENTUM).flatten(1)
            update = orthogonalize(direction).reshape(weights.shape)
            weights.mul_(len(weights) ** 0.5 / (weights.norm() + EPSILON))
            weights.sub_(update, alpha=RATE_FACTOR * learning_rate)


def orthogonalize(matrix: Tensor) -> Tensor:
    """Moves the singular values towards 1, and keeps the singular vectors."""
    if matrix.shape[0] > matrix.shape[1]:
        return orthogonalize(matrix.T).T
    result: Tensor = matrix / (matrix.norm() + EPSILON)
    for _ in range(NEWTON_SCHULZ_STEPS):
        gram = result @ result.T
        result = result.addmm(gram.addmm(gram, gram, beta=B, alpha=C), result, beta=A)
    return result
