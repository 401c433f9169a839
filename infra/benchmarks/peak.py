"""Measures the most that this computer reaches in a product of float32 matrices."""

from time import perf_counter

import torch

SIZES = (512, 1024, 2048)
SECONDS_PER_SIZE = 0.4
MIN_PRODUCTS = 3


def peak_gflops(threads: int) -> float:
    """The speed of the fastest product. The best size depends on the caches and the threads."""
    torch.set_num_threads(threads)
    return max(2 * size**3 / _shortest_seconds(size) for size in SIZES) / 1e9


def _shortest_seconds(size: int) -> float:
    left, right, product = (torch.rand(size, size) for _ in range(3))
    times: list[float] = []
    while len(times) < MIN_PRODUCTS or sum(times) < SECONDS_PER_SIZE:
        start = perf_counter()
        torch.mm(left, right, out=product)
        times.append(perf_counter() - start)
    return min(times)
