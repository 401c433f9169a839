package io.trainyard.engine.model;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.data.item.Batch;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.dl4j.Dl4jModel;
import io.trainyard.engine.network.NetworkDescription;
import io.trainyard.engine.probe.LayerProbe;
import io.trainyard.engine.probe.ProbeSize;
import io.trainyard.engine.targets.Target;
import io.trainyard.engine.vectors.SharedThreads;
import io.trainyard.simd.SimdAvailability;
import io.trainyard.simd.SimdNetwork;
import io.trainyard.simd.SimdNetwork.TrainingBuffers;
import io.trainyard.simd.SimdNetworkBuilder;
import io.trainyard.simd.optimizer.OptimizerStep;
import io.trainyard.simd.optimizer.WholeGradientUpdate;
import java.lang.ref.SoftReference;
import java.nio.FloatBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The fast path: it computes with a {@link SimdNetwork} on the parameters of a DL4J network. */
final class SimdComputation implements Computation {
  private static final long HEAP_RESERVE = 16 << 20;

  private final Dl4jModel network;
  private final NetworkLayout layout;
  private final Target target;
  private final Optimizer optimizer;
  private final double weightDecay;
  private final boolean importanceSampling;
  private final NetworkDescription description;
  private final WholeGradientUpdate.Settings update;
  private final ParameterStore store;
  private final ParameterGroups groups;

  /**
   * The layers hold only working memory and can be built again. The reference is soft, so that the
   * garbage collector can free that memory when a master keeps many idle models for predictions.
   */
  private SoftReference<SimdNetwork> layers = new SoftReference<>(null);

  /**
   * The layers of the last training step, which may have reordered the parameters. This strong
   * reference keeps them until {@link #parameterStore} has restored DL4J's order.
   */
  private @Nullable SimdNetwork trainedLayers;

  private @Nullable FloatBuffer gradient;

  private SimdComputation(Dl4jModel network, NetworkLayout layout, Hyperparameters settings) {
    this.network = network;
    this.store = new ParameterStore(network, /* fast= */ true);
    this.layout = layout;
    this.target = layout.target();
    this.description = layout.withDropout(settings);
    this.update = NetworkConfiguration.update(layout, settings);
    this.groups = new ParameterGroups(network, settings.learningRate());
    this.optimizer = Optimizer.of(settings, layout.model());
    this.weightDecay = settings.get(HyperparameterCatalog.WEIGHT_DECAY, layout.model());
    // Only pictures are sampled. In other data, one item can make the whole gradient of a weight,
    // such as that of a rare word.
    this.importanceSampling =
        layout.classifiesPictures() && Computation.allowsImportanceSampling(settings, layout);
  }

  /**
   * Returns nothing if this JVM lacks fast vectors, or the layers need too much heap. For a user's
   * own layers, {@link NetworkLayout#checkTrainable} has a higher limit.
   */
  static Optional<SimdComputation> of(
      Dl4jModel network, NetworkLayout layout, Hyperparameters settings) {
    SimdComputation computation = new SimdComputation(network, layout, settings);
    return SimdAvailability.isAvailable()
            && (layout.hasLargeLayers() || computation.newLayers().fitsIntoHeap())
        ? Optional.of(computation)
        : Optional.empty();
  }

  @Override
  public ParameterStore parameterStore() {
    if (trainedLayers != null) {
      trainedLayers.restoreOrder();
      trainedLayers = null;
    }
    return store;
  }

  @Override
  public List<OptimizerStep.Group> parameterGroups() {
    return groups.all();
  }

  @Override
  public float[] predict(Batch batch) {
    float[] outputs = layers().predict(batch.features(), batch.items());
    for (int item = 0; item < batch.items(); item++) {
      target.activate(outputs, item * target.outputSize());
    }
    return outputs;
  }

