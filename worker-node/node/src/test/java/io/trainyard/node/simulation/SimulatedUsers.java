package io.trainyard.node.simulation;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.Annotated;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.PauseRequested;
import io.trainyard.contract.journal.JournalEvent.PriorityChanged;
import io.trainyard.contract.journal.JournalEvent.Removed;
import io.trainyard.contract.journal.JournalEvent.ResumeRequested;
import io.trainyard.contract.journal.JournalEvent.SearchControlled;
import io.trainyard.contract.journal.JournalEvent.SearchSubmitted;
import io.trainyard.contract.journal.JournalEvent.SteerRequested;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.search.SearchAction;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchSpec;
import io.trainyard.node.run.SearchTrial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Simulated users who submit runs and a search, and send random requests through any running
 * master.
 */
final class SimulatedUsers {
  static final String SEARCH = "search";
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

  private final SimulatedCluster cluster;
  private final Random random;
  private final List<String> runIds = new ArrayList<>();
  private final Set<String> accepted = new HashSet<>();
  private final boolean sharing;
  private boolean active = true;

  /**
   * @param sharing whether several workers may train a run together
   */
  SimulatedUsers(SimulatedCluster cluster, boolean sharing) {
    this.cluster = cluster;
    this.sharing = sharing;
    this.random = cluster.random();
  }

  /** The runs whose submission was accepted. */
  Set<String> accepted() {
    return accepted;
  }

  void startSearch() {
    submit(
        new SearchSubmitted(SEARCH, searchSpec(), "hash", null), random.nextInt(60_000), () -> {});
  }

  /** Submits the runs within the given time, and sends random requests. */
  void start(int runs, Duration time) {
    for (int i = 1; i <= runs; i++) {
      String runId = "run-" + i;
      runIds.add(runId);
      submit(
          Submitted.of(runId, spec(), "hash"),
          random.nextInt((int) time.toMillis()),
          () -> accepted.add(runId));
    }
    sendRequests();
  }

  /** Sends no more requests, except to resume paused runs. */
  void stopRequests() {
    active = false;
  }

  void resumeAll() {
    cluster.brokerJournal().registry().runs().values().stream()
        .filter(run -> run.phase() instanceof io.trainyard.node.run.RunPhase.Paused)
        .forEach(run -> append(new ResumeRequested(run.id(), null)));
    if (cluster.brokerJournal().registry().searches().find(SEARCH).isPresent()) {
      append(new SearchControlled(SEARCH, SearchAction.RESUME));
    }
  }

  /** Whether each run has been submitted. */
  boolean haveSubmitted() {
    return runIds.stream().allMatch(cluster.brokerJournal().registry()::isIdTaken);
  }

  /** Repeats the event until it is acknowledged, as a client with an idempotency key does. */
  private void submit(JournalEvent event, int millis, Runnable onAccepted) {
    cluster
        .time()
        .after(
            Duration.ofMillis(millis),
            () -> {
              AtomicBoolean answered = new AtomicBoolean();
              anyJournal()
                  .ifPresent(journal -> {
                    var _ =
                        journal
                            .append(event)
                            .thenRun(() -> {
                              answered.set(true);
                              onAccepted.run();
                            });
                  });
              cluster.time().after(ANSWER_TIMEOUT, () -> repeat(event, answered, onAccepted));
            });
  }

  /** A master that was killed never answers. */
  private void repeat(JournalEvent event, AtomicBoolean answered, Runnable onAccepted) {
    if (!answered.get()) {
      submit(event, 0, onAccepted);
    }
  }

  /** Five trials; half of the searches have a time limit. */
  private SearchSpec searchSpec() {
    Integer minutes = random.nextBoolean() ? null : Integer.valueOf(1 + random.nextInt(4));
    Map<String, String> space = Map.of("learningRate", "0.0001..0.01");
    TaskRequest common =
        new TaskRequest(
            "mnist", 1 + random.nextInt(9), null, null, null, null, "sim", null, null, Map.of());
    return new SearchRequest("mlp", space, 5, minutes, SearchMethod.ASHA, common, null)
        .toSpec(null);
  }

  private TrainingSpec spec() {
    int epochs = 1 + random.nextInt(sharing ? 9 : 4);
    return TrainingSpec.of(
        ModelType.MLP,
        "mnist",
        Hyperparameters.of(epochs, 128, 0.001, 42),
        null,
        List.of(),
        sharing ? workers() : Integer.valueOf(1));
  }

  /** Most users want all free workers. */
  private @Nullable Integer workers() {
    int workers = random.nextInt(10);
    return workers < 4 ? Integer.valueOf(1 + workers) : null;
  }

  private void sendRequests() {
    if (active) {
      if (random.nextInt(12) == 0) {
        resubmit(runIds.get(random.nextInt(runIds.size())));
      }
      append(random.nextInt(10) == 0 ? searchRequest() : request(anyRun()));
      cluster.time().after(Duration.ofMillis(random.nextInt(8_000)), this::sendRequests);
    }
  }

  private JournalEvent searchRequest() {
    SearchAction[] actions = {SearchAction.PAUSE, SearchAction.PAUSE, SearchAction.RESUME};
    boolean cancels = random.nextInt(15) == 0;
    return new SearchControlled(
        SEARCH, cancels ? SearchAction.CANCEL : actions[random.nextInt(actions.length)]);
  }

  private String anyRun() {
    List<String> trials =
        cluster.brokerJournal().registry().searches().newestFirst().stream()
            .flatMap(search -> search.trials().stream())
            .map(SearchTrial::runId)
            .toList();
    List<String> ids = trials.isEmpty() || random.nextInt(4) > 0 ? runIds : trials;
    return ids.get(random.nextInt(ids.size()));
  }

  /** Users notice that a run is stalled. Most of them cancel or pause it. */
  void reactToStall(String runId) {
    int choice = random.nextInt(5);
    JournalEvent request =
        choice < 2 ? new CancelRequested(runId, null, null) : new PauseRequested(runId, null);
    if (choice < 4) {
      cluster.time().after(Duration.ofMillis(random.nextInt(15_000)), () -> append(request));
    }
  }

  /** A client repeats an old submission, whatever has happened to the run. */
  private void resubmit(String runId) {
    if (accepted.contains(runId)) {
      append(Submitted.of(runId, spec(), "hash"));
    }
  }

  private JournalEvent request(String runId) {
    return switch (random.nextInt(13)) {
      case 0 -> new CancelRequested(runId, null, null);
      case 1, 2, 3 -> new PauseRequested(runId, null);
      case 4, 5, 6 -> new ResumeRequested(runId, null);
      case 7, 8 -> new SteerRequested(runId, SteerKey.LEARNING_RATE, 0.0001 * random.nextInt(100));
      case 9 -> new SteerRequested(runId, SteerKey.EPOCHS, 1 + random.nextInt(5));
      case 10 -> new Removed(runId);
      case 11 -> new PriorityChanged(runId, random.nextInt(5) - 2);
      default -> new Annotated(runId, null, List.of("tag"), "note", null, null, null, null);
    };
  }

  private void append(JournalEvent event) {
    anyJournal()
        .ifPresent(journal -> {
          var _ = journal.append(event);
        });
  }

  private Optional<VirtualNodeJournal> anyJournal() {
    List<VirtualNodeJournal> up =
        cluster.masters().stream()
            .filter(master -> master.process().filter(p -> !p.isSuspended()).isPresent())
            .flatMap(master -> master.journal().stream())
            .toList();
    return up.isEmpty() ? Optional.empty() : Optional.of(up.get(random.nextInt(up.size())));
  }
}
