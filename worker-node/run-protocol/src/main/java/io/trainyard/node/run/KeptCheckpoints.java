package io.trainyard.node.run;

import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.score.Score;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * The checkpoints that are kept of a run, by iteration. Immutable.
 *
 * @param kept the newest ones and the best one; each was verified before it was recorded
 * @param latestIteration the last iteration that the current attempt has saved or started from
 * @param highestIteration the highest iteration that was ever saved
 */
public record KeptCheckpoints(
    PVector<Checkpoint> kept, long latestIteration, long highestIteration) {
  /** Keeps several, so that a damaged checkpoint costs little work. */
  static final int NEWEST_KEPT = 3;

  public static final KeptCheckpoints NONE = new KeptCheckpoints(TreePVector.empty(), 0, 0);

  /** Returns the checkpoint that the next attempt continues from, if it is intact. */
  public Optional<Checkpoint> newest() {
    return kept.isEmpty() ? Optional.empty() : Optional.of(kept.getLast());
  }

  /** Returns the first checkpoint with the best validation score. */
  public Optional<Checkpoint> best() {
    return kept.stream()
        .filter(checkpoint -> checkpoint.validationScore() != null)
        .min(
            Comparator.comparing(Checkpoint::validationScore, Score.BEST_FIRST)
                .thenComparingLong(Checkpoint::iteration));
  }

  /** Returns whether the checkpoint is newer than all of the current attempt. */
  boolean advancesAttempt(Checkpoint checkpoint) {
    return checkpoint.iteration() > latestIteration;
  }

  /** Whether the run has advanced beyond all earlier attempts. This resets the retry count. */
  boolean advancesRun(Checkpoint checkpoint) {
    return checkpoint.iteration() > highestIteration;
  }

  KeptCheckpoints with(Checkpoint checkpoint) {
    long iteration = checkpoint.iteration();
    PVector<Checkpoint> all = kept.plus(checkpoint);
    KeptCheckpoints next =
        new KeptCheckpoints(all, iteration, Math.max(highestIteration, iteration));
    if (all.size() <= NEWEST_KEPT) {
      return next;
    }
    List<Checkpoint> newest = all.subList(all.size() - NEWEST_KEPT, all.size());
    List<Checkpoint> stay =
        all.stream()
            .filter(c -> newest.contains(c) || next.best().filter(c::equals).isPresent())
            .toList();
    return new KeptCheckpoints(
        TreePVector.from(stay), next.latestIteration(), next.highestIteration());
  }

  /** Drops later checkpoints, because the attempt repeats the iterations after this one. */
  KeptCheckpoints resumedFrom(long iteration) {
    List<Checkpoint> stay = kept.stream().filter(c -> c.iteration() <= iteration).toList();
    return new KeptCheckpoints(TreePVector.from(stay), iteration, highestIteration);
  }

  /** Only the model stays, and the last network if the model is a better one. */
  KeptCheckpoints afterSuccess(RunResult result) {
    return result.hasOtherLastNetwork()
        ? keep(newest().filter(last -> last.iteration() == result.lastIteration()))
        : none();
  }

  /** Without a model, the newest checkpoint stays. */
  KeptCheckpoints afterOtherEnd() {
    return keep(newest());
  }

  KeptCheckpoints none() {
    return keep(Optional.empty());
  }

  private KeptCheckpoints keep(Optional<Checkpoint> one) {
    return new KeptCheckpoints(
        TreePVector.from(one.stream().toList()), latestIteration, highestIteration);
  }
}
