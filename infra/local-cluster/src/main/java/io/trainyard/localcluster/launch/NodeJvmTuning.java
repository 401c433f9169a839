package io.trainyard.localcluster.launch;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * JVM flags and environment variables for nodes. The native libraries start no threads of their
 * own, because a node divides the work among its threads itself.
 *
 * @param cpuFlags the features of the processor, as Linux names them; empty if unknown
 */
public record NodeJvmTuning(Set<String> cpuFlags) {
  /**
   * All these features must be there before a core type is forced. OpenBLAS does not check a forced
   * core type, and the process would die of SIGILL.
   */
  private static final Set<String> SKYLAKE_X =
      Set.of("avx512f", "avx512bw", "avx512dq", "avx512cd", "avx512vl");

  /**
   * The largest dataset that a worker holds: 2/5 of its smallest heap. It must not grow with the
   * heap, because a streamed dataset is shuffled differently, and the threads would change a model.
   */
  static final long HELD_BYTES = 259_496_344;

  /** The heap of a worker with up to two threads. */
  private static final int HEAP_MIB = 640;

  private static final int HEAP_MIB_PER_THREAD = 28;
  private static final int LARGEST_HEAP_MIB = 2560;

  private static final Path CPU_INFO = Path.of("/proc/cpuinfo");

  public static NodeJvmTuning forThisMachine() {
    if (!Files.isReadable(CPU_INFO)) {
      return new NodeJvmTuning(Set.of());
    }
    try (var lines = Files.lines(CPU_INFO, US_ASCII)) {
      return of(lines, System.getProperty("os.arch"));
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  /** An emulator can show the processor of another architecture, whose flags this JVM refuses. */
  static NodeJvmTuning of(Stream<String> cpuInfo, String architecture) {
    String title = architecture.equals("aarch64") ? "Features" : "flags";
    return new NodeJvmTuning(
        cpuInfo
            .filter(line -> line.startsWith(title))
            .findFirst()
            .map(line -> Set.copyOf(Arrays.asList(line.split("\\s+", -1))))
            .orElse(Set.of()));
  }

  /** Native libraries read these variables when the process starts, so they cannot be set later. */
  Map<String, String> environment() {
    Map<String, String> environment = new HashMap<>();
    environment.put("OMP_NUM_THREADS", "1");
    environment.put("OPENBLAS_NUM_THREADS", "1");
    if (cpuFlags.containsAll(SKYLAKE_X)) {
      environment.put("OPENBLAS_CORETYPE", "SkylakeX");
    }
    return environment;
  }

  /** Only the limit of the heap grows with the threads, so an idle worker takes no more memory. */
  public static long workerHeapBytes(ThreadLimit limit) {
    int heap = HEAP_MIB + HEAP_MIB_PER_THREAD * Math.max(0, limit.threads() - 2);
    return (long) Math.min(heap, LARGEST_HEAP_MIB) << 20;
  }

  public List<String> workerFlags(Path natives, ThreadLimit limit) {
    return flags(
        natives,
        // A dataset is in arrays of 5 MB. Allocated in the young generation, they would all be
        // copied to the old one, and each loading would cause a full garbage collection that delays
        // all reads. The networks that workers exchange are smaller and short-lived.
        "-XX:PretenureSizeThreshold=4500k",
        "-XX:NewSize=43m",
        "-Xms256m",
        "-Xmx" + (workerHeapBytes(limit) >> 20) + "m",
        "-Dorg.bytedeco.javacpp.maxbytes=1536m");
  }

  /** The master predicts with models but does not train them. */
  List<String> masterFlags(Path natives) {
    return flags(
        natives,
        // It decodes images and must not need a display for that.
        "-Djava.awt.headless=true",
        "-Xms96m",
        "-Xmx384m",
        "-Dorg.bytedeco.javacpp.maxbytes=512m");
  }

  private List<String> flags(Path natives, String... ofRole) {
    Stream<String> common =
        Stream.of(
            // This fits a node's classes. Each increase from the default would cost a full
            // collection.
            "-XX:MetaspaceSize=96m",
            "-XX:MaxDirectMemorySize=256m",
            // The optimising compiler needs up to a second for a method, which pays only after
            // about a million calls. Vectors need it much sooner: see package io.trainyard.simd.
            "-XX:Tier4InvocationThreshold=1000000",
            "-XX:Tier4CompileThreshold=2000000",
            // This is far above the others, or each method with a loop would be compiled twice.
            "-XX:Tier4BackEdgeThreshold=10000000",
            // Checks these thresholds less often, because each check tries all the patterns below.
            "-XX:Tier3InvokeNotifyFreqLog=13",
            "-XX:Tier3BackedgeNotifyFreqLog=19",
            // With these thresholds, the JVM would not yet trust the types that it has seen in the
            // Vector API when it compiles the layers, and they would stay half as fast.
            "-XX:ProfileMaturityPercentage=0",
            "-XX:CompileCommand=quiet",
            // Optimising pays off early for a training step, for photos and for the hashes of
            // blobs.
            "-XX:CompileCommand=CompileThresholdScaling,io.trainyard.engine.*::*,0.1",
            "-XX:CompileCommand=CompileThresholdScaling,io.trainyard.data.item.*::*,0.1",
            "-XX:CompileCommand=CompileThresholdScaling,io.trainyard.data.picture.*::*,0.1",
            "-XX:CompileCommand=CompileThresholdScaling,sun.security.provider.*::*,0.02",
            // Only optimised code decrypts a download with the processor's AES instructions.
            "-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.*::*,0.002",
            "-XX:CompileCommand=CompileThresholdScaling,io.trainyard.simd.*::*,0.001",
            "-XX:CompileCommand=BackgroundCompilation,io.trainyard.simd.*::*,false",
            "-XX:CompileCommand=dontinline,io.trainyard.simd.*::*",
            // Otherwise, a step would wait while the whole pool is compiled into its caller.
            "-XX:CompileCommand=dontinline,io.trainyard.data.threads.ComputeThreads::*",
            "--add-modules=jdk.incubator.vector",
            // See docs/decisions/0021-one-fast-path.md.
            "-Djdk.incubator.vector.VECTOR_ACCESS_OOB_CHECK=0",
            "-Dorg.bytedeco.javacpp.maxphysicalbytes=0",
            "-Dorg.bytedeco.javacpp.cachedir=" + natives);
    // On the first Xeons with AVX-512, the JVM would use vectors of half the width.
    Stream<String> ofProcessor =
        Stream.of("-XX:UseAVX=3").filter(flag -> cpuFlags.containsAll(SKYLAKE_X));
    // With ARM's SVE, Java 17 compiled no comparisons and blends of vectors. With NEON, it did.
    // Java 25 was not measured.
    Stream<String> ofArm = Stream.of("-XX:UseSVE=0").filter(flag -> cpuFlags.contains("sve"));
    return Stream.of(Stream.of(ofRole), common, ofProcessor, ofArm)
        .flatMap(flags -> flags)
        .toList();
  }
}
