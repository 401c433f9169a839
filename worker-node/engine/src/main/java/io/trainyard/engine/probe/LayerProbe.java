package io.trainyard.engine.probe;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.engine.network.NetworkLayer;
import io.trainyard.simd.featuremap.ObserverLayer;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One measurement of all layers. It starts with the parameters before a training step, receives
 * outputs and a gradient, and ends with the parameters after that step.
 */
public final class LayerProbe implements LayerObserver {
  private static final MathContext DIGITS = new MathContext(3);

  private final LayerRows rows;
  private final Map<String, LayerWeights> weights;
  private final Map<String, float[]> before = new HashMap<>();
  private final Map<String, Double> gradients = new HashMap<>();
  private final Map<String, OutputSummary> outputs = new HashMap<>();
  private final Map<String, OutputSummary> activations = new HashMap<>();

  public LayerProbe(LayerRows rows, FloatBuffer parameters) {
    this.rows = rows;
    this.weights = rows.weights();
    weights.forEach((name, own) -> before.put(name, own.sample(parameters)));
  }

  /**
   * A channel that is dead before max pooling is also dead after it, so a fused ReLU gets its
   * share, too.
   */
  @Override
  public ObserverLayer.Observer after(List<NetworkLayer> fused) {
    NetworkLayer last = fused.getLast();
    Optional<NetworkLayer> activation =
        fused.stream().filter(layer -> layer.spec() instanceof LayerSpec.Activation).findFirst();
    OutputSummary summary =
        outputs.computeIfAbsent(
            last.name(),
            name ->
                new OutputSummary(
                    last.output(),
                    activation.map(layer -> (LayerSpec.Activation) layer.spec()).orElse(null)));
    activation.ifPresent(layer -> activations.put(layer.name(), summary));
    return summary;
  }

  /** Receives the gradient of all parameters, summed over so many items. */
  public void addGradient(FloatBuffer sum, int items) {
    weights.forEach((name, own) ->
        gradients.put(name, own.trained() ? own.rootMeanSquare(sum) / items : Double.NaN));
  }

  /** Returns the statistics of each row. */
  public List<LayerStatistics> finish(FloatBuffer parameters) {
    List<LayerStatistics> layers = new ArrayList<>();
    boolean followsTrainedLayer = false;
    for (LayerView row : rows.views()) {
      LayerWeights own = weights.get(row.name());
      followsTrainedLayer |= own != null && own.trained();
      layers.add(statistics(row.name(), followsTrainedLayer, parameters));
    }
    return layers;
  }

  /** An activation before all trained layers saturates by design, so it has no dead share. */
  private LayerStatistics statistics(
      String name, boolean followsTrainedLayer, FloatBuffer parameters) {
    LayerWeights own = weights.get(name);
    float[] start = before.get(name);
    OutputSummary output = outputs.get(name);
    OutputSummary activation = followsTrainedLayer ? activations.get(name) : null;
    return new LayerStatistics(
        name,
        figure(gradients.getOrDefault(name, Double.NaN)),
        own == null || start == null || !own.trained()
            ? null
            : figure(LayerWeights.updateRatio(start, own.sample(parameters))),
        output == null ? null : figure(output.mean()),
        output == null ? null : figure(output.deviation()),
        activation == null ? null : figure(activation.deadShare()),
        start == null ? null : LayerWeights.histogram(start));
  }

  private static @Nullable Double figure(double value) {
    return Double.isFinite(value) ? rounded(value) : null;
  }

  static double rounded(double value) {
    return new BigDecimal(value, DIGITS).doubleValue();
  }
}
