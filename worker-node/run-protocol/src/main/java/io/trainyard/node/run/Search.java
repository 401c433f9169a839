package io.trainyard.node.run;

import io.trainyard.contract.journal.JournalEvent.SearchEnded;
import io.trainyard.contract.journal.JournalEvent.SearchSubmitted;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.contract.run.ScriptRunSpec;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.search.SearchSpec;
import io.trainyard.contract.search.TrialSettingsGenerator;
import io.trainyard.contract.team.Person;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * The state of a search, as it follows from its events. Immutable.
 *
 * @param offset the journal offset of its SearchSubmitted event
 * @param settings the varied hyperparameters of each trial, also of those that are still to come
 * @param trials the submitted trials, by number
 * @param end null until all trials have ended
 */
public record Search(
    SearchSubmitted submission,
    long offset,
    Instant submittedAt,
    List<Map<String, Object>> settings,
    Phase phase,
    ActiveTime activeTime,
    PVector<SearchTrial> trials,
    @Nullable End end) {

  public enum Phase {
    /** Trials start whenever a worker is free. */
    RUNNING,
    /** All trials pause. */
    PAUSED,
    /** No trial starts, and running ones finish their current epoch. */
    FINISHING,
    /** All trials are cancelled. */
    CANCELLED
  }

  public record End(SearchEnded event, Instant at) {}

  public Search {
    settings = List.copyOf(settings);
  }

  static Search submitted(SearchSubmitted event, JournalEntry entry) {
    return new Search(
        event,
        entry.offset(),
        entry.appendedAt(),
        TrialSettingsGenerator.all(event.spec()),
        Phase.RUNNING,
        ActiveTime.startingAt(entry.appendedAt()),
        TreePVector.empty(),
        null);
  }

  public String id() {
    return submission.searchId();
  }

  /** See {@link Run#person}. */
  public String person() {
    return Person.nameOf(spec().run().submittedBy());
  }

  public SearchSpec spec() {
    return submission.spec();
  }

  public boolean isScript() {
    return spec().run() instanceof ScriptRunSpec;
  }

  /** The folder and the data that its further trials need. */
  public Stream<String> archives() {
    return spec().run().asScript().map(ScriptSpec::job).stream().flatMap(ScriptJob::archives);
  }

  public boolean hasNextTrial() {
    return (phase == Phase.RUNNING || phase == Phase.PAUSED) && trials.size() < settings.size();
  }

  /** Returns the number of the next trial, from 1. */
  public int nextNumber() {
    return trials.size() + 1;
  }

  /** Returns the settings of the next trial; call only if there is one. */
  public RunSpec nextRun() {
    if (spec().run() instanceof ScriptRunSpec script) {
      return TrialSettingsGenerator.script(script, nextNumber(), settings.get(trials.size()));
    }
    return TrialSettingsGenerator.run(spec(), nextNumber(), settings.get(trials.size()))
        .by(spec().run().submittedBy());
  }

  Search enter(Phase next, ActiveTime time) {
    return new Search(submission, offset, submittedAt, settings, next, time, trials, end);
  }

  /** The time limit counts from the first trial, because users' runs can delay it for hours. */
  Search plusTrial(Run run) {
    ActiveTime time = trials.isEmpty() ? ActiveTime.startingAt(run.since()) : activeTime;
    PVector<SearchTrial> all = trials.plus(SearchTrial.submitted(run));
    return new Search(submission, offset, submittedAt, settings, phase, time, all, end);
  }

  Search with(PVector<SearchTrial> next) {
    return new Search(submission, offset, submittedAt, settings, phase, activeTime, next, end);
  }

  Search ended(End how) {
    return new Search(submission, offset, submittedAt, settings, phase, activeTime, trials, how);
  }
}
