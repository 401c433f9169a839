package io.trainyard.engine.assessment;

import io.trainyard.contract.score.Caveat;
import io.trainyard.data.item.ItemGroups;
import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingOutcome.Finished;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the import of a dataset has found that flatters a score.
 *
 * @param inTestSet a leak into a test set that the user gave, which other items can avoid
 * @param everywhere a leak that no choice of held-out items avoids
 */
public record KnownLeaks(@Nullable Caveat inTestSet, @Nullable Caveat everywhere) {
  public static final KnownLeaks NONE = new KnownLeaks(null, null);

  private static final int MIN_TEST_ITEMS = 20;

  /** The validation items of one network have chosen its epoch, which flatters a few of them. */
  private static final int MIN_VALIDATION_ITEMS = 400;

  /**
   * Returns the outcome without the test items whose group was trained on. If too few remain, the
   * other held-out items take their place. Returns empty if nothing leaks, or if that does not
   * help.
   */
  public Optional<Finished> withoutLearnedItems(TrainingJob job, Finished finished) {
    if (inTestSet == null) {
      return Optional.empty();
    }
    ItemGroups groups = job.groups();
    BitSet learned = new BitSet();
    for (Split split : List.of(Split.TRAINING, Split.VALIDATION)) {
      LongStream.range(0, job.split(split).items())
          .forEach(index -> learned.set(groups.groupOf(split, index)));
    }
    List<HeldOutPrediction> others =
        finished.heldOut().stream().filter(item -> item.split() != Split.TEST).toList();
    List<HeldOutPrediction> fresh =
        finished.heldOut().stream()
            .filter(item -> !learned.get(groups.groupOf(item.split(), item.index())))
            .toList();
    if (others.size() + fresh.size() == finished.heldOut().size()) {
      return Optional.empty();
    }
    if (fresh.size() >= MIN_TEST_ITEMS) {
      List<HeldOutPrediction> all = Stream.concat(fresh.stream(), others.stream()).toList();
      return Optional.of(finished.withTest(job.layout().target().evaluate(fresh), all));
    }
    boolean unbiased = finished.networks().size() > 1 || others.size() >= MIN_VALIDATION_ITEMS;
    return unbiased && !groups.byTime()
        ? Optional.of(finished.withTest(job.layout().target().evaluate(others), others))
        : Optional.empty();
  }

  /** Takes whether {@link #withoutLearnedItems} has helped. */
  public @Nullable Caveat caveat(boolean avoided) {
    return everywhere != null ? everywhere : avoided ? Caveat.LEARNED_NOT_COUNTED : inTestSet;
  }
}
