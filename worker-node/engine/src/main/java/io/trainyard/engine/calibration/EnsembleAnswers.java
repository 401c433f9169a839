package io.trainyard.engine.calibration;

import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemStream;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.vectors.Vectors;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * How each network of a model answers some items that none of them has learned. Held-out answers
 * come from one network each, and this shows how their mean differs. No label is used.
 *
 * @param items for each item the answer of each network
 */
record EnsembleAnswers(List<List<float[]>> items) {

  private static final int BATCH = 32;
  private static final int MAX_ITEMS = 256;

  /** Stored splits are interleaved, so their first items come from all parts. */
  static EnsembleAnswers of(List<Network> networks, SplitData test, Runnable step)
      throws IOException {
    List<List<float[]>> items = new ArrayList<>();
    Batch batch = networks.get(0).newBatch(BATCH);
    int outputs = networks.get(0).layout().target().outputs();
    try (ItemStream stream = test.inOrder()) {
      while (items.size() < MAX_ITEMS && stream.next(batch)) {
        List<float[]> answers = networks.stream().map(network -> network.predict(batch)).toList();
        for (int item = 0; item < batch.items(); item++) {
          int from = item * outputs;
          items.add(
              answers.stream().map(all -> Arrays.copyOfRange(all, from, from + outputs)).toList());
        }
        step.run();
      }
    }
    return new EnsembleAnswers(items);
  }

  List<float[]> single() {
    return items.stream().flatMap(List::stream).toList();
  }

  List<float[]> means() {
    return items.stream().map(Vectors::mean).toList();
  }

  /** For a number: how far a network is from the mean of all, on average. */
  double spread() {
    double sum = 0;
    for (List<float[]> answers : items) {
      float mean = Vectors.mean(answers)[0];
      sum += answers.stream().mapToDouble(one -> Math.abs(one[0] - mean)).sum() / answers.size();
    }
    return sum / items.size();
  }
}
