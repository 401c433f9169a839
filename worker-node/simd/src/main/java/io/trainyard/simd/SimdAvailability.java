package io.trainyard.simd;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;

/** Tells whether this JVM can run the classes of this package at full speed. Thread-safe. */
public final class SimdAvailability {
  /**
   * Other vector widths are refused, because they are not tested, and in production the JVM does
   * not check vector bounds.
   */
  private static final boolean AVAILABLE =
      hasVectorApi() && compilesVectors() && List.of(4, 8, 16).contains(VectorWidth.LANES);

  private SimdAvailability() {}

  /** If this is false, no other class of this package may be used. */
  public static boolean isAvailable() {
    return AVAILABLE;
  }

  private static boolean hasVectorApi() {
    return ModuleLayer.boot().findModule("jdk.incubator.vector").isPresent();
  }

  /** Without the optimising compiler or fused multiply-add, vectors are a hundred times slower. */
  private static boolean compilesVectors() {
    HotSpotDiagnosticMXBean jvm =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    return jvm != null
        && jvm.getVMOption("UseFMA").getValue().equals("true")
        && jvm.getVMOption("TieredStopAtLevel").getValue().equals("4");
  }
}