  @Override
  public StepResult trainStep(Batch batch, StepSettings settings) {
    BatchLoss loss = new BatchLoss(target, batch, settings.classWeights());
    // This comes first, because it may move the parameters into the heap.
    TrainingBuffers buffers = trainingBuffers();
    SimdNetwork simdNetwork = layers();
    trainedLayers = simdNetwork;
    simdNetwork.trainStep(
        batch.features(),
        batch.items(),
        settings.seed(),
        loss::backward,
        nextStep(settings),
        buffers);
    network.setIteration(network.iteration() + 1);
    return loss.result();
  }

  @Override
  public StepResult addGradient(Batch batch, StepSettings settings, FloatArray sum) {
    BatchLoss loss = new BatchLoss(target, batch, settings.classWeights());
    FloatBuffer own = trainingBuffers().gradient();
    int items = batch.items();
    layers()
        .gradient(
            batch.features(),
            items,
            items,
            settings.seed(),
            STATISTICS_ITERATION,
            loss::backward,
            own);
    sum.add(ParameterStore.of(Objects.requireNonNull(network.gradients())));
    return loss.result();
  }

  /**
   * The step stands for so many batches, and Adam's second moments decay as they would in those.
   * Steps differ in size, so Adam's bias follows from the batches, and not from the steps.
   */
  void applyGradient(FloatArray sum, int items, double batches, StepSettings settings) {
    double beta2 = layout.architecture().adamBeta2();
    long iteration = network.iteration();
    OptimizerStep step =
        optimizer.step(
            settings, StrictMath.pow(beta2, batches), iteration, weightDecay, groups.all());
    double bias = nextStep(settings).rule().biasCorrection(iteration + Math.round(batches) - 1);
    FloatBuffer state = trainingBuffers().optimizerState();
    layers().apply(sum.buffer(), items, step, bias / step.rule().biasCorrection(iteration), state);
  }

  /** A lack of heap would end the process, so it is ruled out first. */
  @Override
  public void measure(Batch items, float @Nullable [] classWeights, LayerProbe probe) {
    FloatBuffer sum = trainingBuffers().gradient();
    SimdNetwork observed =
        SimdLayers.observed(layout.description(), parameterStore().parameters().buffer(), probe);
    int atOnce = ProbeSize.of(layout.description(), items.items()).itemsAtOnce();
    if (!hasHeapFor(observed.heapBytes(atOnce))) {
      layers.clear();
      System.gc();
      if (!hasHeapFor(observed.heapBytes(atOnce))) {
        throw new IllegalStateException("the heap has no room for measuring the layers");
      }
    }
    BatchLoss loss = new BatchLoss(target, items, classWeights);
    observed.gradient(items.features(), items.items(), atOnce, 0, 0, loss::backward, sum);
    probe.addGradient(sum, items.items());
  }

  private static boolean hasHeapFor(long bytes) {
    Runtime jvm = Runtime.getRuntime();
    return jvm.maxMemory() - jvm.totalMemory() + jvm.freeMemory() > bytes + HEAP_RESERVE;
  }

  long heapBytes() {
    return layers().heapBytes();
  }

  private OptimizerStep nextStep(StepSettings settings) {
    return optimizer.step(
        settings,
        layout.architecture().adamBeta2(),
        network.iteration(),
        weightDecay,
        groups.all());
  }

  private TrainingBuffers trainingBuffers() {
    FloatBuffer state = store.optimizerState().buffer();
    if (gradient == null) {
      gradient = ParameterStore.of(Objects.requireNonNull(network.gradients())).buffer();
    }
    return new TrainingBuffers(state, gradient);
  }

  private SimdNetwork layers() {
    SimdNetwork cached = layers.get();
    if (cached == null || !cached.uses(store.parameters().buffer())) {
      cached = newLayers();
      layers = new SoftReference<>(cached);
    }
    return cached;
  }

  private SimdNetwork newLayers() {
    SimdNetworkBuilder builder = SimdLayers.of(description, store.parameters().buffer());
    if (importanceSampling) {
      builder.useImportanceSampling();
    }
    builder.updateWith(update);
    return builder.build(SharedThreads.INSTANCE);
  }
}
