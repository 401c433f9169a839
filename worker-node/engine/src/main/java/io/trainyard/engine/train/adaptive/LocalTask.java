package io.trainyard.engine.train.adaptive;

import io.trainyard.data.item.parts.PartSpan;
import java.util.List;

/**
 * The steps that one worker makes between two exchanges. It is sent to helpers as JSON.
 *
 * @param spans the items, which are divided evenly among the steps
 * @param position the items of all earlier tasks; it seeds the augmentation
 * @param learningRates one for each step
 */
public record LocalTask(List<PartSpan> spans, long position, List<Double> learningRates) {
  public LocalTask {
    spans = List.copyOf(spans);
    learningRates = List.copyOf(learningRates);
  }

  public int items() {
    return spans.stream().mapToInt(PartSpan::count).sum();
  }

  public int steps() {
    return learningRates.size();
  }

  static int itemsOfStep(long items, int steps, int step) {
    return (int) (items * (step + 1) / steps - items * step / steps);
  }
}
