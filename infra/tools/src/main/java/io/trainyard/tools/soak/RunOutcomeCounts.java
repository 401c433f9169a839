package io.trainyard.tools.soak;

import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunView;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Numbers of runs and attempts by outcome.
 *
 * @param runs runs by state
 * @param attempts attempts by outcome
 * @param losses attempts that ended before their run did, by outcome and reason
 * @param failures failed runs by error code
 */
record RunOutcomeCounts(
    Map<String, Integer> runs,
    Map<String, Integer> attempts,
    Map<String, Integer> losses,
    Map<String, Integer> failures) {
  private static final Set<String> LOSSES =
      Set.of("LOST", "FAILED", "HANDED_OVER", "EXPIRED", "DECLINED");

  static RunOutcomeCounts of(List<RunView> runs) {
    return new RunOutcomeCounts(
        count(runs.stream(), run -> run.state().name()),
        count(attempts(runs), AttemptView::outcome),
        count(
            attempts(runs).filter(attempt -> LOSSES.contains(attempt.outcome())),
            attempt -> attempt.outcome() + ": " + attempt.why()),
        count(runs.stream().flatMap(run -> Stream.ofNullable(run.error())), RunError::code));
  }

  private static Stream<AttemptView> attempts(List<RunView> runs) {
    return runs.stream().flatMap(run -> run.attempts().stream());
  }

  private static <T> Map<String, Integer> count(Stream<T> things, Function<T, String> name) {
    return things.collect(
        Collectors.groupingBy(
            name, TreeMap::new, Collectors.reducing(0, thing -> 1, Integer::sum)));
  }
}
