package io.trainyard.node.dataset;

import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.staging.Arrangement;
import io.trainyard.data.synthetic.SyntheticDigits;
import io.trainyard.node.dataset.stored.NewDatasetItems;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A dataset of generated digits, which are always the same.
 *
 * @param test generated with another seed than the training items
 */
public record SyntheticDigitDataset(IndexedItems training, IndexedItems test) {
  private static final long TRAINING_SEED = 1;
  private static final long TEST_SEED = 2;

  NewDatasetItems items() throws IOException {
    return new NewDatasetItems(
        DatasetManifest.IMAGE_CLASSIFICATION,
        training,
        Optional.empty(),
        Optional.of(test),
        balance(),
        List.of(),
        true,
        "synthetic digits",
        List.of(),
        null,
        Arrangement.byPosition(training, /* withTest= */ true));
  }

  List<ClassCount> balance() throws IOException {
    long[] train = counts(training);
    long[] tests = counts(test);
    return IntStream.range(0, training.classes())
        .mapToObj(label -> new ClassCount(String.valueOf(label), train[label], tests[label]))
        .toList();
  }

  private static long[] counts(IndexedItems items) throws IOException {
    long[] counts = new long[items.classes()];
    for (long i = 0; i < items.items(); i++) {
      counts[items.label(i)]++;
    }
    return counts;
  }

  public static SyntheticDigitDataset likeMnist() {
    return new SyntheticDigitDataset(
        new SyntheticDigits(SyntheticDigits.TRAINING_ITEMS, TRAINING_SEED),
        new SyntheticDigits(SyntheticDigits.TEST_ITEMS, TEST_SEED));
  }
}
