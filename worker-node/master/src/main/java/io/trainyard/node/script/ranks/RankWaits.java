package io.trainyard.node.script.ranks;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/** Names the ranks for which others wait, and ends a wait that is hopeless. Not thread-safe. */
final class RankWaits {
  private static final Duration LONG_WAIT = Duration.ofSeconds(30);

  private final Set<String> told = new HashSet<>();
  private final Hub hub;
  private final IntFunction<String> names;
  private final Clock clock;

  RankWaits(Hub hub, IntFunction<String> names, Clock clock) {
    this.hub = hub;
    this.names = names;
    this.clock = clock;
  }

  /** Returns the sentences that the run's log lacks. */
  List<String> check(IntPredicate hasExited) {
    List<String> sentences = new ArrayList<>();
    for (Hub.Wait wait : hub.waits()) {
      Duration waited = Duration.between(wait.since(), clock.instant());
      failIfHopeless(wait, waited, hasExited.or(hub::hasEnded));
      String sentence =
          "The ranks have waited %d s for %s, in %s."
              .formatted(
                  LONG_WAIT.toSeconds(), names.apply(wait.missing().getFirst()), wait.what());
      if (waited.compareTo(LONG_WAIT) >= 0 && told.add(sentence)) {
        sentences.add(sentence);
      }
    }
    return sentences;
  }

  private void failIfHopeless(Hub.Wait wait, Duration waited, IntPredicate hasEnded) {
    String waiting = names.apply(wait.waiting().getFirst());
    for (int missing : wait.missing()) {
      if (hasEnded.test(missing)) {
        hub.fail(
            missing,
            "It has ended, but %s still waits for it in %s. Each rank must take the same number of steps."
                .formatted(waiting, wait.what()));
      }
    }
    if (waited.compareTo(hub.timeout()) >= 0) {
      hub.fail(
          wait.missing().getFirst(),
          "It has let %s wait for %d minutes in %s."
              .formatted(waiting, hub.timeout().toMinutes(), wait.what()));
    }
  }
}
