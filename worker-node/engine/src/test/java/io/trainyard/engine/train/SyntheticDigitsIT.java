package io.trainyard.engine.train;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.synthetic.SyntheticDigits;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.targets.EvaluationResult;
import java.io.IOException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Synthetic digits stand in for MNIST, on which {@code TrainIT} trains. */
@Tag("long")
class SyntheticDigitsIT {
  @ParameterizedTest
  @EnumSource(names = {"MLP", "CNN"})
  void syntheticDigitsAreLearnableButNotTrivial(ModelType model) throws IOException {
    EvaluationResult score =
        train(
            model,
            new SyntheticDigits(6_000, 1),
            new SyntheticDigits(2_000, 2),
            Hyperparameters.of(3, 64, 0.002, 42));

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
    return finished.test();
  }

  private static InMemorySplitData samples(IndexedItems source) throws IOException {
    return ChunkedSplits.inMemory(source, LongStream.range(0, source.items()).iterator());
  }
}
