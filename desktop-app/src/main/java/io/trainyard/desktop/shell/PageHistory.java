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

  /** A page. All runs share one, as do all searches, so such a visit has the id of its subject. */
  record Visit(PageName page, @Nullable String id) {}

  void add(Visit visit) {
    if (!visit.equals(visits.peekLast())) {
      visits.addLast(visit);
    }
    if (visits.size() > MAX_VISITS) {
      visits.removeFirst();
    }
  }

  /** Whether the visible page has a Back button. The pages of the side bar need none. */
  boolean offersBack() {
    return visits.size() > 1
        && (visits.getLast().id() != null
            || visits.getLast().page() == PageName.COMPARE
            || visits.getLast().page() == PageName.SEARCH);
  }

  /** Returns the latest earlier visit, without those of runs and searches that no longer exist. */
  Optional<Visit> back(Predicate<String> exists) {
    Visit visible = visits.pollLast();
    visits.removeIf(visit -> visit.id() != null && !exists.test(visit.id()));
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
