package io.trainyard.engine.model;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.SeedMixer;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.dl4j.Dl4jModel;
import io.trainyard.engine.graph.Parameter;
import io.trainyard.engine.probe.LayerProbe;
import io.trainyard.engine.tuning.ImportanceSampling;
import io.trainyard.engine.tuning.TunableEncoder;
import io.trainyard.simd.ParameterUpdate;
import io.trainyard.simd.featuremap.ObserverLayer;
import io.trainyard.simd.optimizer.OptimizerStep;
import java.nio.FloatBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Trains and predicts during fine-tuning. The DL4J network is only the head, and the LoRA adapters
 * follow its parameters. An item of a batch has one feature, which is its position for the {@link
 * TunableEncoder}.
 */
final class LoraComputation implements Computation {
  /** The mean gradient of a batch is clipped to this norm. */
  private static final double MAX_GRADIENT_NORM = 1;

  private final Dl4jModel head;
  private final NetworkLayout layout;
  private final TunableEncoder encoder;
  private final Optimizer optimizer;
  private final double weightDecay;
  private final boolean importanceSampling;
  private final ParameterStore store;
  private @Nullable LayerProbe probeOfNextStep;

  LoraComputation(
      Dl4jModel head, NetworkLayout layout, Hyperparameters settings, TunableEncoder encoder) {
    this.head = head;
    this.layout = layout;
    this.encoder = encoder;
    this.optimizer = Optimizer.of(settings, layout.model());
    this.weightDecay = settings.get(HyperparameterCatalog.WEIGHT_DECAY, layout.model());
    this.importanceSampling = Computation.allowsImportanceSampling(settings, layout);
    this.store =
        new ParameterStore(head, Parameter.sizeOf(encoder.parameters()), optimizer.momentCount());
  }

  @Override
  public ParameterStore parameterStore() {
    return store;
  }

  @Override
  public List<OptimizerStep.Group> parameterGroups() {
    return List.of(new OptimizerStep.Group(0, store.parameters().length(), 1, 0));
  }

  @Override
  public float[] predict(Batch batch) {
    encoder.setParameters(store.parameters().toArray());
    FloatBuffer outputs = FloatBuffer.allocate(batch.items() * layout.target().outputSize());
    for (float[] logits : encoder.logits(positions(batch))) {
      layout.target().activate(logits, 0);
      outputs.put(logits);
    }
    return outputs.array();
  }

  @Override
  public StepResult trainStep(Batch batch, StepSettings settings) {
    encoder.setParameters(store.parameters().toArray());
    BatchLoss loss = new BatchLoss(layout.target(), batch, settings.classWeights());
    int[] positions = positions(batch);
    LayerProbe probe = probeOfNextStep;
    probeOfNextStep = null;
    float[] gradient =
        encoder.gradient(
            positions,
            (logits, item) -> {
              loss.backward(item, logits);
              if (importanceSampling) {
                ImportanceSampling.apply(logits, SeedMixer.mix(settings.seed(), positions[item]));
              }
            },
            probe == null ? outputs -> {} : headObserver(probe));
    double norm = FloatArray.of(gradient).norm();
    // Importance sampling may have dropped all items. Then the step says nothing about the
    // gradient.
    if (probe != null && norm > 0) {
      probe.addGradient(FloatBuffer.wrap(gradient), batch.items());
    }
    float factor = (float) Math.min(1, MAX_GRADIENT_NORM * batch.items() / norm);
    for (int i = 0; i < gradient.length; i++) {
      gradient[i] *= factor;
    }
    OptimizerStep step =
        optimizer.step(
            settings,
            layout.architecture().adamBeta2(),
            head.iteration(),
            weightDecay,
            parameterGroups());
    // The head's biases decay too, as in the PyTorch reference infra/benchmarks/fine_tuning.py.
    new ParameterUpdate(
            store.parameters().buffer(), store.optimizerState().buffer(), step, batch.items())
        .accept(0, gradient, 0, gradient.length, /* decays= */ true);
    head.setIteration(head.iteration() + 1);
    return loss.result();
  }

  @Override
  public StepResult addGradient(Batch batch, StepSettings settings, FloatArray sum) {
    throw new IllegalStateException("only Muon takes large steps, and it cannot fine-tune");
  }

  /**
   * Another pass through the encoder would take as long as a step, so the probe watches the next
   * one.
   */
  @Override
  public void measure(Batch items, float @Nullable [] classWeights, LayerProbe probe) {
    probeOfNextStep = probe;
  }

  /** The head computes each dense layer together with its ReLU. */
  private Consumer<List<float[]>> headObserver(LayerProbe probe) {
    List<ObserverLayer.Observer> observers =
        layout.description().layers().stream()
            .filter(layer -> layer.isOutput() || layer.spec() == LayerSpec.Activation.RELU)
            .map(layer -> probe.after(List.of(layer)))
            .toList();
    return outputs ->
        IntStream.range(0, outputs.size())
            .forEach(i -> observers.get(i).accept(outputs.get(i), 1, 1));
  }

  private static int[] positions(Batch batch) {
    return IntStream.range(0, batch.items()).map(item -> (int) batch.features()[item]).toArray();
  }
}
