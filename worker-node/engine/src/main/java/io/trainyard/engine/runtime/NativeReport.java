package io.trainyard.engine.runtime;

import java.util.List;

/**
 * The native maths libraries of this process.
 *
 * @param mathsThreads number of threads that ND4J and BLAS use
 * @param blas vendor of the BLAS library
 * @param blasCore the processor type forced by OPENBLAS_CORETYPE, or "chosen by OpenBLAS"
 * @param simd whether networks compute with Java's Vector API instead of DL4J's slower layers
 * @param warnings settings that make this process slow, one sentence each
 */
public record NativeReport(
    int mathsThreads, String blas, String blasCore, boolean simd, List<String> warnings) {
  public NativeReport {
    warnings = List.copyOf(warnings);
  }
}
