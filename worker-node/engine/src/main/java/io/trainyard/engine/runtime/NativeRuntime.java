package io.trainyard.engine.runtime;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.simd.SimdAvailability;
import io.trainyard.simd.SimdWarmUp;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.nd4j.linalg.factory.Nd4j;

/**
 * Loads and checks the native libraries of a process that trains or predicts. Thread-safe. The
 * libraries read these settings when the process starts, so whatever starts the process must set
 * them:
 *
 * <ul>
 *   <li>environment variable {@code OMP_NUM_THREADS=1}: with more, the native threads busy-wait for
 *       each other and small networks train more slowly; more workers scale better than more
 *       threads;
 *   <li>{@code -Dorg.bytedeco.javacpp.maxbytes=2g}: native memory for arrays, by default as much as
 *       the heap;
 *   <li>{@code -Dorg.bytedeco.javacpp.maxphysicalbytes=0}: otherwise the whole process is limited
 *       to twice the heap, and the garbage collector runs again and again near that limit;
 *   <li>{@code -Dorg.bytedeco.javacpp.cachedir=...}: the folder to which the native libraries are
 *       unpacked once; it must be permanent and allow execution. The default is {@code
 *       ~/.javacpp/cache};
 *   <li>{@code --add-modules=jdk.incubator.vector}: without it, networks compute with DL4J's slower
 *       layers. Package {@code io.trainyard.simd} names further flags.
 * </ul>
 */
public final class NativeRuntime {
  private static final String THREADS_VARIABLE = "OMP_NUM_THREADS";
  private static final String CORE_VARIABLE = "OPENBLAS_CORETYPE";
  private static final int WARM_UP_STEPS = 3;

  private final Map<String, String> environment;

  public NativeRuntime(Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
  }

  /**
   * Loads the native libraries if necessary and describes them.
   *
   * @throws NativesMissingException if they cannot be loaded
   */
  public NativeReport report() {
    try {
      Properties nd4j = Nd4j.getExecutioner().getEnvironmentInformation();
      return new NativeReport(
          Nd4j.getEnvironment().maxMasterThreads(),
          String.valueOf(nd4j.get("blas.vendor")),
          environment.getOrDefault(CORE_VARIABLE, "chosen by OpenBLAS"),
          SimdAvailability.isAvailable(),
          warnings());
    } catch (LinkageError e) {
      throw new NativesMissingException(e);
    }
  }

  /**
   * Loads the native libraries and trains an MLP, so that the JVM compiles the layers that all
   * networks have before the first run.
   *
   * @throws NativesMissingException if the native libraries cannot be loaded
   */
  public NativeReport warmUp() {
    NativeReport report = report();
    trainSmallMlp();
    return report;
  }

  /**
   * Lets the JVM compile the fast path. This needs no native libraries, so a run may start
   * meanwhile.
   */
  public static void warmUpLayers() {
    if (SimdAvailability.isAvailable()) {
      SimdWarmUp.run();
    }
  }

  private static void trainSmallMlp() {
    Hyperparameters defaults = Hyperparameters.defaultsOf(ModelType.MLP);
    ItemShape shape = ItemShape.of(28, 28);
    Network network =
        Network.initialise(NetworkLayout.of(ModelType.MLP, shape, 10, defaults), defaults);
    Batch batch = network.newBatch(32);
    while (!batch.isFull()) {
      batch.add(new byte[shape.size()]);
    }
    for (int i = 0; i < WARM_UP_STEPS; i++) {
      network.trainStep(batch);
    }
    var _ = network.finish(network.measure(batch));
    network.predict(batch);
    network.release();
  }

  private List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (!environment.containsKey(THREADS_VARIABLE)) {
      warnings.add(THREADS_VARIABLE + " is not set; workers train fastest with 1.");
    }
    if (!SimdAvailability.isAvailable()) {
      warnings.add(
          "This JVM or processor has no fast vectors; networks train several times more slowly.");
    }
    if (!"0".equals(System.getProperty("org.bytedeco.javacpp.maxphysicalbytes"))) {
      warnings.add(
          "org.bytedeco.javacpp.maxphysicalbytes is not 0; training may stall near this limit.");
    }
    return warnings;
  }
}
