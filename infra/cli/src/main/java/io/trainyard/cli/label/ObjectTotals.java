package io.trainyard.cli.label;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.contract.internal.label.BoxSet;
import java.util.ArrayList;
import java.util.List;

/** Counts the objects that a detector finds in several pictures. For one thread. */
public final class ObjectTotals {
  private final List<String> labels = new ArrayList<>();
  private int pictures;
  private double threshold;

  /** Returns a text such as "3 fish, 1 shark", or "no objects". */
  static String text(String counts) {
    return counts.isEmpty() ? "no objects" : Words.safe(counts);
  }

  public void add(PredictedObjects objects) {
    pictures++;
    threshold = objects.threshold();
    objects.boxes().forEach(box -> labels.add(box.label()));
  }

  public int pictures() {
    return pictures;
  }

  public String sentence() {
    return "Found in %s, at a threshold of %s: %s."
        .formatted(
            QuantityFormat.count(pictures, "picture"),
            QuantityFormat.number(threshold),
            text(BoxSet.countsOf(labels.stream())));
  }
}
