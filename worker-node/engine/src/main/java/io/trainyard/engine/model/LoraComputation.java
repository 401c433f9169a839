package io.trainyard.engine.model;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.SeedMixer;
import io.trainyard.engine.graph.Parameter;
import io.trainyard.engine.tuning.ImportanceSampling;
import io.trainyard.engine.tuning.TunableEncoder;
import io.trainyard.simd.ParameterUpdate;
import io.trainyard.simd.optimizer.OptimizerStep;
import java.nio.FloatBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;

/**
 * Fine-tuning: the network is the head, and the adapters follow its parameters. The only number of
 * an item is its position.
 */
final class LoraComputation implements Computation {
  /** Of the mean gradient; a longer one is scaled down. */
  private static final double LARGEST_NORM = 1;

  private final MultiLayerNetwork head;
  private final NetworkLayout layout;
  private final TunableEncoder encoder;
  private final Optimizer optimizer;
  private final double weightDecay;
  private final boolean samplesBackward;
  private final ParameterStore numbers;

  LoraComputation(
      MultiLayerNetwork head,
      NetworkLayout layout,
      Hyperparameters settings,
      TunableEncoder encoder) {
    this.head = head;
    this.layout = layout;
    this.encoder = encoder;
    this.optimizer = Optimizer.of(settings, layout.model());
    this.weightDecay = settings.get(HyperparameterCatalog.WEIGHT_DECAY, layout.model());
    this.samplesBackward = Computation.allowsImportanceSampling(settings, layout);
    this.numbers =
        new ParameterStore(head, Parameter.sizeOf(encoder.parameters()), optimizer.momentCount());
  }

  @Override
  public ParameterStore parameterStore() {
    return numbers;
  }

  @Override
  public float[] predict(Batch batch) {
    encoder.setParameters(numbers.parameters().toArray());
    FloatBuffer answers = FloatBuffer.allocate(batch.items() * layout.target().outputSize());
    for (float[] output : encoder.logits(positions(batch))) {
      layout.target().activate(output, 0);
      answers.put(output);
    }
    return answers.array();
  }

  @Override
  public StepResult trainStep(Batch batch, StepSettings settings) {
    encoder.setParameters(numbers.parameters().toArray());
    BatchLoss loss = new BatchLoss(layout.target(), batch, settings.classWeights());
    int[] positions = positions(batch);
    float[] gradient =
        encoder.gradient(
            positions,
            (output, item) -> {
              loss.backward(item, output);
              if (samplesBackward) {
                ImportanceSampling.apply(output, SeedMixer.mix(settings.seed(), positions[item]));
              }
            });
    clip(gradient, LARGEST_NORM * batch.items());
    OptimizerStep step =
        optimizer.step(
            settings,
            layout.architecture().adamBeta2(),
            head.getIterationCount(),
            weightDecay,
            List.of(new OptimizerStep.Group(0, gradient.length, 1)));
    new ParameterUpdate(
            numbers.parameters().buffer(), numbers.optimizerState().buffer(), step, batch.items())
        .accept(0, gradient, 0, gradient.length, /* weights= */ true);
    head.setIterationCount(head.getIterationCount() + 1);
    return loss.result();
  }

  private static void clip(float[] gradient, double largestNorm) {
    double squares = 0;
    for (float value : gradient) {
      squares += (double) value * value;
    }
    float factor = (float) Math.min(1, largestNorm / Math.sqrt(squares));
    for (int i = 0; i < gradient.length; i++) {
      gradient[i] *= factor;
    }
  }

  private static int[] positions(Batch batch) {
    return IntStream.range(0, batch.items()).map(item -> (int) batch.features()[item]).toArray();
  }
}
