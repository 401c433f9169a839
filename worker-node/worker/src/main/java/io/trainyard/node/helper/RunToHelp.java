package io.trainyard.node.helper;

import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** An attempt of another worker that an idle worker can help with. */
public record RunToHelp(String runId, int attempt, TrainingSpec spec, String datasetId) {

  /**
   * Chooses a run for an idle worker, so that the idle workers spread over the running runs.
   *
   * @param neighbourWorksFor see {@link ColocatedWorkers#anotherWorksFor}. Threads use cores better
   *     than a second worker does, so a worker with a busy neighbour helps only runs with {@code
   *     --workers}.
   * @param current the run that the worker helps with now, which it keeps for as long as possible
   * @return empty if no run can use this worker
   */
  public static Optional<RunToHelp> choose(
      RunRegistry registry,
      String workerId,
      Predicate<String> neighbourWorksFor,
      Optional<RunToHelp> current) {
    boolean coresTaken =
        registry
            .dispatchedRuns()
            .anyMatch(run ->
                run.phase() instanceof RunPhase.Owned owned
                    && neighbourWorksFor.test(owned.owner().workerId()));
    List<RunToHelp> candidates =
        registry
            .dispatchedRuns()
            .sorted(Comparator.comparingLong(Run::submittedOffset))
            .flatMap(run -> of(run, workerId, coresTaken).stream())
            .toList();
    if (candidates.isEmpty()) {
      return Optional.empty();
    }
    if (current.filter(candidates::contains).isPresent()) {
      return current;
    }
    // The hash spreads the workers. Their positions in a list would not, because each knows a
    // different set of workers.
    return Optional.of(candidates.get(Math.floorMod(workerId.hashCode(), candidates.size())));
  }

  private static Optional<RunToHelp> of(Run run, String workerId, boolean coresTaken) {
    if (run.spec() instanceof TrainingSpec training
        && run.phase() instanceof RunPhase.Owned owned
        && run.datasetId() != null
        && owned.intent() == RunPhase.Intent.RUN
        && !owned.owner().workerId().equals(workerId)
        && (training.workers() == null ? !coresTaken : training.workers() > 1)) {
      return Optional.of(new RunToHelp(run.id(), owned.attempt(), training, run.datasetId()));
    }
    return Optional.empty();
  }
}
