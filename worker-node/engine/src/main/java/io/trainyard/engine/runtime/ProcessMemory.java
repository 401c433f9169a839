package io.trainyard.engine.runtime;

import org.bytedeco.javacpp.Pointer;

/** Measures the physical memory of this process, including that of the native libraries. */
public final class ProcessMemory {
  private ProcessMemory() {}

  /** Returns 0 if the operating system does not report it. */
  public static long bytes() {
    return Pointer.physicalBytes();
  }
}
