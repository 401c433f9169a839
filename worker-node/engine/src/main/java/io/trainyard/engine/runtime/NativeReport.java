package io.trainyard.engine.runtime;

import java.util.List;

/**
 * The state of this process's native libraries, which {@code doctor} reads as JSON.
 *
 * @param mathsThreads the number of threads that ND4J and BLAS use
 * @param blas the vendor of the BLAS library
 * @param blasCore the processor type forced by OPENBLAS_CORETYPE, or "chosen by OpenBLAS"
 * @param simd whether networks compute with Java's Vector API instead of DL4J's slower layers
 * @param warnings one sentence for each setting that makes this process slow
 */
public record NativeReport(
    int mathsThreads, String blas, String blasCore, boolean simd, List<String> warnings) {
  public NativeReport {
    warnings = List.copyOf(warnings);
  }
}
