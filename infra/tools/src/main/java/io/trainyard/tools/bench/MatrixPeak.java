package io.trainyard.tools.bench;

/** The most that PyTorch reaches on this computer in a product of large float32 matrices. */
record MatrixPeak(double oneThreadGflops, double allThreadsGflops) {
  /** The share of the whole computer's peak. */
  double share(double flopPerSecond) {
    // Small machines and busy ones may measure less with all threads than with one.
    double mostGflops = Math.max(oneThreadGflops, allThreadsGflops);
    return flopPerSecond / 1e9 / mostGflops;
  }
}
