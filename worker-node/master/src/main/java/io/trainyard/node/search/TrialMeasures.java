package io.trainyard.node.search;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.series.SeriesSample;
import io.trainyard.contract.journal.JournalEvent.TrialMeasured;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.search.Trial;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.Search;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Writes into the journal what the trials of a search over a script log for its goal. All trials
 * report after the same numbers of values, so that ASHA compares equals, and ever more rarely, to
 * keep the journal short. Blocking; thread-safe.
 */
public record TrialMeasures(Journal journal) {
  private static final int ALL_UP_TO = 32;
  private static final int PER_DOUBLING = 8;

  /**
   * Does nothing unless the run is a trial of an active search.
   *
   * @param before the curves without these points
   * @param ended whether the script logs nothing after them
   */
  public void report(Run run, SeriesSample before, List<ScriptPoint> points, boolean ended) {
    for (TrialMeasured event : of(journal.registry(), run, before, points, ended)) {
      var _ =
          journal.appendAndWait(
              event,
              e ->
                  new TrainyardException(
                      ErrorCode.OUTCOME_UNKNOWN, "The journal did not acknowledge in time.", e));
    }
  }

  static List<TrialMeasured> of(
      RunRegistry registry, Run run, SeriesSample before, List<ScriptPoint> points, boolean ended) {
    Trial place = run.submission().trial();
    Search search = place == null ? null : registry.searches().find(place.searchId()).orElse(null);
    if (place == null || search == null || search.end() != null) {
      return List.of();
    }
    String metric = Objects.requireNonNull(search.spec().goal()).metric();
    int count = (int) before.count(metric);
    double last = count == 0 ? Double.NaN : before.last(metric);
    List<TrialMeasured> events = new ArrayList<>();
    for (ScriptPoint point : points) {
      Double value = point.values().get(metric);
      if (value != null) {
        last = value;
        if (isReported(++count)) {
          events.add(new TrialMeasured(search.id(), place.number(), count, last));
        }
      }
    }
    if (ended && !isReported(count)) {
      events.add(new TrialMeasured(search.id(), place.number(), count, last));
    }
    int known = search.trials().get(place.number() - 1).lastEpoch();
    return events.stream().filter(event -> event.count() > known).toList();
  }

  private static boolean isReported(int count) {
    return count <= ALL_UP_TO || count % (Integer.highestOneBit(count) / PER_DOUBLING) == 0;
  }
}
