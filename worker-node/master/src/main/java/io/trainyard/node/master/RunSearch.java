package io.trainyard.node.master;

import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunQuery.Archived;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunAnnotations;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Filters and sorts runs as a query requests. */
final class RunSearch {
  private static final Comparator<Run> NEWEST =
      Comparator.comparingLong(Run::submittedOffset).reversed();

  private static final String NO_NAME = "\uffff";

  private RunSearch() {}

  /**
   * Returns all matching runs, regardless of the page size.
   *
   * @param runs must be sorted by newest submission first, the most frequent order
   */
  static List<Run> search(Stream<Run> runs, RunQuery query) {
    Stream<Run> matches = runs.filter(run -> matches(run, query));
    Comparator<Run> order = comparator(query.sort());
    if (query.fields().reverse() && query.fields().sort() == null) {
      Comparator<Run> missingLast = Comparator.comparing(run -> lacksValue(run, query.sort()));
      return matches.sorted(missingLast.thenComparing(order.reversed())).toList();
    }
    return query.sort() == RunQuery.Sort.NEWEST ? matches.toList() : matches.sorted(order).toList();
  }

  private static boolean lacksValue(Run run, RunQuery.Sort sort) {
    return (sort == RunQuery.Sort.ACCURACY && score(run) == null)
        || (sort == RunQuery.Sort.NAME && name(run).equals(NO_NAME));
  }

  private static boolean matches(Run run, RunQuery query) {
    RunAnnotations annotations = run.annotations();
    String text = query.text();
    return (query.state() == null || run.state() == query.state())
        && (query.model() == null
            || (run.spec() instanceof TrainingSpec training && training.model() == query.model()))
        && (query.submittedBy() == null || run.person().equals(query.submittedBy()))
        && (query.tag() == null || annotations.tags().contains(query.tag()))
        && (query.archived() == Archived.ALL
            || annotations.archived() == (query.archived() == Archived.TRUE))
        && (text == null
            || containsIgnoringCase(run.id(), text)
            || containsIgnoringCase(annotations.name(), text));
  }

  private static boolean containsIgnoringCase(@Nullable String whole, String part) {
    return whole != null && whole.toLowerCase(Locale.ROOT).contains(part.toLowerCase(Locale.ROOT));
  }

  /** Equal runs are sorted by newest submission first, except in the order of the queue. */
  private static Comparator<Run> comparator(RunQuery.Sort sort) {
    return switch (sort) {
      case NEWEST -> NEWEST;
      case OLDEST -> NEWEST.reversed();
      case CHANGED -> Comparator.comparing(Run::since).reversed().thenComparing(NEWEST);
      case NAME -> Comparator.comparing(RunSearch::name).thenComparing(NEWEST);
      case PRIORITY -> Comparator.comparing(Run::queuePosition);
      case ACCURACY ->
          Comparator.comparing(RunSearch::score, Score.BEST_FIRST).thenComparing(NEWEST);
    };
  }

  private static String name(Run run) {
    String name = run.annotations().name();
    return name == null || name.isEmpty() ? NO_NAME : name.toLowerCase(Locale.ROOT);
  }

  private static @Nullable Score score(Run run) {
    ScriptView script = run.script();
    if (script != null) {
      return script.summary().score();
    }
    RunResult result = run.result();
    return result == null ? null : result.testScore();
  }
}
