package io.trainyard.node.master;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.synthetic.SyntheticDigits;
import io.trainyard.node.choice.TrainingData;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/** What MNIST will be once it is stored, so that the runs that wait for it can be checked. */
final class ExpectedMnist {
  private static final List<Integer> SHAPE = List.of(28, 28);
  private static final List<String> LABELS =
      IntStream.range(0, 10).mapToObj(String::valueOf).toList();

  private ExpectedMnist() {}

  static TrainingData data() {
    SplitAssignment splits = SplitAssignment.withValidation(SyntheticDigits.TRAINING_ITEMS);
    DatasetManifest manifest =
        DatasetManifest.ofPictures(
            SHAPE,
            LABELS,
            false,
            new DatasetSplit(splits.size(Split.TRAINING), List.of()),
            new DatasetSplit(splits.size(Split.VALIDATION), List.of()),
            new DatasetSplit(SyntheticDigits.TEST_ITEMS, List.of()));
    return new TrainingData(viewOf(manifest), manifest);
  }

  private static DatasetView viewOf(DatasetManifest manifest) {
    String name = TaskRequest.DEFAULT_DATASET;
    return new DatasetView(
        name,
        name,
        name,
        false,
        Instant.EPOCH,
        SHAPE,
        LABELS.size(),
        LABELS,
        manifest.training().items(),
        manifest.validation().items(),
        manifest.test().items(),
        0,
        0,
        0,
        0,
        List.of(),
        manifest.kind(),
        List.of());
  }
}
