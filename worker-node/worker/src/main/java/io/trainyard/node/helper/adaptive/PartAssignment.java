package io.trainyard.node.helper.adaptive;

import io.trainyard.data.item.ItemSelector;
import io.trainyard.data.item.parts.ItemParts;
import io.trainyard.data.item.parts.LabelSkew;
import io.trainyard.data.item.parts.PartSchedule;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.node.helper.BatchingConfig;
import io.trainyard.node.helper.HelperMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Decides which parts of the dataset each helper fetches: its share of the training items, and
 * later some test items. Not thread-safe.
 */
final class PartAssignment {
  private final PartSchedule schedule;
  private final ItemParts test;
  private final Map<String, List<Integer>> testParts = new HashMap<>();

  /**
   * @param testItems how many of the first test items helpers should predict
   */
  PartAssignment(TrainingJob job, long testItems) {
    try {
      ItemParts parts = new ItemParts(job.training().items(), job.training().partSize());
      this.schedule = new PartSchedule(parts, minParts(job, parts));
      this.test = new ItemParts(testItems, parts.size());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Streamed data cannot be examined, so helpers mix as many chunks as the owner does. */
  private static int minParts(TrainingJob job, ItemParts parts) throws IOException {
    if (job.training() instanceof ItemSelector items) {
      return LabelSkew.isSkewed(items, parts) ? parts.count() : 1;
    }
    return Math.max(1, BatchingConfig.of(job).shuffleWindow());
  }

  PartSchedule schedule() {
    return schedule;
  }

  /**
   * Returns what a helper should hold now.
   *
   * @param share its fraction of the run's work
   * @param linkIsFree whether test items would not delay the training
   */
  HelperMessage.HoldParts update(RecruitedHelper helper, double share, boolean linkIsFree) {
    PartSchedule.Holding holding = helper.holding();
    List<Integer> parts = new ArrayList<>(schedule.assign(helper.worker(), holding, share));
    List<Integer> tested = testParts.computeIfAbsent(helper.worker(), id -> new ArrayList<>());
    boolean complete = holding.parts().containsAll(parts) && holding.parts().containsAll(tested);
    if (linkIsFree && complete && tested.size() < share * test.count()) {
      lastFreeTestPart().ifPresent(tested::add);
    }
    parts.addAll(tested);
    return new HelperMessage.HoldParts(
        schedule.parts().size(), parts.stream().limit(holding.capacity()).toList());
  }

  /** The owner begins its test with the first items. */
  private OptionalInt lastFreeTestPart() {
    int first = schedule.parts().count();
    return IntStream.range(first, first + test.count())
        .filter(part -> testParts.values().stream().noneMatch(own -> own.contains(part)))
        .max();
  }

  void remove(String worker) {
    schedule.remove(worker);
    testParts.remove(worker);
  }
}
