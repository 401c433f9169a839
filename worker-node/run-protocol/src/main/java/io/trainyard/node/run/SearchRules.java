package io.trainyard.node.run;

import io.trainyard.contract.journal.JournalEvent.SearchControlled;
import io.trainyard.contract.journal.JournalEvent.SearchEnded;
import io.trainyard.contract.journal.JournalEvent.SearchEvent;
import io.trainyard.contract.journal.JournalEvent.SearchRemoved;
import io.trainyard.contract.journal.JournalEvent.SearchSubmitted;
import io.trainyard.contract.journal.JournalEvent.TrialMeasured;
import io.trainyard.contract.journal.JournalEvent.TrialReported;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.search.CommandTemplate;
import io.trainyard.contract.search.Trial;
import io.trainyard.node.run.JournalReducer.Transition;
import io.trainyard.node.run.Search.Phase;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * R10 to R13: searches and their trials. The rules only record what happens; masters decide which
 * trials start, stop and win, so that a later version can decide differently.
 */
final class SearchRules {
  private SearchRules() {}

  static Transition apply(RunRegistry registry, JournalEntry entry, SearchEvent event) {
    Optional<Search> known = registry.searches().find(event.searchId());
    if (event instanceof SearchSubmitted submitted) {
      return registry.searches().isIdTaken(event.searchId())
          ? Transition.ignored(registry, "the search id is taken")
          : counted(registry, Search.submitted(submitted, entry));
    }
    if (event instanceof SearchRemoved && known.isPresent()) {
      return remove(registry, known.get());
    }
    if (known.isEmpty() || known.get().end() != null) {
      return Transition.ignored(
          registry, known.isEmpty() ? "there is no such search" : "the search has ended");
    }
    if (event instanceof TrialMeasured measured) {
      return measure(registry, known.get(), measured, entry.offset());
    }
    return event instanceof SearchControlled controlled
        ? control(registry, known.get(), controlled, entry.appendedAt())
        : end(registry, known.get(), (SearchEnded) event, entry.appendedAt());
  }

  private static Transition counted(RunRegistry registry, Search search) {
    return Transition.counted(registry.with(search));
  }

  private static Transition measure(
      RunRegistry registry, Search search, TrialMeasured event, long offset) {
    int index = event.trial() - 1;
    if (!search.isScript() || index < 0 || index >= search.trials().size()) {
      return Transition.ignored(registry, "the search has no such script");
    }
    SearchTrial trial = search.trials().get(index);
    var report =
        new SearchTrial.Report(event.count(), ScoreMetric.LOSS.of(event.value()), 0, offset);
    return trial.advances(event.count())
        ? counted(registry, search.with(search.trials().with(index, trial.with(report))))
        : Transition.ignored(registry, "the value was reported before");
  }

  private static Transition control(
      RunRegistry registry, Search search, SearchControlled event, Instant at) {
    Phase phase = search.phase();
    ActiveTime time = search.activeTime();
    return switch (event.action()) {
      case PAUSE ->
          phase == Phase.RUNNING
              ? counted(registry, search.enter(Phase.PAUSED, time.pausedAt(at)))
              : Transition.ignored(registry, refusal(phase));
      case RESUME ->
          phase == Phase.PAUSED
              ? counted(registry, search.enter(Phase.RUNNING, time.resumedAt(at)))
              : Transition.ignored(registry, "the search is not paused");
      case FINISH ->
          phase == Phase.RUNNING
              ? counted(registry, search.enter(Phase.FINISHING, time))
              : Transition.ignored(registry, refusal(phase));
      case CANCEL ->
          phase == Phase.CANCELLED
              ? Transition.ignored(registry, refusal(phase))
              : counted(registry, search.enter(Phase.CANCELLED, time));
    };
  }

  private static String refusal(Phase phase) {
    return switch (phase) {
      case RUNNING -> "the search is running";
      case PAUSED -> "the search is paused already";
      case FINISHING -> "the search finishes its last trials";
      case CANCELLED -> "the search was cancelled";
    };
  }

  private static Transition end(
      RunRegistry registry, Search search, SearchEnded event, Instant at) {
    if (search.hasNextTrial() || !registry.trialRuns(search).allMatch(Run::hasEnded)) {
      return Transition.ignored(registry, "not all trials have ended");
    }
    RunRegistry next = registry.with(search.ended(new Search.End(event, at)));
    String best = event.bestRunId();
    String label = event.label();
    return Transition.counted(
        label != null && best != null && registry.find(best).filter(Run::hasModel).isPresent()
            ? next.with(next.labels().plus(label, best))
            : next);
  }

  private static Transition remove(RunRegistry registry, Search search) {
    if (search.end() == null) {
      return Transition.ignored(registry, "only a search that has ended can be removed");
    }
    RunRegistry next = registry;
    for (SearchTrial trial : search.trials()) {
      next = next.find(trial.runId()).map(Run::withoutTrial).map(next::with).orElse(next);
    }
    return Transition.counted(next.with(next.searches().without(search)));
  }

  /** Why the search does not accept this trial now; empty if it does. */
  static Optional<String> refuseTrial(RunRegistry registry, Trial trial) {
    Optional<Search> search = registry.searches().find(trial.searchId());
    if (search.filter(known -> known.phase() == Phase.RUNNING).isEmpty()) {
      return Optional.of("the search starts no trials");
    }
    return search.filter(known -> known.nextNumber() == trial.number()).isPresent()
        ? Optional.empty()
        : Optional.of("it is not the next trial of the search");
  }

  /** Adds a trial that {@link #refuseTrial} does not refuse, and fixes its dataset or settings. */
  static RunRegistry addTrial(RunRegistry registry, Run run, Trial trial) {
    Search search = registry.searches().find(trial.searchId()).orElseThrow();
    ScriptView script = run.script();
    if (script != null) {
      // Python reports --batch-size as batch_size, which would otherwise be a second setting.
      Map<String, String> config = new HashMap<>();
      search
          .settings()
          .get(trial.number() - 1)
          .forEach(
              (name, value) -> config.put(name.replace('-', '_'), CommandTemplate.text(value)));
      return registry.with(run.with(script.withConfig(config))).with(search.plusTrial(run));
    }
    String dataset = search.spec().datasetId();
    return registry
        .with(dataset == null ? run : run.withDataset(dataset))
        .with(search.plusTrial(run));
  }

  static Transition report(RunEventContext context, TrialReported event) {
    Trial place = context.run().submission().trial();
    if (place == null) {
      return context.ignored("the run is not a trial");
    }
    Search search = context.registry().searches().find(place.searchId()).orElseThrow();
    SearchTrial trial = search.trials().get(place.number() - 1);
    if (!trial.advances(event.epoch())) {
      return context.ignored("the epoch was reported before");
    }
    SearchTrial next =
        trial.with(
            new SearchTrial.Report(
                event.epoch(),
                event.validationScore(),
                event.validationLoss(),
                context.entry().offset()));
    return counted(context.registry(), search.with(search.trials().with(place.number() - 1, next)));
  }
}
