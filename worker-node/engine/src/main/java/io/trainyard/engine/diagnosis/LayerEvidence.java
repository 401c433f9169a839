package io.trainyard.engine.diagnosis;

import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.network.NetworkSample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the samples of a training say about its layers. Not thread-safe. */
public final class LayerEvidence {
  /** A gradient shrinks from layer to layer, so it cannot vanish in fewer. */
  private static final int MIN_HIDDEN_LAYERS = 3;

  /** The figure of one layer. */
  public record Figure(String layer, double value, int iteration) {}

  /**
   * By which factor the gradient of the first layer is smaller than that of the last hidden one.
   */
  public record Shrinkage(String first, String last, double factor, long iteration) {}

  private final List<Shrinkage> shrinkages = new ArrayList<>();
  private final List<Figure> steps = new ArrayList<>();
  private NetworkSample latest = new NetworkSample(0, List.of());

  public void add(NetworkSample sample) {
    latest = sample;
    List<Figure> gradients = figures(LayerStatistics::gradient);
    // The output layer of a regression starts at 0, which makes all gradients but its own small.
    // So the last hidden layer is compared, and a gradient of 0 says nothing.
    if (gradients.size() > MIN_HIDDEN_LAYERS && gradients.get(0).value() > 0) {
      Figure last = gradients.get(gradients.size() - 2);
      shrinkages.add(
          new Shrinkage(
              gradients.get(0).layer(),
              last.layer(),
              last.value() / gradients.get(0).value(),
              sample.iteration()));
    }
    median(figures(LayerStatistics::updateRatio), Figure::value).ifPresent(steps::add);
  }

  /** The steps so far say nothing about another learning rate. */
  void forgetSteps() {
    steps.clear();
  }

  /**
   * Returns the largest update ratio of a sample's median layer. Later steps shrink with the
   * schedule, or as the weights grow.
   */
  public Optional<Figure> largestStep() {
    return steps.stream().max(Comparator.comparingDouble(Figure::value));
  }

  /** Returns the update ratio of the median layer in the median sample. */
  public Optional<Figure> typicalStep() {
    return median(steps, Figure::value);
  }

  public Optional<Shrinkage> typicalShrinkage() {
    return median(shrinkages, Shrinkage::factor);
  }

  /** Returns the first of the layers that now have the largest share of dead units. */
  public Optional<Figure> mostDead() {
    return figures(LayerStatistics::deadShare).stream()
        .reduce((first, later) -> later.value() > first.value() ? later : first);
  }

  private List<Figure> figures(Function<LayerStatistics, @Nullable Double> figure) {
    int iteration = Math.toIntExact(latest.iteration());
    return latest.layers().stream()
        .flatMap(layer ->
            Stream.ofNullable(figure.apply(layer))
                .map(value -> new Figure(layer.layer(), value, iteration)))
        .toList();
  }

  public static <T> Optional<T> median(List<T> all, ToDoubleFunction<T> value) {
    return all.stream().sorted(Comparator.comparingDouble(value)).skip(all.size() / 2).findFirst();
  }
}
