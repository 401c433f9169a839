package io.trainyard.desktop.shell;

import io.trainyard.desktop.context.PageName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The pages that the user has visited, for Back. Use it on the JavaFX thread. */
final class PageHistory {
  private static final int MAX_VISITS = 50;

  /** The newest is the visible page. */
  private final Deque<Visit> visits = new ArrayDeque<>();

  /** A page. All runs share one, so a visit of that page has the id of its run. */
  record Visit(PageName page, @Nullable String runId) {}

  void add(Visit visit) {
    if (!visit.equals(visits.peekLast())) {
      visits.addLast(visit);
    }
    if (visits.size() > MAX_VISITS) {
      visits.removeFirst();
    }
  }

  boolean hasEarlier() {
    return visits.size() > 1;
  }

  /** Returns the latest earlier visit, without those of runs that no longer exist. */
  Optional<Visit> back(Predicate<String> runExists) {
    Visit visible = visits.pollLast();
    visits.removeIf(visit -> visit.runId() != null && !runExists.test(visit.runId()));
    while (visible != null && visible.equals(visits.peekLast())) {
      visits.removeLast();
    }
    Optional<Visit> earlier = Optional.ofNullable(visits.peekLast());
    if (earlier.isEmpty() && visible != null) {
      visits.add(visible);
    }
    return earlier;
  }
}
