package io.trainyard.node.search;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.PauseRequested;
import io.trainyard.contract.journal.JournalEvent.SearchControlled;
import io.trainyard.contract.journal.JournalEvent.SearchEnded;
import io.trainyard.contract.journal.JournalEvent.SteerRequested;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.search.SearchAction;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunPhase.Intent;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.Search;
import io.trainyard.node.run.SearchTrial;
import io.trainyard.node.run.TrialEndReason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What follows from the state of a search for its trials: pausing, cancelling, finishing and ASHA's
 * early stops; and the same for its final. Each event changes the state so that it is not requested
 * again.
 *
 * @param now by the broker's clock
 */
record TrialControls(RunRegistry registry, Search search, Instant now) {

  private record ActiveTrial(SearchTrial trial, Run run) {
    boolean isHeld() {
      return run.phase() instanceof RunPhase.Owned;
    }

    boolean hasIntent(Intent intent) {
      return run.phase() instanceof RunPhase.Owned owned && owned.intent() == intent;
    }
  }

  List<JournalEvent> events() {
    List<ActiveTrial> active =
        search.trials().stream().flatMap(trial -> activeTrial(trial).stream()).toList();
    if (active.isEmpty() && !search.hasNextTrial()) {
      return afterTrials();
    }
    if (search.isScript()) {
      return ofScripts(active);
    }
    return switch (search.phase()) {
      case RUNNING ->
          isTimeUsedUp()
              ? List.of(new SearchControlled(search.id(), SearchAction.FINISH))
              : requests(active, this::stopIfWorse);
      case PAUSED -> requests(active, TrialControls::pause);
      case FINISHING -> requests(active, TrialControls::finish);
      case CANCELLED -> requests(active, TrialControls::cancel);
    };
  }

  /** A script can be neither paused nor shortened, so one that has started may run to its end. */
  private List<JournalEvent> ofScripts(List<ActiveTrial> active) {
    ScriptTrials scripts = new ScriptTrials(registry, search);
    if (search.phase() == Search.Phase.CANCELLED) {
      return requests(active, TrialControls::cancel);
    } else if (scripts.reasonToGiveUp().isPresent()) {
      return List.of(new SearchControlled(search.id(), SearchAction.CANCEL));
    } else if (search.phase() == Search.Phase.RUNNING && isTimeUsedUp()) {
      return List.of(new SearchControlled(search.id(), SearchAction.FINISH));
    }
    int values = scripts.values();
    return requests(
        active,
        trial ->
            search.phase() == Search.Phase.FINISHING && !trial.isHeld()
                ? Optional.of(cancel(trial.run(), TrialEndReason.Cancelled.TIME_UP))
                : AshaRule.reasonToStop(search, trial.trial(), values)
                    .map(why -> cancel(trial.run(), why)));
  }

  private List<JournalEvent> afterTrials() {
    FinalRuns last = new FinalRuns(registry, search);
    List<ActiveTrial> active =
        last.runs().stream()
            .filter(run -> !run.hasEnded())
            .map(run -> new ActiveTrial(SearchTrial.submitted(run), run))
            .toList();
    List<JournalEvent> starts =
        search.phase() == Search.Phase.CANCELLED ? List.of() : last.starts();
    if (active.isEmpty() && starts.isEmpty()) {
      return List.of(end(last));
    }
    List<ActiveTrial> paused =
        active.stream().filter(trial -> trial.run().phase() instanceof RunPhase.Paused).toList();
    return switch (search.phase()) {
      case RUNNING, FINISHING ->
          starts.isEmpty() && isTimeUsedUp() ? requests(paused, TrialControls::finish) : starts;
      case PAUSED -> requests(active, TrialControls::pause);
      case CANCELLED -> requests(active, TrialControls::cancel);
    };
  }

  private Optional<ActiveTrial> activeTrial(SearchTrial trial) {
    return registry
        .find(trial.runId())
        .filter(run -> !run.hasEnded())
        .map(run -> new ActiveTrial(trial, run));
  }

  private static List<JournalEvent> requests(
      List<ActiveTrial> active, Function<ActiveTrial, Optional<JournalEvent>> rule) {
    return active.stream()
        .filter(trial -> !trial.hasIntent(Intent.CANCEL))
        .flatMap(trial -> rule.apply(trial).stream())
        .toList();
  }

  private boolean isTimeUsedUp() {
    Integer minutes = search.spec().minutes();
    return minutes != null
        && !search.trials().isEmpty()
        && search.activeTime().until(now).compareTo(Duration.ofMinutes(minutes)) >= 0;
  }

  private Optional<JournalEvent> stopIfWorse(ActiveTrial trial) {
    return AshaRule.reasonToStop(search, trial.trial()).map(why -> cancel(trial.run(), why));
  }

  private static Optional<JournalEvent> pause(ActiveTrial trial) {
    boolean pausing =
        trial.run().phase() instanceof RunPhase.Paused || trial.hasIntent(Intent.PAUSE);
    return pausing
        ? Optional.empty()
        : Optional.of(new PauseRequested(trial.run().id(), "is paused with its search"));
  }

  private static Optional<JournalEvent> cancel(ActiveTrial trial) {
    return Optional.of(cancel(trial.run(), TrialEndReason.Cancelled.WITH_SEARCH));
  }

  private static JournalEvent cancel(Run run, TrialEndReason why) {
    return new CancelRequested(run.id(), why.sentence(), why.coded());
  }

  /**
   * A trial that has not completed an epoch and is not training has no result to wait for, and one
   * that a user has paused would keep the search from ending.
   */
  private static Optional<JournalEvent> finish(ActiveTrial trial) {
    Run run = trial.run();
    int done = trial.trial().lastEpoch();
    boolean pausedByUser = run.phase() instanceof RunPhase.Paused && !run.isPausedBySearch();
    if (pausedByUser || (done == 0 && !trial.isHeld())) {
      return Optional.of(cancel(run, TrialEndReason.Cancelled.TIME_UP));
    }
    int last = trial.isHeld() ? done + 1 : done;
    double planned =
        run.steering()
            .latest(SteerKey.EPOCHS)
            .map(Steering::value)
            .orElse((double) run.training().hyperparameters().epochs());
    return planned <= last
        ? Optional.empty()
        : Optional.of(new SteerRequested(run.id(), SteerKey.EPOCHS, last));
  }

  private JournalEvent end(FinalRuns last) {
    if (search.isScript()) {
      String best = new ScriptTrials(registry, search).best().map(SearchTrial::runId).orElse(null);
      return new SearchEnded(search.id(), best, null, null);
    }
    Optional<Run> best =
        search.phase() == Search.Phase.CANCELLED
            ? Optional.empty()
            : BestTrial.withModel(search, registry).map(BestTrial::run);
    String label = best.flatMap(run -> BestModelLabel.of(search, registry)).orElse(null);
    return new SearchEnded(
        search.id(),
        best.map(Run::id).orElse(null),
        label,
        best.flatMap(last::conclusion).orElse(null));
  }
}
