package io.trainyard.engine.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.idx.IdxDataset;
import io.trainyard.data.idx.IdxFilePaths;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.staging.StagingLimits;
import io.trainyard.data.synthetic.SyntheticDigits;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.targets.EvaluationResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the documented accuracies with default hyperparameters. */
@Tag("long")
class MnistIT {
  private static final Logger LOG = LoggerFactory.getLogger(MnistIT.class);
  private static final String FOLDER = "TRAINYARD_MNIST_DIR";

  @TempDir Path staging;

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void defaultHyperparametersReachTheDocumentedAccuracy(ModelType model) throws IOException {
    String folder = System.getenv(FOLDER);
    assumeTrue(folder != null, FOLDER + " must name a folder with the four MNIST files");
    try (IdxDataset mnist =
        IdxDataset.open(files(Path.of(folder)), staging, StagingLimits.MAX_FILE_BYTES)) {
      IndexedItems test = mnist.test().orElseThrow();
      EvaluationResult score =
          train(model, mnist.training(), test, Hyperparameters.defaultsOf(model));

      assertThat(score.items()).isEqualTo(10_000);
      assertThat(1 - score.score().value()).isLessThan(1.35 * (1 - model.mnistAccuracy()));
    }
  }

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void syntheticDigitsAreLearnableButNotTrivial(ModelType model) throws IOException {
    EvaluationResult score =
        train(
            model,
            new SyntheticDigits(12_000, 1),
            new SyntheticDigits(2_000, 2),
            new Hyperparameters(3, 64, 0.002, 42));

    assertThat(score.score().value()).isBetween(0.95, 0.9999);
  }

  @Test
  void mnistSplitsHaveTheDocumentedSizes() {
    assertThat(SplitAssignment.withValidation(60_000).size(Split.TRAINING)).isEqualTo(55_000);
  }

  private static EvaluationResult train(
      ModelType model, IndexedItems training, IndexedItems test, Hyperparameters hyperparameters)
      throws IOException {
    SplitAssignment splits = SplitAssignment.withValidation(training.items());
    TrainingJob job =
        TrainingJob.of(
            NetworkLayout.of(
                model, training.itemShape(), training.classes(), Hyperparameters.defaultsOf(model)),
            hyperparameters,
            ChunkedSplits.inMemory(training, splits.indices(Split.TRAINING).iterator()),
            ChunkedSplits.inMemory(training, splits.indices(Split.VALIDATION).iterator()),
            samples(test));
    TrainingOutcome.Finished finished =
        (TrainingOutcome.Finished)
            new Trainer(System::nanoTime)
                .train(job, new TrainingListener() {}, () -> false, SteeringSource.none());
    LOG.atWarn()
        .addKeyValue("model", model)
        .addKeyValue("accuracy", finished.test().score().value())
        .addKeyValue("imagesPerSecond", Math.round(finished.imagesPerSecond()))
        .addKeyValue("seconds", finished.phaseTimes())
        .log("trained");
    return finished.test();
  }

  private static InMemorySplitData samples(IndexedItems source) throws IOException {
    return ChunkedSplits.inMemory(source, LongStream.range(0, source.items()).iterator());
  }

  private static IdxFilePaths files(Path folder) {
    return new IdxFilePaths(
        folder.resolve("train-images-idx3-ubyte.gz"),
        folder.resolve("train-labels-idx1-ubyte.gz"),
        folder.resolve("t10k-images-idx3-ubyte.gz"),
        folder.resolve("t10k-labels-idx1-ubyte.gz"));
  }
}
